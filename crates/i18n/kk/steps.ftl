# Шешімнің әр қадамы не дейді. Кілттер мен мәндер saylau_tally::law::messages ішінде.

step-base-valid = Пайыз { $base } жарамды бюллетеньнен есептеледі.
step-base-votes = Әр сайлаушының бірнеше дауысы болғандықтан, пайыз барлық { $base } дауыстан есептеледі.
step-base-ballots = Пайыз жәшіктерден алынған { $base } бюллетеньнен, жарамсыздарын қоса, есептеледі.
step-base-ballots-summed = Пайыз барлық бюллетеньнен есептеледі. Жәшіктерден алынғандардың саны көрсетілмеген, сондықтан ол қосып шығарылды: { $votes } дауыс + { $not_counted-any ->
        [yes] { $invalid } жарамсыз + { $not_counted } есепке алынбайтын
       *[no] { $invalid } жарамсыз
    } = { $base }.
step-no-prevails = «{ $options }» нұсқасына тиген мандаттар бос қалады.
step-nobody-took-part = Дауыс беруге ешкім қатысқан жоқ, сондықтан пайыз есептелмейді.
step-figure-missing = Заңға қажет мәлімет көрсетілмеген: { $figure }.

step-quorum-reached = Қатысуға құқығы бар { $entitled } адамнан { $took_part } адам қатысты. Дауыс беру өткізілді деп есептеледі.
step-quorum-missed = Қатысуға құқығы бар { $entitled } адамнан { $took_part } адам қатысты. Дауыс беру өткізілмеді деп танылады.
step-attendance-reached = { $entitled } таңдаушыдан { $present } таңдаушы келді. Отырыс заңды.
step-attendance-missed = { $entitled } таңдаушыдан { $present } таңдаушы келді. Отырыс заңды емес.
step-sitting-quorum-reached = Келген { $present } таңдаушыдан { $took_part } таңдаушы дауыс беруге қатысты. Сайлау өткізілді деп есептеледі.
step-sitting-quorum-missed = Келген { $present } таңдаушыдан { $took_part } таңдаушы дауыс беруге қатысты. Сайлау өткізілмеді деп танылады.
step-quorum-depends-on-invalid = Кворумның бар-жоғы заңды қалай түсінуге байланысты: жарамсыз бюллетеньдермен бірге { $with_invalid }, оларсыз { $without_invalid } қатысты; құқығы бары { $entitled }.
step-sitting-depends-on-invalid = Отырыс кворумының бар-жоғы заңды қалай түсінуге байланысты: жарамсыз бюллетеньдермен бірге { $with_invalid }, оларсыз { $without_invalid } қатысты; келгені { $present }.

step-majority-reached = { $option } { $votes } дауыс алып, қажетті көпшілікті жинады.
step-majority-missed = { $option } { $votes } дауыспен алда, бірақ қажетті көпшілікті жинамады.
step-runoff-pair = Дауыс берудің екінші туры ең көп дауыс алған екеуінің арасында өтеді: { $first } ({ $first_votes }) және { $second } ({ $second_votes }).
step-runoff-of-tied = Тең дауыс алған кандидаттар бойынша бір ай ішінде қайта дауыс беріледі: { $options }.
step-runoff-pair-tied = { $options } тең, { $votes } дауыстан алды, ал екінші турда оларға { $choose } орын қалды. Орынды кім алатынын заң айтпайды.
step-no-pair = Кандидат біреу ғана, сондықтан екінші турға жұп жоқ.
step-no-second-round = Ереже екінші турды көздемейді.

step-second-round-waits = Екінші турға кімдер шығатынын бірінші тур әлі анықтаған жоқ.
step-dropped-out = { $option } екінші турға дейін шығып қалды.
step-second-round-pair = Екінші турға { $first } және { $second } қатысады.
step-second-round-candidates = Екінші турға { $options } қатысады.
step-pair-incomplete = Екінші турға толық жұп қалмады. Қалғаны: { $options }.
step-second-round-elected = { $option } { $votes } дауыс алды, бұл { $other } алған дауыстан көп ({ $other_votes }).
step-runoff-share-reached = { $option } { $votes } дауыспен қайта дауыс беруде қажет үлеске жетті.
step-runoff-share-missed = { $option } { $votes } дауыспен алда, бірақ қайта дауыс беруде қажет үлеске жетпеді.
step-second-round-tied = { $options } екінші турда тең, { $votes } дауыстан алды.
step-repeat-election = Кандидаттар жаңадан ұсынылып, қайта сайлау өткізіледі.
step-repeated-within-two-months = Сайлау жарамсыз; ол екі ай ішінде қайта өткізіледі.
step-elected-without-vote = Тек { $option } қалды, ол дауыс берусіз сайланды.
step-replacement-not-at-hand = Екінші турда босаған орынды біреу ала ма, кім алады – қолда жоқ заң редакциясында айтылған. Дауыс саны бойынша келесілер: { $options }.
step-law-silent = Бұдан не шығатыны заңда айтылмаған.

step-most-votes = { $option } { $votes } дауыспен алда.
step-no-rule = Ереже көрсетілмеген, сондықтан бұл дауыстармен ешкім сайланбайды.
step-part-of-an-election = Бұл — сайлаудың бір бөлігінің учаскелері. Мұнда оның деректері анықталады; барлық учаскенің деректерінен не шығатынын жоғары тұрған комиссия айтады.
step-most-votes-elected = { $option } { $votes } дауыспен { $place }-мандатты алады.
step-equal-votes-for-seats = { $options } тең, { $votes } дауыстан алды, ал оларға { $choose } мандат қалды.

step-list-admitted = { $list } { $votes } дауыс алып, кедергіден өтті.
step-list-below-bar = { $list } { $votes } дауыс алып, кедергіден өтпеді.
step-own-bar-met = { $list } { $votes } дауыс алып, өз кедергісінен өтті.
step-own-bar-missed = { $list } { $votes } дауыс алып, өз кедергісінен өтпеді.
step-nation-base = Кедергі барлық округ бойынша бірге өлшенеді; үлес { $base } санынан есептеледі.
step-nation-bar-met = { $list } ел бойынша { $votes } дауыс алып, кедергіден өтті.
step-nation-bar-missed = { $list } ел бойынша { $votes } дауыс алып, кедергіден өтпеді.
step-others-counted = { $option }: { $votes } дауыс жарамды деп есептеледі, бірақ мандат бермейді.
step-others-lead = { $option }: { $votes } дауыс, бұл алда келе жатқан кандидаттардың бірінің даусынан кем емес. Егер олар бір адамға берілсе, оларды соның атымен есептеңіз.
step-list-admitted-without-bar = { $list } { $votes } дауыс алды; оған кедергі қолданылмайды.
step-no-list-admitted = Бірде-бір партиялық тізім кедергіден өтпеді.
step-one-list-takes-all = Кедергіден тек { $list } өтті және барлық { $seats } мандатты алады.
step-next-list-admitted = Кедергіден бір ғана партиялық тізім өтті, сондықтан мандат бөлуге дауыс саны бойынша келесісі де жіберіледі: { $list }, { $votes } дауыс.
step-next-list-in-quota = { $list } тізімінің дауыстары да квотаны есептеуге кіреді.
step-next-list-tied = Кедергіден бір ғана партиялық тізім өтті, ал одан кейінгі { $options } тең, { $votes } дауыстан алды.
step-no-next-list = Кедергіден бір ғана партиялық тізім өтті, мандат бөлуге жіберілетін басқа тізім жоқ.

step-quota = Алғашқы сайлау жеке саны (квота) — { $quota }: жіберілген тізімдер алған { $votes } дауыс { $seats } мандатқа бөлінеді.
step-integer-seats = { $list }: { $votes } дауыс — { $seats } толық квота, қалдығы { $remainder }.
step-remainder-seat = { $list } { $remainder } қалдығы бойынша тағы бір мандат алады.
step-remainders-equal-registration = { $options } тізімдерінің қалдықтары тең, { $remainder }. Мандатты бұрын тіркелген { $chosen } алады.
step-remainders-equal = { $options } тізімдерінің қалдықтары тең, { $remainder }, ал оларға { $choose } мандат қалды. Тіркелу реті мұны шешпейді.
step-reduced-seats = { $list } { $seats } мандат алады: { $votes } дауысты квотаға бөліп, { $factor } санына көбейткенде { $product } шығады.
step-reduced-seats-least = { $list } ең аз мөлшерде, { $seats } мандат алады: { $votes } дауысты квотаға бөліп, { $factor } санына көбейткенде { $product } шығады.
step-rest-of-seats = { $list } қалған { $seats } мандатты алады.
step-average-seats = { $list } { $votes } дауыспен { $seats } мандат алады. Соңғы мандатының орташасы — { $last }; келесісінікі { $next } болар еді.
step-averages-equal = { $options } тізімдерінің орташалары тең, { $average }, ал оларға { $choose } мандат қалды.
step-list-too-short = { $list } { $seats } мандат алды, ал тізімінде { $candidates } кандидат бар, сондықтан { $vacant } мандат бос қалады.
step-seats-distributed = { $seats } мандат бөлінді; { $vacant-any ->
        [yes] { $vacant } мандат бос қалады
       *[no] бос қалғаны жоқ
    }.

step-question-adopted = { $base } дауыстың { $yes } дауысы «жақтап» берілді: шешім қабылданды деп есептеледі.
step-question-not-adopted = { $base } дауыстың { $yes } дауысы «жақтап» берілді: шешім қабылданбады.
step-region-majority = { $region }: «жақтап» { $yes }, барлығы { $base }; көпшілік бар.
step-region-no-majority = { $region }: «жақтап» { $yes }, барлығы { $base }; көпшілік жоқ.
step-regions-reached = { $of } өңірдің { $regions } өңірінде көпшілік бар, жеткілікті.
step-regions-missed = { $of } өңірдің { $regions } өңірінде көпшілік бар, жеткіліксіз.
step-regions-announced = Жарияланғаны: { $of } өңірдің { $regions } өңірінде көпшілік бар, жеткілікті. Дереккөзі: { $source }.
step-regions-announced-missed = Жарияланғаны: { $of } өңірдің { $regions } өңірінде көпшілік бар, жеткіліксіз. Дереккөзі: { $source }.
step-regions-decide-amendment = Өңірлердің көпшілігінсіз тек Конституцияға түзету қабылданбайды; файлдарда бұл мәселенің қандай екені айтылмаған.
step-rule-not-at-hand = Сол күнгі редакция қолда жоқ: не ең көп дауыс алған, не жартысынан астамын алған сайланатын, әйтпесе екінші тур өтетін. Деректерден біреудің жарамсыздарын қоса алғанда барлық бюллетеньнің жартысынан астамын алғаны көрінбейді, сондықтан нәтиже осыған байланысты.

step-ranked-majority = Санақта { $ballots } жарамды бюллетень бар. Кезеңнің қолданыстағы дауыстарының жартысынан көбін алған кандидат сайланады.
step-ranked-quota = Квота — { $quota }: жарамды бюллетеньдер ({ $ballots }) мандат санынан ({ $seats }) бірге артық санға бөлініп, бүтін бөлігіне бір қосылады.
step-ranked-earlier-rounds = { $options } { $round }-кезеңде тең дауыс алды. Алдыңғы кезеңдер бойынша олардың ішінен { $left } қалады.
step-ranked-tie = { $options } { $round }-кезеңде тең дауыс алды.
step-ranked-elected = { $option } { $round }-кезеңде сайланды.
step-decided-by-lot = { $date-any ->
    [yes] Жеребе бойынша ({ $date }): { $chosen }.
   *[no] Жеребе бойынша: { $chosen }.
}
step-decided-by-ruling = { $date-any ->
    [yes] Шешім бойынша ({ $date }): { $chosen }.
   *[no] Шешім бойынша: { $chosen }.
}
step-reading-chosen = { $date-any ->
    [yes] Заңды түсіну туралы шешім бойынша ({ $date }): { $reading }.
   *[no] Заңды түсіну туралы шешім бойынша: { $reading }.
}

step-two-candidates-conflict = Кандидат екеу, ешкім сайланбады: Конституция екінші турды, Сайлау туралы заң қайта сайлауды талап етеді. Конституция қолданылды.
step-two-candidates-open = Екі кандидаттың ешқайсысы сайланбады. Заң қайта дауыс беруді кандидаттар одан көп болғанда ғана тағайындайды, ал қайта сайлауды тағайындамайды.
step-one-candidate = { $option } — бюллетеньдегі жалғыз кандидат.
step-one-candidate-against-law-on-elections = { $option } — бюллетеньдегі жалғыз кандидат. Заңда мұндай сайлау көзделмеген: ол екі айға дейін ұзартылып, кандидаттар жаңадан ұсынылады.
step-akim-election-postponed = Кандидат екеуден аз болса, әкім сайлауы 15 күнге дейінгі мерзімге кейінге қалдырылады.
step-first-round-not-given = Бірінші турдың деректері берілмеген, сондықтан екінші турға кімнің қатысуға құқылы болғаны тексерілген жоқ.
step-second-quorum-reading = Таңдаушылар кворумы екінші турға да қолданылды, өйткені ереже турларды ажыратпайды.
step-region-supposed = Партиялық тізімдер тек облыстардың, республикалық маңызы бар қалалардың және астананың мәслихаттарында қолданылады, сондықтан бұл солардың бірі деп болжанды. Оны election.toml ішінде `level` арқылы көрсетуге болады.
step-filled-as-before = Мандат бұрын алынғандай, округте толтырылады; бұл редакцияда кезекті сайлаудағы барлық мандат партиялық тізімдерге беріледі.
step-lists-not-in-election = Мұндай мәслихат мандаттарының жартысы партиялық тізімдермен толтырылады, ал сайлауда тізім жоқ.
step-regions-not-counted = Өңірлердегі көпшілік жарияланғандай алынды, ол санақтан шықпайды. Дереккөзі: { $source }.
step-withdrawn-on-ballot = { $option } шығып қалды, бірақ бюллетеньде қалып, { $votes } дауыс алды. Олар қатысқандардың даусы болып есептеледі, бірақ ешкімді сайламайды.
step-withdrawn-passed-over = { $option } шығып қалды және ешбір бюллетеньде ескерілмейді.
step-write-ins-led = Қолмен жазылған есімдер бірінші таңдау бойынша { $votes } дауыспен көшбасшылар қатарында. Олар бірге саналады және жеңе алмайды: олардың бірі жеңуі мүмкін бе еді, тексеріңіз.
step-against-all-leads = { $option } кандидаттар арасында { $option_votes } дауыспен алда, бірақ бәріне қарсы одан көп, { $votes } дауыс берілді.
step-base-depends = Бюллетень есебі сәйкес келмейді, ал нәтиже соған байланысты. { $base } бюллетень болса: { $outcome } ({ $options }). { $other_base } болса: { $other_outcome } ({ $other_options }). Хаттамаларда көрсетілген сан алынды.
step-sitting-not-checked = Келген таңдаушылардың саны көрсетілмеген, сондықтан отырыстың кворумы тексерілмеді.
step-quorums-conflict = Екі заң әртүрлі кворум талап етеді, ал нәтиже соған байланысты: қатысқаны { $took_part }, келгені { $present }, құқығы бары { $entitled }.
step-entitled-differs = Құқығы барлардың саны екі жерде әртүрлі көрсетілген: { $entitled } және { $on_list }. Біріншісі алынды.
step-against-all-unforeseen = Бюллетеньде «Бәріне қарсымын» деген жол бар, заңның бұл редакциясында ол көзделмеген.
step-seats-left-empty = Кандидаттар мандаттардан аз: { $seats } мандатқа { $elected } сайланды.

word-account-in_boxes = жәшіктерден алынған бюллетеньдер
word-account-invalid = жарамсыз бюллетеньдер
word-account-on_list = тізімдегі сайлаушылар саны
word-account-present = келген таңдаушылар
word-account-valid = жарамды бюллетеньдер
word-account-regions = әр өңір бойынша деректер
word-account-preferences = біріншіден кейінгі таңдаулар: олар үшін ретімен белгіленген бюллетеньдер де, оларды санайтын ереже де керек
word-account-written_in = қолмен жазылған әр есімге берілген дауыстар
word-account-by = бұл қосымша сайлау ма; бұл редакцияда кезекті сайлаудағы барлық мандат партиялық тізімдер бойынша толтырылады
word-reading-with-invalid = жарамсыз бюллетеньдер қатысу болып саналады
word-reading-without-invalid = жарамсыз бюллетеньдер қатысу болып саналмайды
word-reading-constitutional-amendment = Конституцияға түзету
word-reading-other-question = басқа мәселе
word-reading-most-votes = ең көп дауыс алған сайланады
word-reading-more-than-half = дауыстың жартысынан астамы сайлайды, әйтпесе екінші тур өтеді
word-reading-next-by-votes = орынды дауыс саны бойынша келесі кандидат алады
word-reading-nobody-replaces = орынды ешкім алмайды
word-reading-runoff = қайта дауыс беру өткізіледі
word-reading-repeat-election = қайта сайлау өткізіледі
word-outcome-elected = сайланды
word-outcome-runoff = дауыс берудің екінші туры
word-outcome-repeat-election = қайта сайлау
word-outcome-leads = ең көп дауыс
word-outcome-figures = тек деректер
word-outcome-not-elected = ешкім сайланбады
word-outcome-seats = мандаттар бөлінді
word-outcome-not-distributed = мандаттар бөлінбеді
word-outcome-not-valid = дауыс беру өтпеді
word-outcome-adopted = шешім қабылданды
word-outcome-not-adopted = шешім қабылданбады
word-outcome-unresolved = шешілмеді

# Ranked ballots: their rules, their questions and their rounds.

rule-instant-runoff = лезде қайта дауыс беру
rule-stv-scotland = Шотландия әдісі бойынша бірыңғай берілетін дауыс, мандат саны: { $seats }
rule-stv-portland = Портленд әдісі бойынша бірыңғай берілетін дауыс, мандат саны: { $seats }
rule-ranked-batch = қуып жете алмайтындар бірге шығарылады
rule-ranked-until-two = санау екі кандидат қалғанша жүреді
rule-ranked-lot = дауыс тең болса, жеребе шешеді
rule-ranked-earlier-rounds = дауыс тең болса, алдыңғы кезеңдер, әйтпесе жеребе шешеді
rule-ranked-overvote-ends = бір орындағы бірнеше белгіден кейін бюллетень саналмайды
rule-ranked-overvote-ignored = бірнеше белгісі бар орын ескерілмейді
rule-ranked-skipped = қатарынан бос қалуы мүмкін орын: { $ranks }
rule-ranked-skipped-any = бос орындар ескерілмейді
rule-ranked-repeated-ends = қайталанған есімнен кейін бюллетень саналмайды

question-elimination = кім шығарылатыны ({ $among } ішінен { $choose })
question-surplus = кімнің артық дауысы бірінші берілетіні ({ $among } ішінен { $choose })
refusal-figure-preferences = Барлық таңдауды санау үшін instant-runoff немесе stv ережесін және ретімен белгіленген бюллетеньдердің файлдарын пайдаланыңыз. Басқа ереже бойынша бірінші таңдау шешетін болса, дауыс беруде ranks = "first" деп жазыңыз.

ranked-first = бірінші таңдаулар
ranked-first-preferences = Бірінші таңдаулар
ranked-first-only = Бұл — бірінші таңдаулар; кім сайланатынын кезеңдер шешеді.
ranked-rounds = Кезеңдер
ranked-round = { $round }-кезең
ranked-in-round = { $option }, { $round }-кезеңде
ranked-led = Бірінші таңдауы ең көп: { $options } ({ $votes }).
ranked-elected = Сайланды: { $list }.
ranked-elected-without-quota = Квотаға жетпей сайланды: { $list }.
ranked-eliminated = Шығарылды: { $list }.
ranked-surplus = Артық дауыс, { $option }: { $votes }.
ranked-transfers = Берілді: { $list }.
ranked-nobody = ешкімге
ranked-mark-elected = { $round }-кезеңде сайланды
ranked-mark-eliminated = { $round }-кезеңде шығарылды
ranked-legend = Бірінші таңдаулар қою, берілген дауыстар ашық түспен көрсетілген. Сызық — соңғы кезеңнің квотасы: { $quota }. Сандар кандидат сайланған не шығарылған кезеңнен, әйтпесе соңғы кезеңнен алынған; үлес сол кезеңнің қолданыстағы дауыстарынан есептелген.
ranked-no-margin = Басымдық көрсетілмейді: соңғы кезеңдегі айырма қорытындыны қанша бюллетень өзгертетінін білдірмейді.
ranked-active = Қолданыстағы дауыстар
ranked-quota = Квота
ranked-inactive-exhausted = Шығып қалды: басқа таңдау жоқ
ranked-inactive-overvote = Шығып қалды: бір орында бірнеше белгі
ranked-inactive-repeated = Шығып қалды: есім қайталанған
ranked-inactive-skipped = Шығып қалды: бос орындар
ranked-inactive-rounding = Дөңгелектеуде жоғалды

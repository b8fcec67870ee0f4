# Нәтиже қалай аталады және толық емес санау туралы не айтылады.

state-counting = { $stations } учаскенің ішінен { $counted }
state-counting-unknown = { $counted } учаске саналды; қалғандарынан дерек жоқ
state-other-edition = Дауыс беру күнгі заң емес, { $name } редакциясы қолданылды
state-open = Шешілмеді
state-certified = Бекітілді: { $members } мүшеден { $signed } мүше қол қойды
state-provisional = Алдын ала санау
state-final = Түпкілікті санау
state-unofficial = Ресми емес санау
state-counted = Түпкілікті санау, қол қойылмаған
state-counted-with-commission = Түпкілікті санау; кім қол қойғанын қасындағы қолтаңбалар көрсетеді

expected-part = Тек осы бөліктің учаскелері есепке алынды: { $part }.
expected-all-in = Барлық { $stations } учаскенің деректері келді.

decided-without = { $stations } учаскенің ішінен { $counted } учаске есепке алынды. Комиссияның шешімімен қорытынды мына учаскелерсіз шығарылды: { $list }.
decided-without-some = { $stations } учаскенің ішінен { $counted } учаске есепке алынды; қалғандарынсыз қорытынды комиссияның шешімімен шығарылды.
decided-station = { $station } ({ $voters } сайлаушы)
decided-could-turn = Жетіспейтін учаскелердің сайлаушылары қорытындыны өзгерте алар еді.
decided-accepted = Комиссия осы күйінде қабылдады: { $list }.
outstanding-places = Деректер келмеді: { $places }.
outstanding-partly = Кейбір учаскелердің деректері келмеді: { $places }.
outstanding-stations = Мына учаскелердің деректері келмеді: { $places }.
outstanding-rejected = Мына учаскелердің хаттамаларында қате бар, олар есепке алынбады: { $places }.
outstanding-more = тағы { $more }
completes-repeat = Бұл — толтырылмаған мандаттар бойынша қайта сайлау. Негізгі сайлау: «{ $title }», { $date }, SHA-256 { $former }….
completes-by-election = Бұл — шығып қалғандардың орнына өткізілетін сайлау. Негізгі сайлау: «{ $title }», { $date }, SHA-256 { $former }….
decided-replaces = Бұл қорытынды бұрынғысын алмастырады; оның SHA-256 сомасы { $former } деп басталады.
decided-outcome-was = Қорытынды өзгерді. Бұрынғысы: { $outcome }.
decided-outcomes-changed = Алмастырылған нәтижеден өзгеше қорытындылар саны: { $changed }.
below-corrected = Сандарды төменгі комиссиялар түзеткен: { $list }.
below-accepted = Ескертулерді төменгі комиссиялар қабылдаған: { $list }.
below-unlisted = Тағы { $more } ескерту сол комиссияның нәтижесінде бар.

leads = { $leader } { $votes } дауыспен алда; келесіден ({ $second }) { $ahead } дауыс артық.
leads-alone = { $leader } { $votes } дауыс алды.
leads-equal = { $options } әзірге { $votes } дауыстан алды.
leads-nobody = Әзірге дауыс жоқ.
leads-not-reported = Әлі саналған жоқ: бірде-бір учаске дерек бермеді.
mark-leads = алда
word-outcome-counting = санау жүріп жатыр

section-close = Айырма қандай болды
sentence = { $text }.
close-note = Қанша дауыс немесе бюллетень қорытындыны өзгертер еді. Санның аздығы қате бар дегенді білдірмейді.
close-ahead = { $first } { $votes } дауысқа алда, ең жақын қарсыласы – { $second }
close-last-seat = { $first } соңғы мандатты { $votes } дауыс айырмамен алды, ең жақын қарсыласы – { $second }
close-over-bar = { $option } { $votes-any ->
    [no] тура керегінше дауыс алды
   *[yes] керегінен { $votes } дауыс артық алды
}
close-below-bar = { $option } керегінен { $votes } дауыс кем алды
close-over-quorum = Кворумға { $voters-any ->
    [no] дәл жетті
   *[yes] жетті, қажетінен { $voters } адам артық
}
close-below-quorum = Кворумға { $voters } адам жетпеді
close-would = { $ballots } бюллетень басқаша толтырылса, { $change }
close-after = Кемінде { $ballots } бюллетень басқаша толтырылса, { $change }.
close-votes = { $votes } дауыс
close-ballots = { $ballots } бюллетень
would-tie = дауыс тең болар еді
would-open = қорытынды анықталмай қалар еді
would-elect = { $options } сайланар еді
would-answer = жауап «{ $options }» болар еді
would-elect-nobody = ешкім сайланбас еді
would-runoff = { $options } екінші турға шығар еді
would-repeat = қайта сайлау өткізілер еді
would-move-seat = { $from } бір мандаттан айырылып, оны { $to } алар еді
would-seats = мандаттар былай бөлінер еді: { $list }
would-no-list = кедергіден ешкім өтпес еді
would-not-valid = дауыс беру өткізілмеді деп танылар еді
would-adopt = шешім қабылданар еді
would-reject = шешім қабылданбас еді
would-change = қорытынды басқаша болар еді
close-line = { $lead }; { $then }.
change-below-bar = { $option } кедергіден өтпейді
change-over-bar = { $option } кедергіден өтеді
change-too-few = { $option } жеңіске жетерлік дауыс алмайды
change-enough = { $option } жеңіске жетерлік дауыс алады
change-place = { $to } қарсыласынан озады ({ $from })
change-seat = { $from } бір мандаттан айырылып, оны { $to } алады
change-regions = жеткілікті өңір басқаша дауыс береді
change-quorum = кворум өзгереді
change-nobody = ешкімде жарамды дауыс жоқ

section-certain = Не анық болды
certain-whole = Қалған учаскелердің нәтижесіне қарамастан анық: { $outcome }
certain-question-open = Әлі белгісіз: қалған учаскелер қорытындыны әлі өзгерте алады.
certain-voters = Жетіспейтін учаскелерде { $voters } сайлаушы бар.
certain-elected = { $option } қалған учаскелердің нәтижесіне қарамастан сайланады
certain-refusal = Қалған учаскелердің нәтижесіне қарамастан «{ $option }» нұсқасына тиген мандат бос қалады
certain-admitted = { $option } қалған учаскелердің нәтижесіне қарамастан кедергіден өтеді
certain-goes-on = { $option } қалған учаскелердің нәтижесіне қарамастан сайланады немесе екінші турға шығады
certain-open = { $option } әлі мүмкіндігін сақтап тұр
certain-short = { $option } әлі мүмкіндігін сақтап тұр, кедергіге { $short } дауыс жетпейді
certain-out-of-reach = { $option } енді жеңе алмайды
certain-seats = { $from }–{ $to } мандат
certain-seats-exactly = { $from } мандат
certain-one-station = Қорытындыны осы учаскелердің біреуі-ақ әлі өзгерте алады: { $stations }.
certain-stations = Енді ешбір учаске жалғыз өзі қорытындыны өзгерте алмайды; бірге кемінде { $stations } керек.
state-counted-by-hand = Түпкілікті санау; қол қағаз хаттамаға қойылады
state-other-edition-than = Дауыс беру күнгі редакция ({ $day }) емес, { $name } редакциясы қолданылды
state-what-if = Шартты есеп, сайлау нәтижесі емес

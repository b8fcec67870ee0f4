# Нәтиже қалай аталады және толық емес санау туралы не айтылады.

state-counting = Учаске: { $stations } ішінен { $counted }
state-counting-unknown = Саналған учаске: { $counted }; қалғандарынан дерек жоқ
state-other-edition = Сол күнгі заң бойынша емес, «{ $name }» редакциясы бойынша
state-open = Шешілмеді
state-certified = Бекітілді: { $members } мүшеден { $signed } мүше қол қойды
state-unofficial = Ресми емес санау
state-counted = Түпкілікті санау, қол қойылмаған
state-counted-with-commission = Түпкілікті санау; кім қол қойғанын қасындағы қолтаңбалар көрсетеді

expected-not-stated = Файлдарда барлығы неше учаске екені айтылмаған; деректер толық деп есептеледі.
expected-part = Тек осы бөліктің учаскелері есепке алынды: { $part }.
expected-all-in = Барлық учаскенің деректері келді: { $stations }.

decided-without = Есепке алынған учаске: { $stations } ішінен { $counted }. Комиссияның шешімімен қорытынды мына учаскелерсіз шығарылды: { $list }.
decided-without-some = Есепке алынған учаске: { $stations } ішінен { $counted }; қалғандарынсыз қорытынды комиссияның шешімімен шығарылды.
decided-station = { $station } (сайлаушы саны: { $voters })
decided-could-turn = Жетіспейтін учаскелердің сайлаушылары қорытындыны өзгерте алар еді.
decided-accepted = Комиссия осы күйінде қабылдады: { $list }.
decided-replaces = Бұл қорытынды бұрынғысын алмастырады; оның жазбасы { $former } деп басталады.

leads = { $leader } алда, дауыс саны: { $votes }; келесіден ({ $second }) айырмасы: { $ahead }.
leads-alone = { $leader }, дауыс саны: { $votes }.
leads-equal = Әзірге дауыс тең, әрқайсысында { $votes }: { $options }.
leads-nobody = Әзірге дауыс жоқ.
leads-not-reported = Әлі саналған жоқ: бірде-бір учаске дерек бермеді.
mark-leads = алда
word-outcome-counting = санау жүріп жатыр

section-close = Айырма қандай болды
sentence = { $text }.
close-note = Қанша дауыс немесе бюллетень қорытындыны өзгертер еді. Санның аздығы қате бар дегенді білдірмейді.
close-ahead = { $first } { $votes } дауысқа алда, ең жақын қарсыласы – { $second }
close-last-seat = Соңғы мандат: { $first }, айырмасы – { $votes } дауыс, ең жақын қарсыласы – { $second }
close-over-bar = { $option }: дауыс саны { $votes-any ->
    [no] тура керегінше
   *[yes] керегінен { $votes } артық
}
close-below-bar = { $option }: { $votes } дауыс жетпеді
close-would = { $ballots } бюллетень басқаша толтырылса, { $change }
close-after = Кемінде { $ballots } бюллетень басқаша толтырылса, { $change }.
close-votes = { $votes } дауыс
close-ballots = { $ballots } бюллетень
would-tie = дауыс тең болар еді
would-open = қорытынды анықталмай қалар еді
would-elect = { $options } сайланар еді
would-elect-nobody = ешкім сайланбас еді
would-runoff = екінші тур болар еді: { $options }
would-repeat = қайта сайлау өткізілер еді
would-move-seat = бір мандат ауысар еді: { $from } → { $to }
would-seats = мандаттар былай бөлінер еді: { $list }
would-no-list = кедергіден ешкім өтпес еді
would-not-valid = дауыс беру өткізілмеді деп танылар еді
would-adopt = шешім қабылданар еді
would-reject = шешім қабылданбас еді
would-change = қорытынды басқаша болар еді
close-line = { $lead }; { $then }.
change-below-bar = { $option } кедергіден өтпейді
change-over-bar = { $option } кедергіден өтеді
change-place = { $to } қарсыласынан озады ({ $from })
change-seat = мандат ауысады: { $from } → { $to }
change-regions = жеткілікті өңір басқаша дауыс береді
change-quorum = кворум өзгереді
change-nobody = ешкімде жарамды дауыс жоқ

section-certain = Не анық болды
certain-whole = Қалған учаскелердің нәтижесіне қарамастан анық: { $outcome }
certain-question-open = Әлі белгісіз: қалған учаскелер қорытындыны әлі өзгерте алады.
certain-voters = Жетіспейтін учаскелердің сайлаушылары: { $voters }.
certain-elected = { $option }: қалған учаскелердің нәтижесіне қарамастан сайланады
certain-admitted = { $option }: қалған учаскелердің нәтижесіне қарамастан кедергіден өтеді
certain-goes-on = { $option }: қалған учаскелердің нәтижесіне қарамастан сайланады немесе екінші турға шығады
certain-open = { $option }: ашық
certain-short = { $option }: ашық, кедергіге жетпейтін дауыс саны { $short }
certain-out-of-reach = { $option }: енді мүмкіндігі жоқ
certain-seats = мандат саны { $from }–{ $to } аралығында
certain-seats-exactly = мандат саны { $from }
certain-one-station = Қорытындыны осы учаскелердің біреуі-ақ әлі өзгерте алады: { $stations }.
certain-stations = Енді ешбір учаске жалғыз өзі қорытындыны өзгерте алмайды; бірге кемінде { $stations } керек.

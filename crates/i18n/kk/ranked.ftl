# Ranked ballots: their rules, their questions and their rounds.

rule-instant-runoff = лезде қайта дауыс беру
rule-stv-scotland = Шотландия әдісі бойынша бірыңғай берілетін дауыс, { $seats } мандат
rule-stv-portland = Портленд әдісі бойынша бірыңғай берілетін дауыс, { $seats } мандат
rule-ranked-batch = қуып жете алмайтындар бірге шығарылады
rule-ranked-until-two = санау екі кандидат қалғанша жүреді
rule-ranked-lot = дауыс тең болса, жеребе шешеді
rule-ranked-earlier-rounds = дауыс тең болса, алдыңғы кезеңдер, әйтпесе жеребе шешеді
rule-ranked-overvote-ends = бір орындағы бірнеше белгіден кейін бюллетень саналмайды
rule-ranked-overvote-ignored = бірнеше белгісі бар орын ескерілмейді
rule-ranked-skipped = { $ranks-any ->
    [no] бос орыннан кейін бюллетень саналмайды
   *[yes] қатарынан { $ranks } бос орын ескерілмейді
}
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
ranked-in-round = { $option } { $round }-кезеңде сайланды.
ranked-led = { $options } бірінші таңдау бойынша алда ({ $votes }).
ranked-elected = { $list } сайланды.
ranked-elected-without-quota = { $list } квотаға жетпей сайланды.
ranked-eliminated = { $list } шығарылды.
ranked-surplus = { $option } артық дауысын береді ({ $votes }).
ranked-transfers = Берілді: { $list }.
ranked-nobody = ешкімге
ranked-mark-refusal = мандат { $round }-кезеңнен бастап бос қалады
ranked-mark-elected = { $round }-кезеңде { $votes } дауыспен сайланды
ranked-mark-eliminated = { $round }-кезеңде { $votes } дауыспен шығарылды
ranked-mark-last = соңғы кезеңде { $votes } дауыс
ranked-legend = Сандар мен қою жолақтар – бірінші таңдаулар, ашық бөлігі – берілген дауыстар. Сызық – соңғы кезеңнің квотасы ({ $quota }).
ranked-no-margin = Басымдық көрсетілмейді: соңғы кезеңдегі айырма қорытындыны қанша бюллетень өзгертетінін білдірмейді.
ranked-active = Қолданыстағы дауыстар
ranked-quota = Квота
ranked-inactive-exhausted = Шығып қалды: басқа таңдау жоқ
ranked-inactive-overvote = Шығып қалды: бір орында бірнеше белгі
ranked-inactive-repeated = Шығып қалды: есім қайталанған
ranked-inactive-skipped = Шығып қалды: бос орындар
ranked-inactive-rounding = Дөңгелектеуде жоғалды

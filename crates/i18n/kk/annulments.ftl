# Жарамсыз деп тану, қайта дауыс беру және нәтиженің басындағы хабарлар.

annulment-decision = { $area ->
    [station] { $count ->
        [one] { $places } учаскесіндегі дауыс беру
       *[other] { $places } учаскелеріндегі дауыс беру
    }
    [region] { $count ->
        [one] { $places } өңіріндегі дауыс беру
       *[other] { $places } өңірлеріндегі дауыс беру
    }
    [constituency] { $count ->
        [one] { $places } округіндегі дауыс беру
       *[other] { $places } округтеріндегі дауыс беру
    }
   *[whole] Бүкіл дауыс беру
} жарамсыз деп танылды ({ $author }, { $date }): { $reason }.
annulment-awaited = Қайта дауыс беру күтілуде.
annulment-repeated = Оның орнына қайта дауыс беру ({ $date }) есепке алынды.
annulment-seat-open = Қайта сайлауға дейін онда ешкім сайланбайды.
annulment-not-counted = Оның деректері есепке алынбайды.
annulment-covered = Бұл жерге кейінгі шешім де қолданылады.
annulment-turnout = Қатысу дауыс беруі жарамсыз деп танылған жерлерсіз { $without }, олармен бірге { $with }.
annulment-repeat-elections = Қайта сайлау өтетін округтер саны: { $number }.
annulment-repeat-votings = Қайта дауыс беру өтетін өңірлер немесе округтер саны: { $number }.

section-annulled = Жарамсыз деп танылған деректер (есепке алынбаған)
column-annulment = Жарамсыз деп тану шешімінің реттік нөмірі
annulled-stations = { $count ->
    [one] { $list } учаскесі
   *[other] { $list } учаскелері
}
annulled-no-protocol = Хаттамасы жоқ: { $list }.
annulled-withheld = Деректер жарияланбайды, өйткені олар біреудің даусын ашып қоюы мүмкін.
annulled-corrected = Жарамсыз деп танылғанға дейін { $station } учаскесінде түзетілген: { $figure }, { $old } → { $new } ({ $author }, { $date }: { $reason }).

notice-withdrawn = Шығып қалып, бюллетеньде қалғандар: { $list }.
notice-dropped-out = Екінші турға дейін шығып қалғандар: { $list }.
notice-corrected = Деректері түзетілген учаскелер: { $list }.

finding-repeat-voting-pending = { $station } учаскесіндегі дауыс беру жарамсыз деп танылды, ал қайта дауыс беру деректері әлі жоқ.
    .heading = Қайта дауыс беру күтілуде
    .help = Деректерді --repeat-voting FILE --repeat-date DAY параметрлерімен қосыңыз. Оған дейін --provisional параметрімен куәландырыңыз.

step-annulled = { $stations } учаскедегі дауыс беру шешіммен ({ $date }) жарамсыз деп танылды. Оның деректері есепке алынбайды.
step-repeat-voting-counted = Олардың орнына { $stations } учаскедегі қайта дауыс беру ({ $date }) есепке алынды.
step-repeat-voting-awaited = { $stations } учаскеде қайта дауыс беру күтілуде.
step-annulled-seat-open = Санайтын дауыс қалмады, сондықтан қайта сайлауға дейін ешкім сайланбайды.
step-quorum-by-reading = «{ $reading }» деп түсінгенде { $entitled } адамның { $took_part } қатысты.
step-quarter-of-stations-annulled = Дауыс беру учаскелердің кемінде төрттен бірінде жарамсыз: { $all } учаскенің { $annulled }. Орталық сайлау комиссиясы сайлауды танымауы мүмкін.
step-quarter-of-regions-annulled = Дауыс беру өңірлердің кемінде төрттен бірінде жарамсыз: { $all } өңірдің { $annulled }. Орталық сайлау комиссиясы сайлауды танымауы мүмкін.
word-reading-without-annulled = жарамсыз деп танылған учаскелер сайлаушылар санына да, қатысуға да кірмейді
word-reading-with-annulled-voters = жарамсыз деп танылған учаскелер тек сайлаушылар санына кіреді
word-reading-with-annulled-ballots = жарамсыз деп танылған учаскелер сайлаушылар санына да, қатысуға да кіреді
annulment-places = { $area ->
    [station] { $count ->
        [one] { $places } учаскесі
       *[other] { $places } учаскелері
    }
    [region] { $places }
    [constituency] { $count ->
        [one] { $places } округі
       *[other] { $places } округтері
    }
   *[whole] Бүкіл дауыс беру
}
mark-annulled = жарамсыз деп танылды
annulled-not-counted = есепке алынбады: { $votes }
observed-annulled-stations = Салыстырылмады ({ $all }): { $list }. { $act }
observed-repeated-stations = Қайта дауыс берумен салыстырылды ({ $all }): { $list }. { $act }
outcome-annulled = Дауыс беру жарамсыз деп танылды. { $outcome }

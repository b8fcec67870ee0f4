# Есеп пен экрандағы жиынтықтың сөздері.

act-constitution = Конституция
act-constitution-2026 = 2026 жылғы Конституция
act-elections = Сайлау туралы заң
act-referendum = Референдум туралы заң
act-parliament = Парламент туралы заң
act-constitutional-council = Конституциялық Кеңес туралы заң
act-custom = берілген ереже

outcome-elected = { $options-plural ->
    [one] { $options } сайланды деп есептеледі.
   *[other] Сайланды деп есептеледі: { $options }.
}
outcome-runoff = Әзірге ешкім сайланбады. Дауыс берудің екінші туры: { $options }.
outcome-led-to-runoff = Бірінші турдан кейін екінші тур өтті: { $options }.
outcome-led-to-runoff-on = Бірінші турдан ({ $first }) кейін екінші тур ({ $second }) өтті: { $options }.
outcome-repeat-election = Ешкім сайланбады: қайта сайлау өткізіледі.
outcome-leads = { $options-plural ->
    [one] Ең көп дауыс: { $options }. Ереже көрсетілмеген, сондықтан ешкім сайланбайды.
   *[other] Ең көп дауыс, тең: { $options }. Ереже көрсетілмеген, сондықтан ешкім сайланбайды.
}
outcome-figures = Бұл – сайлаудың бір бөлігінің ғана деректері, олар өздігінен ештеңені шешпейді.
outcome-not-elected = Ешкім сайланбады.
outcome-seats = Мандаттар: { $list }.
outcome-seats-vacant = Мандаттар: { $list }; бос қалғаны: { $vacant }.
outcome-not-distributed = Бірде-бір партиялық тізім кедергіден өтпеді: мандаттар бөлінбейді.
outcome-not-valid = Дауыс беру өткізілмеді деп танылады.
outcome-not-valid-for = Кворум жоқ: { $reason }.
outcome-adopted = Шешім қабылданды деп есептеледі.
outcome-not-adopted = Шешім қабылданбады.
outcome-not-adopted-for = Шешім қабылданбады: { $reason }.
reason-regions = көпшілік жиналған өңірлер – { $part }, барлығы { $whole }, керегі { $least }
reason-votes = жақтап бергені – { $part }, барлығы { $whole }, керегі { $least }
reason-took-part = { $whole } сайлаушының қатысқаны – { $part }, керегі { $least }
reason-electors = { $whole } таңдаушының дауыс бергені – { $part }, керегі { $least }
reason-of-present = келген { $whole } таңдаушының дауыс бергені – { $part }, керегі { $least }
reason-present = { $whole } таңдаушының келгені – { $part }, керегі { $least }
outcome-unresolved = Шешілмеді: { $question }.

question-runoff-pair = екінші турға кім шығатыны ({ $among } ішінен { $choose })
question-winner = кім сайланғаны ({ $among } ішінен { $choose })
question-seat = мандатты қай тізім алатыны ({ $among } ішінен { $choose })
question-admission = қай тізім жіберілетіні ({ $among } ішінен { $choose })
question-reading = заңды екі түрлі түсіну әртүрлі нәтиже береді ({ $among })
question-missing-figure = заңды қолдануға қажет мәлімет көрсетілмеген: { $among }

registration-missing = Қалдықтар тең, { $remainder }: { $options }. Оларға қалған мандат: { $choose }. Мандатты бұрын тіркелген тізім алады, бірақ тіркелу реті көрсетілмеген: { $missing }.

bar-more-than = { $bar }-тен көп
bar-not-less-than = { $bar }-тен кем емес
comparison-met = талап: { $bar }, жиналды
comparison-missed = талап: { $bar }, жиналмады

severity-blocking = бекітуге кедергі
severity-warning = ескерту
severity-note = мәлімет үшін

text-edition = Заңның «{ $name }» редакциясы бойынша, күшіне енген күні: { $date }.
text-option = { $name }: { $votes } ({ $share })
text-seats = { $seats } мандат
text-findings = Ескертулер: кедергі болатыны { $blocking } (қабылданғаны { $accepted }), ескерту { $warnings }, мәлімет үшін { $notes }. Есепке алынбаған жол: { $rows }.
rule-count = дауыстар тек саналады
rule-plurality = ең көп дауыс алғандар жеңеді ({ $seats } мандат)
rule-majority = сайлану үшін { $base } { $bar } бөлігі керек
rule-majority-runoff = сайлану үшін { $base } { $bar } бөлігі керек, әйтпесе – екінші тур
rule-party-list = мандаттар партиялық тізімдер арасында { $method } бөлінеді, барлығы { $seats }
rule-party-list-bar = мандаттар партиялық тізімдер арасында { $method } бөлінеді, барлығы { $seats }; кедергі – { $base } { $bar } бөлігі
rule-question = қабылдау үшін { $base } { $bar } бөлігі керек
rule-question-quorum = қабылдау үшін { $base } { $bar } бөлігі және құқығы барлардың { $quorum } бөлігінің қатысуы керек
rule-base-valid = жарамды бюллетеньдердің
rule-base-ballots = барлық бюллетеньнің
rule-by-largest-remainders = ең үлкен қалдықтар бойынша
rule-by-d-hondt = Д’Ондт әдісімен
rule-by-sainte-lague = Сент-Лагю әдісімен
text-findings-none = Ескерту жоқ{ $notes-any ->
    [yes] ; мәлімет үшін: { $notes }
   *[no] {""}
}.
text-rule = Осы санауға берілген ереже: { $rule }.
text-rules = Әр дауыс беру өзіне берілген ереже бойынша шешілді.
text-record = record.json файлының SHA-256 бақылау сомасы
text-steps = Әр қадамды --steps немесе бет көрсетеді.
text-protocol = Басып шығарып, қол қою: { $command }

text-other-edition = Дауыс беру күні қолданыста болған редакция бойынша емес, басқасы бойынша шешілді; сол күнгі редакция: «{ $name }».

refusal = Нәтижені бекітуге болмайды.
refusal-correct = Файлдарды түзетіңіз: сандардың жоқтығын қабылдау есепті толық етпейді.
refusal-missing = Сандары жоқ учаскелер: { $stations }. Не қабылданса да, есеп олардың хаттамаларымен толық болады.
refusal-accept = Файлдарды түзетіңіз немесе комиссия ескертуді қабылдайтынын election.toml файлына жазыңыз:
refusal-accept-all = бұл жолсыз – барлық учаске үшін
refusal-most = { $code } учаскелердің көбінде кездеседі: қате хаттамаларда емес, election.toml файлында көрсетілген бағандарда болуы ықтимал. Қай бағандар сәйкес келетінін saylau inspect көрсетеді.
refusal-findings-first = Алдымен жоғарыдағы ескертулерді шешіңіз: сандар өзгерсе, сұрақ та өзгеруі немесе жойылуы мүмкін.
refusal-decide = Жауапты election.toml файлына жазыңыз:
refusal-chosen = олардан: { $choose }
refusal-registered = Мұны жеребе шешпейді: заң бойынша тіркелу реті шешеді. Тізімдерге election.toml файлында registered = 1, 2, … деп көрсетіңіз.
refusal-figure = Жетіспейтін санның орнын шешім толтырмайды: файлдарды толықтырыңыз.
refusal-figure-regions = Өңірлердің сандарын беріңіз. Тек олардың саны жарияланса, оны кім жариялағанымен бірге сайлауға жазыңыз:
refusal-figure-by = Сайлауда мандаттары қалай толтырылатынын көрсетіңіз:
refusal-more = тағы { $code }: { $findings }
refusal-all = Олардың бәрі --provisional жазатын findings.csv файлында және --message-format json жолдарында бар.
refusal-provisional = --provisional кілтімен нәтиже бекітілмегені белгіленіп жазылады.
warnings-left = Ескертулер: { $warnings }
warnings-all = Олардың бәрі нәтиженің findings.csv файлында.

export-election = Сайлау
export-country = Қазақстан
export-defused = =, +, -, @, табуляция, жол басына қайтару таңбасы немесе апостроф белгісінен басталатын мәтіннің алдына бір апостроф қойылған: кестелік бағдарламалар мұндай ұяшықты формула ретінде орындайды.
digest-withheld = SHA-256 жарияланбайды: шағын учаскелер біріктірілген, ал ол арқылы олардың сандарын тауып алуға болады

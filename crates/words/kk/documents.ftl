# Есеп пен экрандағы жиынтықтың сөздері.

act-constitution = Конституция
act-constitution-2026 = 2026 жылғы Конституция
act-elections = Сайлау туралы заң
act-referendum = Референдум туралы заң
act-parliament = Парламент туралы заң
act-constitutional-council = Конституциялық Кеңес туралы заң
act-custom = берілген ереже

outcome-elected = { $options } сайланды деп есептеледі.
outcome-elected-by-lot = { $options } жеребе бойынша сайланды.
outcome-answer = Жауап – «{ $options }».
outcome-tied = { $options } тең түсті: { $votes } дауыстан алды.
outcome-tied-for-seats = { $options } { $votes } дауыстан алды, ал қалғаны – { $choose } мандат.
outcome-tied-for-runoff = { $options } { $votes } дауыстан алып, екінші турдағы орынға таласады.
outcome-runoff = Әзірге ешкім сайланбады: { $options } екінші турға шығады.
outcome-led-to-runoff = { $options } екінші турға шықты.
outcome-repeat-election = Ешкім сайланбады: қайта сайлау өткізіледі.
outcome-leads = { $options } ең көп дауыс алды. Ереже көрсетілмеген, сондықтан ешкім сайланбайды.
outcome-figures = Бұл – сайлаудың бір бөлігінің ғана деректері, олар өздігінен ештеңені шешпейді.
outcome-not-elected = Ешкім сайланбады.
outcome-seats = Мандаттар: { $list }.
outcome-seats-vacant = Мандаттар: { $list }; { $vacant } мандат бос қалады.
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
question-missing-figure = заңды қолдануға қажет мәлімет көрсетілмеген ({ $among })

registration-missing = { $options } тізімдерінің қалдығы тең ({ $remainder }), ал оларға { $choose } мандат қалды. Мандатты бұрын тіркелген тізім алады, бірақ тіркелу реті көрсетілмеген ({ $missing }).

bar-more-than = { $bar }-тен көп
bar-not-less-than = { $bar }-тен кем емес
comparison-met = талап – { $bar }: жиналды
comparison-missed = талап – { $bar }: жиналмады

severity-blocking = бекітуге кедергі
severity-error = қате
severity-warning = ескерту
severity-note = мәлімет үшін

text-edition = { $date } күшіне енген редакция
text-seats = { $seats } мандат
text-findings = Табылды: { $found }.
text-notes = Мәлімет үшін: { $notes }.
text-more-doubts = Қалған { $more } ескертпені --steps көрсетеді.
text-rows-not-counted = { $rows } жол есепке алынбады.
text-assumed = Жорамал
text-spoilt = Жарамсыз
text-ballots = Бюллетень
text-votes = Дауыс
text-voters = Сайлаушы
text-electors = Таңдаушы
text-others = тағы { $options }
text-first-round-needed = Бірінші турда жеңу үшін { $least } дауыс керек еді ({ $bar }).
text-runoff-base = Екінші турдың пайызы { $base } жарамды дауыстан есептелген.
text-elected = { $option } { $votes } дауыспен сайланды
text-runoff = Екінші тур: { $options }
text-no-quorum = Кворум жоқ
text-needed = { $said } (керегі { $least })
rule-count = дауыстар тек саналады
rule-plurality = ең көп дауыс алғандар жеңеді ({ $seats } мандат)
rule-majority = сайлану үшін { $base } { $bar } бөлігі керек
rule-majority-runoff = сайлану үшін { $base } { $bar } бөлігі керек, әйтпесе – екінші тур
rule-party-list = { $seats } мандат партиялық тізімдер арасында { $method } бөлінеді
rule-party-list-bar = { $seats } мандат партиялық тізімдер арасында { $method } бөлінеді; кедергі – { $base } { $bar } бөлігі
rule-question = қабылдау үшін { $base } { $bar } бөлігі керек
rule-question-quorum = қабылдау үшін { $base } { $bar } бөлігі және құқығы барлардың { $quorum } бөлігінің қатысуы керек
rule-base-valid = жарамды бюллетеньдердің
rule-base-ballots = барлық бюллетеньнің
rule-by-largest-remainders = ең үлкен қалдықтар бойынша
rule-by-d-hondt = Д’Ондт әдісімен
rule-by-sainte-lague = Сент-Лагю әдісімен
text-rules = Әр дауыс беру өзіне берілген ереже бойынша шешілді.
text-protocol = Басып шығарып, қол қою: { $command }

text-other-edition = Дауыс беру күні { $name } редакциясы қолданыста болған.

refusal = Нәтиже бекітілмеді.
refusal-again = Файлдарды түзетіп, команданы қайта орындаңыз.
refusal-correct = Файлдарды түзетіңіз. Сандар жетіспесе, санау толық емес.
refusal-missing = { $stations } учаскенің сандары жоқ. Не қабылданса да, олардың хаттамасынсыз есеп толық болмайды.
refusal-accept = Файлдарды түзетіңіз немесе комиссия ескертуді қабылдайтынын election.toml файлына жазыңыз:
refusal-accept-all = бұл жолсыз – барлық учаске үшін
refusal-most = { $code } учаскелердің көбінде кездеседі: бағандар қате оқылған болуы ықтимал. Қай бағандар сәйкес келетінін saylau inspect көрсетеді.
refusal-findings-first = Алдымен жоғарыдағы ескертулерді шешіңіз: сандар өзгерсе, сұрақ та өзгеруі немесе жойылуы мүмкін.
refusal-decide = Жауапты election.toml файлына жазыңыз:
refusal-chosen = олардан: { $choose }
refusal-registered = Мұны жеребе шешпейді: заң бойынша тіркелу реті шешеді. Тізімдерге election.toml файлында registered = 1, 2, … деп көрсетіңіз.
refusal-figure = Жетіспейтін санның орнын шешім толтырмайды: файлдарды толықтырыңыз.
refusal-figure-regions = Өңірлердің сандарын беріңіз. Тек олардың саны жарияланса, оны кім жариялағанымен бірге election.toml файлындағы [[contest]] бөліміне жазыңыз:
refusal-figure-by = Мандаттар қалай толтырылатынын election.toml файлындағы [[contest]] бөлімінде көрсетіңіз:
refusal-more = { $code } коды бар тағы { $findings }
refusal-all = Олардың бәрі --provisional жазатын findings.csv файлында және --message-format json жолдарында бар.
refusal-provisional = Санауды бәрібір көру үшін --provisional қосыңыз.
at-station = { $station } учаскесі
warnings-all = Олардың бәрі нәтиженің findings.csv файлында.

export-election = Сайлау
export-country = Қазақстан
export-defused = =, +, -, @, табуляция, жол басына қайтару таңбасы немесе апостроф белгісінен басталатын мәтіннің алдына бір апостроф қойылған: кестелік бағдарламалар мұндай ұяшықты формула ретінде орындайды.
digest-withheld = SHA-256 жарияланбайды: шағын учаскелер біріктірілген, ал ол арқылы олардың сандарын тауып алуға болады
row-law = Заң
row-rule = Ереже
row-checks = Тексеру
act-amended-1998 = Конституцияның 1998 жылғы редакциясы
act-as-of = { $act } ({ $date } күнгі редакция)
checks-passed = Қате табылмады.
checks-add-both = Атаулар мен жиынды да тексеру үшін --candidates және --expect қосыңыз.
checks-add-candidates = Атауларды да тексеру үшін --candidates қосыңыз.
checks-add-expect = Жиынды да тексеру үшін --expect қосыңыз.
report-unsigned = әлі қол қойылмаған
read-ballots = { $number } бюллетень
read-votes = { $number } дауыс
read-contests = { $number } дауыс беру
read-stations = { $places } учаскеден { $counted }
read-places = { $places } жерден { $counted }
read-runoff = { $counted }; екінші турда { $runoff }
text-each-needed = Жеңіске керегі: { $bar }.

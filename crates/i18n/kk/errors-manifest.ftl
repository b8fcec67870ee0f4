annulled-twice = `{ $place }` бойынша дауыс беру екі рет жарамсыз деп танылған
hint-keep-one-annulment = екі шешімнің біреуін қалдырыңыз
annulment-needs-place = жарамсыз деп тану шешімінде бір `station`, `region` немесе `constituency` көрсетіледі
senate-annulled-whole = сенатор сайлауы тек тұтастай жарамсыз деп танылады
hint-annul-constituency = бүкіл округті көрсетіңіз
annulment-before-vote = жарамсыз деп тану күні дауыс беру күнінен ({ $voting_day }) бұрын
repeat-before-annulment = қайта дауыс беру күні жарамсыз деп тану күнінен ({ $date }) бұрын
hint-correct-date = күнді түзетіңіз
votes-again-missing = мұнда қайта дауыс беру өтетіні заңда айтылмаған; `votes_again = true` немесе `false` қосыңыз
must-vote-again = мұнда қайта дауыс беру өткізілуге тиіс (Сайлау туралы заң, { $article }-бап)
repeat-election-required = бұл шешімнен кейін қайта дауыс беру емес, қайта сайлау өткізіледі (Сайлау туралы заң, { $article }-бап); оны жаңа сайлау ретінде куәландырыңыз
repeat-date-unneeded = қайта дауыс беру өтпейтін жерде `repeat_date` болмайды
part-listed-twice = `{ $part }` бөлігі екі рет көрсетілген
part-signers-missing = бұл нәтижеге кім қол қоюы тиіс екені көрсетілмеген
hint-add-part-commission = комиссияның таңбасы жазылған `commission` кілтін немесе `[[lower_commission]]` кестесін қосыңыз
mapping-needs-lower-commission = `contests` пен `names` үшін бұл таңбаның орнына `[[lower_commission]]` кестесі керек
list-given-twice = `{ $option }` тізімі екі рет берілген
chosen-out-of-range = `chosen` ішінде 1–{ $last } аралығындағы реттік нөмірлер жазылады
noun-text = мәтін
noun-author = авторы
noun-reason = себебі
noun-source = дереккөзі
noun-constituency = округ
noun-region = өңір
noun-option = нұсқа
noun-party = партия
reported-exceeds-stations = { $stations } учаскенің { $reported } учаскесі мәлімет бере алмайды
reported-needs-stations = `reported` кілтіне `stations` керек
hint-add-stations = барлығы неше учаске екенін жазыңыз: stations = 12
commission-empty = комиссияның мүшелері жоқ
hint-add-member = `[[commission.member]]` қосыңыз
must-sign-out-of-range = `must_sign` мәні { $all } мүшенің { $number } мүшесі бола алмайды
hint-must-sign-range = { $majority } пен { $all } аралығындағы санды жазыңыз: шешім барлық мүшенің көпшілік даусымен қабылданады («Сайлау туралы» заң, 20-бап)
too-few-keys = { $must_sign } мүше қол қоюы тиіс, ал кілті бары { $all } ішінен тек { $keys }
hint-add-keys = қалған мүшелердің кілттерін қосыңыз
member-id-invalid = `{ $id }` мүшенің идентификаторы бола алмайды
hint-member-id = a-z, 0-9, - және _ таңбаларынан 1–32 таңба жазыңыз, біріншісі әріп не цифр болсын: қолтаңба файлы осылай аталады
member-listed-twice = `{ $member }` мүшесі тізімде екі рет тұр
no-contests = сайлауда бірде-бір дауыс беру жоқ
hint-add-contest = `[[contest]]` кестесін қосыңыз
contest-listed-twice = `{ $contest }` дауыс беруі тізімде екі рет тұр
custom-rule-missing = custom түріндегі дауыс беруге өз ережесі керек
hint-add-rule = `[contest.rule]` кестесін қосыңыз
hint-remove-amends = `amends_constitution` жолын алып тастаңыз немесе `kind = "referendum"` деп жазыңыз
regions-need-referendum = өңірлердің көпшілігі тек референдумға керек
hint-remove-announced-regions = `announced_regions` жолын алып тастаңыз немесе `kind = "referendum"` деп жазыңыз
kurultai-not-majilis = осы сайлау күні Мәжіліс емес, Құрылтай сайланады
majilis-not-kurultai = осы сайлау күні Құрылтай емес, Мәжіліс сайланады
hint-set-kind = `kind = "{ $kind }"` деп көрсетіңіз немесе күнін түзетіңіз
level-needs-maslikhat = деңгейі тек мәслихатта болады
hint-remove-level = `level` жолын алып тастаңыз немесе `kind = "maslikhat"` деп жазыңыз
rule-set-by-law = мұндай дауыс берудің ережесі заңмен белгіленген, өз ережеңізді беруге болмайды
hint-remove-rule = `[contest.rule]` кестесін алып тастаңыз немесе `kind = "custom"` деп жазыңыз
votes-each-zero = сайлаушының кемінде бір дауысы болуы керек
votes-each-fixed = мұндай дауыс беруде сайлаушының бір дауысы бар
hint-remove-votes-each = `votes_each` жолын алып тастаңыз немесе `kind = "custom"` деп, өз ережесімен жазыңыз
announced-regions-too-many = көпшілік жиналған өңірлер саны барлық өңірлер санынан ({ $of }) артық
kind-is-nationwide = мұндай дауыс беру бүкіл ел бойынша бір округ болып өтеді
constituencies-listed-and-found = округтер не тізіммен беріледі, не файлдардан алынады, екеуі бірге емес
constituencies-missing = мұндай дауыс беру округтерде өтеді, ал бірде-бірі берілмеген
hint-add-constituencies = барлық учаске бір округте болса, осында `constituency = [{ "{" } id = "1" { "}" }]` деп жазыңыз; әйтпесе `constituencies = "as-found"` деп немесе әр округке `[[contest.constituency]]` кестесін жазыңыз
contest-has-no-options = дауыс беру бюллетенінде бірде-бір нұсқа жоқ
hint-add-options = `[[contest.option]]` кестелерін бюллетеньдегі ретпен қосыңыз
constituency-listed-twice = `{ $constituency }` округі тізімде екі рет тұр
constituency-has-no-options = `{ $constituency }` округінің бюллетенінде ештеңе жоқ
hint-add-constituency-options = округке `[[contest.constituency.option]]` немесе дауыс беруге `[[contest.option]]` қосыңыз
option-listed-twice = `{ $id }` нұсқасы бюллетеньде екі рет тұр
option-id-reserved = `{ $id }` — хаттама жолының атауы
hint-rename-option = нұсқаға басқа идентификатор беріңіз
answer-without-question = `{ $id }` нұсқасы — жауап, ал бұл дауыс беруде сұрақ қойылмайды
answer-role-missing = сұрақтың `{ $id }` нұсқасына `yes` немесе `no` рөлі керек
option-role-duplicate = `{ $id }` нұсқасының рөлі бюллетеньдегі басқа нұсқаның рөлімен бірдей
registration-zero = тіркелу реті 1-ден саналады; `{ $id }` нұсқасында 0 тұр
yes-option-missing = сұрақтың `yes` рөлі бар нұсқасы жоқ
no-option-missing = сұрақтың `no` рөлі бар нұсқасы жоқ
nobody-electable = бюллетеньдегілердің ешқайсысы сайлана алмайды
follows-needs-second-round = басқа дауыс берудің соңынан тек екінші тур өтеді
hint-set-round = `round = 2` деп жазыңыз
lone-second-round = бірінші туры берілмеген екінші тур сайлау күні, бюллетеньдегі екі кандидат арасында өтеді
hint-add-follows = бұл жолды алып тастаңыз немесе бірінші турдың идентификаторымен `follows = "…"` қосыңыз
round-out-of-range = тур нөмірі 1 немесе 2 болуы керек
not-first-round = `{ $contest }` мұндай дауыс берудің бірінші туры емес
decision-duplicate = бұл сұраққа басқа шешім жауап беріп қойған
decision-for-missing-figure = жетіспейтін санның орнына шешім жүрмейді
lot-for-legal-question = заңды түсіндіру мәселесі жеребемен шешілмейді
method-of-other-rule = бұл әдіс басқа ережеге жатады
hint-expected-one-of = мыналардың бірін жазыңыз: { $known }
key-unused-in-ranked = преференциялық есепте `{ $key }` қолданылмайды
hint-remove-or-change-rule = оны алып тастаңыз немесе басқа ереже көрсетіңіз
ranked-from-parts = преференциялық есепке барлық бюллетень бірден керек, оны бөліктерден қосуға болмайды
hint-ranked-single-manifest = барлық бюллетень файлдарын бір election.toml ішінде, `part` және `[[below]]` қолданбай атаңыз
ranked-against-all = преференциялық есепте бәріне қарсы дауыстар үшін ереже жоқ
hint-remove-role = оның `role` кілтін алып тастаңыз: сонда ол кандидат сияқты саналады және жеңе алады
hint-record-ruling = комиссияның немесе соттың шешімін `by = "ruling"` деп жазыңыз
decision-incomplete = шешімде оның кімдерге қатысты екені және кімдер таңдалғаны көрсетілуі керек
decision-chose-outsider = шешім `{ $name }` нұсқасын таңдаған, ал ол шешім қозғайтындардың ішінде жоқ
decision-constituency-missing = шешімде оның қай округ бойынша қабылданғаны айтылмаған
named-twice = `{ $id }` екі рет аталған
accepted-twice = `{ $code }` мұнда екінші рет қабылданған
hint-keep-one-acceptance = екі қабылдаудың бірін қалдырыңыз
invalid-digest = бұл SHA-256 бақылау сомасы емес; керегі: { $of }
noun-record-json = record.json файлының бақылау сомасы
noun-commission = комиссия бақылау сомасы
hint-digest-format = `saylau verify` нәтиже үшін, ал --commission көрсетілсе комиссияның анықтамасы үшін көрсететін 64 таңбаны жазыңыз
merged-row-too-short = бірнеше учаскенің жолына кемінде екі учаске керек
hint-list-merged-stations = жолдағы барлық учаскені атаңыз
merged-station-twice = `{ $station }` учаскесі екі рет тұр
hint-join-lists = екі тізімді біріктіріңіз
noun-identifier = идентификатор
identifier-whitespace = `{ $text }` идентификаторы бос орыннан басталады немесе бос орынмен аяқталады
hint-remove-whitespace = бос орынды алып тастаңыз
invisible-character = { $what }: көрінбейтін U+{ $code } таңбасы болмауы тиіс
hint-retype-text = мәтінді онсыз қайта жазыңыз
noun-name = атау
placeholder-text = `{ $value }` жарамайды; мұнда көрсету керек: { $what }
hint-replace-placeholder = толық жазыңыз: { $what }
hint-write-date = күнді жазыңыз, мысалы 2004-09-19
no-such-date = мұндай күн жоқ
time-not-allowed = мұнда уақытсыз, тек күн жазылады
region-listed-twice = `{ $id }` өңірі тізімде екі рет тұр
stations-set-by-register = учаскелер саны тізілімде анықталған
hint-remove-stations = `stations` жолын алып тастаңыз
region-stations-partial = { $regions } өңірдің { $count } өңірі ғана учаскелерінің санын айтады
hint-region-stations = мұны әр өңір үшін немесе бірінші өңірдің алдында бәріне бірге жазыңыз
region-stations-overflow = өңірлердегі учаскелердің жалпы саны тым үлкен
hint-correct-numbers = сандарды түзетіңіз
region-stations-mismatch = өңірлерде барлығы { $sum } учаске, { $stated } емес
item-not-found = табылмады: { $what } `{ $name }`
hint-known-values = { $meant }барлары: { $names }
party-listed-twice = `{ $id }` партиясы тізімде екі рет тұр
invalid-colour = түс `#` белгісі мен алты он алтылық цифрдан тұрады
hint-colour-format = оны `#0d2f6e` сияқты жазыңыз
hint-add-party = `[[party]]` кестесін қосыңыз
rule-key-missing = бұл ережеге `{ $key }` керек
seats-zero = толтырылатын кемінде бір мандат болуы тиіс
key-unused-in-rule = бұл ережеде `{ $key }` қолданылмайды
invalid-threshold = кедергі не `more_than`, не `not_less_than` болады
hint-share-format = пайызды "7" немесе "7.5" деп, бөлшекті "2/3" деп жазыңыз
invalid-share = `{ $text }` үлес емес
contest-is-nationwide = бұл дауыс беру бүкіл ел бойынша бір округ болып өтеді
same-separator = бір белгі мыңдықтарды да, ондық бөлшекті де бөле алмайды
invalid-number-mark = белгі мыналардың бірі болады: { $listed }
skip-rule-invalid = әр ережеде `equals`, `starts_with` және `empty = true` дегендердің дәл біреуі болуы керек
hint-several-skip-rules = мұндай жолдарды танудың бірнеше жолы болса, бірнеше ереже жазыңыз
skip-text-empty = бос мәтін кез келген жолды өткізіп жіберер еді
hint-use-empty = бос ұяшық үшін `empty = true` деп жазыңыз
table-keys-unused = кестенің бұл құрылымында `header_rows`, `skip_rows`, `numbers` және `cells` қолданылмайды
protocol-layouts = `wide`, `columns` немесе `long`
ballot-layouts = `choice`, `marks`, `form` немесе `cvr`
layout-of-other-kind = мұндай дереккөздің орналасуы: { $layouts }
key-unused-in-layout = кестенің бұл құрылымында `{ $key }` қолданылмайды
other-contests-needs-column = `other_contests` кілтінің мағынасы дауыс беруді баған атайтын жерде ғана бар
hint-source-contests = файлдағы барлық дауыс беру оқылады; қайсысы қайсы екенін `[source.contests]` ішінде жазыңыз: "файлдағы атауы" = "дауыс беру"
contest-in-file-unmapped = `contest_in_file` үшін `contest` кілті қажет
hint-contest-mapping = оны `[source.contests]` ішінде бір жол етіп жазыңыз: "файлдағы атауы" = "дауыс беру"
contest-named-and-column = дауыс беру не аталады, не бағаннан алынады, екеуі бірге емес
source-contest-missing = дереккөзде жолдары қай дауыс беруге жататыны айтылмаған
hint-source-contest = `contest = "…"` немесе `[source.columns]` ішіне `contest` қосыңыз
source-station-missing = дереккөзде учаскені қай баған атайтыны айтылмаған
contest-without-constituencies = `{ $id }` дауыс беруінде округтер жоқ
station-constituencies-missing = `{ $id }` дауыс беруіндегі учаскелердің округтері еш жерде айтылмаған
hint-constituency-column = `[source.columns]` немесе `[register.columns]` ішіне `constituency` қосыңыз
layout-column-missing = бұл орналасуға `{ $key }` бағаны керек
column-zero = бағандар 1-ден бастап нөмірленеді
line-column-missing = бұл орналасуға `line`, яғни жолдарды атайтын баған керек
station-range-reversed = соңғы учаске біріншісінен бұрын тұр
line-column-among-stations = жолдарды атайтын баған учаскелердің арасында тұр
header-rows-unused = бұл орналасуда `header_rows` кілтінің мағынасы жоқ: әр жол не хаттаманың жолы, не пайдаланылмайды
alias-is-identifier = `{ $spelling }` өзі басқа нұсқаның идентификаторы
alias-ambiguous = `{ $text }` екі мағынаға ие болар еді
source-counted-twice = `{ $id }` хаттамалардан да, бюллетеньдерден де есептелер еді
expected-localized-text = мәтін немесе { "{" } kk = "…", ru = "…", en = "…" { "}" } сияқты мәтіндер кестесі
name-empty = атау бос бола алмайды
name-translation-empty = атауға кемінде бір тіл керек, бос мәтін болмауы тиіс
list-empty = тізім бос бола алмайды
expected-value-or-list = бір мән немесе мәндер тізімі
expected-value-or-table = бір мән немесе дауыс берулер мен мәндер кестесі
version-not-listed = `{ $value }` тізімделген нұсқалардың ішінде жоқ
hint-choose-version = `latest` деп немесе `order` мәндерінің бірін жазыңыз
only-latest-version = нұсқалар сан немесе күн болса, тек соңғысын таңдауға болады, `{ $value }` емес
hint-choose-latest = `choose = "latest"` деп жазыңыз
version-invalid = осы `order` үшін `{ $value }` нұсқасы жарамсыз
version-column-or-value = нұсқа не бағанда тұрады, не бүкіл дереккөзге ортақ
hint-version-column = не `column = "…"`, не `value = "…"` деп жазыңыз
version-order-invalid = `{ $text }` мұнда тұра алмайды немесе екі рет тұр
hint-version-order = нұсқаларды бағандағы жазылуымен, ең ертесінен бастап тізіңіз; немесе `order = "number"` не `"date"` деп жазыңыз
version-order-missing = бір нұсқа ретті анықтамайды
hint-list-versions = нұсқаларды ең ертесінен бастап тізіңіз; немесе `order = "number"` не `"date"` деп жазыңыз
version-orders-differ = осы дауыс берудің басқа дереккөзінде нұсқалардың реті басқа
hint-same-order = бір дауыс берудің барлық дереккөзіне бірдей `order` және `choose` беріңіз
choice-without-votes = `choice` әр жолда таңдауды атайды, ал оның қанша даусы бары айтылмаған
votes-without-choice = `votes` әр жолдағы таңдаудың дауыстары, ал таңдаудың өзі аталмаған
hint-add-choice-and-votes = `[source.columns]` ішіне `choice` пен `votes` қосыңыз немесе `[source.figures]` кестесін жазыңыз
hint-add-choice = `[source.columns]` ішіне `choice` қосыңыз немесе таңдаулар бағандарын `[source.figures]` ішінде атаңыз
hint-add-votes = `[source.columns]` ішіне `votes` қосыңыз
invalid-line-range = жолдар былай жазылады: 3, "3-5" немесе "7-"
expected-line-range = жолдар, мысалы 3, "3-5" немесе "7-"
hint-list-answers = жауаптарды `yes` және `no` рөлдерімен `[[contest.option]]` ретінде тізіңіз
hint-list-options = оларды `[[contest.option]]` ретінде тізіңіз немесе файлды `layout` кілтінсіз сипаттаңыз
yes-answer-unknown = файлдарда қай жауаптың «иә» екені көрсетілмеген
options-listed-and-found = нұсқалар не тізіледі, не файлдардан алынады, екеуі бірге емес
hint-remove-as-found = `options = "as-found"` жолын немесе нұсқалар кестелерін алып тастаңыз
layout-needs-options = `{ $id }` нұсқалары файлдардан алынады, ал бұл орналасуға олардың тізімі керек
source-figures-missing = дереккөзде сандардың қайда екені көрсетілмеген
source-files-missing = дереккөзде файлдар көрсетілмеген
hint-add-files = `files = "results.csv"` қосыңыз, жолы қалтаға қатысты
hint-add-key-line = { $key } = деп басталатын жол жазыңыз
voters-per-constituency = бұл дауыс беруде округтер бар, әрқайсысының өз сайлаушылары бар
hint-entitled-per-constituency = `entitled` мәнін әр `[[contest.constituency]]` ішіне жазыңыз
date-needs-second-round = жеке күн тек екінші турда болады
second-round-too-early = екінші тур бірінші турдан ({ $first }) бұрын өте алмайды
number-keys-unused = кестенің бұл құрылымында `numbers` және `cells` қолданылмайды
keep-needs-voter = `keep` үшін `voter` бағандары керек
question-columns-missing = сұрақта `columns` көрсетілмеген
question-candidates-mismatch = белгілер, орындар мен ұпайлар үшін әр бағанға `candidates` ішінде бір ат керек; аттар мен басымдықтар үшін олар керек емес
separator-empty = `separator` мен `order` бос бола алмайды
question-title-duplicate = мұндай `title` басқа сұрақта бар
present-senate-only = таңдаушылар отырысында тек Сенат сайланады
hint-remove-present = `present` кілтін алып тастаңыз немесе `kind = "senate"` деп жазыңыз
present-exceeds-electors = { $present } таңдаушы келген, ал олардың барлығы { $entitled }
no-such-edition = заңның мұндай редакциясы жоқ
expect-table-empty = бұл кестеге `ballots`, `invalid` не `stations` керек
revision-unsupported = бұл шығарылым 1–{ $latest } редакцияларды біледі
majilis-two-contests = Мәжіліс екі бөлек дауыс берумен сайланады

# report.html бетінің сөздері.

page-languages = Тілдер

kind-president = Президент сайлауы
kind-majilis-list = Партиялық тізімдер бойынша Мәжіліс мандаттары
kind-kurultai-list = Партиялық тізімдер бойынша Құрылтай мандаттары
kind-majilis-constituency = Бір мандатты округтер бойынша Мәжіліс мандаттары
kind-senate = Сенат депутаттарының сайлауы
kind-maslikhat = Мәслихат депутаттарының сайлауы
kind-referendum = Республикалық референдум
kind-majilis = Мәжіліс депутаттарының сайлауы
kind-several = Сайлау
round-first = бірінші тур
list-and = { $first } және { $last }
constituency-number = № { $number } округ
quorum-turnout = Қатысу және кворум
round-second = екінші тур

section-votes = Дауыстар
section-how = Нәтиже қалай анықталды
section-flags = Назар аударыңыз
section-assumed = Жорамалдар
section-waiting = Екінші турды күтетіндер
findings-no-warnings = Сандарға қатысты ескерту жоқ.
section-ballots = Бюллетеньдер
section-regions = Өңірлер бойынша
section-constituencies = Округтер бойынша
section-findings = Ескертулер
section-decisions = Жазылған шешімдер
section-acceptances = Қабылданған ескертулер
section-law = Заң
section-inputs = Бастапқы файлдар
section-verify = Өзіңіз тексеріңіз
section-parameters = Параметрлер
page-contents = Осы бетте

reason-findings = Нәтижені бекіту үшін { $findings } қатені түзету керек.

base-of-votes = Пайыз { $base } жарамды дауыстан есептелген.
base-of-ballots = Пайыз жарамсыздарын қоса { $base } бюллетеньнен есептелген.
needed-by-lists = Кедергі – { $bar } ({ $least } дауыс)
needed-to-win = Жеңіске { $least } дауыс керек ({ $bar })
needed-to-adopt = Қабылдау үшін { $least } дауыс керек ({ $bar })

column-option = Бюллетеньде
column-votes = Дауыс
column-share = Үлес
column-seats = Мандат
column-result = Қорытынды
column-list = Тізім
column-region = Өңір
column-arithmetic = Дәл салыстыру
column-cleared = өтті
column-not-cleared = өтпеді
column-majority = көпшілік бар
column-no-majority = көпшілік жоқ
column-integer = Тұтас бөлік
column-remainder = Қалдық
column-extra = Тағы бір мандат
column-last = Соңғы мандаттың орташасы
column-next = Келесісінің орташасы
column-account = Хаттамалардың жолы
column-number = Сан
column-stations = Учаске
column-turnout = Қатысу
column-constituency = Округ
column-leader = Ең көп дауыс
column-outcome = Қорытынды
column-finding = Ескерту
column-accepted = Қабылданды
column-place = Орны
column-station = Учаске
column-question = Дауыс беру
column-among = Кімнен таңдау керек
column-chosen = Таңдалды
column-author = Кім шешті
column-date = Күні
column-reason = Себебі
column-about = Не туралы
column-parameter = Параметр
column-value = Мәні
column-since = Қай күннен
column-source = Дереккөз
column-file = Файл
column-read = Оқылған жол
column-counted = Есепке алынды
column-set-aside = Есепке алынбады
column-bytes = Байт
column-read-from = Қайдан алынды

mark-elected = сайланды
mark-vacant = { $vacant } бос
mark-short = { $votes } дауыс жетпейді
mark-runoff = екінші тур
mark-open = шешу керек
mark-yes = иә
mark-no = жоқ

caption-bar = Кедергі: { $bar }
caption-regions = Әр өңірде { $bar } болуы керек
caption-quotas = Квотаға бөлінген дауыстар
caption-averages = Ең үлкен орташалар бойынша мандаттар

accounts-turnout = Қатысу
account-on_list = Тізімдердегі сайлаушылар
account-electors = Тізімдердегі таңдаушылар
account-present = Келген таңдаушылар
account-received = Комиссиялар алған бюллетеньдер
account-issued = Сайлаушыларға берілген бюллетеньдер
account-issued_outside = оның ішінде дауыс беру үй-жайынан тыс
account-unused = Жойылған бюллетеньдер
account-lost = Жоғалған бюллетеньдер
account-unaccounted = Кіріске жазылмаған бюллетеньдер
account-in_boxes = Жәшіктерден алынған бюллетеньдер
account-in_mobile_boxes = оның ішінде тасымалданатын жәшіктерде
account-invalid = Жарамсыз деп танылған бюллетеньдер
account-blank = оның ішінде белгі қойылмағаны
account-overvoted = оның ішінде артық белгі қойылғаны
account-valid = Жарамды бюллетеньдер
account-not_counted = Жарамды, бірақ есепке алынбайтын бюллетеньдер
account-partial = { $stations } учаскенің ішінен { $reported } учаскенің дерегі
fact-stations = { $figure } учаске
fact-voters = { $figure } сайлаушы
fact-electors = { $figure } таңдаушы
fact-ballots = { $figure } бюллетень
fact-spoilt = { $figure } жарамсыз
fact-turnout = қатысу { $figure }
fact-assumptions = { $figure } жорамал
fact-warnings = { $figure } ескерту
outcome-in-constituencies = { $places } округте – { $outcome }
outcome-in-regions = { $places } өңірде – { $outcome }

regions-shortened = Дауыс саны бойынша алғашқы { $columns } баған ғана көрсетілген; бәрі results.csv ішінде.
section-map = Өңірлер картасы
map-colour = Түс нені көрсетеді
map-tie = дауыстар тең

section-stations = Сайлау учаскелері

histogram-share = Дауыс үлесі бойынша учаскелер: { $option }
histogram-leader = Ең көп дауыс алғанның үлесі бойынша учаскелер

section-mappings = Әр сан қайдан алынды
mappings-note = Қате бағанды байқамай қалуға болады: оның сандары ештеңеге қайшы келмеуі мүмкін. Файлдары бар кез келген адам салыстыра алады.
mappings-more = Файлдарды оқу тәсілінің көрсетілгені { $shown }, барлығы { $all }. Бәрі record.json ішінде.
mapping-files = { $named } және тағы { $more }
mapping-contest = «{ $contest }» дауыс беруі файлда «{ $called }» деп аталады.
mapping-where = Тек мына орында осы мәтіндердің бірі тұрған жолдар: { $column }; мәтіндер: { $texts }.
mapping-check = Бұл жолдар санаумен тек салыстырылды.
mapping-text = «{ $text }»
mapping-column = { $position }-баған
mapping-row = { $position }-жол
mapping-name = файлдың аты
mapping-folder = файлдың қалтасы
mapping-sheet = парақтың атауы
meaning-ballot = Бюллетень нөмірі
meaning-choice = Бюллетеньдегі таңдау
meaning-constituency = Округ
meaning-contest = Дауыс беру
meaning-first_station = Бірінші учаске
meaning-last_station = Соңғы учаске
meaning-line = Жолдың аты
meaning-option = Таңдау немесе хаттама жолы
meaning-region = Өңір
meaning-station = Учаске
meaning-version = Хаттаманың нұсқасы
meaning-votes = Сан

findings-none = Ескерту жоқ.
findings-listed = Ең маңызды ескертулер
findings-unlisted = { $found } ескертудің ішінен { $listed } ескерту көрсетілген. Бәрі findings.csv ішінде.
found-blocking = { $found } қате
found-warning = { $found } ескерту
found-note = { $found } ескертпе
found-accepted = қабылданғаны { $found }
rows-set-aside = { $rows } жол есепке алынбады. Себебі rejected.csv файлында көрсетілген.
decision-lot = жеребе
decision-ruling = шешім
edition-digest = Параметрлердің SHA-256 бақылау сомасы

verify-record = Бұл – record.json файлының, демек бүкіл нәтиженің бақылау сомасы. Оны жарияланған немесе қол қойылған бақылау сомасымен салыстырыңыз:
verify-outputs = Нәтиже файлдарының өзгермегенін тексеру үшін оның қалтасында орындаңыз:
verify-inputs = Бастапқы файлдардың өзгермегенін тексеру үшін олардың қалтасында орындаңыз:
verify-again = Бастапқы файлдардың осы нәтижені беретінін тексеру үшін орындаңыз:
verify-note = record.json ішінде қосындылар, заң редакциясы және әр қадам бар, сондықтан нәтижені кез келген басқа бағдарлама да тексере алады.
verify-second = осы нәтижені браузерде, желісіз тексереді: біріншісінен бөлек жазылған екінші бағдарлама.
verify-made = { $program } бағдарламасы жасады.

parameter-president-term-years = Президент өкілеттігінің мерзімі, жыл
parameter-president-rule = Президент сайлауы
parameter-list-seats = Партиялық тізімдер арасында бөлінетін мандат
parameter-list-bar-percent = Партиялық тізімдерге кедергі, кем дегенде, процент
parameter-single-list = Кедергіден бір ғана тізім өтсе
parameter-single-list-factor = Келесі тізімнің коэффициенті
parameter-single-list-least-seats = Келесі тізім мандатының ең аз саны
parameter-constituency-seats = Бір мандатты округтердің мандаттары
parameter-constituency-rule = Бір мандатты округтердегі ереже
parameter-assembly-seats = Халық Ассамблеясы сайлайтын депутаттар
parameter-senators-per-region = Әр өңірден сайланатын Сенат депутаттары
parameter-appointed-senators = Президент тағайындайтын Сенат депутаттары
parameter-senate-quorum = Сенат депутатын сайлау кворумы
parameter-own-quorum = Кворум: дауыс беруі тиіс сайлаушылардың үлесі
parameter-base = Пайыз неден есептеледі
parameter-against-all = Бюллетеньдегі «Бәріне қарсымын»
parameter-parliament-majority = Көпшілік қайда белгіленген
parameter-second-round-tie = Екінші турдағы дауыс теңдігі
parameter-maslikhat-seats = Мәслихаттың мандаттары қалай толтырылады
parameter-maslikhat-list-bar-percent = Мәслихаттар: партиялық тізімдерге кедергі, кем дегенде, процент
parameter-maslikhat-single-list-factor = Мәслихаттар: келесі тізімнің коэффициенті
parameter-maslikhat-single-list-least-seats = Мәслихаттар: келесі тізімнің ең аз мандаты
parameter-maslikhat-equal-votes = Мәслихаттар: екіден көп кандидаттың дауыстары тең болса
parameter-referendum-rule = Референдум ережесі
parameter-referendum-regions = Көпшілік керек өңірлер
parameter-law-on-elections = Сайлау туралы заңның турлар мен отырыстар туралы мәтіні

# Беттің алғашқы сөздері. «then-» сөйлемі атаудан кейін тұрады.

headline-leading = { $option } алда.
headline-equal = Әзірге дауыс тең.
headline-no-votes = Әзірге дауыс жоқ.
headline-counting = Санау жүріп жатыр.
headline-open = Әзірге шешілмеді.
headline-seats = { $option } { $all } мандаттан { $seats } мандат алды.
headline-no-first = { $option } { $all } мандаттың ішінен { $seats } мандаттан алды.
headline-majority = { $party } көпшілік алды: { $all } мандаттан { $seats } мандат.
headline-most-seats = { $party } ең көп мандат алды: { $all } мандаттан { $seats } мандат.
headline-filled = { $all } мандаттың ішінен { $seats } мандат бөлінді.
headline-all-filled = { $all } мандаттың бәрі бөлінді.
headline-deputies-elected = { $seats-any ->
    [no] Бірде-бір депутат сайланбады
   *[yes] { $seats } депутат сайланды
}.
headline-senator = { $option } Сенат депутаты болып сайланды ({ $region }).
headline-senators = { $decided-any ->
    [no] Бірде-бір сенатор сайланбады
   *[yes] Сенатор { $all } өңірдің ішінен { $decided } өңірде сайланды
}.
headline-deputies = { $decided-any ->
    [no] Бірде-бір депутат сайланбады
   *[yes] Депутат { $all } округтің ішінен { $decided } округте сайланды
}.
headline-constituencies = { $all } округтің { $decided } округінде қорытынды анық.
headline-all-constituencies = Барлық { $all } округте қорытынды анық.
headline-contests = { $all } дауыс берудің ішінен { $decided } дауыс берудің қорытындысы шықты.
headline-questions = { $all } сұрақтың ішінен { $adopted } сұрақ бойынша шешім қабылданды.
headline-seats-decided = { $seats } мандат бөлінді.
headline-office = { $title }: { $options } сайланды.
headline-answer = «{ $title }» сұрағына жауап – «{ $option }».
headline-question-adopted = «{ $title }» бойынша шешім қабылданды.
headline-question-not-adopted = «{ $title }» бойынша шешім қабылданбады.
headline-president = { $option } Президент болып сайланды.
headline-president-by-lot = { $option } жеребе бойынша Президент болып сайланды.
headline-elected = { $option } сайланды.
headline-elected-by-lot = { $option } жеребе бойынша сайланды.
headline-runoff = { $options } екінші турға шығады.
headline-adopted = Шешім қабылданды.
headline-no-quorum = Кворум жоқ: дауыс беру өтпеді.
then-exactly = тура керегінше дауыс алды.
then-in = кедергіден { $votes } артық дауыспен өтті.
then-out = кедергіден өтпеді: { $votes } дауыс жетіспеді.
then-over-half = керегінен { $votes } дауыс артық алды.
then-short-of-half = көпшілікке керегінен { $votes } дауыс кем алды.
then-over-so-far = әзірге керегінен { $votes } дауыс артық алды.
then-short-so-far = әзірге керегінен { $votes } дауыс кем алды.
stand-counting = Әзірге ешкім сайланған жоқ.
stand-seats-open = { $seats } мандат әзірге бөлінбеді.
stand-runoffs = { $runoffs } мандат бойынша екінші тур өтеді.
stand-runoffs-in = { $places }: екінші тур өтеді.
stand-no-quorum = { $list }: кворум жоқ.
stand-lot = { $options } тең дауыс алды; жеребе шешті.
stand-ruling = { $options } тең дауыс алды; қорытынды шешіммен анықталды.
stand-others = Қалған мандаттар: { $list }.
stand-vacant = Тізім қысқа болғандықтан бос қалғаны: { $list }.
stand-below = { $lists } тізім кедергіден өтпеді.

seats-of-constituencies = округтерден { $seats }
seats-of-lists = тізімнен { $seats }
seats-no-party = Партиясы көрсетілмеген
seats-open = Әзірге бөлінбеген
chamber-of = барлығы { $all }
chamber-majority = көпшілік – { $seats }
chamber-key = Боялған: округтен. Бос шеңбер: тізімнен.
lens-note = Үлкейтілген шкала. Сызық – қажетті үлес.
close-more = Басқа ықтимал нәтижелер
certain-note = «Анық» – жетіспейтін учаскелерден қандай дерек келсе де өзгермейді. Боялған бөлік – үлестің ықтимал аралығы; белгі – қазіргі мәні.
section-since = Не өзгерді
since-note = Сол кездегі және қазіргі дауыс үлесі; жіңішке белгі – бұрынғысы. Сызықша: бюллетеньде аты бірдей ешкім болмаған.
section-doubts = Ескертулер
doubts-none-open = Шешілмеген мәселе жоқ.
map-note = Әр шаршы – бір өңір.
map-reported = Дерек берген учаскелер
regions-all = Өңірлер бойынша барлық сан
races-search = Аты, партиясы, өңірі немесе нөмірі
ballots-note = Жолақтың толық ұзындығы – тізімдердегі барлық сайлаушы.
law-note = Дәл есебін көру үшін қадамды ашыңыз.
verify-trust = Сөзімізге сенбей-ақ, өзіңіз тексере аласыз.
verify-fingerprint = Нәтиженің цифрлық ізі

stations-note = Әр хаттама сол күйінде.
stations-need-script = Учаскелер тізімін ({ $stations }) көру үшін браузерде скрипттерді қосыңыз.
stations-without-script = Браузер { $stations } учаскенің тізімін ашады. Скриптсіз олар results.csv файлында.
stations-not-open = Бұл браузер учаскелер тізімін аша алмайды. Барлығы results.csv файлында.
stations-contest = Дауыс беру
stations-search = Учаске
stations-order = Реті
stations-by-number = нөмірі бойынша
stations-by-share = үлесі бойынша
stations-by-turnout = қатысу бойынша
stations-everywhere = барлығы
stations-found = Табылғаны { $found }, көрсетілгені { $shown }.
stations-more = Тағы көрсету
stations-missing = хаттама жоқ
stations-without-protocol = Бұл учаскенің хаттамасы жоқ.
stations-merged = Бұл жол – бірнеше шағын учаске:
stations-voters = тізімде { $voters } сайлаушы
stations-prove = Осы сандардың қорытындыға кіргенінің дәлелі:
stand-as-they-are = Қазіргі сандар бойынша: { $said }

# Комиссия қол қоятын, қағаздағы нәтижелер хаттамасы.

protocol-heading = Дауыс беру нәтижелері туралы хаттама
protocol-day = Дауыс беру күні
protocol-office = Сайланатын лауазым
protocol-question = Сұрақ
protocol-constituency = Сайлау округі
protocol-constituencies = { $constituencies } сайлау округі
protocol-regions = { $constituencies } өңір
protocol-nation = бүкіл республика
office-president = Қазақстан Республикасының Президенті
office-majilis = Мәжіліс депутаттары
office-kurultai = Құрылтай депутаттары
office-senate = Сенат депутаттары
office-maslikhat = мәслихат депутаттары
protocol-figures = Комиссия анықтады
protocol-decision = Шешім
protocol-words = Жазбаша
protocol-annex = { $number }-қосымша
protocol-annex-regions = Өңірлер бойынша дауыстар
protocol-annex-constituencies = Округтер бойынша деректер мен қорытынды
protocol-in-annex = Әрқайсысының деректері қосымшада берілген.
protocol-signatures = Комиссия мүшелерінің қолтаңбалары
protocol-must-sign = Комиссияда { $members } мүше бар; кемінде { $must } мүше қол қоюы керек.
protocol-signature = Қолы
protocol-member-name = Тегі, аты-жөні
protocol-seal = М. О.
protocol-drawn-up = Жасалған күні
protocol-place = орны
protocol-digital = Электрондық қолтаңба
protocol-digital-yes = жарамды
protocol-digital-sufficient = { $signed } мүше электрондық қолтаңба қойды; { $needed } қолтаңба жеткілікті.
protocol-digital-short = { $signed } мүше электрондық қолтаңба қойды; { $needed } қолтаңба керек.
protocol-dissent = { $name } ерекше пікірін қоса берді (signatures/{ $file }).
protocol-ink = Бір түсті сиямен қол қойылады. Қолмен түзетуге болмайды.
protocol-source = Әр парақтағы SHA-256 бақылау сомасы осы қорытындының электрондық данасын көрсетеді.
protocol-page = { $page }-бет, барлығы { $pages }
protocol-replaces = Бұл хаттама SHA-256 бақылау сомасы мынадай хаттаманы алмастырады:
protocol-amends = Сұрақ Конституцияға өзгерістер енгізуге қатысты.
protocol-stations = Есепке алынған учаскелер
protocol-cast = Салынған бюллетеньдер
protocol-as-far-as-stated = көрсетілген деректер бойынша
protocol-majority-of-regions = Өңірлердегі көпшілік
protocol-took-part = Дауыс бергендер
protocol-voted-for = Жақтағандар
protocol-lots = Жеребе және шешімдер
protocol-reason = Негіздеме
protocol-outcome-changed = Түзетулер нәтижені өзгертті.
protocol-accepted-in-all = { $finding }: барлығы { $accepted } ескерту қабылданды. Толық тізімі электрондық данада.
protocol-party = Партия
protocol-of-them = Оның ішінде
protocol-annex-reading = { $warnings-any ->
    [no] Файлдар қалай оқылды
   *[yes] Файлдар қалай оқылды (ескертулер: { $warnings })
}
protocol-law-in-part = Сайлау туралы заңның сол күнгі кейбір нормалары оның басқа редакциялары бойынша анықталды.
protocol-corrected = Шешім жоғарыда көрсетілген түзетілген деректерге негізделген.

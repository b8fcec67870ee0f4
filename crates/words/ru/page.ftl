# Слова страницы report.html.

page-languages = Языки

kind-president = Выборы Президента
kind-majilis-list = Мандаты Мажилиса по партийным спискам
kind-kurultai-list = Мандаты Курултая по партийным спискам
kind-majilis-constituency = Мандаты Мажилиса по одномандатным округам
kind-senate = Выборы депутатов Сената
kind-maslikhat = Выборы депутатов маслихатов
kind-referendum = Республиканский референдум
kind-majilis = Выборы депутатов Мажилиса
kind-several = Выборы
round-first = первый тур
rounds-days = { $first } и { $second }
constituency-number = Округ № { $number }
quorum-turnout = Явка и кворум
round-second = второй тур

section-votes = Голоса
section-how = Как определён результат
section-flags = Обратите внимание
section-assumed = Допущения
section-warnings = Предупреждения
section-waiting = Ожидают второго тура
findings-no-warnings = Предупреждений о цифрах нет.
section-ballots = Бюллетени
section-regions = По регионам
section-constituencies = По округам
section-findings = Замечания
section-decisions = Записанные решения
section-acceptances = Принятые замечания
section-law = Закон
section-inputs = Исходные файлы
section-verify = Проверьте сами
section-parameters = Параметры
page-contents = На этой странице

reason-findings = Нужно решить, прежде чем утвердить результат: { $findings }.

base-of = Доли считаются от { $base }.
bar-line = { $bar } (голосов: { $least })
bar-here = барьер

column-option = В бюллетене
column-votes = Голоса
column-share = Доля
column-seats = Мандаты
column-result = Исход
column-list = Список
column-region = Регион
column-arithmetic = Точное сравнение
column-cleared = преодолён
column-not-cleared = не преодолён
column-majority = большинство есть
column-no-majority = большинства нет
column-integer = Целая часть
column-remainder = Остаток
column-extra = Ещё мандат
column-last = Среднее последнего мандата
column-next = Среднее следующего
column-account = Строка протоколов
column-number = Число
column-stations = Участки
column-turnout = Явка
column-constituency = Округ
column-leader = Больше всех голосов
column-outcome = Исход
column-severity = Важность
column-finding = Замечание
column-found = Найдено
column-accepted = Принято
column-place = Место
column-station = Участок
column-question = Голосование
column-among = Из кого выбрать
column-chosen = Выбрано
column-author = Кто решил
column-date = Дата
column-reason = Причина
column-about = О чём
column-parameter = Параметр
column-value = Значение
column-since = С какого дня
column-source = Источник
column-file = Файл
column-read = Прочитано строк
column-counted = Учтено
column-set-aside = Не учтено
column-bytes = Байтов
column-read-from = Откуда взято

mark-elected = избран
mark-vacant = вакантно: { $vacant }
mark-runoff = второй тур
mark-open = решить
mark-yes = да
mark-no = нет

caption-bar = Требуется: { $bar }
caption-quotas = Голоса, делённые на квоту
caption-averages = Мандаты по наибольшим средним

accounts-turnout = Явка: избиратели, получившие бюллетени, от числа избирателей в списках
account-on_list = Избиратели в списках
account-present = Присутствующие выборщики
account-received = Бюллетени, полученные комиссиями
account-issued = Бюллетени, выданные избирателям
account-issued_outside = из них вне помещения для голосования
account-unused = Погашенные бюллетени
account-lost = Утраченные бюллетени
account-unaccounted = Бюллетени, не внесённые в приход
account-in_boxes = Бюллетени, извлечённые из урн
account-in_mobile_boxes = из них в переносных урнах
account-invalid = Недействительные бюллетени
account-blank = из них без отметок
account-overvoted = из них с лишними отметками
account-valid = Действительные бюллетени
account-not_counted = Действительные, но не учитываемые бюллетени
account-partial = указали участки: { $reported } из { $stations }

regions-shortened = Показаны первые по числу голосов: { $columns }; все — в results.csv.
section-map = Карта регионов
map-colour = Цвет показывает
map-tie = голосов поровну

section-stations = Избирательные участки

histogram-share = Участки по доле голосов: { $option }
histogram-leader = Участки по доле голосов лидера

section-mappings = Откуда взято каждое число
mappings-note = Неверный столбец легко не заметить: его числа могут ничему не противоречить. Сверить может каждый, у кого есть файлы.
mappings-more = Показано способов чтения файлов: { $shown } из { $all }. Все они — в record.json.
mapping-files = { $named } и ещё { $more }
mapping-contest = Голосование «{ $contest }» называется в файле «{ $called }».
mapping-where = Только строки, где { $column } содержит один из текстов: { $texts }.
mapping-check = Эти строки только сверены с подсчётом.
mapping-text = «{ $text }»
mapping-column = столбец { $position }
mapping-row = строка { $position }
mapping-name = имя файла
mapping-folder = папка файла
meaning-ballot = Номер бюллетеня
meaning-choice = Выбор в бюллетене
meaning-constituency = Округ
meaning-contest = Голосование
meaning-first_station = Первый участок
meaning-last_station = Последний участок
meaning-line = Название строки
meaning-option = Вариант или строка протокола
meaning-region = Регион
meaning-station = Участок
meaning-version = Версия протокола
meaning-votes = Число

findings-none = Замечаний нет.
findings-listed = Самые важные замечания
findings-unlisted = Показано { $listed } из { $found }. Все замечания — в findings.csv.
rows-set-aside = Не учтено строк: { $rows }. Они в файле rejected.csv, у каждой указана причина.
decision-lot = жребий
decision-ruling = решение
edition-digest = SHA-256 параметров

verify-record = Это контрольная сумма файла record.json, а с ним и всего результата. Сверьте её с опубликованной или подписанной:
verify-outputs = Чтобы проверить, что файлы результата не изменены, выполните в его папке:
verify-inputs = Чтобы проверить, что исходные файлы не изменены, выполните в их папке:
verify-again = Чтобы проверить, что исходные файлы дают этот результат, выполните:
verify-note = В record.json есть суммы, редакция закона и каждый шаг, поэтому проверить результат может и любая другая программа.
verify-second = проверяет этот результат в браузере, без сети: вторая программа, написанная отдельно от первой.
verify-made = Составлено программой { $program }.

parameter-president-term-years = Срок полномочий Президента, лет
parameter-president-rule = Выборы Президента
parameter-list-seats = Мандаты, распределяемые между партийными списками
parameter-list-bar-percent = Барьер для партийных списков, не менее, процентов
parameter-single-list = Если барьер преодолел только один список
parameter-single-list-factor = Коэффициент для следующего списка
parameter-single-list-least-seats = Наименьшее число мандатов следующего списка
parameter-constituency-seats = Мандаты одномандатных округов
parameter-constituency-rule = Правило в одномандатных округах
parameter-assembly-seats = Депутаты, избираемые Ассамблеей народа
parameter-senators-per-region = Депутаты Сената от каждого региона
parameter-appointed-senators = Депутаты Сената, назначаемые Президентом
parameter-senate-quorum = Кворум выборов депутата Сената
parameter-base = От чего считаются доли
parameter-against-all = «Против всех» в бюллетене
parameter-parliament-majority = Где установлено большинство
parameter-second-round-tie = Равенство голосов во втором туре
parameter-maslikhat-seats = Как замещаются мандаты маслихата
parameter-maslikhat-list-bar-percent = Маслихаты: барьер для партийных списков, не менее, процентов
parameter-maslikhat-single-list-factor = Маслихаты: коэффициент для следующего списка
parameter-maslikhat-single-list-least-seats = Маслихаты: наименьшее число мандатов следующего списка
parameter-maslikhat-equal-votes = Маслихаты: равное число голосов при более чем двух кандидатах
parameter-referendum-rule = Правило референдума
parameter-referendum-regions = Регионы, где нужно большинство
parameter-law-on-elections = Текст Закона о выборах о турах и заседаниях

# Первые слова страницы. Предложение «then-» следует за именем.

headline-leading = Впереди: { $option }.
headline-equal = Пока голосов поровну.
headline-no-votes = Голосов пока нет.
headline-counting = Идёт подсчёт.
headline-tie = Голоса разделились поровну.
headline-open = Пока не решено.
headline-seats = { $option } получает { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} из { $all }.
headline-no-first = Единоличного лидера нет: по { $seats } из { $all } мандатов.
headline-majority = { $party } получает большинство: { $seats } из { $all } мандатов.
headline-most-seats = { $party } получает больше всех мандатов: { $seats } из { $all }.
headline-filled = Распределено мандатов: { $seats } из { $all }.
headline-all-filled = Распределены все мандаты: { $all }.
headline-senators = Сенаторы избраны в { $decided } из { $all } { $all-plural ->
    [one] региона
   *[other] регионов
}.
headline-deputies = Депутаты избраны в { $decided } из { $all } { $all-plural ->
    [one] округа
   *[other] округов
}.
headline-constituencies = Исход ясен в { $decided } из { $all } округов.
headline-all-constituencies = Исход ясен во всех округах: { $all }.
headline-contests = Голосований с известным исходом: { $decided } из { $all }.
headline-questions = Принято решений: { $adopted }, вопросов: { $all }.
headline-seats-decided = Мандаты распределены: { $seats }, голосований: { $contests }.
headline-president = Президентом избран кандидат { $option }.
headline-elected = Избран кандидат { $option }.
headline-runoff = Второй тур: { $options }.
headline-adopted = Решение принято.
headline-no-quorum = Нет кворума: голосование не состоялось.
then-exactly = набирает ровно столько голосов, сколько нужно.
then-in = проходит с запасом в { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
then-out = не проходит: до барьера не хватило { $votes } { $votes-plural ->
    [one] голоса
   *[many] голосов
}.
then-over-half = имеет на { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} больше, чем нужно.
then-short-of-half = не имеет большинства: не хватило { $votes } { $votes-plural ->
    [one] голоса
   *[many] голосов
}.
then-over-so-far = пока выше барьера на { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
then-short-so-far = пока ниже барьера: не хватает { $votes } { $votes-plural ->
    [one] голоса
   *[many] голосов
}.
stand-counting = Пока никто не избран.
stand-seats-open = Пока не распределено мандатов: { $seats }.
stand-runoffs = Ожидают второго тура: { $runoffs }.
stand-no-quorum = Нет кворума: { $list }.
stand-others = Остальные мандаты: { $list }.
stand-vacant = Вакантны, так как список короче: { $list }.
stand-below = Списков ниже барьера: { $lists }.

seats-of-constituencies = округа { $seats }
seats-of-lists = списки { $seats }
seats-no-party = Партия не указана
seats-open = Пока не распределено
chamber-of = из { $all }
chamber-majority = большинство:
chamber-key = Закрашено: от округа. Пустой круг: от списка.
lens-note = Увеличенная шкала. Черта – барьер.
close-more = Другие возможные исходы
certain-note = «Ясно» – значит при любых данных недостающих участков. Закрашен возможный диапазон доли; отметка – её текущее значение.
section-since = Что изменилось
since-note = Доли голосов тогда и теперь; тонкая отметка – прежняя. Прочерк: никого с таким же названием в бюллетене не было.
section-doubts = Замечания
doubts-none-open = Открытых вопросов нет.
map-note = Каждый квадрат – регион.
map-reported = Поступило участков
regions-all = Все цифры по регионам
races-search = Имя, партия, регион или номер
ballots-note = Полная длина полосы – все избиратели в списках.
law-note = Откройте шаг, чтобы увидеть точный расчёт.
verify-trust = Верить нам на слово не нужно.
verify-fingerprint = Цифровой отпечаток результата

stations-note = Каждый протокол как есть.
stations-need-script = Чтобы увидеть список участков ({ $stations }), включите в браузере скрипты.
stations-without-script = Браузер открывает список участков: { $stations }. Без скриптов они есть в results.csv.
stations-not-open = Этот браузер не может открыть список участков. Все они есть в results.csv.
stations-contest = Голосование
stations-search = Участок
stations-order = Порядок
stations-by-number = по номеру
stations-by-share = по доле
stations-by-turnout = по явке
stations-everywhere = все
stations-found = Найдено участков: { $found }. Показано: { $shown }.
stations-more = Показать ещё
stations-missing = нет протокола
stations-without-protocol = Протокола этого участка нет.
stations-merged = Эта строка – несколько малых участков:
stations-voters = избирателей в списке:
stations-prove = Доказательство, что эти цифры вошли в итог:
the-bar = Барьер:
stand-as-they-are = По нынешним цифрам: { $said }

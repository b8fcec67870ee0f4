# Слова страницы report.html.

page-languages = Языки

kind-president = Выборы Президента
kind-majilis-list = Мандаты Мажилиса по партийным спискам
kind-kurultai-list = Мандаты Курултая по партийным спискам
kind-majilis-constituency = Мандаты Мажилиса по одномандатным округам
kind-akim = Выборы акима
kind-recall = Отзыв депутата
kind-senate = Выборы депутатов Сената
kind-maslikhat = Выборы депутатов маслихатов
kind-referendum = Республиканский референдум
kind-majilis = Выборы депутатов Мажилиса
kind-several = Выборы
round-first = первый тур
list-and = { $first } и { $last }
constituency-number = Округ № { $number }
quorum-turnout = Явка и кворум
round-second = второй тур

section-elected = Избраны
elected-from-list = { $name } (№ { $position } в списке)
elected-unnamed = { $seats } { $seats-plural ->
    [one] депутат, имя не указано
    [few] депутата, имена не указаны
   *[many] депутатов, имена не указаны
}
all-constituencies = Все округа вместе
section-votes = Голоса
section-how = Как определён результат
section-flags = Обратите внимание
section-assumed = Допущения
section-waiting = Ожидают второго тура
findings-no-warnings = Предупреждений о цифрах нет.
section-ballots = Бюллетени
section-regions = По регионам
section-constituencies = По округам
section-findings = Замечания
section-decisions = Записанные решения
section-acceptances = Принятые замечания
section-accepted-below = Принято нижестоящими комиссиями
section-law = Закон
section-inputs = Исходные файлы
section-verify = Проверьте сами
section-parameters = Параметры
page-contents = На этой странице

reason-findings = Чтобы утвердить результат, нужно устранить { $findings } { $findings-plural ->
    [one] ошибку
    [few] ошибки
   *[many] ошибок
}.

base-of-votes = Проценты – от { $base } { $base-plural ->
    [one] действительного голоса
   *[other] действительных голосов
}.
base-of-ballots = Проценты – от { $base } { $base-plural ->
    [one] бюллетеня
   *[other] бюллетеней
}, включая недействительные.
base-with-abstentions = Проценты – от { $base } { $base-plural ->
    [one] бюллетеня
   *[other] бюллетеней
}, включая воздержавшихся и недействительные.
needed-by-lists = Барьер – { $least } { $least-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} ({ $bar })
needed-to-win = Для победы { $least-plural ->
    [one] нужен
   *[other] нужно
} { $least } { $least-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} ({ $bar })
needed-to-adopt = Для принятия { $least-plural ->
    [one] нужен
   *[other] нужно
} { $least } { $least-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} ({ $bar })

column-option = В бюллетене
column-round = Тур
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
column-finding = Замечание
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
mark-vacant = { $vacant } { $vacant-plural ->
    [one] вакантный
   *[other] вакантных
}
mark-short = не хватает { $votes } { $votes-plural ->
    [one] голоса
   *[other] голосов
}
mark-short-nationally = по стране не хватает { $votes } { $votes-plural ->
    [one] голоса
   *[other] голосов
}
mark-runoff = второй тур
mark-open = решить
mark-yes = да
mark-no = нет

caption-bar = Барьер: { $bar }
caption-nation-bar = Барьер по стране: { $bar }
close-national-threshold = При общенациональном барьере запас победы не указывается: бюллетень в одном округе может изменить мандаты в других.
caption-regions = В каждом регионе нужно { $bar }
caption-quotas = Голоса, делённые на квоту
caption-averages = Мандаты по наибольшим средним

accounts-turnout = Явка
account-on_list = Избиратели в списках
account-electors = Выборщики в списках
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
account-abstained = Воздержались
account-invalid-or-abstained = Воздержавшиеся и недействительные бюллетени
account-valid = Действительные бюллетени
account-not_counted = Действительные, но не учитываемые бюллетени
account-partial = по данным { $reported } из { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}
fact-stations = { $figure } { $figure-plural ->
    [one] участок
    [few] участка
   *[many] участков
}
fact-voters = { $figure } { $figure-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
}
fact-electors = { $figure } { $figure-plural ->
    [one] выборщик
    [few] выборщика
   *[many] выборщиков
}
fact-ballots = { $figure } { $figure-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
}
fact-spoilt = { $figure } { $figure-plural ->
    [one] недействительный
   *[other] недействительных
}
fact-abstained = воздержались: { $figure }
fact-spoilt-or-abstained = воздержавшихся и недействительных: { $figure }
fact-turnout = явка { $figure }
fact-assumptions = { $figure } { $figure-plural ->
    [one] допущение
    [few] допущения
   *[many] допущений
}
fact-warnings = { $figure } { $figure-plural ->
    [one] предупреждение
    [few] предупреждения
   *[many] предупреждений
}
outcome-in-constituencies = { $outcome } – в { $places } { $places-plural ->
    [one] округе
   *[other] округах
}
outcome-in-regions = { $outcome } – в { $places } { $places-plural ->
    [one] регионе
   *[other] регионах
}

regions-pooled = Регионы, слишком малые для сохранения тайны голосования, объединены с другими; эти регионы не показаны.
regions-shortened = Показаны только первые { $columns } по числу голосов; все — в results.csv.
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
mapping-withheld = надписи в бюллетенях, которые не публикуются
mapping-column = столбец { $position }
mapping-row = строка { $position }
mapping-name = имя файла
mapping-folder = папка файла
mapping-sheet = название листа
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
found-blocking = { $found } { $found-plural ->
    [one] ошибка
    [few] ошибки
   *[many] ошибок
}
found-warning = { $found } { $found-plural ->
    [one] предупреждение
    [few] предупреждения
   *[many] предупреждений
}
found-note = { $found } { $found-plural ->
    [one] примечание
    [few] примечания
   *[many] примечаний
}
found-accepted = принято { $found }
rows-set-aside = { $rows } { $rows-plural ->
    [one] строка не учтена
    [few] строки не учтены
   *[many] строк не учтено
}. Причины указаны в файле rejected.csv.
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
parameter-constituency-tie = Мажилис: равное число голосов в округе
parameter-assembly-seats = Депутаты, избираемые Ассамблеей народа
parameter-senators-per-region = Депутаты Сената от каждого региона
parameter-appointed-senators = Депутаты Сената, назначаемые Президентом
parameter-senate-quorum = Кворум выборов депутата Сената
parameter-own-quorum = Кворум: доля избирателей, которые должны проголосовать
parameter-base = От чего считаются проценты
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
parameter-runoff-drop-out = Выбытие из второго тура
parameter-sole-candidate = Выборы с одним кандидатом
parameter-runoff-least-percent = Наименьшая доля во втором туре выборов в Парламент, %
parameter-maslikhat-runoff-least-percent = Наименьшая доля во втором туре выборов в маслихат, %
parameter-list-seating = Кому достаются мандаты списка
parameter-recall = Отзыв депутата

# Первые слова страницы. Предложение «then-» следует за именем.

headline-leading = { $option } лидирует.
headline-equal = Пока голосов поровну.
headline-no-votes = Голосов пока нет.
headline-counting = Идёт подсчёт.
headline-open = Пока не решено.
headline-seats = { $option } получает { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} из { $all }.
headline-no-first = { $option } получают по { $seats } { $seats-plural ->
    [one] мандату
    [few] мандата
   *[many] мандатов
} из { $all }.
headline-majority = { $party } получает большинство: { $seats } из { $all } мандатов.
headline-most-seats = { $party } получает больше всех мандатов: { $seats } из { $all }.
headline-filled = { $seats-plural ->
    [one] Распределён
   *[other] Распределено
} { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} из { $all }.
headline-all-filled = { $all-plural ->
    [one] Распределён
   *[other] Распределены все
} { $all } { $all-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}.
headline-deputies-elected = { $seats-any ->
    [no] Ни один депутат не избран
   *[yes] { $seats-plural ->
        [one] Избран
       *[other] Избрано
    } { $seats } { $seats-plural ->
        [one] депутат
        [few] депутата
       *[many] депутатов
    }
}.
headline-senator = { $option } становится депутатом Сената ({ $region }).
headline-senators = { $decided-any ->
    [no] Ни один сенатор не избран
   *[yes] Сенаторы избраны в { $decided } из { $all } { $all-plural ->
        [one] региона
       *[other] регионов
    }
}.
headline-deputies = { $decided-any ->
    [no] Ни один депутат не избран
   *[yes] Депутаты избраны в { $decided } из { $all } { $all-plural ->
        [one] округа
       *[other] округов
    }
}.
headline-constituencies = Исход ясен в { $decided } из { $all } { $all-plural ->
    [one] округа
   *[other] округов
}.
headline-all-constituencies = Исход ясен во всех округах ({ $all }).
headline-contests = Исход ясен в { $decided } из { $all } { $all-plural ->
    [one] голосования
   *[other] голосований
}.
headline-questions = Решение принято по { $adopted } из { $all } { $all-plural ->
    [one] вопроса
   *[other] вопросов
}.
headline-seats-decided = { $seats-plural ->
    [one] Распределён
   *[other] Распределено
} { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}.
headline-office = { $title }: { $options-plural ->
    [one] побеждает
   *[other] побеждают
} { $options }.
headline-answer = Ответ на вопрос «{ $title }» – «{ $option }».
headline-question-adopted = Решение по вопросу «{ $title }» принято.
headline-question-not-adopted = Решение по вопросу «{ $title }» не принято.
headline-president = Президентом избран кандидат { $option }.
headline-president-by-lot = Президентом по жребию избран кандидат { $option }.
headline-elected = Избран кандидат { $option }.
headline-elected-by-lot = { $option } побеждает по жребию.
headline-runoff = { $options } выходят во второй тур.
headline-adopted = Решение принято.
headline-recalled = Депутат отозван.
headline-not-recalled = Депутат не отозван.
headline-no-quorum = Нет кворума: голосование не состоялось.
then-exactly = набирает ровно столько голосов, сколько нужно.
then-in = проходит с запасом в { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
then-out = не добирает { $votes } { $votes-plural ->
    [one] голоса
   *[other] голосов
} до барьера.
then-over-half = имеет на { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} больше, чем нужно.
then-short-of-half = не добирает { $votes } { $votes-plural ->
    [one] голоса
   *[other] голосов
} до большинства.
then-over-so-far = пока имеет на { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} больше, чем нужно.
then-short-so-far = пока не добирает { $votes } { $votes-plural ->
    [one] голоса
   *[other] голосов
}.
stand-counting = Победителя пока нет.
stand-seats-open = { $seats } { $seats-plural ->
    [one] мандат пока не распределён
    [few] мандата пока не распределены
   *[many] мандатов пока не распределено
}.
stand-runoffs = Судьбу { $runoffs } { $runoffs-plural ->
    [one] мандата
   *[other] мандатов
} решит второй тур.
stand-runoffs-in = { $places }: предстоит второй тур.
stand-no-quorum = { $list }: кворума нет.
stand-lot = { $options } набрали поровну голосов; решил жребий.
stand-ruling = { $options } набрали поровну голосов; исход определён решением.
stand-others = Остальные мандаты: { $list }.
stand-vacant = Вакантны, так как список короче: { $list }.
stand-below = { $lists } { $lists-plural ->
    [one] список не преодолел
    [few] списка не преодолели
   *[many] списков не преодолели
} барьер.

seats-of-constituencies = { $seats } по округам
seats-of-lists = { $seats } по списку
seats-no-party = Партия не указана
seats-open = Пока не распределено
seats-vacant = Вакантно
chamber-of = из { $all }
chamber-majority = большинство – { $seats }
chamber-key = Закрашено: от округа. Пустой круг: от списка.
lens-note = Увеличенная шкала. Черта – необходимая доля.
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
stations-without-script = Браузер открывает список из { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}. Без скриптов они есть в results.csv.
stations-not-open = Этот браузер не может открыть список участков. Все они есть в results.csv.
stations-contest = Голосование
stations-search = Участок
stations-order = Порядок
stations-by-number = по номеру
stations-by-share = по доле
stations-by-turnout = по явке
stations-everywhere = все
stations-found = Показано { $shown } из { $found }.
stations-more = Показать ещё
stations-missing = нет протокола
stations-without-protocol = Протокола этого участка нет.
stations-merged = Эта строка – несколько малых участков:
stations-voters = { $voters } в списке
stations-prove = Доказательство, что эти цифры вошли в итог:
stand-as-they-are = По нынешним цифрам: { $said }
bar-of-ballots = { $bar } всех бюллетеней
bar-of-votes = { $bar } действительных голосов
bar-of-counted-votes = { $bar } от { $base } { $base-plural ->
    [one] действительного голоса
   *[other] действительных голосов
}
needed-so-far = По текущим данным порог – { $least } { $least-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} ({ $bar })
base-of-voters = Проценты – от числа подавших действительный бюллетень ({ $base }).
section-minutes = Для протокола собрания
minutes-held = Голосование состоялось { $date }.
minutes-ballots = Подано бюллетеней: { $ballots }.
minutes-item = По вопросу «{ $title }»: { $votes }.
headline-other = { $title }: { $outcome }
certain-seats-at-most = не более { $to } { $to-plural ->
    [one] мандата
   *[other] мандатов
}
certain-seats-at-least = не менее { $from } { $from-plural ->
    [one] мандата
   *[other] мандатов
}
state-provisional-of = Предварительный подсчёт, { $counted } из { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}
then-in-without-seat = преодолевает барьер, но не получает мандатов.
regions-reported = { $counted } из { $all }
found-outstanding = ожидается: { $found }
severity-outstanding = ожидается

nothing-to-annul = в выборах `{ $contest }` нет голосов по `{ $place }`, которые можно признать недействительными
hint-spell-as-results = напишите название так же, как в results.csv
annulment-leaves-no-votes = после этого решения по вопросу не остаётся ни одного голоса, и удостоверять нечего
repeat-without-annulment = по участку `{ $station }` есть данные повторного голосования, но оно там не назначено
hint-repeat-stations = назовите участки так же, как при первом голосовании, и укажите `repeat_date` в каждом решении с повторным голосованием
repeat-voting-late = Повторное голосование датировано { $day }, а его срок истёк не позднее { $last } (Закон о выборах, ст. { $article }).
ask-ballot-versions = { $column }: версии { $values }, но версии бывают только у итогов. Какие строки учитывать?
ask-latest-version = { $column }: версии { $values }. Какая из них последняя?
hint-version-formats = Или запишите версии итогов числами, датами либо словами «предварительный» и «окончательный».
ask-version-row-missing = В последней версии этого участка нет такой строки для «{ $name }». Значит ли это, что голосов нет?
constituency-not-in-files = в файлах нет округа «{ $name }»
constituency-seats-missing = для округа «{ $id }» не указано число мандатов
edition-not-found = такой редакции закона нет: «{ $edition }»
noun-runoff-date = день повторного голосования
ask-runoff-date = Когда прошло повторное голосование?
invalid-option-value = --{ $option } не принимает «{ $text }»; допустимые значения покажет `saylau certify --help`
answer-has-placeholder = в ответе --{ $name } { $value } вместо значения стоит образец; задайте этот параметр с настоящим значением
unknown-option = неизвестный параметр «{ $option }»; список параметров показывает `saylau certify --help`
invalid-header-option = --header принимает номер строки (например, 3), строки (3-4) или 0, если заголовка нет, но не «{ $value }»
invalid-confirm-option = --confirm принимает код вопроса, CODE=SUBJECT, name=NAME, column=HEADER или value=VALUE, но не «{ $value }»
list-not-on-ballot = списка `{ $option }` нет в этом бюллетене; проверьте `contest`, `constituency` и `option`
list-length-mismatch = для списка `{ $option }` указано число кандидатов { $stated }, а имён в нём { $length }
hint-did-you-mean = возможно, имелось в виду `{ $meant }`?
noun-contest = голосование
named-item-not-found = не найдено: { $what } `{ $name }`
noun-option-or-account = вариант или строка протокола
contest-counted-twice = `{ $contest }` подсчитывалось бы и по протоколам, и по бюллетеням
hint-use-check = укажите `use = "check"` в одном из источников
expected-columns = столбцы: { $columns } и, если нужно, constituency
column-not-found = нет столбца `{ $header }`
unknown-column = неизвестный столбец
invalid-date = `{ $date }` не является датой
hint-date-format = используйте формат 2004-09-25
correction-field-missing = не заполнен столбец `{ $column }`
hint-author-and-reason = у каждого исправления должны быть автор и причина
field-control-character = в столбце `{ $column }` есть управляющий символ, например перевод строки
noun-not-reported = не сообщено
correction-old-figure-differs = текущее значение — { $current }, а в этой строке прежним указано { $old }
hint-correction-order = исправления применяются по порядку: укажите значение, полученное после предыдущих строк
correction-changes-nothing = новое число совпадает со старым
noun-counted-station = учтённый участок
station-not-in-constituency = в округе `{ $constituency }` нет учтённого участка `{ $station }`
station-ambiguous = участок `{ $station }` есть в нескольких округах
hint-add-constituency-column = добавьте столбец `constituency`
votes-empty = число голосов не может быть пустым
cell-not-integer = `{ $cell }` не целое число
source-lists-file-twice = файл `{ $path }` указан в источнике дважды
file-digest-changed = файл изменился во время чтения: было { $expected }, стало { $actual }
hint-retry-when-written = повторите попытку, когда запись в файл завершится
hint-create-manifest = в папке выборов должен быть этот файл; создайте его командой `saylau init FILES --out FOLDER`
votes-each-missing = в некоторых бюллетенях несколько отметок, но число голосов у избирателя не указано
hint-set-votes-each = укажите в голосовании `votes_each = 2` (или фактическое число); с `votes_each = 1` такие бюллетени недействительны
ranked-not-correctable = числа преференциального подсчёта нельзя исправить: они вычисляются по бюллетеням
file-marks-withdrawn = в этом файле `{ $contender }` отмечен как выбывший кандидат
hint-set-withdrawn = укажите у этой строки бюллетеня `role = "withdrawn"` или исправьте файл
hint-correct-ballots = исправьте бюллетени и утвердите результат заново, указав `replaces` в election.toml
contest-sum-failed = числа `{ $contest }` нельзя сложить: { $error }
station-sum-failed = числа участка `{ $station }` нельзя сложить: { $error }
acceptance-unmatched = нет замечания `{ $code }`, соответствующего этому принятию
hint-remove-acceptance = уберите принятие или исправьте его код, голосование или участок
spill-file-failed = не удаётся использовать временный файл: { $source }
row-exceeds-limit = строка длиннее { $limit } байт
hint-unclosed-quote = проверьте, нет ли в этой строке незакрытой кавычки
file-changed-during-count = файл изменился во время подсчёта
cannot-set-row-aside = каждая строка содержит числа всех участков, поэтому ошибочную строку нельзя отложить
no-row-names = в столбце { $column } нет названий строк
hint-set-line-column = укажите в `line` в `[source.columns]` номер столбца с названиями строк
row-name-ambiguous = строк с названием `{ $name }` больше одной
hint-row-position = укажите строку по номеру; это название встречается в строках { $positions }
contest-match-ambiguous = ещё одно голосование в файле соответствует `{ $id }`: `{ $name }`
hint-map-contests = укажите их в `[source.contests]` по уникальному названию, например `{ $contest }`
votes-each-mismatch = в голосовании `{ $contest }` у избирателя { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}, а не { $expected }
hint-write-votes-each = напишите `votes_each = { $votes }` в голосовании `{ $contest }`
hint-file-contests = голосования: { $list }{ $more }
contest-not-on-ballots = в бюллетенях нет голосования `{ $contest }`
unsupported-export = файл не является выгрузкой поддерживаемой системы голосования
hint-supported-exports = поддерживаются форматы Clear Ballot, Dominion, ES&S, Hart и NIST; для другой таблицы бюллетеней укажите `layout = "choice"` или `layout = "marks"`
column-listed-twice = столбец { $name } указан дважды
column-already-assigned = столбец { $name } уже назначен для `{ $other }`
option-column-missing = в `{ $file }` нет столбца для варианта `{ $option }` голосования `{ $contest }`
hint-list-option-columns = укажите столбцы в `[source.options]` или назовите их идентификаторами вариантов
hint-file-columns = столбцы `{ $file }`: { $all }
column-option-and-account = столбец `{ $column }` назначен и варианту, и строке протокола
station-already-listed = участок `{ $name }` уже указан в строке { $line }
station-name-missing = у участка нет названия
region-not-found = в выборах нет региона `{ $name }`
constituency-not-in-contest = в голосовании `{ $contest }` нет округа `{ $name }`
hint-number-format = ; чтобы принять этот формат, укажите `{ $setting }`
figure-not-integer = `{ $cell }` не целое число{ $hint }
hint-check-sources = проверьте `contest`, `keep` и `choice` в его источниках или перечислите варианты как `[[contest.option]]`
no-column-matches = нет столбца { $name }, в котором вместо `*` стоит `{ $star }`
no-options-in-files = ни в одном файле нет кандидатов или списков для `{ $id }`
hint-header-lines = укажите строки шапки, например: header = 3
hint-column-wildcard = столбцы варианта сопоставляются по тексту на месте `*`: он должен быть во всех одинаковым
header-line-missing = в строке { $line } файла нет шапки
option-not-in-files = варианта `{ $option }` нет ни в одном файле
hint-spell-as-files = { $meant }напишите его так же, как в файлах, или удалите
hint-leave-column-out = исключите этот столбец, например: --column none=3
hint-check-duplicates = проверьте, не указаны ли одни и те же бюллетени дважды и не принят ли один столбец за другой
present-several-stations = число присутствующих выборщиков относится к одному заседанию, а в округе `{ $constituency }` несколько участков
hint-single-station = укажите во всех его строках один участок или не указывайте число присутствующих
files-state-present = по файлам { $stated-plural ->
    [one] присутствовал
    [few] присутствовали
   *[many] присутствовали
} { $stated } { $stated-plural ->
    [one] выборщик
    [few] выборщика
   *[many] выборщиков
}
hint-correct-number = исправьте неверное число
no-invalid-ballots-stated = В таблицах не указаны недействительные бюллетени; считается, что их нет{ $beyond }.
some-invalid-ballots-unstated = На { $some } из { $all } { $all-plural ->
    [one] участка
    [few] участков
   *[many] участков
} недействительные бюллетени не указаны; считается, что их нет{ $beyond }.
except-blank-and-overvoted = , кроме незаполненных и с лишними отметками
in-constituency = { " " }(округ { $name })
in-contest = { " " }(«{ $title }»)
in-contest-constituency = { " " }(«{ $title }», округ { $name })
outcome-assumes-no-invalid = Этот итог верен, если нет неуказанных недействительных бюллетеней{ $place }; { $fewest } { $fewest-plural ->
    [one] такой бюллетень изменил
    [few] таких бюллетеня изменили
   *[many] таких бюллетеней изменили
} бы его.
copied-file-changed = файл `{ $name }` изменился после того, как из него скопировали числа
hint-restore-file = верните исходный файл или начните заново с изменённого
candidate-did-not-stand = кандидата `{ $option }` не было в округе `{ $constituency }`
hint-spell-both = напишите и то и другое так, как в results.csv
withdrew-after-vote = Кандидатура { $who } снята после голосования и во втором туре не участвует.
name-with-constituency = { $name } (округ { $place })
decision-before-vote = Решение или исправление датировано { $day }, раньше дня голосования { $voting }.
hint-name-station = укажите участок в столбце `station`; для итога по округу добавьте столбец `constituency`
runoff-late = Второй тур датирован { $day }, а его срок истёк { $last } (Закон о выборах, ст. { $article }).
invalid-ballots-raised = Пустых бюллетеней и бюллетеней с лишними отметками больше, чем указано недействительных, поэтому они прибавлены к недействительным. Таких участков: { $raised }.
no-file-given = не задано ни одного файла
no-edition-for-date = закон на { $date } неизвестен; укажите редакцию
title-election = Выборы
kind-needs-manifest = для таких выборов нужен election.toml
title-other-lists = Прочие списки
option-name-not-found = нет кандидата или списка «{ $name }»
hint-spell-as-ballot = { $meant }напишите название так, как в бюллетене
list-threshold-twice = для списка «{ $name }» указаны два барьера
threshold-set-by-law = барьер на таких выборах устанавливает закон
title-president = Выборы Президента
title-majilis = Выборы депутатов Мажилиса
title-majilis-list = Выборы депутатов Мажилиса по партийным спискам
title-majilis-constituency = Выборы депутатов Мажилиса по округам
title-kurultai = Выборы депутатов Курултая
title-akim = Выборы акима
title-recall = Отзыв депутата
title-senate = Выборы депутатов Сената
title-maslikhat = Выборы депутатов маслихата
title-referendum = Референдум
title-vote = Голосование
folder-empty = в папке нет файлов
workbook-lock-file = это файл блокировки, который табличный редактор создаёт для открытой книги
hint-specify-workbook = назовите саму книгу: { $workbook }
nothing-to-inspect = нет файлов для просмотра
too-many-files = в папке больше { $most } { $most-plural ->
    [one] файла
    [few] файлов
   *[many] файлов
}
hint-fewer-files = укажите меньше файлов
invalid-column-option = `--column { $value }`: ожидается ROLE=COLUMNS, например station=1 или option=5-9; { $meant }роли: { $roles }
choice-not-needed = для подсчёта не требуется
choice-rows-are-places = каждая строка – место, а эти столбцы – кандидаты
choice-rows-are-candidates = каждая строка – кандидат, а голоса в столбце { $column }
choice-columns-are-places = каждая строка – кандидат, а эти столбцы – места
choice-rows-are-ballots = каждая строка – бюллетень, а выбор в столбце { $column }
choice-columns-are-contests = каждая строка – бюллетень, а каждый из этих столбцов – отдельное голосование
choice-figures-not-needed = каждая строка – бюллетень, а эти числа не нужны
choice-choice-column = выбор указан в столбце N
choice-header-line = заголовок в строке N
choice-table-without-votes = здесь нет голосов; не считать
hint-save-plain-table = Или сохраните данные одной простой таблицей, по строке на каждый бюллетень, место или кандидата.
ask-table-layout = Неясно, в каких из столбцов { $headers } находятся голоса. Как читать эту таблицу?
label-its-columns = Столбцы:
choice-only = только столбец { $column }
choice-add-up = сложить их
ask-role-column = Каждый из столбцов { $columns } может означать { $role }. Какой из них?
ask-total-mismatch = В столбце { $column } стоит { $total }, а сумма голосов за кандидатов – { $votes }. Что верно?
hint-correct-file = Исправьте файл.
choice-total-includes-invalid = в нём учтены все бюллетени, включая недействительные
choice-all-candidates = все они кандидаты
ask-sum-column = Столбец { $column } равен сумме других кандидатов. Это тоже кандидат?
ask-candidate-or-account = Столбец { $column } – это кандидат или строка протокола?
ask-column-candidate = Столбец { $column } – это кандидат?
ask-duplicate-header = Заголовок { $column } стоит над двумя столбцами. В каком из них голоса?
choice-is-figure = это показатель { $likely }
choice-has-role = у него эта роль
strict-needs-role = Для --strict нужно указать роль столбца { $column }: такого заголовка нет в документации.
choice-names-or-table = имена или таблица с ними
strict-needs-ballot-paper = Для --strict нужен список вариантов в бюллетене.
strict-folder-paper = Для --strict нужен бюллетень «{ $contest }», а его имена взяты из файлов. Проверьте их и уберите `ballot-paper` из `assumed` или перечислите их вместо `options`.
strict-folder-roles = --strict не допускает угаданных ролей, а роли некоторых столбцов угаданы. Проверьте источники и укажите `columns = "stated"` в каждом `[[reading]]`.
ask-unassigned-figures = Что означают числа в столбце { $column }?
choice-ballot-weights = сколько раз считается каждый бюллетень
choice-stations = участки
choice-ballot-numbers = номера бюллетеней
choice-further-votes = дополнительные голоса
choice-separate-votes = это отдельные голосования
choice-parties = это партии
ask-candidate-groups = Столбец { $label } делит кандидатов на группы: { $samples }. Что это за группы?
choice-skip-rows = не считать эти строки
choice-are-spoilt = это недействительные бюллетени
choice-another-contest = это ещё одно голосование
ask-filter-column = Столбец { $label } может указывать, какие строки учитывать: { $samples }. Это так?
choice-keep-first = считается первый
choice-keep-last = считается последний
choice-keep-all = считается каждый
ask-repeated-voter = У одного избирателя несколько бюллетеней. Какой из них считать?
ask-sum-station = Числа «{ $station }» равны суммам других участков. Это участок?
choice-is-sum = это сумма; не считать её
choice-is-station = это участок
ask-oversized-station = У «{ $name }» нет номера, а голосов намного больше, чем на любом участке. Это участок?
ask-mostly-invalid = Бюллетеней – { $ballots }, а голосов – только { $votes }. Все остальные бюллетени недействительны?
hint-add-candidate-votes = Если пропущен кандидат, добавьте его голоса в файл.
choice-are-invalid = они недействительны
ask-stated-figure = В этой строке для { $account } указано { $stated }, а в таблице – { $counted }. Что верно?
hint-copy-figure = Если верна строка, внесите её число в таблицу.
choice-table-right = верна таблица
hint-correct-figure = Если нет, исправьте число.
choice-is-right = это верно
row-length-mismatch = В строке { $cells } { $cells-plural ->
    [one] ячейка
    [few] ячейки
   *[many] ячеек
}, а в заголовке – { $expected }.
file-has-no-rows = В файле нет строк.
row-quote-unclosed = Здесь открыта кавычка, которая не закрыта в этой строке.
hint-close-or-remove = Закройте или удалите её.
hint-save-or-describe = Сохраните числа как CSV или как книгу либо опишите файл в election.toml.
file-is-markup = Этот файл – XML, HTML или JSON, а не таблица.
ask-hidden-sheets = В книге есть скрытые листы: { $sheets }. Считать ли их?
hint-unhide-sheet = Чтобы учесть лист, сделайте его видимым.
choice-do-not-count = они не считаются
hint-unhide-or-delete = Если скрытое нужно считать, сделайте его видимым, а если нет – удалите.
ask-hidden-row = Строка { $row } скрыта. Считать ли её?
choice-count-hidden = считать скрытое
ask-hidden-column = Столбец { $column } скрыт. Считать ли его?
hint-recalculate-workbook = Откройте книгу в программе электронных таблиц, пересчитайте и сохраните её.
sheet-incomplete = Лист неполон: { $why }.
choice-ignore-cells = эти ячейки не важны
hint-apply-note = Если меняет, исправьте числа или отметьте выбытие кандидата в таблице --candidates.
ask-note = В примечании сказано: { $note }. Меняет ли это подсчёт?
choice-does-not = не меняет
ask-second-table = Вне таблицы есть числа: { $figures }. Здесь есть вторая таблица?
hint-split-tables = Сохраните каждую таблицу в отдельном файле или на отдельном листе.
choice-not-votes = это не голоса
ask-truncated-file = Последняя строка не завершена, и «{ $cell }» может быть лишь началом её последней ячейки. Файл полный?
hint-get-complete-file = Если файл обрезан, получите его заново.
choice-complete = файл полный
hint-change-files = Если файлы нельзя считать в таком виде, измените их или election.toml.
choice-follow-manifest = считать их так, как указано в election.toml
hint-change-profile = Если файлы нельзя считать в таком виде, измените их или профиль либо прочитайте их с --profile none.
choice-follow-profile = считать их так, как указано в профиле
ask-misread-folder = Файлы читаются не так, как они написаны: { $evidence }. Если это прочтение составила прежняя версия программы, утвердите результат по исходным файлам в новую папку.
misread-answers = ответ «{ $written }» прибавлен к ответу «{ $other }»
misread-filter = { $option } отбирает также «{ $cell }»
misread-home-voters = на большинстве участков бюллетеней больше, чем выдано, потому что выданные вне помещения не учтены
misread-name = «{ $name }» считается кандидатом
ask-empty-votes = Голоса за «{ $name }» здесь не заполнены. Значит ли это, что голосов нет?
choice-missing-is-zero = пропущенное число равно 0
ask-missing-column = «{ $name }» есть в бюллетене, но такого столбца нет. Значит ли это, что голосов нет?
ask-missing-row = У этого участка нет строки для «{ $name }». Значит ли это, что голосов нет?
hint-add-figure = Если число пропущено, добавьте его в файл.
ask-percentage-mismatch = Здесь голосам ({ $figure }) соответствует доля { $cell }, значит, всего их больше, чем в таблице ({ $all }). Часть голосов пропущена?
hint-add-missing-votes = Если да, добавьте их в файл как недействительные бюллетени или под именем, указанным в --others.
choice-other-percentages = проценты взяты от другого числа
name-garbled = В имени потеряны буквы
name-marked-withdrawn = Есть отметка о выбытии
name-may-be-several = Это может означать нескольких кандидатов
name-is-protocol-term = Это слово из протоколов
name-looks-unusual = Написание не похоже на имя
choice-separate-candidate = отдельный кандидат или список
choice-skip-value = это не голоса; не считать
choice-spoilt-ballots = недействительные бюллетени
choice-other-encoding = у файла другая кодировка
choice-other-valid-votes = действительные голоса, которыми никто не избирается
choice-against-all = голоса против всех
ask-name-candidate = «{ $name }» – это кандидат? { $why }.
choice-same-name = другое написание этого имени
ask-similar-names = «{ $one }» ({ $rare_votes }) и «{ $other }» ({ $usual_votes }) очень похожи. Это одно имя?
ask-sum-candidate = Голоса за «{ $name }» везде равны сумме других. Это кандидат?
ask-dominant-name = Имя «{ $name }» написано не так, как остальные, и везде на него приходится больше половины суммы. Это кандидат?
choice-ballots-cast = бюллетени, опущенные в урны
choice-voters = избиратели
choice-one-mark = один; бюллетень с большим числом отметок недействителен
choice-up-to = не более { $allowed }
choice-any-number = сколько угодно
ask-marks-allowed = В этом бюллетене { $most } { $most-plural ->
    [one] отметка
    [few] отметки
   *[many] отметок
}. Сколько вариантов может отметить избиратель?
choice-leave-out = не считать { $file }
choice-each-separate-vote = каждый – отдельное голосование
choice-each-station = каждый – участок; сложить их
ask-duplicate-file = Здесь те же строки, что и в { $file }. Это те же голоса?
choice-different-votes = это другие голоса; сложить их
ask-ballots-or-totals = Из двух файлов, этого и { $file }, в одном бюллетени, а в другом итоги. Какой считать?
choice-count-ballots = считать бюллетени и сверить с ними итоги
ask-different-layout = Здесь иная структура, чем в { $file }. Это другие голоса тех же выборов?
ask-shared-station = Участок «{ $station }» есть и здесь, и в { $file }. Это те же голоса?
choice-more-station-votes = это другие голоса этого участка
ask-recount-file = Судя по названию, это ещё один подсчёт голосов из { $file }. Это так?
ask-same-question = В этом файле и в { $file } есть только «да» и «нет». Это голоса по одному вопросу?
choice-count-them = считать их
ask-flagged-rows = В столбце { $column } в { $rows } из { $all } { $all-plural ->
    [one] строки
    [few] строк
   *[many] строк
} стоит «{ $cell }». Считать ли такие строки?
ask-odd-ballot-numbers = У { $rows } { $rows-plural ->
    [one] бюллетеня
    [few] бюллетеней
   *[many] бюллетеней
} номер имеет вид «{ $text }», а у остальных – «{ $example }». Считать ли такие бюллетени?
hint-remove-from-file = Если нет, удалите их из файла.
ask-voters-off-roll = { $rows } { $rows-plural ->
    [one] бюллетень подан
    [few] бюллетеня поданы
   *[many] бюллетеней подано
} избирателями, которых нет в списке. Считать ли такие бюллетени?
title-second-round = Второй тур
choice-first-round = первый тур
choice-runoff = второй тур
ask-which-round = Какой тур означает «{ $cell }»?
contest-option-unneeded = `--contest { $wanted }`: в файлах только одно голосование, и у него нет названия; уберите --contest
title-six-year-term = На шесть лет
title-three-year-term = На три года
choice-only-this = считать только это
choice-places-of-election = это места одних и тех же выборов
ask-which-contest = В файлах несколько голосований: { $contests }, а --kind { $kind } подводит итог одного. Какое считать?
title-constituencies = Округа
title-party-lists = Партийные списки
ask-lists-or-candidates = { $names } – это партийные списки или кандидаты по округу?
second-round-unsupported = Это второй тур, но он бывает только на выборах на одно место, где нужно большинство голосов: Президент, округ, Сенат или --rule majority.
runoff-candidates-unmatched = В первом туре эти кандидаты нигде не баллотировались вместе.
choice-separate-rounds = каждый тур – отдельное голосование
title-first-round = Первый тур
unknown-encoding = кодировка `{ $name }` неизвестна
only-list-vote = дано только голосование по партийным спискам; мандаты округов в этот результат не входят
only-constituency-vote = дано только голосование по округам; мандаты партийных списков в этот результат не входят
maslikhat-seats-missing = укажите, сколько мандатов маслихата распределяется между списками, например --seats 15
seats-option-for-lists = `--seats { $seats }`: это голоса за кандидатов, а мандаты распределяются только между списками; уберите этот параметр
assumed-first-preferences = считаются только первые предпочтения; остальные учитывает --rule instant-runoff или stv
assumed-seats-from-title = число мандатов взято из заголовка «{ $title }»
assumed-inclusive-threshold = ровно { $bar } достаточно; если нужно больше, укажите --threshold ">{ $bar }"
assumed-majority = нужно больше половины голосов; другую долю задаёт --threshold
assumed-valid-base = доли считаются от действительных бюллетеней; с --base ballots — от всех
assumed-largest-remainder = мандаты делятся по наибольшим остаткам; в --method можно указать d-hondt или sainte-lague
assumed-runoff = если никто не набрал достаточно, двое первых выходят во второй тур
constituency-name-unknown = «{ $constituency }» нет среди округов; округа: { $known }. Называйте их везде одинаково.
choice-named-in-column = он указан в столбце N
ask-which-constituency = К какому округу относятся эти голоса?
choice-spelling-of = другое написание имени NAME
ask-not-in-first-round = Что такое «{ $written }»? Такого варианта не было в первом туре; в нём были { $paper }.
ask-not-on-ballot = Что такое «{ $written }»? Такого варианта нет в бюллетене; в нём есть { $paper }.
place-figure-inconsistent = В столбце { $column } во всех строках одного места должно быть одно и то же целое число, а здесь стоит «{ $cell }».
choice-column-not-needed = этот столбец не нужен
ask-identical-constituencies = Во всех округах одни и те же имена: { $names }. Каждый округ избирает своего представителя?
choice-yes = да
choice-no-add-up = нет, сложить их
choice-separate-results = у каждого свой результат
choice-skip-file = не считать этот файл
ask-disjoint-candidates = В одних местах голоса поданы за { $one }, а в других – за { $another }. Это разные голосования?
choice-one-vote = это одно голосование; сложить их
choice-ignore-column = считать все бюллетени без этого столбца
choice-sum-rows = это суммы; не считать эти строки
hint-fill-in-place = Или укажите место в каждой строке.
ask-row-without-place = В этой строке есть голоса, но столбец { $column } пуст. К чему они относятся?
rows-skipped = Строки исключены, как было указано: { $option }.
counted-as-blank = Учтены как незаполненные бюллетени: { $values }.
inspect-place-columns = { $file }: каждый столбец – место. Строки:
inspect-ballot-rows = { $file }: каждая строка – бюллетень. Столбцы:
inspect-choice-rows = { $file }: в каждой строке голоса за один вариант. Столбцы:
inspect-place-rows = { $file }: каждая строка – место. Столбцы:
inspect-columns = Столбцы в { $file }:
inspect-as-options = В виде параметров: { $options }
inspect-detected-columns = Прочитано по заголовку или содержимому: { $columns }.
inspect-unused-columns = Не использовано: { $columns }.
column-position-ambiguous = это может быть столбец { $position } или столбец { $headed } с таким заголовком; напишите { $position }-{ $position } или { $headed }-{ $headed }
column-name-unknown = нет столбца `{ $name }`; { $meant }столбцы с их номерами покажет `saylau inspect`
column-option-error = параметр `--column { $option }`: { $why }
choice-ballot = бюллетень
choice-header = заголовок
ask-ballot-or-header = «{ $row }» – это бюллетень или заголовок?
choice-totals = это итоги, а этот столбец не нужен
choice-weighted-ballots = это бюллетени с таким весом
ask-totals-or-ballots = Строки похожи на итоги, но столбец { $column } относится к бюллетеням. Что это за строки?
noun-numbered-column = { $column }
filters-leave-nothing = после --only и --skip не остаётся ни одной строки
filter-value-not-found = `{ $option }`: такого значения нет ни в одной строке; в столбце есть { $values }
choice-column-numbers = это номера столбцов
ask-numbering-row = В этой строке стоит 1, 2, 3… Это номера столбцов или голоса?
choice-holds-votes = это голоса
choice-party-lists = это партийные списки
choice-candidates = это кандидаты
ask-votes-exceed-voters = На участке «{ $name }» голосов – { $cast }, а избирателей – только { $voters }. Это верно?
ask-rows-other-date = В { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
} стоит дата { $days }, а голосование прошло { $voting_day }. Считать ли такие строки?
ask-candidates-missing = Ни в одной строке не указан кандидат. Кто баллотируется?
hint-spell-consistently = Если это одно имя, напишите его одинаково во всех строках.
ask-lookalike-names = Эти имена выглядят одинаково: { $names }. Это одно имя?
choice-different = они разные
choice-preference-columns = каждая строка – бюллетень, а эти столбцы – его предпочтения по порядку
ask-headerless-layout = У таблицы нет заголовка. Как её читать?
assumed-votes-each = В «{ $title }» наибольшее число голосов в бюллетене – { $votes }; другой предел задаёт --votes-each.
read-as-export = Прочитано как бюллетени в формате { $system }; голосования: { $names }.
ask-which-sheet = На каком листе бюллетени?
mixed-export-files = В отличие от других файлов, { $file } – не выгрузка системы голосования.
export-rounds-separately = считайте каждый тур из выгрузки системы голосования отдельно
export-column-role = `--column { $option }`: выгрузка сама называет голосования и варианты; остальные столбцы могут быть station, region, constituency, ballot или none
contest-skipped-by-rule = «{ $contest }» не учитывается, потому что по этому правилу его решить нельзя.
no-votes-in-files = в файлах нет голосов для подсчёта
ask-flagged-ballots = В столбце «{ $header }» у некоторых бюллетеней стоит «{ $cell }». Считать ли их?
choice-is-vote = это голосование
choice-names-voter = в нём указан голосующий
profile-not-applicable = профиль не описывает вопрос, второй тур или два голосования сразу; уберите --profile
profile-used = Прочитано по профилю { $name }.
profile-detected = Прочитано по профилю { $name } с такими же столбцами. Чтобы прочитать файл без него, добавьте --profile none.
ask-which-profile = Его столбцы подходят к нескольким профилям. Какой из них его описывает?
choice-candidate-numbers = номера кандидатов в порядке предпочтения
choice-ranks = место каждого кандидата, 1 – первое
ask-number-meaning = Что означают числа в столбцах { $headers }?
choice-points = баллы каждого кандидата
choice-identifies-ballot = он определяет бюллетень
ask-ballot-id-column = В каждой строке одно место. Какой столбец говорит, к какому бюллетеню оно относится?
choice-zero-first = 0 – первое место
choice-zero-unranked = 0 – место не указано
ask-zero-rank = Некоторые места равны 0. Что это значит?
choice-highest-first = наибольшее число – первое предпочтение
ask-irregular-ranks = В { $odd } из { $all } бюллетеней первого предпочтения нет или их несколько. Эти числа – места?
choice-are-ranks = это места, 1 – первое
choice-already-weighted = да; считать их как есть
ask-points-weighted = Сумма баллов бюллетеня равна его значению { $column }. Вес уже учтён?
choice-apply-weight = умножить их на вес
ranks-transposed = Похоже, в таблице по столбцу на каждого голосующего, а такие места посчитать нельзя.
hint-transpose-ranks = Сохраните её так, чтобы на каждый бюллетень была строка, а на каждое место или кандидата – столбец.
choice-weighted-points = баллы каждого кандидата с уже учтённым весом
place-column-names-voters = В столбце { $column } названы голосующие, и результат опубликовал бы их как участки.
ask-form-question = { $column } – вопрос голосования? Ответы в нём все одинаковы или все различны.
ask-split-name = «{ $left }» и «{ $right }» всегда выбраны вместе. Это одно имя?
ask-names-joined = «{ $name }» — это одно имя или несколько: { $names }?
choice-several-names = в ячейке этого столбца может быть несколько имён
choice-one-name = в каждой ячейке одно имя
hint-separate-names = Если их несколько, укажите бюллетень в --candidates или запишите каждый бюллетень отдельной строкой, разделяя имена одним знаком, например «;».
ask-other-answer = «{ $written }» — не тот же ответ, что «{ $answer }». Как его считать?
hint-count-answers-apart = У вопроса одно «да» и одно «нет». Чтобы считать каждый ответ отдельно, выберите другое правило, например plurality.
hint-save-one-contest = Если нет, сохраните одно голосование и один тур, по столбцу на кандидата.
ask-grouped-headers = Заголовки делятся на группы, например { $headers }. Каждый столбец – кандидат одного голосования?
ask-votes-column = В каждой строке свой выбор. Числа в столбце { $column } – это их голоса?
ask-yes-no-columns = В столбцах { $headers } стоят «да» и «нет». Что это?
ask-possible-votes = В столбце { $column } могут быть голоса: { $samples }. Это так?
hint-plain-figures = Если да, запишите их обычными числами.
choice-votes-against = голоса против
ask-answer-or-spoilt = «{ $written }» – это ответ или недействительный бюллетень?
ask-office-file = Он назван по должности. Это то же голосование, что и в { $file }?
ask-line-station = «{ $line }» – это участок?
hint-remove-separator = Если она отделяет тысячи, уберите её из весов.
ask-decimal-point = Точка в весе «{ $cell }» отделяет дробную часть?
choice-own-votes = нет, в каждой строке свои голоса
ask-running-totals = Голоса каждого кандидата растут от строки к строке. Это нарастающий итог?
noun-the-weight = вес
noun-the-votes = голоса
answer-counts = учтено строк: { $counted } из { $all }, за { $names }
answer-with-effect = { $meaning }; { $detail }
ask-survey-weights = { $column } похож на веса опроса. Учитывать их?
ask-stray-byte = Файл в UTF-8, но в этой строке есть посторонний байт.
ask-station-of-zeros = На участке «{ $name }» избирателей: { $voters }, а все числа — нули: возможно, протокол не поступил. Это верно?
ask-votes-exceed-issued = На участке «{ $name }» подсчитано бюллетеней: { $cast }, а выдано только { $issued }. Это верно?
ask-sum-of-places = Числа { $names } в сумме равны числам других строк. Это те же голоса ещё раз?
ask-station-again = «{ $name }» может заменять числа «{ $other }». Какие считать?
hint-exact-votes = Получите точные числа голосов.
ask-votes-unit = В заголовке { $column } указана единица измерения. Числа в нём — отдельные голоса?
ask-stated-rows = В строке вне таблицы число строк — { $stated }, а их { $counted }. Файл полный?
ask-thousands-comma = Запятая в весе «{ $cell }» отделяет тысячи?
choice-skip-filled = исключить строки, где он заполнен
ask-votes-each-totals = Голосов больше, чем бюллетеней. Сколько кандидатов может отметить избиратель?
ask-votes-each-turnout = Мандатов несколько, а число бюллетеней не указано, поэтому голоса могут не показывать, сколько человек голосовало. Сколько кандидатов может отметить избиратель?
ask-repeated-places = У каждого места несколько наборов чисел, они различаются в столбце { $column }: { $values }. Какие считать?
name-unlike-others = Оно записано не так, как остальные имена
name-has-party = У него указана партия
ask-other-year = В заголовке указан не тот год, что в { $file }. Это те же выборы?
strict-paper-lacks-contest = Для --strict нужен бюллетень каждого голосования, а ни в одном нет { $names }.
ask-typed-votes = В строках вроде «{ $line }» может быть имя с числом голосов. Что это?
hint-fill-in-contest = Укажите голосование в каждой строке.
ask-row-without-contest = В этой строке в столбце { $column } не названо голосование. К чему относятся её голоса?
same-cannot-rename = --same не переименовывает округ в таблице итогов.
hint-rename-in-file = Напишите в файле «{ $name }» вместо «{ $cell }».
second-table-found = Здесь начинается вторая таблица со своим заголовком.
ask-unnamed-votes = У этих голосов нет имени. Что это?
ask-row-order = Строки идут не в порядке времени. Применять --keep по порядку строк?
hint-sort-by-time = Если нет, отсортируйте файл по времени.
seats-row-missing = Ни в одной строке не указано число мандатов для «{ $constituency }».
seats-option-redundant = `--seats { $seats }`: в столбце указано другое число мест; запустите без --seats или исключите столбец: `--column none=seats`
hint-separate-list-votes = Если это голоса за партийные списки, сохраните их в отдельном файле.
ask-cell-constituency = «{ $cell }» – это округ?
ask-one-maslikhat = Строки относятся к нескольким регионам. Они избирают один маслихат?
keep-needs-voter-column = Для --keep нужен столбец, в котором указан избиратель.
row-or-column-unknown = `{ $option }`: в этих таблицах нет ни строки, ни столбца с таким названием
hint-distinguish-names = Если нет, запишите их имена по-разному.
ask-two-parties = «{ $name }» выдвинут от двух партий. Это один кандидат?
hint-write-blank = Если да, напишите в каждой «blank».
ask-empty-lines = Между бюллетенями есть пустые строки. Это незаполненные бюллетени?
hint-supported-separators = Сохраните файл с запятыми, точками с запятой или табуляцией.
separator-unsupported = Разделитель «{ $separator }» не поддерживается.
ask-utf16 = В тексте есть нулевые байты. Это UTF-16 без метки порядка байтов?
ask-kazakh-encoding = В { $cell } могут быть неверно прочитанные казахские буквы. Как это читается?
choice-count-struck = учесть и зачёркнутое
ask-covered-cell = В ячейке { $cell } есть надпись, или она скрыта под объединёнными ячейками. Учитывать её содержимое?
hint-delete-or-revision = Если нет, удалите его или укажите revision = 3 в election.toml.
ask-struck-cell = В ячейке { $cell } что-то зачёркнуто. Это учитывается?
hint-delete-it = Если нет, удалите это.
xml-wrong-root = корневой элемент — `{ $name }`, а не `{ $root }`
xml-root-unclosed = файл кончается раньше, чем закрыт `{ $root }`
xml-doctype-forbidden = определение типа документа здесь недопустимо
xml-after-root = `{ $element }` стоит после корневого элемента
xml-no-open-element = лишний закрывающий тег
xml-depth-limit = элементы вложены глубже, чем на { $deepest } уровней
xml-unknown-entity = сущность `&{ $name };` неизвестна
cvr-manifest-missing = рядом с бюллетенями нет `{ $manifest }`, где сказано, что значат их числа
hint-whole-export = назовите всю выгруженную папку или её архив
file-changed-during-read = файл изменился во время чтения
hint-read-again = повторите, когда запись в файл закончится
cvr-expected = здесь нужны записи бюллетеней в том виде, в каком их выгружает система голосования
cvr-too-few-columns = форма читается из столбца { $column }, а в файле { $columns } { $columns-plural ->
    [one] столбец
    [few] столбца
   *[many] столбцов
}
not-cvr-list = это не список записей бюллетеней
cvr-redacted-cells = в { $ballots } { $ballots-plural ->
    [one] бюллетене
    [few] бюллетенях
   *[many] бюллетенях
} есть скрытые ячейки («{ $example }»); они считаются пустыми, а голоса в них могли бы изменить исход
cvr-header-too-wide = в заголовке { $named } { $named-plural ->
    [one] ячейка
    [few] ячейки
   *[many] ячеек
}, а ни в одной строке нет больше { $most }
hint-quote-title = название с запятой нужно взять в кавычки: "Levy, 2 mills"
cvr-empty = в файле нет записей бюллетеней
hint-cvr-element = они должны находиться в `CVR`
cvr-version-unsupported = версия `{ $version }` формата NIST SP 1500-103 неизвестна, известна только 1.0
blt-names-not-utf8 = имена записаны не в UTF-8
hint-specify-encoding = укажите кодировку файла, например --encoding windows-1252
hint-blt-ballot-line = запишите бюллетени с одним порядком в одну строку, например `17 3 1 2 0`
blt-line-unterminated = эта строка бюллетеней не кончается нулём
hint-blt-truncated = возможно, файл оборван: за бюллетенями должна идти строка с одним 0, а затем имена
blt-end-missing = нет метки конца бюллетеней
hint-blt-early-end = если соединены два файла, укажите каждый отдельно; иначе уберите 0, который слишком рано завершает бюллетени
blt-ballots-after-end = эти бюллетени идут после метки конца бюллетеней
hint-blt-names = после этой строки запишите каждое имя в отдельной строке, по порядку номеров
blt-name-ambiguous = второй текст в строке имён может быть и кандидатом, и партией
blt-name-count = в файле { $candidates } { $candidates-plural ->
    [one] кандидат
    [few] кандидата
   *[many] кандидатов
}, а разных имён меньше
blt-title-missing = нет названия; если «{ $last }» — название, а не кандидат, перед ним не хватает имени
blt-trailing-text = «{ $title }» принято за название, а то, что идёт за ним, не используется: «{ $next }»
blt-option-ignored = `{ $option }` не используется: правило и жребий указываете вы
hint-blt-options = уберите его; известны withdrawn, undeclared, nick, tie и droop
blt-option-unknown = этот параметр файла BLT неизвестен
blt-id-ambiguous = число после идентификатора может быть и числом бюллетеней, и первым предпочтением
hint-blt-remove-ids = уберите идентификаторы и начните каждую строку с числа её бюллетеней
hint-blt-whole-weight = начните строку с целого числа: доли бюллетеней не считаются
blt-invalid-weight = `{ $times }` — не число бюллетеней
hint-blt-candidate-range = по первой строке их номера идут от 1 до { $candidates }
blt-candidate-unknown = кандидата `{ $number }` нет
calendar-date-unknown = нет даты `{ $name }`
hint-calendar-list = { $meant }названия дат покажет `saylau calendar --list`
calendar-date-invalid = `{ $text }` не дата
hint-calendar-date = напишите день, например 2004-09-19, день со временем, например 2004-09-19T20:00:00, или "never"
signed-needs-full-crate = в этих выборах есть ключи или подписанные результаты; откройте их с помощью крейта `saylau`
lot-matches-no-tie = жребий “{ $name }” не разрешает ни одного равенства голосов
choice-one-is-runoff = один из них — повторное голосование
ask-other-constituency = В выборах есть только округ { $known }, а эти голоса относятся к { $others }. Это отдельное голосование?
hint-certify-together = да: утвердите все файлы вместе, как новые выборы
too-many-rows-set-aside = невозможно учесть более { $most } строк; первая из них — строка { $line } ({ $code })
weights-whole = Каждый бюллетень учитывается с весом из столбца «{ $name }».
weights-sum-too-large = вместе с этим файлом сумма весов больше предела { $limit }
hint-smaller-weights = оставьте во всех весах меньше знаков после запятой или укажите их в более крупных единицах, например в тысячах
weights-applied = Каждый бюллетень учитывается с весом из столбца «{ $name }». В файлах CSV и JSON { $example } записывается как { $units }.
question-unknown = «{ $name }»: в файлах нет такого голосования; в них есть { $titles }
question-ambiguous = «{ $name }» подходит к нескольким голосованиям: { $titles }; напишите название полнее или укажите номер столбца
question-named-twice = для «{ $title }» параметр задан дважды с разными значениями; оставьте только верный
option-unused-by-questions = ни у одного вопроса нет правила, которое использует --{ $option }; уберите этот параметр
ask-question-rule = Как решается вопрос «{ $title }»? Ответы: { $names }.
ask-question-seats = Сколько мест распределяется в вопросе «{ $title }»?
ask-seats-of-single-choice = В вопросе «{ $title }» никто не отметил больше одного имени. Сколько в нём мест?
choice-seats = мест: { $seats }
choice-other-seats = другое число мест
choice-rule-majority = побеждает набравший больше половины голосов, иначе второй тур
choice-rule-plurality = побеждают набравшие больше всех; мест: { $seats }
choice-rule-other-seats = побеждают набравшие больше всех, но число мест другое
choice-rule-instant-runoff = по предпочтениям избирается один, мгновенным вторым туром
choice-not-a-vote = это не голосование
ask-rows-of-voter = Если голосов несколько, строки одного избирателя составляют один бюллетень, а --keep учитывает только одну строку. Что верно?
choice-rows-are-answers = каждая строка – бюллетень
choice-rows-are-marks = каждая строка – отметка, и учитываются все
ask-times-of-voter = У одного избирателя несколько бюллетеней, и по времени не видно, какой из них позже. Как записаны даты?
choice-month-first = сначала месяц: 6/9 – это 9 июня
choice-day-first = сначала день: 6/9 – это 6 сентября
hint-correct-times = Если время не указано или совпадает, удалите строку, которая не учитывается.

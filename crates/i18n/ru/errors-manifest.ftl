annulled-twice = голосование в `{ $place }` признано недействительным дважды
hint-keep-one-annulment = оставьте одно из двух решений
annulment-needs-place = в решении о недействительности указывается один ключ: `station`, `region` или `constituency`
senate-annulled-whole = выборы сенатора признаются недействительными только целиком
hint-annul-constituency = укажите округ целиком
annulment-before-vote = решение о недействительности датировано раньше голосования { $voting_day }
repeat-before-annulment = повторное голосование датировано раньше решения о недействительности от { $date }
hint-correct-date = исправьте дату
votes-again-missing = закон не говорит, проводится ли здесь повторное голосование; добавьте `votes_again = true` или `false`
must-vote-again = здесь должно пройти повторное голосование (Закон о выборах, ст. { $article })
repeat-election-required = за этим решением следуют повторные выборы, а не повторное голосование (Закон о выборах, ст. { $article }); удостоверьте их как новые выборы
repeat-date-unneeded = без повторного голосования ключ `repeat_date` не нужен
part-listed-twice = часть `{ $part }` указана дважды
part-signers-missing = не указано, кто должен подписать этот результат
hint-add-part-commission = добавьте `commission` с отпечатком комиссии или таблицу `[[lower_commission]]`
mapping-needs-lower-commission = для `contests` и `names` вместо этого отпечатка нужна таблица `[[lower_commission]]`
list-given-twice = список `{ $option }` задан дважды
chosen-out-of-range = в `chosen` указывают номера от 1 до { $last }
noun-text = текст
noun-author = автор
noun-reason = причина
noun-source = источник
noun-constituency = округ
noun-region = регион
noun-option = вариант
noun-party = партия
reported-exceeds-stations = из { $stations } { $stations-plural ->
    [one] участка
    [few] участков
   *[many] участков
} не могли отчитаться { $reported }
reported-needs-stations = к `reported` нужно `stations`
hint-add-stations = напишите, сколько всего участков: stations = 12
commission-empty = в комиссии нет членов
hint-add-member = добавьте `[[commission.member]]`
must-sign-out-of-range = `must_sign` не может быть { $number } из { $all } { $all-plural ->
    [one] члена
    [few] членов
   *[many] членов
}
hint-must-sign-range = напишите число от { $majority } до { $all }: решение принимает большинство всех членов (Закон «О выборах», ст. 20)
too-few-keys = подписать должны { $must_sign }, а ключ есть только у { $keys } из { $all }
hint-add-keys = добавьте ключи остальных членов
member-id-invalid = `{ $id }` не может быть идентификатором члена
hint-member-id = напишите от 1 до 32 знаков из a-z, 0-9, - и _, первым букву или цифру: так называется файл подписи
member-listed-twice = член `{ $member }` указан дважды
no-contests = в выборах нет ни одного голосования
hint-add-contest = добавьте таблицу `[[contest]]`
contest-listed-twice = голосование `{ $contest }` указано дважды
custom-rule-missing = голосованию вида custom нужно своё правило
hint-add-rule = добавьте таблицу `[contest.rule]`
hint-remove-amends = уберите `amends_constitution` или укажите `kind = "referendum"`
regions-need-referendum = большинство регионов нужно только референдуму
hint-remove-announced-regions = уберите `announced_regions` или укажите `kind = "referendum"`
kurultai-not-majilis = в день этих выборов избирается Курултай, а не Мажилис
majilis-not-kurultai = в день этих выборов избирается Мажилис, а не Курултай
hint-set-kind = укажите `kind = "{ $kind }"` или исправьте дату
level-needs-maslikhat = уровень есть только у маслихата
hint-remove-level = уберите `level` или укажите `kind = "maslikhat"`
rule-set-by-law = правило такого голосования установлено законом, задать своё нельзя
hint-remove-rule = уберите `[contest.rule]` или укажите `kind = "custom"`
votes-each-zero = у избирателя должен быть хотя бы один голос
votes-each-fixed = в таком голосовании у избирателя один голос
hint-remove-votes-each = уберите `votes_each` или укажите `kind = "custom"` со своим правилом
announced-regions-too-many = регионов с большинством больше, чем всего регионов ({ $of })
kind-is-nationwide = такое голосование проходит по всей стране как одному округу
constituencies-listed-and-found = округа либо перечислены, либо берутся из файлов, но не то и другое
constituencies-missing = такое голосование проходит по округам, а не указан ни один
hint-add-constituencies = если все участки в одном округе, напишите здесь `constituency = [{ "{" } id = "1" { "}" }]`; если нет – `constituencies = "as-found"` или по таблице `[[contest.constituency]]` на каждый округ
contest-has-no-options = в бюллетене голосования нет ни одного варианта
hint-add-options = добавьте таблицы `[[contest.option]]` в порядке бюллетеня
constituency-listed-twice = округ `{ $constituency }` указан дважды
constituency-has-no-options = в бюллетене округа `{ $constituency }` ничего нет
hint-add-constituency-options = добавьте `[[contest.constituency.option]]` к округу или `[[contest.option]]` к голосованию
option-listed-twice = вариант `{ $id }` стоит в бюллетене дважды
option-id-reserved = `{ $id }` — название строки протокола
hint-rename-option = дайте варианту другой идентификатор
answer-without-question = вариант `{ $id }` является ответом, но это голосование не по вопросу
answer-role-missing = варианту `{ $id }` вопроса нужна роль `yes` или `no`
option-role-duplicate = у варианта `{ $id }` та же роль, что у другого варианта бюллетеня
registration-zero = порядок регистрации считают с 1; у `{ $id }` стоит 0
yes-option-missing = у вопроса нет варианта с ролью `yes`
no-option-missing = у вопроса нет варианта с ролью `no`
nobody-electable = никто в бюллетене не может быть избран
follows-needs-second-round = за другим голосованием следует только второй тур
hint-set-round = укажите `round = 2`
lone-second-round = второй тур без первого проходит в день выборов между двумя кандидатами из его бюллетеня
hint-add-follows = уберите эту строку или добавьте `follows = "…"` с идентификатором первого тура
round-out-of-range = номер тура должен быть 1 или 2
not-first-round = `{ $contest }` не первый тур такого голосования
decision-duplicate = на этот вопрос уже отвечает другое решение
decision-for-missing-figure = недостающее число нельзя заменить решением
lot-for-legal-question = вопрос о толковании закона нельзя решить жребием
method-of-other-rule = этот метод относится к другому правилу
hint-expected-one-of = укажите одно из: { $known }
key-unused-in-ranked = `{ $key }` не применяется при преференциальном подсчёте
hint-remove-or-change-rule = уберите его или укажите другое правило
ranked-from-parts = для преференциального подсчёта нужны все бюллетени сразу, из частей его не сложить
hint-ranked-single-manifest = укажите файлы всех бюллетеней в одном election.toml, без `part` и `[[below]]`
ranked-against-all = в преференциальном подсчёте нет правила для голосов против всех
hint-remove-role = уберите `role`: тогда эта строка считается как кандидат и может победить
hint-record-ruling = запишите решение комиссии или суда с `by = "ruling"`
decision-incomplete = в решении нужно указать и тех, кого оно касается, и выбранных
decision-chose-outsider = решение выбрало `{ $name }`, а его нет среди тех, о ком оно
decision-constituency-missing = в решении не сказано, по какому округу оно принято
named-twice = `{ $id }` назван дважды
accepted-twice = `{ $code }` здесь принято во второй раз
hint-keep-one-acceptance = оставьте одно из двух принятий
invalid-digest = это не контрольная сумма SHA-256; нужна контрольная сумма: { $of }
noun-record-json = файла record.json
noun-commission = комиссии
hint-digest-format = впишите 64 знака, которые `saylau verify` показывает для результата, а с --commission — для определения комиссии
merged-row-too-short = в строке нескольких участков их должно быть хотя бы два
hint-list-merged-stations = перечислите все участки строки
merged-station-twice = участок `{ $station }` стоит дважды
hint-join-lists = объедините оба списка
noun-identifier = идентификатор
identifier-whitespace = идентификатор `{ $text }` начинается или кончается пробелом
hint-remove-whitespace = уберите пробел
invisible-character = { $what }: невидимый символ U+{ $code } недопустим
hint-retype-text = напишите текст заново без него
noun-name = название
placeholder-text = `{ $value }` не подходит; здесь нужно указать: { $what }
hint-replace-placeholder = напишите полностью: { $what }
hint-write-date = напишите день, например 2004-09-19
no-such-date = такого дня нет
time-not-allowed = здесь нужен только день, без времени
region-listed-twice = регион `{ $id }` указан дважды
stations-set-by-register = число участков уже определено реестром
hint-remove-stations = уберите `stations`
region-stations-partial = число участков указано только у { $count } из { $regions } { $regions-plural ->
    [one] региона
    [few] регионов
   *[many] регионов
}
hint-region-stations = укажите это для каждого региона или перед первым регионом для всех вместе
region-stations-overflow = сумма участков в регионах слишком велика
hint-correct-numbers = исправьте числа
region-stations-mismatch = в регионах вместе { $sum } { $sum-plural ->
    [one] участок
    [few] участка
   *[many] участков
}, а не { $stated }
item-not-found = не найдено: { $what } `{ $name }`
hint-known-values = { $meant }есть: { $names }
party-listed-twice = партия `{ $id }` указана дважды
invalid-colour = цвет — это `#` и шесть шестнадцатеричных цифр
hint-colour-format = запишите его так: `#0d2f6e`
hint-add-party = добавьте таблицу `[[party]]`
rule-key-missing = этому правилу нужен ключ `{ $key }`
seats-zero = должен замещаться хотя бы один мандат
key-unused-in-rule = `{ $key }` не применяется в этом правиле
invalid-threshold = барьер — это либо `more_than`, либо `not_less_than`
hint-share-format = напишите проценты как "7" или "7.5", а дробь как "2/3"
invalid-share = `{ $text }` не доля
contest-is-nationwide = это голосование проходит по всей стране как одному округу
same-separator = один знак не может разделять и тысячи, и дробную часть
invalid-number-mark = знак должен быть одним из { $listed }
skip-rule-invalid = в каждом правиле нужно ровно одно из `equals`, `starts_with` и `empty = true`
hint-several-skip-rules = если такие строки узнают по-разному, напишите несколько правил
skip-text-empty = с пустым текстом пропускалась бы любая строка
hint-use-empty = для пустой ячейки напишите `empty = true`
table-keys-unused = `header_rows`, `skip_rows`, `numbers` и `cells` не применяются при этой структуре таблицы
protocol-layouts = `wide`, `columns` или `long`
ballot-layouts = `choice`, `marks`, `form` или `cvr`
layout-of-other-kind = расположение такого источника: { $layouts }
key-unused-in-layout = `{ $key }` не применяется при этой структуре таблицы
other-contests-needs-column = `other_contests` имеет смысл, только если голосование названо в столбце
hint-source-contests = читаются все голосования файла; укажите в `[source.contests]`, какое из них какое: "название в файле" = "голосование"
contest-in-file-unmapped = для `contest_in_file` нужен ключ `contest`
hint-contest-mapping = запишите его строкой в `[source.contests]`: "название в файле" = "голосование"
contest-named-and-column = голосование либо названо, либо берётся из столбца, но не то и другое
source-contest-missing = в источнике не сказано, к какому голосованию относятся его строки
hint-source-contest = добавьте `contest = "…"` или `contest` в `[source.columns]`
source-station-missing = в источнике не сказано, какой столбец называет участок
contest-without-constituencies = в голосовании `{ $id }` нет округов
station-constituencies-missing = нигде не сказано, к каким округам относятся участки в `{ $id }`
hint-constituency-column = добавьте `constituency` в `[source.columns]` или в `[register.columns]`
layout-column-missing = этому расположению нужен столбец `{ $key }`
column-zero = столбцы нумеруются с 1
line-column-missing = этому расположению нужен `line` — столбец, который называет строки
station-range-reversed = последний участок стоит раньше первого
line-column-among-stations = столбец, который называет строки, стоит среди участков
header-rows-unused = `header_rows` не применяется при этой структуре таблицы: каждая строка либо строка протокола, либо не используется
alias-is-identifier = `{ $spelling }` само является идентификатором другого варианта
alias-ambiguous = у `{ $text }` было бы два значения
source-counted-twice = `{ $id }` подсчитывалось бы и по протоколам, и по бюллетеням
expected-localized-text = текст или таблица текстов, например { "{" } kk = "…", ru = "…", en = "…" { "}" }
name-empty = название не может быть пустым
name-translation-empty = названию нужен хотя бы один язык и ни одного пустого текста
list-empty = список не может быть пустым
expected-value-or-list = одно значение или список значений
expected-value-or-table = одно значение или таблица голосований и значений
version-not-listed = `{ $value }` нет среди перечисленных версий
hint-choose-version = напишите `latest` или одно из значений `order`
only-latest-version = из версий, которые являются числами или датами, можно выбрать только последнюю, а не `{ $value }`
hint-choose-latest = напишите `choose = "latest"`
version-invalid = `{ $value }` не подходит как версия при таком `order`
version-column-or-value = версия либо стоит в столбце, либо одна на весь источник
hint-version-column = напишите либо `column = "…"`, либо `value = "…"`
version-order-invalid = `{ $text }` не может здесь стоять или стоит здесь дважды
hint-version-order = перечислите версии так, как они стоят в столбце, начиная с самой ранней; или напишите `order = "number"` или `"date"`
version-order-missing = одна версия не задаёт порядка
hint-list-versions = перечислите версии, начиная с самой ранней; или напишите `order = "number"` или `"date"`
version-orders-differ = в другом источнике этого голосования у версий другой порядок
hint-same-order = укажите во всех источниках одного голосования одинаковые `order` и `choose`
choice-without-votes = `choice` называет в каждой строке вариант, а сколько у него голосов, не сказано
votes-without-choice = `votes` — голоса за вариант в каждой строке, а сам вариант не назван
hint-add-choice-and-votes = добавьте `choice` и `votes` в `[source.columns]` или таблицу `[source.figures]`
hint-add-choice = добавьте `choice` в `[source.columns]` или укажите столбцы вариантов в `[source.figures]`
hint-add-votes = добавьте `votes` в `[source.columns]`
invalid-line-range = строки пишутся так: 3, "3-5" или "7-"
expected-line-range = строки, например 3, "3-5" или "7-"
hint-list-answers = перечислите ответы как `[[contest.option]]` с ролями `yes` и `no`
hint-list-options = перечислите их как `[[contest.option]]` или опишите файл без `layout`
yes-answer-unknown = в файлах не указано, какой ответ означает «да»
options-listed-and-found = варианты либо перечислены, либо берутся из файлов, но не то и другое
hint-remove-as-found = уберите `options = "as-found"` или таблицы вариантов
layout-needs-options = варианты `{ $id }` берутся из файлов, а этому расположению нужен их список
source-figures-missing = в источнике не указано, где находятся числа
source-files-missing = в источнике не указаны файлы
hint-add-files = добавьте `files = "results.csv"`, относительно папки
hint-add-key-line = напишите строку, которая начинается с { $key } =
voters-per-constituency = в этом голосовании есть округа, и у каждого свои избиратели
hint-entitled-per-constituency = укажите `entitled` в каждой таблице `[[contest.constituency]]`
date-needs-second-round = свой день бывает только у второго тура
second-round-too-early = второй тур не может пройти раньше первого, { $first }
number-keys-unused = `numbers` и `cells` не применяются при этой структуре таблицы
keep-needs-voter = для `keep` нужны столбцы `voter`
question-columns-missing = у вопроса не указаны `columns`
question-candidates-mismatch = для отметок, мест и баллов нужно по одному имени в `candidates` на каждый столбец; для имён и предпочтений они не нужны
separator-empty = `separator` и `order` не могут быть пустыми
question-title-duplicate = такой `title` есть у другого вопроса
present-senate-only = на заседании выборщиков избирается только Сенат
hint-remove-present = уберите `present` или укажите `kind = "senate"`
present-exceeds-electors = { $present-plural ->
    [one] присутствует
    [few] присутствуют
   *[many] присутствуют
} { $present } { $present-plural ->
    [one] выборщик
    [few] выборщика
   *[many] выборщиков
}, а всего их { $entitled }
no-such-edition = такой редакции закона нет
expect-table-empty = в этой таблице нужен ключ `ballots`, `invalid` или `stations`
revision-unsupported = этот выпуск знает редакции с 1 по { $latest }
majilis-two-contests = Мажилис избирается двумя отдельными голосованиями

label-error = ошибка
label-warning = предупреждение
label-note = примечание
label-help = подсказка
found-text = текст { $text }
found-number = число { $number }
hint-known-keys = { $meant }ключи: { $known }
hint-write-one-of = { $meant }напишите одно из: { $known }
hint-write-example = напишите { $example }
path-has-no-sheets = `{ $path }` — не книга с несколькими листами
path-has-no-folder = `{ $path }` не находится во вложенной папке выборов
pattern-needs-wildcard = в образце нужна одна `*` на месте нужной части
path-pattern-mismatch = `{ $part }` из `{ $path }` написано не по образцу `{ $pattern }`
of-file-name = из имени файла
expected-column = столбец: текст его заголовка, его номер, 1 для первого, или { "{" } file = "name" { "}" }
hint-report-bug = это ошибка программы: сообщите о ней вместе с файлами, которые к ней привели
not-a-folder = это не папка
hint-election-folder = укажите папку, в которой лежит `election.toml`; её создаёт `saylau init FILES --out FOLDER`
did-you-mean-prefix = возможно, имелось в виду `{ $meant }`?{ " " }
hint-folder-contents = { $meant }в папке лежат: { $files }{ $more }
link-outside-folder = ссылка указывает за пределы папки выборов
hint-copy-file = положите копию файла в папку
no-file-matches = файла с таким именем нет
no-files-in-folder = в этой папке нет файлов
file-name-not-utf8 = имя файла не является текстом UTF-8
hint-rename-file = дайте файлу другое имя
path-outside-folder = `{ $name }` вне папки выборов
hint-relative-paths = пишите пути внутри папки, через `/` и без `..`
file-not-found = такого файла нет
folder-not-found = такой папки нет
file-unreadable = не удалось прочитать: { $error }
zip-member-empty = у файла в архиве нет данных
zip-damaged = архив zip повреждён: { $why }
hint-get-file-again = получите файл заново из источника
noun-text-document = текстовый документ
hint-save-table = сохраните таблицу из него как книгу электронной таблицы или как CSV
zip-has-no-sheets = нет листа `{ $sheet }`: файл — архив zip, а не книга электронной таблицы
hint-unpack-workbook = распакуйте его и назовите книгу из него
zip-path-escapes = путь `{ $member }` в архиве указывает за его пределы
hint-ask-sender = уточните этот путь у автора архива
zip-member-encrypted = файл `{ $member }` в архиве зашифрован
hint-unpack-encrypted = распакуйте архив с его паролем и назовите файл из него
zip-member-not-found = в архиве нет файла `{ $asked }`
zip-empty = в архиве нет файлов
zip-member-ambiguous = в архиве { $many } { $many-plural ->
    [one] подходящий файл
    [few] подходящих файла
   *[many] подходящих файлов
}
hint-select-member = если они составляют одно целое, распакуйте архив и назовите их все; иначе назовите один через `--member` или `member = "…"`: { $list }
zip-method-unsupported = файл `{ $member }` в архиве сжат неподдерживаемым способом: { $method }
hint-use-deflate = сожмите его обычным способом, deflate, или распакуйте
zip-checksum-mismatch = данные zip повреждены: длина файла не та, что указана в архиве, или контрольная сумма другая
hint-max-bytes = если такой размер ожидаем, увеличьте предел через `--max-bytes`
too-many-columns = в таблице больше { $most_columns } столбцов
header-too-long = строка заголовка таблицы длиннее { $longest_header } байт
hint-remove-columns = уберите ненужные столбцы или назовите нужные в election.toml
file-too-large = текста в файле больше { $most } байт
encoding-unsupported = кодировка `{ $name }` неизвестна; напишите utf-8, windows-1251, kz-1048 или windows-1252
encoding-mismatch = файл — текст { $found }, а не { $given }
hint-correct-encoding = исправьте указанную кодировку или не указывайте её, тогда файл будет прочитан как { $encoding }
data-truncated = данные { $what } обрываются посередине
data-damaged = данные { $what } повреждены: { $error }
hint-repack = распакуйте его или упакуйте как `.zip`, `.gz` или `.zst`
hint-ask-for-table = попросите числа в виде CSV или книги электронной таблицы или сохраните их так
noun-7zip = архив 7-Zip
noun-rar = архив RAR
noun-bzip2 = файл, сжатый bzip2
noun-xz = файл, сжатый xz
noun-pdf = документ PDF
noun-rtf = документ RTF
noun-parquet = файл Parquet
noun-image = изображение
noun-web-page = веб-страница
hint-convert-to-table = откройте её в программе электронных таблиц и сохраните как CSV или как книгу
compressed-not-text = сжатый файл не содержит текста
hint-unpack-file = распакуйте файл и назовите то, что в нём
not-a-table = это не таблица, а { $what }
xls-truncated = она обрывается
xls-sector-loop = её секторы замкнуты в кольцо
xls-sector-unlisted = одного сектора нет ни в одной таблице
xls-sector-size = у её секторов невозможная длина
xls-too-many-tables = таблиц в ней больше, чем секторов
xls-no-directory = в ней нет каталога
xls-no-workbook = в файле нет книги электронной таблицы
workbook-has-no-members = нет файла `{ $member }`: это не архив, а книга электронной таблицы
hint-select-sheet = назовите её лист через --sheet или `sheet = "…"`
workbook-encoding-fixed = кодировка книги записана в ней самой
hint-remove-encoding = не указывайте кодировку
reason-unreadable = её невозможно прочитать
workbook-damaged = книга { $format } повреждена: { $why }
hint-save-again = сохраните её заново в программе электронных таблиц или как CSV
sheet-not-found = нет листа `{ $asked }`
hint-known-sheets = { $meant }листы: { $listed }
sheets-ambiguous = листы `{ $first }` и `{ $others }` начинаются с одного и того же столбца
hint-source-per-sheet = чтобы посчитать все, напишите для каждого источник с `sheet = "…"`; чтобы посмотреть один из них, назовите его параметром --sheet
workbook-empty = все листы книги пусты
ods-damaged = книга ods повреждена: { $why }
ods-invalid-repeat = `{ $number }` не число ячеек
ods-truncated-sheet = она обрывается посередине листа
ods-truncated-row = она обрывается посередине строки
ods-truncated-cell = она обрывается посередине ячейки
ods-unknown-entity = `&{ $name };` неизвестно
cell-out-of-range = ячейка находится за строкой { $most_rows } или столбцом { $most_columns }, последними на листе
cell-out-of-order = ячейка { $cell } стоит не по порядку
hint-resave-workbook = сохраните книгу заново в программе электронных таблиц
xls-sheets-overlap = два её листа накладываются друг на друга
xls-formulas-overlap = две её формулы накладываются друг на друга
xls-two-string-tables = в ней две таблицы общих строк
xls-string-table-fragmented = её таблица общих строк состоит из слишком многих частей
xls-names-too-long = формулы её имён слишком длинные
zstd-checksum-mismatch = контрольная сумма кадра не совпадает
file-empty = файл пуст
header-truncated = файл кончается посередине заголовка
header-quote-unclosed = кавычка в заголовке не закрыта
header-not-utf8 = заголовок не является текстом UTF-8
hint-save-utf8 = сохраните файл в кодировке UTF-8
file-has-no-header = в `{ $file }` нет заголовка, поэтому у столбцов нет названий
hint-column-by-position = укажите номер столбца, 1 для первого; или уберите `header_rows = 0`
not-in-file = нет в `{ $file }`
file-column-count = в `{ $file }` { $width } { $width-plural ->
    [one] столбец
    [few] столбца
   *[many] столбцов
}
too-many-path-columns = из имени файла берётся больше столбцов, чем { $limit }
column-ambiguous = столбцов с названием `{ $wanted }` больше одного
hint-column-positions = назовите столбец его номером; этот заголовок стоит в столбцах { $positions }
hint-header-settings = он найдётся в `{ $file }`, если в election.toml рядом с именем этого файла написать { $settings }
file-is-utf16 = файл — текст UTF-16, а не UTF-8
hint-save-utf8-csv = сохраните файл как CSV в кодировке UTF-8
example-id = id = "majilis-2004", любой короткий текст
example-kind = kind = "protocols" или "ballots" в источнике, kind = "majilis-list" или другое в голосовании
example-rule = rule = "plurality" или party-list, majority, question
example-threshold = bar = { "{" } not_less_than = "7" { "}" }, в процентах
noun-date = день
hint-toml-date = напишите его без кавычек как год-месяц-день, например 2004-09-19
hint-toml-integer = напишите только цифры, без кавычек, например 10
hint-toml-string = возьмите его в кавычки, например "abc"
noun-boolean = true или false
hint-toml-boolean = напишите true или false без кавычек
noun-list = список
hint-toml-array = возьмите его в скобки, например ["a", "b"]
noun-table = таблица
hint-toml-table = напишите ключи и значения, например { "{" } a = 1 { "}" }
noun-threshold = барьер
hint-toml-threshold = напишите { "{" } not_less_than = "7" { "}" } или { "{" } more_than = "50" { "}" }, в процентах
key-not-filled-in = `{ $key }` ещё не заполнен
hint-uncomment = уберите # и напишите значение{ $help }
key-missing = нет ключа `{ $key }`
toml-date-invalid = день пишется как год-месяц-день, а не { $value }
key-unknown = здесь нет ключа `{ $given }`
value-unknown = `{ $given }` — неизвестное значение
type-mismatch = ожидается { $expected }, а не { $found }
formulas-not-calculated = формулы, которые ни разу не вычислялись, сохранены как 0 ({ $count }, первая в { $cell })
string-unclosed = у этого текста нет закрывающей кавычки
hint-close-string = закончите текст той же кавычкой, с которой он начинается
file-not-utf8 = файл не является текстом UTF-8
row-not-utf8 = строка не является текстом UTF-8
quote-unclosed = кавычка не закрыта
row-cell-count = в строке { $cells } { $cells-plural ->
    [one] ячейка
    [few] ячейки
   *[many] ячеек
} вместо { $expected }
xml-element-unclosed = файл кончается раньше, чем закрыт `{ $element }`
hint-xml-each = `each` задаёт элемент строки вместе с родительским: each = "ReportingUnitVotes/Selection"
xml-too-deep = элементы вложены слишком глубоко
xml-element-not-found = в файле нет элемента `{ $each }`
file-not-archive = нет файла `{ $member }`: это не архив
file-not-workbook = нет листа `{ $sheet }`: это не книга электронной таблицы
hint-remove-member = не указывайте файл архива
hint-remove-sheet = не указывайте лист
hint-without-quotes = напишите { $date }, без кавычек
hint-known-columns = { $meant }столбцы `{ $file }`: { $columns }
duplicate-file = в нём то же, что в `{ $other }`, и его голоса были бы учтены дважды
hint-omit-one = уберите один из двух файлов
formulas-without-value = формулы без сохранённого значения читаются как пустые ячейки ({ $count }, первая в { $cell })
hidden-rows-read = скрытые строки читаются наравне с остальными: { $rows }
hidden-columns-read = скрытые столбцы читаются наравне с остальными: { $columns }
hidden-sheets-skipped = скрытые листы читаются, только если их назвать: { $sheets }
zip-duplicate-member = в архиве два файла с именем `{ $twice }`, и разные программы показывают разные из них
row-too-long = строка длиннее { $limit } байт
hint-close-quote = закройте кавычку, открытую в этой строке
invalid-json = JSON повреждён: { $error }
input-read-failed = не удалось прочитать `{ $input }`: { $source }
temporary-file-failed = временный файл использовать нельзя: { $error }
input-row-too-long = `{ $input }`, строка { $line }: она длиннее { $limit } байт; проверьте, нет ли незакрытой кавычки
too-many-distinct-rows = различных строк больше, чем { $limit }; один из читаемых столбцов различается почти в каждой строке
too-many-row-errors = строк с повторным номером или с ошибкой слишком много, чтобы перечислить все; первые – в `{ $input }`
input-changed-during-count = `{ $input }` изменился во время подсчёта; повторите подсчёт, когда запись в него завершится

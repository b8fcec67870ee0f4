label-error = error
label-warning = warning
label-note = note
label-help = help
found-text = the text { $text }
found-number = the number { $number }
hint-known-keys = { $meant }the keys are: { $known }
hint-write-one-of = { $meant }write one of: { $known }
hint-write-example = write { $example }
path-has-no-sheets = `{ $path }` is no workbook with several sheets
path-has-no-folder = `{ $path }` lies in no folder of the election's
pattern-needs-wildcard = the pattern needs one `*`, in the place of the part that is meant
path-pattern-mismatch = `{ $part }`, of `{ $path }`, is not written as `{ $pattern }`
of-file-name = of the file's name
expected-column = a column: the text of its header, its position, 1 for the first, or { "{" } file = "name" { "}" }
hint-report-bug = this is a mistake of the program: please report it with the files that led to it
not-a-folder = this is not a folder
hint-election-folder = give the folder that holds `election.toml`; `saylau init FILES --out FOLDER` makes one
did-you-mean-prefix = did you mean `{ $meant }`?{ " " }
hint-folder-contents = { $meant }the folder holds: { $files }{ $more }
link-outside-folder = the link points outside the election's folder
hint-copy-file = put a copy of the file into the folder
no-file-matches = no file has such a name
no-files-in-folder = there is no file in this folder
file-name-not-utf8 = the name of the file is not UTF-8 text
hint-rename-file = give the file another name
path-outside-folder = `{ $name }` is outside the election's folder
hint-relative-paths = write paths within the folder, with `/` and without `..`
file-not-found = there is no such file
folder-not-found = there is no such folder
file-unreadable = cannot be read: { $error }
zip-member-empty = a member has no data
zip-damaged = the zip archive is broken: { $why }
hint-get-file-again = get the file again from its source
noun-text-document = a text document
hint-save-table = save the table in it as a workbook or as CSV
zip-has-no-sheets = there is no sheet `{ $sheet }`: the file is a zip archive, not a workbook
hint-unpack-workbook = unpack it, and name the workbook in it
zip-path-escapes = the path of `{ $member }` in the archive points outside of it
hint-ask-sender = ask whoever packed the archive why
zip-member-encrypted = the member `{ $member }` is encrypted
hint-unpack-encrypted = unpack the archive with its password, and name the file in it
zip-member-not-found = no member of the archive is called `{ $asked }`
zip-empty = there is no file in the archive
zip-member-ambiguous = there are { $many } files in the archive that may be meant
hint-select-member = where they belong together, unpack the archive and name all of them; else name one by `--member` or `member = "…"`: { $list }
zip-method-unsupported = the member `{ $member }` is packed in a way that is not read: { $method }
hint-use-deflate = pack it with the usual method, deflate, or unpack it
zip-checksum-mismatch = the zip data is broken: the member is not as long as the archive says, or its checksum differs
hint-max-bytes = if the file is what it should be, allow more with `--max-bytes`
too-many-columns = the table has more than { $most_columns } columns
header-too-long = the header of the table has more than { $longest_header } bytes
hint-remove-columns = take out the columns that are not needed, or name those that are in an election.toml
file-too-large = the file holds more than { $most } bytes of text
encoding-unsupported = the encoding `{ $name }` is not known; write utf-8, windows-1251, kz-1048 or windows-1252
encoding-mismatch = the file is { $found } text, not { $given }
hint-correct-encoding = correct the encoding that you named, or name none, and the file is read as { $encoding }
data-truncated = the { $what } data ends in the middle
data-damaged = the { $what } data is broken: { $error }
hint-repack = unpack it, or pack it as `.zip`, `.gz` or `.zst`
hint-ask-for-table = ask for the figures as CSV or as a workbook, or save them as one
noun-7zip = a 7-Zip archive
noun-rar = a RAR archive
noun-bzip2 = a file packed by bzip2
noun-xz = a file packed by xz
noun-pdf = a PDF document
noun-rtf = a document in RTF
noun-parquet = a Parquet file
noun-image = a picture
noun-web-page = a web page
hint-convert-to-table = open it in a spreadsheet program and save it as CSV or as a workbook
compressed-not-text = what is packed in this file is no text
hint-unpack-file = unpack the file, and name what is in it
not-a-table = this is { $what }, not a table
xls-truncated = it is cut off
xls-sector-loop = its sectors form a loop
xls-sector-unlisted = a sector is in no table
xls-sector-size = its sectors have an impossible size
xls-too-many-tables = it has more tables than sectors
xls-no-directory = it has no directory
xls-no-workbook = there is no workbook in it
workbook-has-no-members = there is no member `{ $member }`: the file is a workbook
hint-select-sheet = name its sheet instead, with --sheet or `sheet = "…"`
workbook-encoding-fixed = a workbook says itself what encoding it has
hint-remove-encoding = name no encoding
reason-unreadable = it cannot be read
workbook-damaged = the { $format } workbook is broken: { $why }
hint-save-again = save it again in a spreadsheet program, or as CSV
sheet-not-found = there is no sheet `{ $asked }`
hint-known-sheets = { $meant }the sheets are: { $listed }
sheets-ambiguous = the sheets `{ $first }` and `{ $others }` begin with the same column
hint-source-per-sheet = to count them all, write a source for each, with `sheet = "…"`; to look at one of them, name it with --sheet
workbook-empty = there is nothing in the sheets of the workbook
ods-damaged = the ods workbook is broken: { $why }
ods-invalid-repeat = `{ $number }` is no number of cells
ods-truncated-sheet = it ends in the middle of a sheet
ods-truncated-row = it ends in the middle of a row
ods-truncated-cell = it ends in the middle of a cell
ods-unknown-entity = `&{ $name };` is not known
cell-out-of-range = a cell is beyond row { $most_rows } or column { $most_columns }, the last of a sheet
cell-out-of-order = the cell { $cell } is out of order
hint-resave-workbook = save the workbook again in a spreadsheet program
xls-sheets-overlap = two of its sheets overlap
xls-formulas-overlap = two of its formulas overlap
xls-two-string-tables = it has two tables of texts
xls-string-table-fragmented = its table of texts is in too many pieces
xls-names-too-long = the formulas of its names are too long
zstd-checksum-mismatch = the checksum of a frame differs
file-empty = the file is empty
header-truncated = the file ends within its header
header-quote-unclosed = a quote in the header is not closed
header-not-utf8 = the header is not UTF-8 text
hint-save-utf8 = save the file with the encoding UTF-8
file-has-no-header = `{ $file }` has no header, so its columns have no names
hint-column-by-position = give the position of the column, 1 for the first; or leave out `header_rows = 0`
not-in-file = not in `{ $file }`
file-column-count = `{ $file }` has { $width } { $width-plural ->
    [one] column
   *[other] columns
}
too-many-path-columns = more than { $limit } columns are taken from the name of the file
column-ambiguous = more than one column is named `{ $wanted }`
hint-column-positions = name the column by its position; the header stands at { $positions }
hint-header-settings = `{ $file }` has it if you write { $settings } where election.toml names this file
file-is-utf16 = the file is UTF-16 text, not UTF-8
hint-save-utf8-csv = save the file as CSV with the encoding UTF-8
example-id = id = "majilis-2004", any short text
example-kind = kind = "protocols" or "ballots" in a source, kind = "majilis-list" or another in a contest
example-rule = rule = "plurality", or party-list, majority, question
example-threshold = bar = { "{" } not_less_than = "7" { "}" }, in per cent
noun-date = a day
hint-toml-date = write it without quotes as year-month-day, such as 2004-09-19
hint-toml-integer = write digits only, without quotes, such as 10
hint-toml-string = put it in quotes, such as "abc"
noun-boolean = true or false
hint-toml-boolean = write true or false, without quotes
noun-list = a list
hint-toml-array = put it in brackets, such as ["a", "b"]
noun-table = a table
hint-toml-table = write keys and values, such as { "{" } a = 1 { "}" }
noun-threshold = a bar
hint-toml-threshold = write { "{" } not_less_than = "7" { "}" } or { "{" } more_than = "50" { "}" }, in per cent
key-not-filled-in = `{ $key }` is still open
hint-uncomment = remove the # and write the value{ $help }
key-missing = `{ $key }` is missing
toml-date-invalid = a day is written year-month-day, not { $value }
key-unknown = there is no key `{ $given }` here
value-unknown = `{ $given }` is not a known value
type-mismatch = expected { $expected }, not { $found }
formulas-not-calculated = formulas that were never calculated are saved as 0 ({ $count }, the first in { $cell })
string-unclosed = this text has no closing quote
hint-close-string = end the text with the quote it begins with
file-not-utf8 = the file is not UTF-8 text
row-not-utf8 = the row is not UTF-8 text
quote-unclosed = a quote is never closed
row-cell-count = the row has { $cells } { $cells-plural ->
    [one] cell
   *[other] cells
} instead of { $expected }
xml-element-unclosed = the file ends before `{ $element }` is closed
hint-xml-each = `each` names the element that is a row, behind the one it stands in: each = "ReportingUnitVotes/Selection"
xml-too-deep = elements are nested too deep
xml-element-not-found = the file has no element `{ $each }`
file-not-archive = there is no member `{ $member }`: the file is no archive
file-not-workbook = there is no sheet `{ $sheet }`: the file is no workbook
hint-remove-member = name no member
hint-remove-sheet = name no sheet
hint-without-quotes = write { $date }, without quotes
hint-known-columns = { $meant }the columns of `{ $file }` are: { $columns }
duplicate-file = it holds the same as `{ $other }`, and its votes would count twice
hint-omit-one = leave one of the two out
formulas-without-value = formulas without a saved value are read as empty cells ({ $count }, the first in { $cell })
hidden-rows-read = hidden rows are read like all others: { $rows }
hidden-columns-read = hidden columns are read like all others: { $columns }
hidden-sheets-skipped = hidden sheets are read only where they are named: { $sheets }
zip-duplicate-member = the archive has two files called `{ $twice }`, and programs differ in which of them they show
row-too-long = a row is longer than { $limit } bytes
hint-close-quote = close the quote that is open in this row
invalid-json = the JSON is broken: { $error }
input-read-failed = cannot read `{ $input }`: { $source }
temporary-file-failed = cannot use a temporary file: { $error }
input-row-too-long = `{ $input }` line { $line }: a row is longer than { $limit } bytes; check for an unclosed quote
too-many-distinct-rows = there are more than { $limit } distinct rows; one of the columns being read differs in nearly every row
too-many-row-errors = too many rows with duplicate numbers or errors to list them all; the first are in `{ $input }`
input-changed-during-count = `{ $input }` changed while it was being counted; try again when it is no longer being written to

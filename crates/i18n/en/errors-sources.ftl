label-error = error
label-warning = warning
label-note = note
label-help = help
found-text = the text { $text }
found-number = the number { $number }
hint-known-keys = { $meant }the keys are: { $known }
hint-write-one-of = { $meant }write one of: { $known }
hint-write-example = write { $example }
path-has-no-sheets = `{ $path }` is not a workbook with several sheets
path-has-no-folder = `{ $path }` is not in a subfolder of the election folder
pattern-needs-wildcard = the pattern needs exactly one `*`, in place of the part to extract
path-pattern-mismatch = `{ $part }` in `{ $path }` does not match `{ $pattern }`
of-file-name = of the file's name
expected-column = a column: its header, its position starting at 1, or { "{" } file = "name" { "}" }
hint-report-bug = this is a bug; please report it with the files that caused it
not-a-folder = not a folder
hint-election-folder = specify the folder that contains `election.toml`; `saylau init FILES --out FOLDER` creates one
did-you-mean-prefix = did you mean `{ $meant }`?{ " " }
hint-folder-contents = { $meant }the folder contains: { $files }{ $more }
link-outside-folder = the link points outside the election's folder
hint-copy-file = put a copy of the file into the folder
no-file-matches = no file matches this name
no-files-in-folder = this folder contains no files
file-name-not-utf8 = the file name is not valid UTF-8
hint-rename-file = rename the file
path-outside-folder = `{ $name }` is outside the election's folder
hint-relative-paths = write paths within the folder, with `/` and without `..`
file-not-found = there is no such file
folder-not-found = there is no such folder
file-unreadable = cannot be read: { $error }
zip-member-empty = a member has no data
zip-damaged = the zip archive is damaged: { $why }
hint-get-file-again = get a new copy of the file
noun-text-document = a text document
hint-save-table = save the table in it as a workbook or as CSV
zip-has-no-sheets = there is no sheet `{ $sheet }`: the file is a zip archive, not a workbook
hint-unpack-workbook = unpack it, and specify the workbook inside
zip-path-escapes = the path of `{ $member }` points outside the archive
hint-ask-sender = ask whoever created the archive about this path
zip-member-encrypted = the member `{ $member }` is encrypted
hint-unpack-encrypted = unpack the archive with its password, and specify the file inside
zip-member-not-found = no member of the archive is called `{ $asked }`
zip-empty = the archive contains no files
zip-member-ambiguous = the archive contains { $many } files that could be read
hint-select-member = if they belong together, unpack the archive and pass all of them; otherwise select one with `--member` or `member = "…"`: { $list }
zip-method-unsupported = the member `{ $member }` uses an unsupported compression method: { $method }
hint-use-deflate = compress it with deflate, or unpack it
zip-checksum-mismatch = the zip data is damaged: the member's length or checksum does not match
hint-max-bytes = if this size is expected, raise the limit with `--max-bytes`
too-many-columns = the table has more than { $most_columns } columns
header-too-long = the table's header is longer than { $longest_header } bytes
hint-remove-columns = remove the columns that are not needed, or list the needed ones in an election.toml
file-too-large = the file contains more than { $most } bytes of text
encoding-unsupported = unknown encoding `{ $name }`; use utf-8, windows-1251, kz-1048 or windows-1252
encoding-mismatch = the file is { $found } text, not { $given }
hint-correct-encoding = correct the encoding, or omit it to read the file as { $encoding }
data-truncated = the { $what } data is truncated
data-damaged = the { $what } data is damaged: { $error }
hint-repack = unpack it, or compress it as `.zip`, `.gz` or `.zst`
hint-ask-for-table = ask for the figures as CSV or as a workbook, or save them as one
noun-7zip = a 7-Zip archive
noun-rar = a RAR archive
noun-bzip2 = a bzip2 file
noun-xz = an xz file
noun-pdf = a PDF document
noun-rtf = an RTF document
noun-parquet = a Parquet file
noun-image = an image
noun-web-page = a web page
hint-convert-to-table = open it in a spreadsheet program and save it as CSV or as a workbook
compressed-not-text = the compressed file does not contain text
hint-unpack-file = unpack the file, and specify its contents
not-a-table = this is { $what }, not a table
xls-truncated = it is truncated
xls-sector-loop = its sectors form a loop
xls-sector-unlisted = a sector is missing from the allocation table
xls-sector-size = its sector size is invalid
xls-too-many-tables = it has more tables than sectors
xls-no-directory = it has no directory
xls-no-workbook = it contains no workbook
workbook-has-no-members = there is no member `{ $member }`: the file is a workbook
hint-select-sheet = select a sheet instead, with --sheet or `sheet = "…"`
workbook-encoding-fixed = a workbook defines its own encoding
hint-remove-encoding = remove the encoding setting
reason-unreadable = it cannot be read
workbook-damaged = the { $format } workbook is damaged: { $why }
hint-save-again = save it again in a spreadsheet program, or as CSV
sheet-not-found = there is no sheet `{ $asked }`
hint-known-sheets = { $meant }the sheets are: { $listed }
sheets-ambiguous = the sheets `{ $first }` and `{ $others }` begin with the same column
hint-source-per-sheet = to count them all, write a source for each, with `sheet = "…"`; to inspect one of them, select it with --sheet
workbook-empty = all sheets of the workbook are empty
ods-damaged = the ods workbook is damaged: { $why }
ods-invalid-repeat = `{ $number }` is not a valid number of cells
ods-truncated-sheet = it ends in the middle of a sheet
ods-truncated-row = it ends in the middle of a row
ods-truncated-cell = it ends in the middle of a cell
ods-unknown-entity = unknown entity `&{ $name };`
cell-out-of-range = a cell is beyond the limit of { $most_rows } rows or { $most_columns } columns
cell-out-of-order = the cell { $cell } is out of order
hint-resave-workbook = save the workbook again in a spreadsheet program
xls-sheets-overlap = two of its sheets overlap
xls-formulas-overlap = two of its formulas overlap
xls-two-string-tables = it has two shared string tables
xls-string-table-fragmented = its shared string table has too many parts
xls-names-too-long = its defined names have formulas that are too long
zstd-checksum-mismatch = frame checksum mismatch
file-empty = the file is empty
header-truncated = the file ends within its header
header-quote-unclosed = a quote in the header is not closed
header-not-utf8 = the header is not valid UTF-8
hint-save-utf8 = save the file as UTF-8
file-has-no-header = `{ $file }` has no header, so its columns have no names
hint-column-by-position = give the position of the column, starting at 1; or remove `header_rows = 0`
not-in-file = not in `{ $file }`
file-column-count = `{ $file }` has { $width } { $width-plural ->
    [one] column
   *[other] columns
}
too-many-path-columns = more than { $limit } columns are taken from the file name
column-ambiguous = more than one column is named `{ $wanted }`
hint-column-positions = refer to the column by its position; the header appears at { $positions }
hint-header-settings = `{ $file }` has this column if you add { $settings } to its entry in election.toml
file-is-utf16 = the file is UTF-16 text, not UTF-8
hint-save-utf8-csv = save the file as CSV in UTF-8
example-id = id = "majilis-2004", any short text
example-kind = kind = "protocols" or "ballots" in a source, kind = "majilis-list" or another in a contest
example-rule = rule = "plurality", or party-list, majority, question
example-threshold = bar = { "{" } not_less_than = "7" { "}" }, in per cent
noun-date = a date
hint-toml-date = write it without quotes as year-month-day, such as 2004-09-19
hint-toml-integer = write digits only, without quotes, such as 10
hint-toml-string = put it in quotes, such as "abc"
noun-boolean = true or false
hint-toml-boolean = write true or false, without quotes
noun-list = a list
hint-toml-array = put it in brackets, such as ["a", "b"]
noun-table = a table
hint-toml-table = write keys and values, such as { "{" } a = 1 { "}" }
noun-threshold = a threshold
hint-toml-threshold = write { "{" } not_less_than = "7" { "}" } or { "{" } more_than = "50" { "}" }, in per cent
key-not-filled-in = `{ $key }` is not filled in
hint-uncomment = remove the # and write the value{ $help }
key-missing = `{ $key }` is missing
toml-date-invalid = a date must be written year-month-day, not { $value }
key-unknown = there is no key `{ $given }` here
value-unknown = `{ $given }` is not a known value
type-mismatch = expected { $expected }, not { $found }
formulas-not-calculated = formulas that were never calculated are saved as 0 ({ $count }, the first in { $cell })
string-unclosed = this string has no closing quote
hint-close-string = end the string with the same quote that opens it
file-not-utf8 = the file is not valid UTF-8
row-not-utf8 = the row is not valid UTF-8
quote-unclosed = a quote is never closed
row-cell-count = the row has { $cells } { $cells-plural ->
    [one] cell
   *[other] cells
} instead of { $expected }
xml-element-unclosed = the file ends before `{ $element }` is closed
hint-xml-each = `each` names the row element, preceded by its parent: each = "ReportingUnitVotes/Selection"
xml-too-deep = elements are nested too deeply
xml-element-not-found = the file has no element `{ $each }`
file-not-archive = there is no member `{ $member }`: the file is not an archive
file-not-workbook = there is no sheet `{ $sheet }`: the file is not a workbook
hint-remove-member = remove the member setting
hint-remove-sheet = remove the sheet setting
hint-without-quotes = write { $date }, without quotes
hint-known-columns = { $meant }the columns of `{ $file }` are: { $columns }
duplicate-file = it has the same contents as `{ $other }`, so its votes would count twice
hint-omit-one = leave one of the two out
formulas-without-value = formulas without a saved value are read as empty cells ({ $count }, the first in { $cell })
hidden-rows-read = hidden rows are read like all others: { $rows }
hidden-columns-read = hidden columns are read like all others: { $columns }
hidden-sheets-skipped = hidden sheets are read only if selected by name: { $sheets }
zip-duplicate-member = the archive has two files called `{ $twice }`, and programs differ in which one they show
row-too-long = a row is longer than { $limit } bytes
hint-close-quote = close the open quote in this row
invalid-json = invalid JSON: { $error }
input-read-failed = cannot read `{ $input }`: { $source }
temporary-file-failed = cannot use a temporary file: { $error }
input-row-too-long = `{ $input }` line { $line }: a row is longer than { $limit } bytes; check for an unclosed quote
too-many-distinct-rows = there are more than { $limit } distinct rows; one of the columns being read differs in nearly every row
too-many-row-errors = too many rows with duplicate numbers or errors to list them all; the first are in `{ $input }`
input-changed-during-count = `{ $input }` changed while it was being counted; try again when it is no longer being written to

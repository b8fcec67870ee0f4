// An empty table as the parts of a workbook. A CSV file would open by the computer's locale: in one column, or with station 007 as 7.

const SCHEMAS = "http://schemas.openxmlformats.org";
const SPREADSHEET = `xmlns="${SCHEMAS}/spreadsheetml/2006/main"`;
const RELATIONS = `${SCHEMAS}/officeDocument/2006/relationships`;

/** The positions in `cellXfs`. */
const STYLES = { header: 1, text: 2, figure: 3, shaded: 4 };

const STYLE_SHEET = `<styleSheet ${SPREADSHEET}>
<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>
<fills count="3"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>
<fill><patternFill patternType="solid"><fgColor rgb="FFD3DAE1"/></patternFill></fill></fills>
<borders count="2"><border/><border><left style="thin"/><right style="thin"/><top style="thin"/><bottom style="thin"/></border></borders>
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>
<cellXfs count="5">${[[0, 0, 0, 0], [49, 1, 0, 1], [49, 0, 0, 1], [0, 0, 0, 1], [0, 0, 2, 1]].map(([format, font, fill, border]) =>
    `<xf numFmtId="${format}" fontId="${font}" fillId="${fill}" borderId="${border}" xfId="0" applyNumberFormat="1" applyFont="1" applyFill="1" applyBorder="1"/>`).join("")}</cellXfs>
<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`;

/** @param {string} text */
const escaped = text => text.replace(/\p{Cc}/gu, " ").replace(/[&<>"]/g, letter => `&#${letter.charCodeAt(0)};`);

/** A column as spreadsheets call it: A for 0, AA for 26. @param {number} at @returns {string} */
const letters = at => (at < 26 ? "" : letters(Math.floor(at / 26) - 1)) + String.fromCharCode(65 + at % 26);

/** @param {[string, string][]} targets */
const relations = targets => `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${
  targets.map(([type, target], at) => `<Relationship Id="rId${at + 1}" Type="${RELATIONS}/${type}" Target="${target}"/>`).join("")}</Relationships>`;

/** @param {(string | null)[][]} rows @param {number} places */
function worksheet(rows, places) {
  /** @param {string | null} text @param {number} at @param {number} row */
  const cell = (text, at, row) => text
    ? `<c r="${letters(at)}${row + 1}" s="${row === 0 ? STYLES.header : STYLES.text}" t="inlineStr"><is><t>${escaped(text)}</t></is></c>`
    : `<c r="${letters(at)}${row + 1}" s="${text === null ? STYLES.shaded : STYLES.figure}"/>`;
  const width = (/** @type {number} */ at) => Math.min(rows.reduce((most, cells) => Math.max(most, cells[at]?.length ?? 0), 6) + 5, 60);
  return `<worksheet ${SPREADSHEET}>
<sheetViews><sheetView workbookViewId="0"><pane xSplit="${places}" ySplit="1" topLeftCell="${letters(places)}2" activePane="bottomRight" state="frozen"/></sheetView></sheetViews>
<cols>${rows[0].map((_, at) => `<col min="${at + 1}" max="${at + 1}" width="${width(at)}" customWidth="1"/>`).join("")}</cols>
<sheetData>${rows.map((cells, row) => `<row r="${row + 1}">${cells.map((text, at) => cell(text, at, row)).join("")}</row>`).join("")}</sheetData></worksheet>`;
}

/**
 * @param {string} sheet Its name.
 * @param {(string | null)[][]} rows The header first. An empty text is a cell to fill in, and `null` one to leave empty.
 * @param {number} places So many columns stay in sight.
 * @returns {[string, string][]}
 */
export function workbookParts(sheet, rows, places) {
  const types = [["workbook", "sheet.main"], ["worksheets/sheet1", "worksheet"], ["styles", "styles"]].map(([part, type]) =>
    `<Override PartName="/xl/${part}.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${type}+xml"/>`);
  return Object.entries({
    "[Content_Types].xml": `<Types xmlns="${SCHEMAS}/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>${types.join("")}</Types>`,
    "_rels/.rels": relations([["officeDocument", "xl/workbook.xml"]]),
    "xl/workbook.xml": `<workbook ${SPREADSHEET} xmlns:r="${RELATIONS}"><bookViews><workbookView/></bookViews><sheets><sheet name="${escaped(sheet)}" sheetId="1" r:id="rId1"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": relations([["worksheet", "worksheets/sheet1.xml"], ["styles", "styles.xml"]]),
    "xl/styles.xml": STYLE_SHEET,
    "xl/worksheets/sheet1.xml": worksheet(rows, places),
  }).map(([name, xml]) => [name, `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n${xml}`]);
}

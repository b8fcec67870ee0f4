// ---- Tables ---------------------------------------------------------------------------------------------------------------------

/** A CSV file as the result writes them: UTF-8, commas, line feeds, the header named. Gives the rows as arrays of cells. */
function readCsv(bytes, name) {
  if (!bytes) fail("file-missing", name);
  let text;
  try { text = decode(bytes); } catch { fail("not-utf8", name); }
  if (!text.endsWith("\n")) fail("csv-form", `${name}: the last line`, "a line feed at the end", text.slice(-20));
  if (!/["\r]/.test(text)) {
    const odd = /(?:^|[,\n])((?:[=+\-@\t]|'(?![=+\-@\t']))[^,\n]*)/.exec(text);
    if (odd) harmless(odd[1], `${name}:${text.slice(0, odd.index + 1).split("\n").length}`);
    return text.slice(0, -1).split("\n").map(line => line.split(","));
  }
  const rows = [];
  let row = [], at = 0, line = 1;
  while (at < text.length) {
    let cell = "";
    if (text[at] === '"') {
      const begun = line;
      for (at++; ; at++) {
        const end = text.indexOf('"', at);
        if (end < 0) fail("csv-form", `${name}:${begun}`, "a closing quotation mark", undefined);
        cell += text.slice(at, end);
        at = end + 1;
        if (text[at] !== '"') break;
        cell += '"';
      }
      line += cell.split("\n").length - 1;
      if (text[at] !== "," && text[at] !== "\n") fail("csv-form", `${name}:${line}`, "a comma or the end of the line", text.slice(at, at + 10));
      if (!/[",\r\n]/.test(cell)) fail("csv-form", `${name}:${begun}`, "a cell without quotation marks", `"${cell}"`);
    } else {
      let end = at;
      while (text[end] !== "," && text[end] !== "\n") end++;
      cell = text.slice(at, end);
      if (/["\r]/.test(cell)) fail("csv-form", `${name}:${line}`, "a quoted cell", cell);
      at = end;
    }
    harmless(cell, `${name}:${line}`);
    row.push(cell);
    if (text[at] === "\n") { rows.push(row); row = []; line++; }
    at++;
  }
  return rows;
}

/** Returns a file without a byte order mark and with a line feed after every line, or `bytes` itself if it already has that form. */
function withLineFeeds(bytes) {
  if (!bytes?.length || (bytes[0] !== 0xef && bytes.at(-1) === 10 && !bytes.includes(13))) return bytes;
  let text;
  try { text = decode(bytes); } catch { return bytes; }
  return utf8(`${text.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n").trimEnd()}\n`);
}

const FORMULA = /^[=+\-@\t\r']/;
/** The text of a cell: one apostrophe was put in front of what a spreadsheet would run. */
const textOf = cell => (cell[0] === "'" ? cell.slice(1) : cell);
/** The cell of a text. */
const cellOf = text => (FORMULA.test(text) ? `'${text}` : text);

/** A cell is as its text is written: nothing in it runs, and no apostrophe is put where none is needed. */
function harmless(cell, where) {
  if (cellOf(textOf(cell)) !== cell) fail("csv-cell", where, cellOf(textOf(cell)), cell);
}

function checkWidth(rows, name) {
  const width = rows[0].length;
  rows.forEach((row, i) => { if (row.length !== width) fail("csv-form", `${name}:${i + 1}`, `${width} cells`, `${row.length} cells`); });
}

// Joins the page, the examples and a WebAssembly module into one HTML file.
//
//   node crates/web/bundle.mjs [--quick] MODULE.wasm OUT.html
import { createHash } from "node:crypto";
import { globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { buildSync } from "esbuild";
import { encode } from "./page/base91.js";
import "./words.mjs";

const { values: { quick }, positionals: [wasm, out] } = parseArgs({ options: { quick: { type: "boolean" } }, allowPositionals: true });
if (!wasm || !out) throw new Error("usage: node bundle.mjs [--quick] MODULE.wasm OUT.html");

/** @param {string} path Relative to this file. */
const read = path => readFileSync(join(import.meta.dirname, path));

/** @param {string} entry */
const bundle = entry => buildSync({
  absWorkingDir: import.meta.dirname, entryPoints: [`page/${entry}`], bundle: true, write: false,
  format: "esm", target: "es2023", charset: "utf8", loader: { ".ftl": "text" },
}).outputFiles[0].text;

/** An element from which `page/counter.js` reads a compressed file. @param {string} name @param {Buffer} compressed */
const embed = (name, compressed) => `<script type="text/plain" id="${name}">${encode(compressed)}</script>`;

/** @param {string} name @param {string | Buffer} content */
const embedGzip = (name, content) => embed(name, gzipSync(content, { level: 9 }));

// Brotli makes the module about a third smaller than gzip does. Not every browser can decode it, so the page has a decoder.
const params = { [constants.BROTLI_PARAM_QUALITY]: quick ? 1 : constants.BROTLI_MAX_QUALITY, [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
const examples = globSync("{president,majilis,senate}/*.csv", { cwd: join(import.meta.dirname, "../../fixtures/examples") }).map(name => name.replaceAll("\\", "/")).toSorted();
const libraries = Object.keys(JSON.parse(`${read("package.json")}`).dependencies).map(name => JSON.parse(`${read(`node_modules/${name}/package.json`)}`));
const script = bundle("main.js");

// The report is shown in a frame, which inherits this page's policy.
const hashes = [script, read("../report/templates/report.js"), read("../report/templates/stations.js")].map(text => `'sha256-${createHash("sha256").update(text).digest("base64")}'`);
const policy = `default-src 'none'; script-src 'wasm-unsafe-eval' ${hashes.join(" ")}; style-src 'unsafe-inline'; worker-src blob:; base-uri 'none'; form-action 'none'`;

/** @type {Record<string, string>} The replacements for the comments in `frame.html`. */
const parts = {
  policy: `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
  style: `<style>\n${read("page/page.css")}</style>`,
  scripts: [
    `<!-- Includes ${libraries.map(({ name, version, license }) => `${name} ${version} (${license})`).join(", ")}. -->`,
    ...examples.map(name => embedGzip(name, read(`../../fixtures/examples/${name}`))),
    embedGzip("worker.js", bundle("worker.js")),
    embedGzip("brotli.wasm", read("node_modules/brotli-dec-wasm/pkg/brotli_dec_wasm_bg.wasm")),
    embed("saylau.wasm", brotliCompressSync(readFileSync(wasm), { params })),
    `<script type="module">${script}</script>`,
  ].join("\n"),
};
mkdirSync(dirname(out), { recursive: true });
writeFileSync(`${out}.part`, `${read("page/frame.html")}`.replace(/<!-- (\w+) -->/g, (_, name) => parts[name]));
renameSync(`${out}.part`, out);

// The page's side of the worker: one request at a time, and a new worker after one was cancelled or has crashed.
import loadBrotli, { decompress } from "brotli-dec-wasm/web";
import { decode } from "./base91.js";
import { byId } from "./dom.js";

/** The compressed bytes of a file that the build has put into the page. @param {string} name */
const compressed = name => decode(byId(name).textContent ?? "");

/** The contents of an embedded gzip file. @param {string} name */
export const embedded = name => new Response(new Blob([compressed(name)]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();

/** @type {Promise<{ module: WebAssembly.Module, address: string }> | undefined} */
let compiled;
/** @type {Worker | undefined} */
let worker;
/** @type {((reply: Reply) => void) | undefined} */
let waiting;

async function compile() {
  await loadBrotli({ module_or_path: embedded("brotli.wasm") });
  return {
    module: await WebAssembly.compile(/** @type {Uint8Array<ArrayBuffer>} */ (decompress(compressed("saylau.wasm")))),
    address: URL.createObjectURL(new Blob([await embedded("worker.js")], { type: "text/javascript" })),
  };
}

/** @param {Reply} reply */
function settle(reply) {
  if (reply.stop) {
    worker?.terminate();
    worker = undefined;
  }
  waiting?.(reply);
  waiting = undefined;
}

/** @param {Stop["why"]} why @param {string} detail */
const halt = (why, detail) => settle({ stop: { why, detail }, made: [], opened: [] });

export function cancel() {
  if (waiting) halt("cancelled", "");
}

/**
 * Cancels the request that is under way. The promise is always kept: what goes wrong is the reply's `error` or `stop`.
 * @param {Asked} asked @param {Map<number, Member>} files @param {(share: number) => void} progress
 * @returns {Promise<Reply>}
 */
export function ask(asked, files, progress) {
  cancel();
  return new Promise(resolve => {
    waiting = resolve;
    (compiled ??= compile()).then(({ module, address }) => {
      if (waiting !== resolve) return;
      worker ??= new Worker(address);
      worker.onmessage = (/** @type {MessageEvent<FromWorker>} */ { data }) => {
        if (waiting !== resolve) return;
        if ("reply" in data) settle(data.reply);
        else progress(data.progress);
      };
      worker.onerror = event => halt("crashed", event.message ?? "");
      worker.postMessage({ module, asked, files });
    }).catch(error => halt("unsupported", String(error)));
  });
}

// Runs the WebAssembly away from the page, which so stays alive, and reads files for it: only a worker may wait for a file.

/** A browser takes as long for a small read as for a megabyte, so files are read in pieces of this size. */
const PIECE = 4 << 20;

/** So many pieces are kept: a workbook is read at several places in turn. */
const KEPT = 3;

/** Milliseconds between two reports of progress. */
const PAUSE = 100;

/** One request, with the files that it reads and makes. */
class Job {
  /** @param {ToWorker} message */
  constructor({ asked, files }) {
    this.request = new TextEncoder().encode(JSON.stringify(asked));
    this.files = files;
    this.total = [...files.values()].reduce((sum, { blob }) => sum + blob.size, 0);
    /** @type {{ file: number, start: number, bytes: Uint8Array }[]} */
    this.pieces = [];
    /** @type {Map<number, number>} How far each file is read. */
    this.reached = new Map();
    this.done = 0;
    this.toldAt = 0;
    /** @type {Blob[]} */
    this.parts = [];
    /** @type {Member[]} */
    this.made = [];
    this.reply = "{}";
    this.panic = "";
    this.unreadable = "";
  }

  /** @param {number} file @param {number} offset @param {Uint8Array} into */
  read(file, offset, into) {
    const start = offset - offset % PIECE;
    const { name, blob } = /** @type {Member} */ (this.files.get(file));
    try {
      const piece = this.pieces.find(one => one.file === file && one.start === start) ?? this.load(file, blob, start);
      const bytes = piece.bytes.subarray(offset - start, offset - start + into.length);
      into.set(bytes);
      return bytes.length;
    } catch {
      this.unreadable = name;
      return -1;
    }
  }

  /** @param {number} file @param {Blob} blob @param {number} start */
  load(file, blob, start) {
    // Left to the garbage collector, the pieces of a large file would pile up to hundreds of megabytes.
    /** @type {ArrayBufferLike & { transfer?: (length: number) => void } | undefined} */
    const oldest = this.pieces.length === KEPT ? this.pieces.shift()?.bytes.buffer : undefined;
    oldest?.transfer?.(0);
    const piece = { file, start, bytes: new Uint8Array(new FileReaderSync().readAsArrayBuffer(blob.slice(start, start + PIECE))) };
    this.pieces.push(piece);
    this.done += start + piece.bytes.length - (this.reached.get(file) ?? 0);
    this.reached.set(file, start + piece.bytes.length);
    if (performance.now() - this.toldAt > PAUSE) {
      this.toldAt = performance.now();
      postMessage({ progress: this.done / this.total });
    }
    return piece;
  }
}

/** @type {{ memory: WebAssembly.Memory, serve: (length: number) => void }} */
let program;
/** @type {Job} */
let job;

/** Addresses beyond 2 GiB arrive as negative numbers. @param {number} at @param {number} length */
const bytesAt = (at, length) => new Uint8Array(program.memory.buffer, at >>> 0, length >>> 0);
/** @param {number} at @param {number} length */
const textAt = (at, length) => new TextDecoder().decode(bytesAt(at, length));

/** @type {Record<string, (at: number, length: number) => void>} */
const EXCHANGES = {
  take_request: (at, length) => bytesAt(at, length).set(job.request),
  give_reply: (at, length) => { job.reply = textAt(at, length); },
  give_panic: (at, length) => { job.panic = textAt(at, length); },
  write_file: (at, length) => { job.parts.push(new Blob([bytesAt(at, length)])); },
  finish_file: (at, length) => { job.made.push({ name: textAt(at, length), blob: new Blob(job.parts.splice(0)) }); },
};

/** @param {number} file @param {bigint} offset @param {number} at @param {number} length */
const readFile = (file, offset, at, length) => job.read(file, Number(offset), bytesAt(at, length));

/** @param {WebAssembly.Module} module */
async function instantiate(module) {
  /** @type {WebAssembly.Imports} */
  const imports = { worker: { ...EXCHANGES, read_file: readFile } };
  // Libraries link to the clock and to chance. A count uses neither, and gets neither.
  for (const { module: from, name } of WebAssembly.Module.imports(module)) {
    (imports[from] ??= {})[name] ??= () => { throw new Error(`${name} is not provided`); };
  }
  return /** @type {typeof program} */ ((await WebAssembly.instantiate(module, imports)).exports);
}

onmessage = async (/** @type {MessageEvent<ToWorker>} */ { data }) => {
  job = new Job(data);
  /** @type {Reply} */
  let reply = { made: [], opened: [] };
  try {
    program ??= await instantiate(data.module);
    program.serve(job.request.length);
    if (job.unreadable) reply.stop = { why: "unreadable", detail: job.unreadable };
    else reply = { ...JSON.parse(job.reply), made: job.made, opened: [...job.reached.keys()] };
  } catch (error) {
    reply.stop = { why: "crashed", detail: job.panic || String(error) };
  }
  postMessage({ reply });
};

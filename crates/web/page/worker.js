// Runs the WebAssembly away from the page, which so stays alive, and reads files for it: only a worker may wait for a file.

/** A browser takes as long for a small read as for a megabyte, so files are read in pieces of this size. */
const PIECE = 4 << 20;

/** So many pieces are kept: a workbook is read at several places in turn. */
const KEPT = 3;

/** Small files are kept whole, up to so many bytes in all: a folder may have thousands, and each is read several times. */
const SMALL = 48 << 20;

/** Milliseconds between two reports of progress. */
const PAUSE = 100;

/**
 * Where WebAssembly can wait for a promise, every piece is read into one of a few buffers. Elsewhere each takes new memory, which piles up
 * to some hundred megabytes before the browser collects it.
 * @type {{ Suspending?: new (call: Function) => Function, promising?: <Call>(call: Call) => Call }}
 */
const { Suspending, promising } = /** @type {object} */ (WebAssembly);

/** Chromium collects a stream that nothing refers to even while it is read, and then the read never ends. @type {Set<object>} */
const inUse = new Set();

/** @param {Blob} blob @param {ArrayBuffer} buffer It is used up; the bytes that come back lie in its memory. */
async function streamed(blob, buffer) {
  const reader = blob.stream().getReader({ mode: "byob" });
  inUse.add(reader);
  let filled = 0;
  while (filled < blob.size) {
    const { value, done } = await reader.read(new Uint8Array(buffer, filled));
    if (done) throw new Error("the file ends early");
    [buffer, filled] = [value.buffer, filled + value.length];
  }
  await reader.cancel();
  inUse.delete(reader);
  return new Uint8Array(buffer, 0, filled);
}

/** One request, with the files that it reads and makes. */
class Job {
  /** @param {ToWorker} message */
  constructor({ asked, files }) {
    this.request = new TextEncoder().encode(JSON.stringify(asked));
    this.files = files;
    this.total = [...files.values()].reduce((sum, { blob }) => sum + blob.size, 0);
    /** @type {{ file: number, start: number, bytes: Uint8Array<ArrayBuffer> }[]} */
    this.pieces = [];
    /** @type {Map<number, Uint8Array>} */
    this.small = new Map();
    this.room = SMALL;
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

  /** How many bytes were read, or -1. @param {number} file @param {number} offset @param {Uint8Array} into @returns {number | Promise<number>} */
  read(file, offset, into) {
    const start = offset - offset % PIECE;
    const { name, blob } = /** @type {Member} */ (this.files.get(file));
    /** @param {Uint8Array} bytes */
    const give = bytes => {
      const wanted = bytes.subarray(offset - start, offset - start + into.length);
      into.set(wanted);
      return wanted.length;
    };
    const kept = this.small.get(file) ?? this.pieces.find(one => one.file === file && one.start === start)?.bytes;
    if (kept) return give(kept);
    const fail = () => {
      this.unreadable = name;
      return -1;
    };
    const slice = blob.slice(start, start + PIECE);
    const isSmall = blob.size <= Math.min(PIECE, this.room);
    /** @param {Uint8Array<ArrayBuffer>} bytes */
    const keep = bytes => {
      if (isSmall) this.small.set(file, bytes);
      else this.pieces.push({ file, start, bytes });
      this.advance(file, start + bytes.length);
      return give(bytes);
    };
    if (isSmall) this.room -= blob.size;
    const oldest = !isSmall && this.pieces.length === KEPT ? this.pieces.shift() : undefined;
    if (Suspending && !isSmall) return streamed(slice, oldest?.bytes.buffer ?? new ArrayBuffer(PIECE)).then(keep, fail);
    try {
      return keep(new Uint8Array(new FileReaderSync().readAsArrayBuffer(slice)));
    } catch {
      return fail();
    }
  }

  /** @param {number} file @param {number} end */
  advance(file, end) {
    this.done += end - (this.reached.get(file) ?? 0);
    this.reached.set(file, end);
    if (performance.now() - this.toldAt > PAUSE) {
      this.toldAt = performance.now();
      postMessage({ progress: this.done / this.total });
    }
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
  const imports = { worker: { ...EXCHANGES, read_file: Suspending ? new Suspending(readFile) : readFile } };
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
    await (promising?.(program.serve) ?? program.serve)(job.request.length);
    if (job.unreadable) reply.stop = { why: "unreadable", detail: job.unreadable };
    else reply = { ...JSON.parse(job.reply), made: job.made, opened: [...job.reached.keys()] };
  } catch (error) {
    reply.stop = { why: "crashed", detail: job.panic || String(error) };
  }
  postMessage({ reply });
};

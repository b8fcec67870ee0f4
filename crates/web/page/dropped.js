// What a person drops or picks becomes items: files, folders, and the results and elections that lie in them.

/** @param {FileSystemEntry} entry @returns {Promise<Member[]>} */
async function below(entry) {
  if (entry.isFile) {
    const blob = await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject));
    return [{ name: entry.fullPath.replace(/^\//, ""), blob }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  /** @type {Member[][]} */
  const all = [];
  // A folder is listed a hundred entries at a time.
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (some.length === 0) return all.flat();
    all.push(...await Promise.all(some.map(below)));
  }
}

/** @param {FileSystemHandle} handle @param {string} above @returns {Promise<Member[]>} */
async function within(handle, above) {
  const name = above + handle.name;
  if (handle.kind === "file") return [{ name, blob: await /** @type {FileSystemFileHandle} */ (handle).getFile() }];
  const inside = [];
  for await (const one of /** @type {FileSystemDirectoryHandle} */ (handle).values()) inside.push(one);
  return (await Promise.all(inside.map(one => within(one, `${name}/`)))).flat();
}

/** @param {DataTransfer} transfer @returns {Promise<Member[]>} */
export async function ofDrop(transfer) {
  const each = [...transfer.items].filter(item => item.kind === "file").map(async item => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (!entry?.isDirectory) return file ? [{ name: file.name, blob: file }] : [];
    // On a page from a disk, Chromium lists a folder only by its handle. Firefox has no handles.
    const handle = await /** @type {{ getAsFileSystemHandle?: () => Promise<FileSystemHandle | null> }} */ (item).getAsFileSystemHandle?.();
    return handle ? within(handle, "") : below(entry);
  });
  return (await Promise.all(each)).flat();
}

/** @param {FileList} files @returns {Member[]} */
export const ofPicker = files => [...files].map(file => ({ name: file.webkitRelativePath || file.name, blob: file }));

/** @param {Item} item @param {string} name */
export const holds = (item, name) => item.isFolder && item.members.some(member => member.name === name);

/** @param {Member[]} members @param {string} use @returns {Item[]} */
export function itemsOf(members, use) {
  const found = members.flatMap(({ name }) => {
    const [, folder, mark] = /^(.*\/)?(record\.json|audit\.json|election\.toml)$/.exec(name) ?? [];
    return mark ? [{ folder: folder ?? "", isResult: mark !== "election.toml" }] : [];
  }).sort((one, other) => other.folder.length - one.folder.length);
  // The results of lower commissions lie deeper in an election's folder than its own, and are among its inputs.
  const isInput = (/** @type {string} */ folder) => found.some(other => !other.isResult && folder.startsWith(other.folder) && /\/./.test(folder.slice(other.folder.length)));
  const marked = found.filter(({ folder, isResult }) => !(isResult && isInput(folder)));
  /** @type {Map<string, Item>} */
  const folders = new Map();
  /** @type {Item[]} */
  const files = [];
  for (const { name, blob } of members) {
    // An archive that was made on a Mac has a shadow of every file there.
    if (name.startsWith("__MACOSX/")) continue;
    const own = marked.find(({ folder }) => name.startsWith(folder));
    const folder = own?.folder ?? name.slice(0, name.indexOf("/") + 1);
    if (!own && !folder) {
      files.push({ name, isFolder: false, members: [{ name, blob }], use: name.endsWith(".pub") ? "key" : use });
      continue;
    }
    const called = folder.split("/").at(-2) ?? (own?.isResult ? "result" : "election");
    const item = folders.get(folder) ?? { name: called, isFolder: true, members: [], use: own?.isResult ? "result" : own ? "votes" : use };
    item.members.push({ name: name.slice(folder.length), blob });
    folders.set(folder, item);
  }
  return [...folders.values(), ...files];
}

/** The part of an election that a result says it is of. The program checks that, and reports a damaged record. @param {Item} item */
export async function partOf(item) {
  const record = await item.members.find(({ name }) => name === "record.json")?.blob.text().then(JSON.parse).catch(() => undefined);
  return typeof record?.election?.part?.en === "string" ? `${record.election.part.en}` : undefined;
}

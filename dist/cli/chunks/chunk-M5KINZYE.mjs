import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/snapshots/open-snapshots.ts
var import_promises4 = __toESM(require_promises(), 1);
var import_node_path4 = __toESM(require_node_path(), 1);

// src/adapters/snapshots/folder.ts
var import_node_fs = __toESM(require_node_fs(), 1);
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
function openFolder(directory) {
  return {
    location: directory,
    async list() {
      const names = await (0, import_promises.readdir)(directory).catch(unlessMissing(directory)) ?? [];
      const files = await Promise.all(names.map((name) => findFile((0, import_node_path.join)(directory, name))));
      return files.filter((file) => file !== void 0);
    }
  };
}
async function findFile(path) {
  const status = await (0, import_promises.stat)(path).catch(unlessMissing(path));
  if (!status?.isFile()) return void 0;
  return {
    name: (0, import_node_path.basename)(path),
    location: path,
    bytes: status.size,
    modified: status.mtime,
    async *read({ signal }) {
      try {
        yield* (0, import_node_fs.createReadStream)(path, { signal });
      } catch (error) {
        signal.throwIfAborted();
        throw diskError(`read ${path}`, error);
      }
    },
    remove: () => (0, import_promises.rm)(path, { force: true }).catch((error) => Promise.reject(diskError(`delete ${path}`, error)))
  };
}
var unlessMissing = (path) => (error) => {
  if (systemErrorCode(error) !== "ENOENT") throw diskError(`read ${path}`, error);
};
var diskProblems = {
  EACCES: "permission denied",
  EDQUOT: "the quota is used up",
  EEXIST: "it isn't a folder",
  EIO: "the disk reports an error",
  ENOENT: "it doesn't exist",
  ENOSPC: "no space is left",
  ENOTDIR: "it isn't a folder",
  EPERM: "permission denied",
  EROFS: "the file system is read-only"
};
function diskError(action, cause) {
  const problem = diskProblems[systemErrorCode(cause)];
  if (problem === void 0) return cause;
  const hint = "Check the path, and snapshots.directory in the settings.";
  return new UserError(`Cannot ${action}: ${problem}`, { code: "snapshot_store_failed", hint, cause });
}

// src/adapters/snapshots/folder-store.ts
var import_promises2 = __toESM(require_promises(), 1);
var import_node_path2 = __toESM(require_node_path(), 1);

// src/adapters/snapshots/seal-age.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var agePieceBytes = 64 * 1024;
var nonceBytes = 16;
var tagBytes = 16;
async function sealAge(recipients) {
  const { header, fileKey } = await wrapFileKey(recipients);
  const nonce = (0, import_node_crypto.randomBytes)(nonceBytes);
  const key = Buffer.from((0, import_node_crypto.hkdfSync)("sha256", fileKey, nonce, "payload", 32));
  let counter = 0;
  return {
    header: Buffer.concat([header, nonce]),
    seal(plaintext, last) {
      const cipher = (0, import_node_crypto.createCipheriv)("chacha20-poly1305", key, pieceNonce(counter, last), { authTagLength: tagBytes });
      counter += 1;
      return [cipher.update(plaintext), cipher.final(), cipher.getAuthTag()].filter(({ length }) => length > 0);
    }
  };
}
function pieceNonce(counter, last) {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(counter, 5, 6);
  nonce.writeUInt8(last ? 1 : 0, 11);
  return nonce;
}
async function wrapFileKey(recipients) {
  const { Encrypter } = await import("./dist-43EZERRP.mjs");
  const encrypter = new Encrypter();
  for (const recipient of recipients) attempt(recipient, () => encrypter.addRecipient(recipient));
  let fileKey;
  encrypter.addRecipient({
    wrapFileKey: (key) => {
      fileKey = Uint8Array.from(key);
      return [];
    }
  });
  const empty = await encrypter.encrypt(new Uint8Array());
  if (fileKey === void 0) throw new TypeError("the library wrapped no key");
  return { header: empty.subarray(0, empty.length - nonceBytes - tagBytes), fileKey };
}
function attempt(recipient, add) {
  try {
    add();
  } catch {
    throw new UserError(`Cannot encrypt to ${describeRecipient(recipient)}: it isn't an age recipient`, {
      code: "settings_invalid",
      hint: "Set snapshots.recipients to public keys from age-keygen (age1\u2026)."
    });
  }
}
var describeRecipient = (recipient) => /^age1[a-z0-9]+$/.test(recipient) ? `${recipient.slice(0, 12)}\u2026` : "a recipient in the settings";

// src/adapters/snapshots/snapshot-stream.ts
var import_node_crypto2 = __toESM(require_node_crypto(), 1);
var pageBytes = 512;
var tailBytes = 32;
function createSnapshotCheck() {
  const hash = (0, import_node_crypto2.createHash)("sha256");
  let held = Buffer.alloc(0);
  let length = 0;
  return {
    update(bytes) {
      length += bytes.length;
      if (bytes.length >= tailBytes) {
        hash.update(held).update(bytes.subarray(0, -tailBytes));
        held = Buffer.from(bytes.subarray(-tailBytes));
        return;
      }
      const joined = Buffer.concat([held, bytes]);
      const split = Math.max(0, joined.length - tailBytes);
      hash.update(joined.subarray(0, split));
      held = joined.subarray(split);
    },
    finish() {
      const digest = hash.digest();
      const hasValidLength = length > tailBytes && length % pageBytes === tailBytes;
      const isSame = digest.equals(held);
      const state = hasValidLength ? isSame ? "complete" : "damaged" : "truncated";
      return { bytes: length, sha256: digest.toString("hex"), state };
    }
  };
}
async function* inPieces(chunks) {
  const piece = Buffer.allocUnsafe(agePieceBytes);
  let used = 0;
  for await (const chunk of chunks) {
    for (let taken = 0; taken < chunk.length; ) {
      if (used === piece.length) {
        yield { piece, last: false };
        used = 0;
      }
      const taking = Math.min(piece.length - used, chunk.length - taken);
      piece.set(chunk.subarray(taken, taken + taking), used);
      used += taking;
      taken += taking;
    }
  }
  yield { piece: piece.subarray(0, used), last: true };
}
var bufferBytes = 1024 * 1024;
function createBufferedWriter(file) {
  let filling = Buffer.allocUnsafe(bufferBytes);
  let spare = Buffer.allocUnsafe(bufferBytes);
  let used = 0;
  let writing;
  const swap = async () => {
    await writing;
    writing = file.writeFile(filling.subarray(0, used));
    writing.catch(() => void 0);
    [filling, spare] = [spare, filling];
    used = 0;
  };
  return {
    async write(bytes) {
      for (let taken = 0; taken < bytes.length; ) {
        if (used === filling.length) await swap();
        const taking = Math.min(filling.length - used, bytes.length - taken);
        filling.set(bytes.subarray(taken, taken + taking), used);
        used += taking;
        taken += taking;
      }
    },
    async flush() {
      if (used > 0) await swap();
      await writing;
    }
  };
}

// src/adapters/snapshots/folder-store.ts
var defaultMaxBytes = 64 * 1024 ** 3;
function createFolderStore({ maxBytes = defaultMaxBytes, ...options }) {
  const directory = (0, import_node_path2.resolve)(options.directory);
  return {
    async keep(request, { signal }) {
      if (!/^\w[\w.-]*$/.test(request.name)) throw new RangeError(`invalid file name: ${request.name}`);
      const seal = options.recipients.length === 0 ? void 0 : await sealAge(options.recipients);
      const path = (0, import_node_path2.join)(directory, `${request.name}.db${seal === void 0 ? "" : ".age"}`);
      signal.throwIfAborted();
      const { bytes, sha256 } = await writeAtomically(
        path,
        directory,
        (file) => writeChecked(file, request, { seal, maxBytes, signal })
      );
      return { name: request.name, location: path, bytes, sha256, encrypted: seal !== void 0 };
    }
  };
}
async function writeAtomically(path, directory, write) {
  const part = `${path}.part`;
  try {
    await (0, import_promises2.mkdir)(directory, { recursive: true, mode: 448 });
    await (0, import_promises2.unlink)(part).catch(ignoreMissing);
    const file = await (0, import_promises2.open)(part, "wx", 384);
    try {
      const value = await write(file).finally(() => file.close());
      await (0, import_promises2.rename)(part, path);
      await syncFolder(directory);
      return value;
    } catch (error) {
      await (0, import_promises2.unlink)(part).catch(ignoreMissing);
      throw error;
    }
  } catch (error) {
    throw diskError(`save snapshots in ${directory}`, error);
  }
}
async function writeChecked(file, request, writing) {
  const { seal, maxBytes, signal } = writing;
  const check = createSnapshotCheck();
  const output = createBufferedWriter(file);
  let left = maxBytes;
  if (seal !== void 0) await output.write(seal.header);
  for await (const { piece, last } of inPieces(request.chunks)) {
    signal.throwIfAborted();
    left -= piece.length;
    if (left < 0) throw invalid(request, `it is larger than ${maxBytes} bytes`);
    check.update(piece);
    if (seal === void 0) await output.write(piece);
    else for (const bytes of seal.seal(piece, last)) await output.write(bytes).then(() => release(bytes));
  }
  await output.flush();
  const checked = check.finish();
  if (checked.state === "truncated") throw invalid(request, `it is truncated after ${checked.bytes} bytes`);
  if (checked.state === "damaged") throw invalid(request, "its checksum doesn't match");
  await file.sync();
  return checked;
}
function release({ buffer, byteLength }) {
  if (buffer instanceof ArrayBuffer && buffer.byteLength === byteLength) buffer.transfer(0);
}
async function syncFolder(directory) {
  const folder = await (0, import_promises2.open)(directory, "r");
  await folder.sync().finally(() => folder.close());
}
function invalid({ name }, reason) {
  const hint = "Take another snapshot. If this happens again, check the node's disk and memory.";
  return new UserError(`Cannot save the snapshot ${name}: ${reason}`, { code: "snapshot_invalid", hint });
}
function ignoreMissing(error) {
  if (systemErrorCode(error) !== "ENOENT") throw error;
}

// src/adapters/snapshots/list-snapshots.ts
var fileName = /^((.+)-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z(?:-before-restore)?)\.db(\.age)?$/;
async function listSnapshots(destination, cluster, waiting) {
  const found = (await destination.list(waiting)).flatMap((file) => {
    const [, name = "", owner, year, month, day, hour, minute, second, age] = fileName.exec(file.name) ?? [];
    const takenAt = `${year}-${month}-${day}T${hour}:${minute}:${second}Z`;
    if (owner !== cluster || Number.isNaN(Date.parse(takenAt))) return [];
    const { location, bytes } = file;
    return [{ file, snapshot: { name, location, takenAt, bytes, encrypted: age !== void 0 } }];
  });
  return found.toSorted((a, b) => Date.parse(b.snapshot.takenAt) - Date.parse(a.snapshot.takenAt));
}

// src/adapters/snapshots/snapshot-source.ts
var import_node_crypto3 = __toESM(require_node_crypto(), 1);
var import_node_path3 = __toESM(require_node_path(), 1);

// src/adapters/snapshots/decrypt-age.ts
var import_promises3 = __toESM(require_promises(), 1);
var keyVariable = "TALOS_SNAPSHOT_KEY";
var fileVariable = "TALOS_SNAPSHOT_KEY_FILE";
async function readIdentities(name, environment) {
  const path = environment[fileVariable];
  const unreadable = () => Promise.reject(keyError(name, `the file in ${fileVariable} can't be read`));
  const text = environment[keyVariable] || (path ? await (0, import_promises3.readFile)(path, "utf8").catch(unreadable) : "");
  const identities = text.match(/AGE-SECRET-KEY-[A-Z0-9-]+/g);
  if (identities === null) throw keyError(name, "no age private key is set");
  return identities;
}
async function* decryptAge(name, chunks, identities) {
  const { Decrypter } = await import("./dist-43EZERRP.mjs");
  const decrypter = new Decrypter();
  try {
    for (const identity of identities) decrypter.addIdentity(identity);
  } catch {
    throw keyError(name, "the age private key is invalid");
  }
  decrypter.addIdentity({
    unwrapFileKey: () => Promise.reject(keyError(name, "it is encrypted to another key"))
  });
  try {
    yield* await decrypter.decrypt(ReadableStream.from(chunks));
  } catch (error) {
    if (error instanceof UserError) throw error;
    const hint = "Choose another snapshot from `etcd snapshots`.";
    throw new UserError(`Cannot decrypt the snapshot ${name}: it is damaged`, { code: "snapshot_invalid", hint });
  }
}
function keyError(name, reason) {
  return new UserError(`Cannot decrypt the snapshot ${name}: ${reason}`, {
    code: "snapshot_key_invalid",
    hint: `Set ${keyVariable} to the private key of one of snapshots.recipients, or ${fileVariable} to its file.`
  });
}

// src/adapters/snapshots/snapshot-source.ts
function createSnapshotSource(options) {
  const { cluster, destination, environment } = options;
  return {
    list: async (waiting) => (await listSnapshots(destination, cluster, waiting)).map(({ snapshot }) => snapshot),
    async find(name, waiting) {
      const { snapshot, file } = await find(name, options, waiting);
      const hash = (0, import_node_crypto3.createHash)("sha256");
      for await (const chunk of file.read(waiting)) hash.update(chunk);
      return { ...snapshot, fileHash: hash.digest("hex") };
    },
    fetch: async (name, waiting) => verify(await find(name, options, waiting), environment, waiting)
  };
}
async function find(name, options, waiting) {
  const { cluster, destination, currentFolder } = options;
  const local = currentFolder !== void 0 && /[./]/.test(name) && await findFile((0, import_node_path3.resolve)(currentFolder, name));
  if (local) {
    const { location, bytes, modified } = local;
    const encrypted = name.endsWith(".age");
    return { file: local, snapshot: { name: location, location, bytes, encrypted, takenAt: modified.toISOString() } };
  }
  const stored = await listSnapshots(destination, cluster, waiting);
  const found = stored.find(
    ({ snapshot, file }) => name === "latest" ? !snapshot.name.endsWith("-before-restore") : [snapshot.name, file.name].includes(name)
  );
  if (found !== void 0) return found;
  throw new UserError(`Cannot find the snapshot ${name} in ${destination.location}`, {
    code: "snapshot_unknown",
    hint: "Run `etcd snapshots` to list the snapshots."
  });
}
async function verify({ snapshot, file }, environment, waiting) {
  const { name, encrypted } = snapshot;
  const identities = encrypted ? await readIdentities(name, environment) : [];
  let sha256 = "";
  async function* plaintextOf(stored, { signal }) {
    const check = createSnapshotCheck();
    try {
      for await (const chunk of encrypted ? decryptAge(name, stored, identities) : stored) {
        check.update(chunk);
        yield chunk;
      }
    } catch (error) {
      throw signal.aborted ? signal.reason : error;
    }
    const checked = check.finish();
    if (checked.state === "truncated") throw invalid2(name, "it is truncated, or has no checksum");
    if (checked.state === "damaged") throw invalid2(name, "its checksum doesn't match");
    sha256 ||= checked.sha256;
    if (checked.sha256 !== sha256) throw invalid2(name, "it was replaced after it was verified");
  }
  const hash = (0, import_node_crypto3.createHash)("sha256");
  for await (const _ of plaintextOf(hashed(file.read(waiting), hash), waiting)) ;
  const chunks = (reading) => plaintextOf(file.read(reading), reading);
  return { ...snapshot, fileHash: hash.digest("hex"), sha256, chunks };
}
async function* hashed(chunks, hash) {
  for await (const chunk of chunks) {
    hash.update(chunk);
    yield chunk;
  }
}
function invalid2(name, reason) {
  const hint = "Choose another snapshot from `etcd snapshots`.";
  return new UserError(`Cannot use the snapshot ${name}: ${reason}`, { code: "snapshot_invalid", hint });
}

// src/adapters/snapshots/open-snapshots.ts
async function openSnapshots(cluster, options) {
  const { directory: configured, recipients } = cluster.snapshots;
  const directory = (0, import_node_path4.resolve)(options.root, configured ?? options.temporaryFolder);
  const isTemporary = configured === void 0 || options.jobFolders?.some((folder) => (directory + import_node_path4.sep).startsWith((0, import_node_path4.resolve)(folder) + import_node_path4.sep));
  const destination = await openRemote(cluster, options) ?? openFolder(directory);
  return {
    ...createSnapshotSource({ ...options, cluster: cluster.name, destination }),
    async keep(request, waiting) {
      if (destination.upload && recipients.length === 0) throw new Error("uploads must be encrypted");
      const local = await createFolderStore({ directory, recipients }).keep(request, waiting);
      const url = await destination.upload?.(local.location, waiting).finally(() => (0, import_promises4.rm)(local.location));
      if (url === void 0 && isTemporary) return { ...local, temporary: true };
      const retention = request.keepsOld ? {} : await deleteOld(cluster, request.name, destination, waiting);
      return { ...local, location: url ?? local.location, ...retention };
    }
  };
}
async function openRemote({ snapshots }, options) {
  if (snapshots.s3) return (await import("./bucket-YF32PJEH.mjs")).openBucket(snapshots.s3, options.environment);
  return snapshots.artifact ? options.openArtifacts?.() ?? unreachableArtifacts : void 0;
}
var unreachableArtifacts = {
  location: "the workflow artifacts",
  async list() {
    throw new UserError("Cannot read snapshots from a terminal: they are workflow artifacts", {
      code: "snapshot_store_failed",
      hint: "Comment `/talos etcd snapshots` for their links. To restore one here, download it and pass its path."
    });
  }
};
var dayMs = 864e5;
async function deleteOld({ name, snapshots }, saved, from, waiting) {
  if (snapshots.keep === void 0) return {};
  const { last = 1, days = 0 } = snapshots.keep;
  let deleted = 0;
  try {
    const listed = (await listSnapshots(from, name, waiting)).filter(({ snapshot }) => snapshot.name <= saved);
    const newest = listed[0]?.snapshot;
    if (newest?.name !== saved) return { deleted };
    for (const { snapshot, file } of listed.slice(last).toReversed()) {
      if (Date.parse(newest.takenAt) - Date.parse(snapshot.takenAt) <= days * dayMs) break;
      await file.remove(waiting);
      deleted += 1;
    }
    return { deleted };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { deleted, warning: error.message };
  }
}

export {
  openSnapshots
};

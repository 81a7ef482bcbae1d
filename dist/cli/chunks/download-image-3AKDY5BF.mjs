import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import "./chunk-V4ESXN66.mjs";
import {
  openFactory,
  openRepository,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import {
  bytesText,
  shortList
} from "./chunk-QCRQHSPC.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  desireNodes
} from "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  openRenderContext,
  selectNodes
} from "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  describeFailure,
  fetchRetrying,
  readText,
  transferTimeoutMs
} from "./chunk-XH5YQUDX.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-2VQWEO4N.mjs";
import {
  parseSchematic
} from "./chunk-MQ73Z77M.mjs";
import {
  isSchematicId,
  parseImageReference
} from "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-M6YPHHBI.mjs";
import "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/download-image.ts
var import_node_path2 = __toESM(require_node_path(), 1);

// src/adapters/image-factory/download-image.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_node_fs = __toESM(require_node_fs(), 1);
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
var maxAttempts = 5;
var retryHint = "Run the command again. It resumes the download if the server allows it.";
async function downloadImage(download) {
  const { path, signal } = download;
  try {
    await (0, import_promises.mkdir)((0, import_node_path.dirname)(path), { recursive: true });
    const expected = download.sha256 ?? await readChecksum(download);
    const part = await (0, import_promises.open)(`${path}.part`, "a");
    await fillPart(part, download).finally(() => part.close());
    return await finish(download, expected);
  } catch (error) {
    if (signal.aborted || error instanceof UserError) throw error;
    if (!isDiskError(error)) throw failed(download, describeFailure(error, transferTimeoutMs));
    const hint = "Choose another folder with --output.";
    throw new UserError(`Cannot write ${path}: ${systemErrorCode(error)}`, { code: "input_invalid", hint });
  }
}
async function readChecksum(download) {
  const response = await get(`${download.url}.sha256`, {}, download);
  const checksum = /^[0-9a-f]{64}\b/.exec(await readText(response, 4096) ?? "")?.[0];
  if ([400, 402, 404].includes(response.status)) return void 0;
  if (response.ok && checksum !== void 0) return checksum;
  throw failed(download, `its checksum can't be read (status ${response.status})`);
}
async function fillPart(part, download) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await append(await requestRest(part, download), part, download);
    } catch (error) {
      const isFinal = download.signal.aborted || error instanceof UserError || isDiskError(error);
      if (isFinal || attempt === maxAttempts) throw error;
    }
  }
}
async function requestRest(part, download) {
  const { url, path } = download;
  const { size } = await part.stat();
  const etag = await (0, import_promises.readFile)(`${path}.etag`, "utf8").catch(() => "");
  if (size > 0 && etag.startsWith('"')) {
    const rest = await get(url, { range: `bytes=${size}-` }, download);
    const [, first, last, total] = /^bytes (\d+)-(\d+)\/(\d+)$/.exec(rest.headers.get("content-range") ?? "") ?? [];
    const isRest = rest.status === 206 && Number(first) === size && Number(last) + 1 === Number(total);
    if (isRest && rest.headers.get("etag") === etag) return rest;
    await rest.body?.cancel();
  }
  const whole = await get(url, {}, download);
  if (whole.status !== 200) {
    const hint = whole.status < 500 ? "Check the Talos version and the schematic's extensions." : retryHint;
    throw failed(download, `the factory responded with ${whole.status}`, hint);
  }
  await part.truncate();
  await (0, import_promises.writeFile)(`${path}.etag`, whole.headers.get("etag") ?? "");
  return whole;
}
async function append({ body, headers }, part, { onProgress }) {
  let { size } = await part.stat();
  const total = size + Number(headers.get("content-length"));
  for await (const chunk of body ?? []) {
    await part.appendFile(chunk);
    size += chunk.length;
    onProgress?.(size, Math.max(size, total));
  }
  await part.sync();
}
async function finish(download, expected) {
  const { path, signal } = download;
  const hash = (0, import_node_crypto.createHash)("sha256");
  for await (const chunk of (0, import_node_fs.createReadStream)(`${path}.part`, { signal })) hash.update(chunk);
  const sha256 = hash.digest("hex");
  await (0, import_promises.rm)(`${path}.etag`);
  if (expected !== void 0 && expected !== sha256) {
    await (0, import_promises.rm)(`${path}.part`);
    throw failed(download, `its SHA-256 is ${sha256}, not ${expected}`, "Check the checksum, then download it again.");
  }
  await (0, import_promises.rename)(`${path}.part`, path);
  return { sha256, verified: expected !== void 0 };
}
function get(url, headers, { signal }) {
  const init = { headers: { "accept-encoding": "identity", ...headers } };
  return fetchRetrying(url, init, { signal, timeoutMs: transferTimeoutMs });
}
var isDiskError = (error) => error instanceof Error && "syscall" in error;
function failed({ url }, reason, hint = retryHint) {
  return new UserError(`Cannot download ${url}: ${reason}`, { code: "factory_failed", hint });
}

// src/plan/find-boot-images.ts
async function findBootImages(cluster, files, command, { factory, signal }) {
  const context = await openRenderContext(files, { signal, factory });
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), [command.node ?? "all"]);
  const images = /* @__PURE__ */ new Map();
  for (const rendered of await desireNodes(cluster, nodes, context, { concurrency: 1 })) {
    if (rendered.kind === "failed") throw rendered.error;
    const { node, schematic } = rendered.desired;
    const image = bootImageOf(rendered.desired, command, cluster.factory);
    const sharing = images.get(image.url)?.nodes ?? [];
    if (sharing.length === 0 && schematic?.id === image.schematic) await factory.submit(schematic.text, { signal });
    images.set(image.url, { ...image, nodes: [...sharing, node.name] });
  }
  return [...images.values()];
}
var emptySchematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
function bootImageOf({ node, image = "", schematic: own }, command, factory) {
  const { installer, path, tag } = parseImageReference(image) ?? {};
  const schematic = installer?.schematic ?? own?.id ?? (path === "siderolabs/installer" ? emptySchematic : "");
  const version = command.version?.replace(/^v?/, "v") ?? tag ?? "";
  if (!isSchematicId(schematic)) throw unknown(node.name, "schematic", "Set config.schematic in the settings.");
  if (!/^v\d+\.\d+\.\d+/.test(version)) throw unknown(node.name, "Talos version", "Add --version.");
  const isBoard = own !== void 0 && Boolean(parseSchematic(own.text, own).schematic.overlay?.name);
  const arch = command.arch ?? (isBoard ? "arm64" : "amd64");
  const name = `${installer?.platform ?? "metal"}-${arch}${installer?.secureBoot ? "-secureboot" : ""}.${isBoard ? "raw.xz" : "iso"}`;
  const url = `${factory.replace(/\/+$/, "")}/image/${schematic}/${version}/${name}`;
  return { url, schematic, file: `talos-${version}-${schematic.slice(0, 8)}-${name}` };
}
function unknown(node, what, hint) {
  const message = `Cannot choose a boot image for ${node}: its install image names no ${what}`;
  return new UserError(message, { code: "config_invalid", hint });
}

// src/cli/commands/download-image.ts
async function run(call) {
  const { directory, options, output, signal } = call;
  const sha256 = options.text("sha256")?.toLowerCase();
  if (sha256 !== void 0 && !/^[0-9a-f]{64}$/.test(sha256)) {
    throw new UserError("--sha256 must be 64 hex digits", { code: "input_invalid" });
  }
  const { file, ...image } = await chooseImage(call);
  const path = (0, import_node_path2.resolve)(directory, options.text("output") ?? ".", file);
  output.say(`Downloading ${image.url}`);
  const result = await downloadImage({ url: image.url, path, sha256, signal, onProgress: showPercent(call) });
  output.say(
    result.verified ? "The checksum matches." : "note: only the length was checked, because this factory publishes no checksums"
  );
  if (output.json) output.writeJson({ ...image, path, ...result });
  else output.write(`${result.sha256}  ${path}
`);
  return 0;
}
async function chooseImage(call) {
  const command = readCommand(call, "download-image").command;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, call.args);
  const ports = { factory: await openFactory(cluster), signal: call.signal };
  const images = await findBootImages(cluster, repository.files, command, ports);
  if (images[0] !== void 0 && images.length === 1) return images[0];
  throw new UserError(`Cannot choose an image: the nodes use ${images.length} different ones`, {
    code: "input_invalid",
    hint: `Name a node. Grouped by image: ${images.map(({ nodes }) => shortList(nodes, 3)).join("; ")}.`
  });
}
function showPercent({ output }) {
  let shown = "";
  return (bytes, total) => {
    const line = `${Math.floor(100 * bytes / total)}% of ${bytesText(total)}`;
    if (line !== shown) output.progress(line);
    shown = line;
  };
}
export {
  run
};

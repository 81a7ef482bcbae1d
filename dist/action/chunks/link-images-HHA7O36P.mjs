import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import {
  openFactory
} from "./chunk-MOWSGWAF.mjs";
import "./chunk-2N5CZWJR.mjs";
import {
  safeLink,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan
} from "./chunk-CLBPKZDL.mjs";
import "./chunk-XT6VOLEE.mjs";
import {
  shortList
} from "./chunk-PHGQARF4.mjs";
import {
  desireNodes
} from "./chunk-MKXWBNA5.mjs";
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import {
  identifyNodes,
  openRenderContext
} from "./chunk-WHYOHV7F.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-OPPG5E4O.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-G6T3F5SM.mjs";
import {
  isSchematicId,
  parseImageReference,
  parseSchematic
} from "./chunk-LMDZFEGK.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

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

// src/action/plan-phase/link-images.ts
async function linkImages(command, context, redactor) {
  const { filesAt, signal } = context.repository;
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  const { sha, settingsSha, trusted } = await context.target();
  const files = filesAt(trusted ? sha : settingsSha);
  const images = await findBootImages(cluster, files, command, { factory: await openFactory(cluster), signal });
  for (const { schematic } of images) redactor.allow(schematic);
  const rows = redactor.data(images).map(({ nodes, file, url }) => [safeLink(codeSpan(file), url), shortList(nodes.map(codeSpan), 10)]);
  return { kind: "pieces", pieces: tablePieces(["Image", "Nodes"], rows) };
}
export {
  linkImages
};

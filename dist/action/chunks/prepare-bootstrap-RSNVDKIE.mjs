import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  bootstrapEtcd,
  findEtcdStart,
  firstControlPlane,
  gateOldMachine,
  planInstalls,
  sendFirstConfig
} from "./chunk-H34CWM27.mjs";
import "./chunk-UDUF6ZSP.mjs";
import {
  bind,
  bindParts,
  checkStop,
  fail,
  gateIdentity,
  gateUnidentified,
  intentOf,
  isNode,
  poll,
  retry,
  retryKubernetes,
  toPrepared,
  waitWhile,
  withTimeout
} from "./chunk-IUVJNCI5.mjs";
import {
  asWarning,
  findEtcdOutage,
  findKubernetesNode,
  gateRole,
  observeCluster,
  publicTokens,
  whyUnhealthy
} from "./chunk-UYZ55EK4.mjs";
import "./chunk-Q5OLEL7S.mjs";
import "./chunk-4AGOQGVK.mjs";
import {
  resolveSecrets
} from "./chunk-MKXWBNA5.mjs";
import "./chunk-D7QI4OMT.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-QFKU2AF2.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-RLKUKFCG.mjs";
import {
  openRenderContext
} from "./chunk-WHYOHV7F.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-OPPG5E4O.mjs";
import {
  durationSeconds
} from "./chunk-PEQXALIC.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  stageNames
} from "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-OHXPG3OW.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
import {
  readRequired
} from "./chunk-USO4Y6NQ.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import {
  documentId
} from "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import {
  parseSopsFile,
  withReferences
} from "./chunk-F6E5SK7H.mjs";
import {
  parseYaml
} from "./chunk-WZLZ75XA.mjs";
import {
  childrenOf,
  itemsAt,
  nodeAt,
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import {
  _catch,
  _default,
  _minLength,
  array,
  looseObject,
  nullish,
  object,
  optional,
  record,
  string
} from "./chunk-KSJLQQ6B.mjs";
import {
  parse
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/lifecycle/bootstrap/apps/live-objects.ts
var texts = record(string(), string());
var condition = object({ type: string(), status: string(), message: optional(string()) });
var liveSchema = looseObject({
  metadata: looseObject({ name: string(), namespace: optional(string()), labels: _default(texts, {}) }),
  status: _catch(looseObject({ conditions: _catch(array(condition), []) }), { conditions: [] })
});
async function listLive(query, reader) {
  const found = await ("ports" in reader ? retryKubernetes(() => reader.ports.probes.kubernetes.resources(query, reader), reader) : reader.probes.kubernetes.resources(query, reader));
  return found.map((object2) => liveSchema.parse(object2));
}
async function readLive({ apiVersion, kind: kind2, metadata }, reader) {
  const [live] = await listLive(
    { apiVersion, kind: kind2, name: metadata.name, namespace: metadata.namespace ?? "default" },
    reader
  );
  return live;
}
var conditionOf = (live, name2) => live?.status.conditions.find(({ type }) => type === name2);
async function needsApply(object2, reader) {
  const live = await readLive(object2, reader);
  if (live === void 0) return true;
  const isManaged = ["kustomize", "helm"].some((owner) => `${owner}.toolkit.fluxcd.io/name` in live.metadata.labels);
  return !isManaged && !contains(live, asStored(object2));
}
function asStored({ stringData, status: _, ...object2 }) {
  const encoded = Object.entries(stringData ?? {}).map(([key, text]) => [
    key,
    Buffer.from(String(text)).toString("base64")
  ]);
  return stringData ? { ...object2, data: { ...Object(object2["data"]), ...Object.fromEntries(encoded) } } : object2;
}
function contains(live, desired) {
  if (typeof desired !== "object") return live === desired;
  if (Array.isArray(desired) && desired.length !== (Array.isArray(live) ? live.length : 0)) return false;
  return Object.entries(desired ?? {}).every(([key, value]) => contains(Object(live)[key], value));
}
var kindSeconds = 30;
async function applyObjects(objects, turn) {
  const isFirst = ({ kind: kind2 }) => Number(kind2 === "Namespace" || kind2 === "CustomResourceDefinition");
  let applied = 0;
  for (const object2 of objects.toSorted((a, b) => isFirst(b) - isFirst(a))) {
    if (!await needsApply(object2, turn)) continue;
    turn.detail(`${object2.kind} ${object2.metadata.name}`);
    await applyObject(object2, turn);
    applied += 1;
  }
  return applied;
}
async function applyObject(object2, turn) {
  const send = () => turn.ports.kubernetesControl.applyObject(object2, { manager: "talos-chatops", signal: turn.signal });
  const attempt = async () => await underLock(send, turn) !== "unknown-kind" || void 0;
  if (await poll(attempt, turn, kindSeconds)) return;
  throw new UserError(`Cannot apply ${object2.metadata.name}: unknown kind ${object2.kind} in ${object2.apiVersion}`, {
    code: "kubernetes_failed",
    hint: "Check apiVersion and kind. For a custom resource, run `bootstrap crds` first."
  });
}
var underLock = (send, turn) => retryKubernetes(() => turn.journal.hold(turn).then(send), turn);
var countOf = ({ length }, noun) => `${length} ${noun}${length === 1 ? "" : "s"}`;

// src/lifecycle/bootstrap/apps/plan-helmfiles.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/lifecycle/bootstrap/apps/collect-inputs.ts
var import_node_path2 = __toESM(require_node_path(), 1);

// src/lifecycle/bootstrap/apps/find-layout.ts
var import_node_path = __toESM(require_node_path(), 1);
async function findLayout({ bootstrap = {}, config }, files) {
  const findFolder = async (setting, names) => {
    const near = parentsOf(config.base).flatMap((parent) => names.map((name2) => import_node_path.posix.join(parent, name2)));
    for (const folder of setting ? [setting] : near) if ((await files.list(folder)).length > 0) return folder;
    if (setting) throw missingPath(setting);
    return names[0];
  };
  const directory = await findFolder(bootstrap.directory, ["bootstrap", "kubernetes/bootstrap"]);
  const all = await files.list(directory);
  const matching = (pattern) => all.filter((path) => pattern.test(path.slice(directory.length + 1)));
  const helmfiles = matching(/^helmfile((\.d)?\/[^/]+)?\.ya?ml(\.gotmpl)?$/);
  const crds = helmfiles.filter((path) => /crd[^/]*$/i.test(path) && !bootstrap.apps?.includes(path));
  return {
    directory,
    appsDirectory: await findFolder(bootstrap.appsDirectory, ["kubernetes/apps", "apps"]),
    resources: bootstrap.resources ?? matching(/^((resources|kustomize)\/)?[^/]+\.(ya?ml\.j2|sops\.ya?ml)$/),
    crds: bootstrap.crds ?? crds,
    apps: bootstrap.apps ?? helmfiles.filter((path) => !crds.includes(path) && !bootstrap.crds?.includes(path))
  };
}
function parentsOf(path) {
  const parent = import_node_path.posix.dirname(path);
  return parent === "." ? [parent] : [parent, ...parentsOf(parent)];
}
function missingPath(path) {
  return new UserError(`Cannot find ${path}`, {
    code: "file_missing",
    hint: "Check the path under bootstrap in the settings. It starts at the repository root."
  });
}
function resolveFrom(file, path) {
  const resolved = import_node_path.posix.join(import_node_path.posix.dirname(file), path).replace(/\/$/, "");
  return /^\/|:|^github\.com\//.test(path) || /^\.\.?(\/|$)/.test(resolved) ? void 0 : resolved;
}

// src/lifecycle/bootstrap/apps/collect-inputs.ts
async function collectInputs(releases, { files, appsDirectory, include: include2 }) {
  for (const path of include2) if ((await readAll([path], files)).size === 0) throw missingPath(path);
  const folders = releases.map(({ file }) => file.includes("/") ? import_node_path2.posix.dirname(file) : file);
  const named = [...await readAll(folders, files)].flatMap(([file, text]) => namedPaths(file, text));
  const apps = releases.map(({ id }) => `${appsDirectory}/${id}`);
  return readAll([...folders, ...named, ...apps, ...include2], files);
}
var relativePath = /(?<![\w./}-])\.\.?\/[\w./-]*\w\/?(?=["'\s,\]}]|$)/g;
var pathFromRoot = /(?<="ROOT_DIR" *\}\}\/)\w[\w./-]*(?=["'\s,\]}]|$)/g;
function namedPaths(file, text) {
  if (!/\.(ya?ml|gotmpl)$/.test(file)) return [];
  const code = text.replace(/^ *#.*|\{\{-? *\/\*[\s\S]*?\*\//gm, "");
  return [
    ...(code.match(relativePath) ?? []).flatMap((path) => resolveFrom(file, path) ?? []),
    ...(code.match(pathFromRoot) ?? []).flatMap((path) => resolveFrom("", path) ?? [])
  ];
}
var ignored = /\.(png|jpe?g|gif|webp|ico|pdf|swp|DS_Store)$/;
async function readAll(roots, files) {
  const below = await Promise.all([...new Set(roots)].map((root) => files.list(root)));
  const paths = [.../* @__PURE__ */ new Set([...roots, ...below.flat().filter((path) => !ignored.test(path))])].sort();
  const texts3 = await pMap(paths, async (path) => [path, await files.read(path)], { concurrency: 8 });
  return new Map(texts3.flatMap(([path, text]) => text === void 0 ? [] : [[path, text]]));
}

// src/lifecycle/bootstrap/apps/to-object.ts
var name = string().check(_minLength(1));
var texts2 = nullish(record(string(), string()));
var objectSchema = looseObject({
  apiVersion: name,
  kind: name,
  metadata: looseObject({ name, namespace: optional(name), labels: texts2, annotations: texts2 }),
  stringData: texts2
});
function toObject(document) {
  const result = objectSchema.safeParse(toPlain(document));
  if (result.success) return result.data;
  const field = result.error.issues[0]?.path.join(".") || "kind";
  throw new UserError(`Cannot read a Kubernetes object: ${field} is missing or has the wrong type`, {
    code: "config_invalid",
    location: (nodeAt(document, field) ?? document).origin,
    hint: "Set apiVersion, kind and metadata.name. Put quotes around text that looks like a number or a boolean."
  });
}
var scalarsAt = (node, path) => itemsAt(node, path).filter((item) => item.kind === "scalar");
var textAt = (node, path) => scalarAt(node, path)?.text;
var unwrapList = (document) => textAt(document, "kind") === "List" ? itemsAt(document, "items") : [document];
function toPlain(node) {
  if (node.kind === "list") return node.items.map(toPlain);
  if (node.kind === "map") return Object.fromEntries([...node.entries].map(([key, child]) => [key, toPlain(child)]));
  const { value, text, quoted } = node;
  if (value instanceof Secret) return value.reveal();
  if (!quoted && /^0[0-7]+$/.test(text)) return Number.parseInt(text, 8);
  return typeof value === "bigint" ? Number(value) : value;
}

// src/lifecycle/bootstrap/apps/read-releases.ts
var releaseId = ({ namespace, name: name2 }) => namespace === "" ? name2 : `${namespace}/${name2}`;
async function readReleases(helmfiles, files) {
  const states = await Promise.all(helmfiles.map((file) => readState(file, files)));
  const releases = states.filter(({ file }) => !states.some(({ bases }) => bases.includes(file))).flatMap(({ file, documents }) => {
    const entries = itemsAt(
      documents.findLast((document) => nodeAt(document, "releases")),
      "releases"
    );
    return sortByNeeds(entries.map((entry) => toRelease(entry, documents, file)));
  });
  refuseDuplicates(releases);
  return releases.filter(({ installed }) => installed);
}
async function readState(file, files) {
  const text = await files.read(file);
  if (text === void 0) throw missingPath(file);
  const own = parseState(text, file);
  const bases = own.flatMap((document) => scalarsAt(document, "bases")).flatMap((base) => resolveFrom(file, base.text) ?? []);
  const inherited = await Promise.all(bases.map(async (base) => parseState(await files.read(base) ?? "", base)));
  const documents = [...inherited.flat(), ...own];
  const [nested] = documents.flatMap((document) => itemsAt(document, "helmfiles"));
  if (nested === void 0) return { file, bases, documents };
  throw invalid("nested helmfiles aren't supported", nested, "List them under bootstrap.apps in the settings.");
}
var templateMark = "_TEMPLATE_";
function parseState(text, file) {
  const marked = text.replace(/\{\{(?:`[^`]*`|[^`])*?\}\}/g, (action) => templateMark + action.replace(/[^\n]/g, ""));
  return parseYaml(marked.replace(new RegExp(`^ *(${templateMark} *)+$`, "gm"), ""), { file });
}
function toRelease(entry, documents, file) {
  const layers = [entry, ...templatesOf(entry, documents)];
  const withField = (field) => layers.find((layer) => nodeAt(layer, field));
  const [name2 = "", namespace = "", installed] = ["name", "namespace", "installed"].map(
    (field) => textAt(withField(field), field)
  );
  const needs = scalarsAt(withField("needs"), "needs").map(({ text, origin }) => ({
    // The full form is context/namespace/name.
    id: text.includes("/") ? text.split("/").slice(-2).join("/") : releaseId({ namespace, name: text }),
    origin
  }));
  const id = releaseId({ name: name2, namespace });
  if ([{ id }, ...needs].every((one) => /^([a-z0-9-]+\/)?[a-z0-9.-]+$/.test(one.id))) {
    return { id, name: name2, namespace, file, needs, origin: entry.origin, installed: installed !== "false" };
  }
  const hint2 = "Write name, namespace and needs in lower case, without templates.";
  throw invalid("a release has an invalid name, namespace or needs", entry, hint2);
}
function templatesOf(entry, documents) {
  const names = [
    ...itemsAt(entry, "inherit").map((item) => textAt(item, "template")),
    ...documents.map((document) => textAt(document, "defaultInherit"))
  ];
  return names.flatMap(
    (name2) => documents.flatMap((document) => name2 && nodeAt(document, `templates.${name2}`) || [])
  );
}
function sortByNeeds(releases) {
  const sorted = /* @__PURE__ */ new Set();
  const visit = (release, path) => {
    if (sorted.has(release)) return;
    for (const need of release.needs) {
      const needed = releases.find(({ id }) => id === need.id);
      if (needed === void 0)
        throw invalid(`${release.id} needs the unknown release ${need.id}`, need, suggest(need.id, releases));
      if (path.includes(need.id)) {
        const cycle = [...path.slice(path.indexOf(need.id)), need.id].join(" \u2192 ");
        throw invalid(`its needs form a cycle: ${cycle}`, need, "Remove one of these needs.");
      }
      visit(needed, [...path, need.id]);
    }
    sorted.add(release);
  };
  for (const release of releases) visit(release, [release.id]);
  return [...sorted];
}
function suggest(unknown, releases) {
  const ids = releases.map(({ id }) => id);
  const meant = releases.find(({ name: name2 }) => name2 === unknown.split("/").at(-1))?.id ?? nearestName(unknown, ids);
  return meant === void 0 ? "Add the release to this file, or remove it from needs." : `Did you mean ${meant}?`;
}
function refuseDuplicates(releases) {
  const second = releases.findLast((a) => releases.some((b) => a !== b && (a.id === b.id || a.id === b.name)));
  if (second)
    throw invalid(
      `there are two releases ${second.id}`,
      second,
      "Remove one, or choose the files with bootstrap.apps in the settings."
    );
}
function invalid(problem, { origin }, hint2) {
  return new UserError(`Cannot use the helmfile: ${problem}`, { code: "helmfile_invalid", location: origin, hint: hint2 });
}

// src/lifecycle/bootstrap/apps/resolve-documents.ts
async function resolveDocuments(roots, { stores, context: { signal } }) {
  const documents = roots.filter((root) => root.kind === "map").map((root) => ({ id: documentId(root), root }));
  return (await resolveSecrets([{ documents }], { stores, signal })).flatMap((result) => {
    if (result.kind === "failed") throw result.error;
    return result.config.documents.map(({ root }) => root);
  });
}

// src/lifecycle/bootstrap/apps/plan-helmfiles.ts
async function planHelmfiles(stage, source) {
  const { files } = source.context;
  const { include: include2 = [], variables: unresolved = {} } = source.cluster.bootstrap ?? {};
  const { directory, appsDirectory, [stage]: paths } = await findLayout(source.cluster, files);
  const releases = await readReleases(paths, files);
  const helmfiles = [...new Set(releases.map(({ file }) => file))];
  const inputs = await collectInputs(releases, { files, appsDirectory, include: include2 });
  const variables = await resolveVariables(unresolved, source);
  return {
    directory,
    helmfiles,
    releases,
    digestText: (0, import_node_crypto.createHash)("sha256").update(JSON.stringify([helmfiles, [...inputs], unresolved])).digest("hex"),
    findings: releases.length === 0 ? [] : await gatePrograms(source),
    async callFor(file, turn) {
      const { text } = await underLock(() => turn.ports.kubernetesControl.kubeconfig(turn), turn);
      return { file, inputs, variables, kubeconfig: text, onLine: turn.detail, signal: turn.signal };
    }
  };
}
var timeoutOf = ({ bootstrap }) => durationSeconds(bootstrap?.timeout ?? "");
async function resolveVariables(variables, source) {
  const toScalar = (text) => ({ kind: "scalar", value: text, text, quoted: true });
  const entries = new Map(Object.entries(variables).map(([name2, text]) => [name2, toScalar(text)]));
  const [resolved] = await resolveDocuments([{ kind: "map", entries }], source);
  return Object.fromEntries([...resolved?.entries ?? []].map(([name2, value]) => [name2, String(toPlain(value))]));
}
var installPages = {
  helm: "https://helm.sh/docs/intro/install/",
  helmfile: "https://github.com/helmfile/helmfile/releases"
};
async function gatePrograms({ helmVersions, context }) {
  const [helm, helmfile] = await Promise.all([helmVersions("helm", context), helmVersions("helmfile", context)]);
  return [
    ...gateProgram("helm", helm, "3.16"),
    ...gateProgram("helmfile", helmfile, helm?.startsWith("3.") ? "1.0" : "1.2")
  ];
}
function gateProgram(program, version, oldest) {
  if (version !== void 0 && version.localeCompare(oldest, "en", { numeric: true }) >= 0) return [];
  const message = version === void 0 ? `${program} isn't on the PATH, or doesn't start` : `${program} ${version} is too old`;
  const hint2 = `Install ${program} ${oldest} or later: \`brew install ${program}\`, or from ${installPages[program]}`;
  return [{ code: "helm_unusable", severity: "error", message, evidence: [], hint: hint2 }];
}

// src/lifecycle/bootstrap/apps/stage-notes.ts
var configMap = ({ operations }) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "talos-chatops-bootstrap", namespace: operations.lockNamespace }
});
async function readNotes(cluster, reader) {
  return Object((await readLive(configMap(cluster), reader))?.["data"]);
}
async function writeNotes(notes, turn) {
  await applyObject({ ...configMap(turn.cluster), data: { ...await readNotes(turn.cluster, turn), ...notes } }, turn);
}

// src/lifecycle/bootstrap/apps/plan-apps.ts
async function planApps(source) {
  const plan = await planHelmfiles("apps", source);
  const { directory, helmfiles, releases, digestText, findings } = plan;
  const all = countOf(releases, "release");
  const ids = releases.map(({ id }) => id);
  return {
    summary: `install ${all} from ${helmfiles.join(", ")}`,
    graph: releases.map(({ id, needs }) => ({
      name: id,
      needs: ids.filter((other) => needs.some((need) => need.id === other))
    })),
    digestText,
    findings,
    timeoutSeconds: timeoutOf(source.cluster) ?? 1800,
    async whyDone(view) {
      for (const release of releases) if (!(await observe(release, source.cluster, view)).isDone) return void 0;
      return releases.length === 0 ? `no helmfile for apps in ${directory}` : `${all} already installed`;
    },
    async run(turn) {
      let installed = 0;
      for (const release of await listEnabled(plan, turn)) if (await install(release, plan, turn)) installed += 1;
      return `${installed} of ${all} installed`;
    }
  };
}
async function listEnabled({ helmfiles, releases, callFor }, turn) {
  const helmfile = await turn.ports.openHelmfile();
  const enabled = [];
  for (const file of helmfiles) enabled.push(...(await helmfile.list(await callFor(file, turn))).map(releaseId));
  const unplanned = enabled.find((id) => !releases.some((release) => release.id === id));
  if (unplanned === void 0) return releases.filter(({ id }) => enabled.includes(id));
  throw new UserError(`No release was installed: helmfile lists ${unplanned}, which isn't in the plan`, {
    code: "helmfile_invalid",
    hint: "Write each release with its name and namespace directly in the helmfile."
  });
}
async function install(release, { callFor }, turn) {
  const onLine = (line) => turn.detail(`${release.name}: ${line}`);
  const { isDone, isInterrupted, pending } = await observe(release, turn.cluster, turn);
  onLine(isDone ? "already installed" : "installing");
  if (isDone) return false;
  if (pending && !isInterrupted) throw busy(release);
  if (pending) await underLock(() => turn.ports.kubernetesControl.removeObject(pending, turn), turn);
  await writeNotes({ [noteKey(release)]: "started" }, turn);
  const helmfile = await turn.ports.openHelmfile();
  await helmfile.sync(release, { ...await callFor(release.file, turn), onLine });
  await writeNotes({ [noteKey(release)]: "finished" }, turn);
  return true;
}
async function observe(release, cluster, reader) {
  const secrets = { kind: "Secret", namespace: namespaceOf(release) };
  const revisions = await listLive({ ...secrets, apiVersion: "v1", labels: `owner=helm,name=${release.name}` }, reader);
  const find = (status) => revisions.find(({ metadata }) => metadata.labels["status"]?.startsWith(status));
  const isInterrupted = (await readNotes(cluster, reader))[noteKey(release)] === "started";
  const pending = find("pending");
  return {
    isDone: find("deployed") !== void 0 && !isInterrupted,
    isInterrupted,
    pending: pending && { ...secrets, group: "", name: pending.metadata.name }
  };
}
var namespaceOf = ({ namespace }) => namespace || "default";
var noteKey = (release) => `release.${namespaceOf(release)}.${release.name}`;
function busy(release) {
  return new UserError(`Cannot install ${release.name}: another Helm client has started to install it`, {
    code: "helmfile_failed",
    hint: `Wait for it to finish. If it was interrupted, run \`helm uninstall -n ${namespaceOf(release)} ${release.name}\`.`
  });
}

// src/lifecycle/bootstrap/apps/plan-crds.ts
var kind = "CustomResourceDefinition";
async function planCrds(source) {
  const { directory, helmfiles, releases, digestText, findings, callFor } = await planHelmfiles("crds", source);
  return {
    summary: `apply the CRDs of ${countOf(releases, "chart")} from ${helmfiles.join(", ")}`,
    digestText,
    findings,
    timeoutSeconds: timeoutOf(source.cluster) ?? 600,
    async whyDone(view) {
      if (releases.length === 0) return `no helmfile for CRDs in ${directory}`;
      const { crdsDigest, crds = "" } = await readNotes(source.cluster, view);
      const names = crds.split("\n");
      return crdsDigest !== digestText || await findProblem(names, view) ? void 0 : `${countOf(names, "CRD")} already applied`;
    },
    async run(turn) {
      const helmfile = await turn.ports.openHelmfile();
      const crds = [];
      for (const file of helmfiles) crds.push(...parseCrds(await helmfile.template(await callFor(file, turn)), file));
      const applied = await applyObjects(crds, turn);
      const names = crds.map(({ metadata }) => metadata.name);
      await waitWhile(() => findProblem(names, turn), turn, Infinity, turn.detail);
      await writeNotes({ crdsDigest: digestText, crds: names.join("\n") }, turn);
      return `${applied} of ${countOf(crds, "CRD")} applied`;
    }
  };
}
function parseCrds(manifests, file) {
  const documents = manifests.split(/^---(?=\s)/m).filter((text) => text.includes(kind));
  const crds = documents.flatMap((text) => parseDocument(text, file));
  if (crds.length > 0) return crds;
  throw new UserError(`Cannot apply CRDs: the charts of ${file} have none`, {
    code: "helmfile_failed",
    hint: "Check the values. Some charts need one such as crds.enabled."
  });
}
function parseDocument(text, file) {
  try {
    const document = parse(text, { merge: true, uniqueKeys: false, logLevel: "error" });
    const objects = document?.items ?? [document];
    return objects.filter((object2) => Object(object2).kind === kind).map((object2) => objectSchema.parse(object2));
  } catch {
    throw new UserError(`Cannot apply CRDs: a chart of ${file} renders an invalid manifest`, {
      code: "helmfile_failed",
      hint: `Inspect the output of \`helmfile template -f ${file}\`.`
    });
  }
}
async function findProblem(names, reader) {
  for (const name2 of names) {
    const [live] = await listLive({ apiVersion: "apiextensions.k8s.io/v1", kind, name: name2 }, reader);
    const { status, message } = conditionOf(live, "Established") ?? {};
    if (status !== "True") return `${name2} isn't established${message ? `: ${message}` : ""}`;
  }
  return void 0;
}

// src/lifecycle/bootstrap/apps/plan-flux.ts
var done = "Flux has applied the repository";
async function planFlux({ cluster, context: { files } }) {
  const releases = await readReleases((await findLayout(cluster, files)).apps, files);
  const installsFlux = releases.some(({ name: name2 }) => /\bflux(2|cd)?\b/.test(name2));
  return {
    summary: "wait until Flux has applied the repository",
    digestText: String(installsFlux),
    timeoutSeconds: timeoutOf(cluster) ?? 600,
    async whyDone(view) {
      if (!installsFlux && (await listRoots(view)).length === 0)
        return "Flux isn't installed, and no release installs it";
      return await findProblem2(view) === void 0 ? done : void 0;
    },
    async run(turn) {
      await waitWhile(() => findProblem2(turn), turn, Infinity, turn.detail);
      return done;
    }
  };
}
async function listRoots(reader) {
  const all = await listLive({ apiVersion: "kustomize.toolkit.fluxcd.io/v1", kind: "Kustomization" }, reader);
  return all.filter(({ metadata: { name: name2, labels } }) => (labels["kustomize.toolkit.fluxcd.io/name"] ?? name2) === name2);
}
async function findProblem2(reader) {
  const roots = await listRoots(reader);
  if (roots.length === 0) return "Flux has no Kustomization yet";
  for (const root of roots) {
    const problem = whyNotReady(root);
    if (problem !== void 0) return (await listSource(root, reader)).map(whyNotReady)[0] ?? problem;
  }
  return void 0;
}
function listSource({ spec, metadata }, reader) {
  const { kind: kind2, name: name2, namespace = metadata.namespace } = Object(Object(spec).sourceRef);
  return listLive({ apiVersion: "source.toolkit.fluxcd.io/v1", kind: kind2, name: name2, namespace }, reader);
}
function whyNotReady(object2) {
  const { status, message = "it has no status yet" } = conditionOf(object2, "Ready") ?? {};
  return status === "True" ? void 0 : `${object2["kind"]} ${object2.metadata.name} isn't ready: ${message}`;
}

// src/lifecycle/bootstrap/apps/read-namespaces.ts
var import_node_path3 = __toESM(require_node_path(), 1);
async function readNamespaces(directory, files) {
  const paths = (await files.list(directory)).filter((path) => /\.ya?ml$/.test(path));
  const steps = paths.map((path) => path.slice(directory.length + 1).split("/"));
  const folders = new Set(steps.filter(({ length }) => length > 1).map(([first]) => `${directory}/${first}`));
  const problems = /* @__PURE__ */ new Set();
  const search = { files, parents: [], warn: (problem) => problems.add(problem) };
  const byName = /* @__PURE__ */ new Map();
  for (const folder of folders) {
    const plainFiles = paths.filter((path) => import_node_path3.posix.dirname(path) === folder);
    const found = await build(folder, [], search) ?? await readPlain(plainFiles, search);
    if (found.length === 0) search.warn(`${folder} has no Namespace`);
    for (const { metadata, ...object2 } of found) {
      const name2 = /^[a-z0-9-]+$/.test(metadata.name) ? metadata.name : import_node_path3.posix.basename(folder);
      byName.set(name2, { ...object2, metadata: { ...metadata, name: name2 } });
    }
  }
  return { namespaces: [...byName.values()], problems: [...problems] };
}
async function build(folder, given, search) {
  for (const file of ["kustomization.yaml", "kustomization.yml", "Kustomization"].map((name2) => `${folder}/${name2}`)) {
    const text = await search.files.read(file);
    if (text === void 0) continue;
    if (search.parents.includes(file)) {
      throw new UserError(`Cannot read ${file}: it includes itself`, { code: "config_invalid", location: { file } });
    }
    const [root] = parseYaml(text, { file });
    const inner = { ...search, parents: [...search.parents, file] };
    let found = given;
    for (const entry of [...scalarsAt(root, "resources"), ...scalarsAt(root, "bases")]) {
      found = [...found, ...await include(entry, file, [], inner)];
    }
    for (const entry of scalarsAt(root, "components")) found = await include(entry, file, found, inner);
    for (const patch of found.length > 0 ? itemsAt(root, "patches") : [])
      found = await applyPatch(patch, file, found, search);
    return found.map((namespace) => transform(namespace, root));
  }
  return void 0;
}
async function include(entry, file, given, search) {
  const path = resolveFrom(file, entry.text);
  if (path?.endsWith("/ks.yaml")) return given;
  const isFile = path !== void 0 && /\.(ya?ml|json)$/.test(path);
  const found = path && (isFile ? await readFile(path, search) : await build(path, given, search));
  if (!found) search.warn(`${file} includes ${entry.text}, which isn't in the repository`);
  return found || given;
}
async function readPlain(paths, search) {
  return (await Promise.all(paths.map((path) => readFile(path, search)))).flatMap((found) => found ?? []);
}
async function readFile(file, { files }) {
  const text = await files.read(file);
  if (text === void 0) return void 0;
  return /\bNamespace\b/.test(text) ? parseYaml(text, { file }).flatMap(unwrapList).filter(isNamespace).map(toObject) : [];
}
var isNamespace = (node) => textAt(node, "kind") === "Namespace";
async function applyPatch(patch, file, found, search) {
  const target = nodeAt(patch, "target");
  if (target && !isNamespace(target)) return found;
  const path = resolveFrom(file, textAt(patch, "path") ?? "");
  const [content] = parseYaml(textAt(patch, "patch") ?? (path && await search.files.read(path)) ?? "", { file });
  if (!isNamespace(target ?? content)) return found;
  const changes = content?.kind === "list" ? content.items.map(toChange) : [plainAt(content, "metadata")];
  const name2 = target ? textAt(target, "name") : textAt(content, "metadata.name");
  const hasSelector = nodeAt(target, "labelSelector") ?? nodeAt(target, "annotationSelector");
  const matching = found.filter(({ metadata }) => [void 0, ".*", metadata.name].includes(name2));
  if (hasSelector || nodeAt(content, "$patch") || matching.length === 0 || changes.includes(void 0)) {
    search.warn(`${file} has a patch for a Namespace that only kustomize can apply`);
    return found;
  }
  return found.map((namespace) => matching.includes(namespace) ? changes.reduce(withMetadata, namespace) : namespace);
}
function toChange(operation) {
  const [, field, key] = /^\/metadata\/(labels|annotations)(?:\/(.+))?$/.exec(textAt(operation, "path") ?? "") ?? [];
  const supported = key === void 0 ? ["add", "replace"] : ["add", "replace", "remove"];
  if (field === void 0 || !supported.includes(textAt(operation, "op") ?? "")) return void 0;
  if (key === void 0) return { [field]: plainAt(operation, "value"), replaces: field };
  const value = nodeAt(operation, "value");
  return { [field]: { [key.replaceAll("~1", "/")]: value?.kind === "scalar" ? value.text : null } };
}
function transform(namespace, root) {
  const name2 = textAt(root, "namespace") ?? namespace.metadata.name;
  return [
    ...itemsAt(root, "labels").map((entry) => ({ labels: plainAt(entry, "pairs") })),
    { labels: plainAt(root, "commonLabels"), annotations: plainAt(root, "commonAnnotations") }
  ].reduce(withMetadata, { ...namespace, metadata: { ...namespace.metadata, name: name2 } });
}
function withMetadata({ metadata, ...object2 }, change) {
  const merge = (field) => {
    const entries = Object.entries({ ...change?.replaces !== field && Object(metadata[field]), ...change?.[field] });
    return Object.fromEntries(entries.flatMap(([key, value]) => value === null ? [] : [[key, String(value)]]));
  };
  return { ...object2, metadata: { ...metadata, labels: merge("labels"), annotations: merge("annotations") } };
}
function plainAt(node, path) {
  const found = nodeAt(node, path);
  return Object(found && toPlain(found));
}

// src/lifecycle/bootstrap/apps/plan-objects.ts
async function planNamespaces({ cluster, context: { files } }) {
  const { appsDirectory } = await findLayout(cluster, files);
  const { namespaces, problems } = await readNamespaces(appsDirectory, files);
  const warning = {
    code: "namespace_incomplete",
    severity: "warning",
    message: "Some namespaces may be missing or incomplete until Flux applies them",
    evidence: problems,
    hint: "If a resource or a release needs one of them, add it to the bootstrap resources."
  };
  return {
    ...applyStage(namespaces, "namespace", appsDirectory),
    digestText: JSON.stringify(namespaces),
    findings: problems.length === 0 ? [] : [warning]
  };
}
async function planResources(source) {
  const { cluster, context } = source;
  const { directory, resources } = await findLayout(cluster, context.files);
  const render = async (file) => {
    if (/\.sops\.ya?ml$/.test(file))
      return withReferences(parseSopsFile(await readRequired(file, context.files), file)).flatMap(unwrapList);
    const { text, origins } = await context.render(file, {
      environment: cluster.bootstrap?.variables ?? {},
      strict: true
    });
    return parseYaml(text, { file, origins }).flatMap(unwrapList);
  };
  const documents = (await Promise.all(resources.map(render))).flat();
  const digestText = JSON.stringify(documents.map(toObject));
  const resolved = await resolveDocuments(documents, source);
  for (const document of resolved) requireBase64(document);
  const objects = resolved.map(toObject);
  return { ...applyStage(objects, "object", resources.join(", ") || `${directory}/*.yaml.j2`), digestText };
}
function requireBase64(document) {
  const data = textAt(document, "kind") === "Secret" && nodeAt(document, "data");
  for (const [key, value] of data ? childrenOf(data) : []) {
    const text = String(toPlain(value) ?? "").replace(/[\r\n]/g, "");
    if (text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)) continue;
    const hint2 = "Move it to stringData.";
    throw new UserError(`Cannot read a Secret: data.${key} isn't base64`, {
      code: "config_invalid",
      location: value.origin,
      hint: hint2
    });
  }
}
function applyStage(objects, noun, place) {
  const all = countOf(objects, noun);
  return {
    summary: `apply ${all} from ${place}`,
    timeoutSeconds: 300,
    async whyDone(view) {
      for (const object2 of objects) if (await needsApply(object2, view)) return void 0;
      return objects.length === 0 ? `no ${noun}s in ${place}` : `${all} already applied`;
    },
    run: async (turn) => `${await applyObjects(objects, turn)} of ${all} applied`
  };
}

// src/lifecycle/bootstrap/apps/app-planners.ts
function appPlanners(source, defaultBranch) {
  const trusted = (plan) => () => defaultBranch ? planAt(defaultBranch, plan, source) : plan(source);
  return {
    namespaces: trusted(planNamespaces),
    resources: trusted(planResources),
    crds: trusted(planCrds),
    apps: trusted(planApps),
    flux: trusted(planFlux)
  };
}
async function planAt(defaultBranch, plan, source) {
  const stores = source.stores.map((store) => ({
    ...store,
    read: (references, waiting) => store.read(references, { ...waiting, files: defaultBranch })
  }));
  const stage = await plan({ ...source, stores, context: await openRenderContext(defaultBranch, source.context) });
  const warning = {
    code: "default_branch_used",
    severity: "warning",
    message: `Namespaces, resources and helmfiles come from the default branch at ${defaultBranch.revision.slice(0, 7)}`,
    evidence: [],
    hint: "If this pull request changes them, merge it first."
  };
  return {
    ...stage,
    findings: [warning, ...stage.findings ?? []],
    whyDone: (view) => stage.whyDone(view).then((reason) => reason && `${reason} (default branch)`)
  };
}

// src/lifecycle/bootstrap/await-cluster.ts
function whyMet(check) {
  return async ({ observation }) => {
    const { isMet, text } = check(observation);
    return isMet ? text : void 0;
  };
}
async function awaitCluster(check, turn) {
  const attempt = async () => {
    const { isMet, text } = check(await observeCluster(turn.nodes, turn.ports.probes, turn));
    turn.detail(text);
    return isMet ? text : void 0;
  };
  return await poll(attempt, turn, Infinity) ?? "";
}
function describeNodes(nodes, stateOf) {
  return [...Map.groupBy(nodes, stateOf)].flatMap(([state, group]) => state ? [`${group.map(({ node }) => node.name).join(", ")}: ${state}`] : []).join("; ");
}

// src/lifecycle/bootstrap/plan-etcd.ts
function planEtcd({ cluster }, { nodes }, start) {
  const first = firstControlPlane(nodes.map(({ node }) => node));
  const stage = {
    digestText: first.name,
    timeoutSeconds: cluster.operations.rebootSeconds,
    whyDone: whyMet(haveJoined)
  };
  if (start.kind === "started") {
    return {
      ...stage,
      summary: `wait until all control plane nodes have joined the etcd of ${start.node.name}`,
      findings: gateOutage(nodes),
      run: (turn) => awaitCluster(haveJoined, turn)
    };
  }
  return {
    ...stage,
    summary: `bootstrap a new, empty etcd on ${first.name}`,
    pending: { etcd: "bootstrap" },
    async run(turn) {
      await bootstrapEtcd(
        turn,
        turn.detail,
        (node) => turn.ports.nodeControl.bootstrap(node, { recover: false }, turn)
      );
      return awaitCluster(haveJoined, turn);
    }
  };
}
function gateOutage(nodes) {
  const outage = findEtcdOutage(nodes);
  const lacksNode = nodes.some(({ node, reading }) => node.role === "controlplane" && reading.kind !== "read");
  return outage?.code === "etcd_split" || outage?.code === "etcd_quorum_lost" && lacksNode ? [outage] : [];
}
function haveJoined({ nodes }) {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const problem = describeNodes(controlPlanes, whyUnhealthy) || findEtcdOutage(nodes)?.message;
  const names = controlPlanes.map(({ node }) => node.name).join(", ");
  return { isMet: problem === void 0, text: problem ?? `etcd is healthy on ${names}` };
}

// src/lifecycle/bootstrap/plan-kubeconfig.ts
function planKubeconfig({ cluster }, file) {
  const unsaved = "the Kubernetes API answers; to get a kubeconfig, run talos-chatops kubeconfig";
  return {
    summary: file ? `save an admin's kubeconfig in ${file.path}` : "wait for the Kubernetes API",
    digestText: "",
    timeoutSeconds: cluster.operations.rebootSeconds,
    async whyDone({ observation, signal }) {
      if (observation.kubernetes.kind !== "read") return void 0;
      if (file === void 0) return unsaved;
      return await file.isCurrent({ signal }) ? `${file.path} is up to date` : void 0;
    },
    async run(turn) {
      const show = ({ message }) => {
        turn.detail(message);
        return true;
      };
      const kubeconfig = await retry(() => turn.ports.kubernetesControl.kubeconfig(turn), turn, Infinity, show);
      return file ? file.save(kubeconfig) : unsaved;
    }
  };
}

// src/lifecycle/bootstrap/plan-talos.ts
function planTalos({ cluster: { operations } }, observation, { installs, findings, missing, pending }) {
  const names = installs.map(({ node }) => node.name).join(", ");
  return {
    summary: names === "" ? "wait until all nodes have booted" : `send the first config to ${names}`,
    details: installs.map(({ node, summary }) => `${node.name} ${summary}`),
    digestText: "",
    pending,
    consequences: installs.flatMap(({ consequences }) => consequences),
    // After a kill, a missing machine may be installing. etcd isn't bootstrapped without it.
    findings: [
      ...findings,
      ...installs.flatMap(({ node }) => gateOldMachine(observation, node)),
      ...missing.map(asWarning)
    ],
    timeoutSeconds: operations.installSeconds + operations.rebootSeconds,
    whyDone: whyMet(haveBooted),
    async run(turn) {
      for (const install2 of installs) {
        turn.detail(`sending the config to ${install2.node.name}`);
        await sendFirstConfig(install2, turn);
      }
      return awaitCluster(haveBooted, turn);
    }
  };
}
function haveBooted({ nodes }) {
  const problems = describeNodes(nodes, whyNotBooted);
  return { isMet: problems === "", text: problems || "all nodes have a config" };
}
function whyNotBooted({ reading }) {
  if (reading.kind === "maintenance") return "in maintenance mode";
  if (reading.kind === "problem") return reading.problem.kind === "credential" ? reading.problem.message : "no answer";
  const { stage } = reading.facts;
  return stage === "booting" || stage === "running" ? void 0 : stage;
}

// src/lifecycle/bootstrap/plan-wait.ts
function planWait({ cluster }) {
  return {
    summary: "wait until all nodes are registered in Kubernetes",
    digestText: "",
    timeoutSeconds: cluster.operations.rebootSeconds,
    whyDone: whyMet(areRegistered),
    run: (turn) => awaitCluster(areRegistered, turn)
  };
}
function areRegistered({ nodes, kubernetes }) {
  if (kubernetes.kind === "problem") return { isMet: false, text: kubernetes.problem.message };
  const stateOf = (observed) => {
    const found = findKubernetesNode(observed, kubernetes);
    if (found === void 0 || observed.reading.kind === "maintenance") return "not registered";
    if (found.ready) return "Ready";
    return found.awaitsCni ? "registered, no CNI yet" : "registered, but not Ready";
  };
  const isMet = nodes.map(stateOf).every((state) => state === "Ready" || state === "registered, no CNI yet");
  return { isMet, text: describeNodes(nodes, stateOf) };
}

// src/lifecycle/bootstrap/run-stages.ts
var earlyStages = ["talos", "kubernetes", "kubeconfig", "wait"];
var needsApi = (name2) => !earlyStages.includes(name2);
var hint = "Run the command again to resume.";
async function runStages(stages, execution) {
  try {
    for (const selected of stages) {
      if (checkStop(execution)) return cancelled(`Stopped before the stage ${selected.name}`);
      const done2 = selected.done ?? await runUnlessDone(selected, execution);
      if (done2 !== void 0) execution.progress.skip(void 0, selected.name, done2);
    }
    const kubeconfig = stages.slice(0, -1).find(({ name: name2 }) => name2 === "kubeconfig");
    if (kubeconfig) await runUnlessDone(kubeconfig, execution);
    return { state: "succeeded" };
  } catch (error) {
    return execution.signal.aborted ? cancelled("Cancelled in the middle of a stage") : fail(error, execution);
  }
}
function cancelled(message) {
  return { state: "cancelled", reason: { code: "cancelled", message, hint } };
}
async function runUnlessDone(selected, execution) {
  const { name: name2, stage } = selected;
  const { journal, nodes, progress, signal } = execution;
  const { probes } = execution.ports;
  const done2 = await retryKubernetes(async () => {
    const observation = await observeCluster(nodes, probes, { signal });
    const { kubernetes } = observation;
    if (kubernetes.kind === "read") await journal.acquire(execution);
    else if (needsApi(name2)) throw new UserError(kubernetes.problem.message, { code: "kubernetes_unreachable", hint });
    return stage.whyDone({ observation, probes, signal });
  }, execution);
  if (done2 !== void 0) return done2;
  await journal.hold(execution);
  await progress.step(void 0, name2, async (detail) => detail(await runInTime(selected, execution, detail)));
  return void 0;
}
async function runInTime({ name: name2, stage }, execution, show) {
  let last = "no answer yet";
  let deadline;
  let running;
  const detail = (text) => {
    last = text;
    show(text);
  };
  try {
    return await withTimeout(`The stage ${name2}`, execution, stage.timeoutSeconds, (signal) => {
      deadline = signal;
      running = stage.run({ ...execution, signal, detail });
      return running;
    });
  } catch (error) {
    if (!(deadline?.reason instanceof UserError)) throw error;
    const message = `${deadline.reason.message}: ${last}`;
    await running?.catch(() => void 0);
    throw new UserError(message, { code: "stage_timeout", hint });
  }
}

// src/operate/prepare-bootstrap.ts
async function prepareBootstrap(spec, revision, ports, { signal }) {
  const { command, cluster } = spec;
  const { access } = ports;
  const nodes = revision.nodes.filter(isNode);
  const bound = bind(spec, nodes, ports);
  const observation = await observeCluster(nodes, access, { signal, concurrency: ports.concurrency });
  const stores = access.stores.map((store) => withRedaction(store, bound.redactor));
  const source = { cluster, context: revision.context, stores, helmVersions: access.helmVersions };
  const planners = {
    talos: async () => planTalos(
      source,
      observation,
      await planInstalls(observation.nodes, { revision, access, redactor: bound.redactor, observation })
    ),
    kubernetes: async () => planEtcd(source, observation, await findEtcdStart(observation.nodes, access.machines, { signal })),
    kubeconfig: () => planKubeconfig(source, ports.kubeconfigFile),
    wait: () => planWait(source),
    ...appPlanners(source, spec.earlier)
  };
  const stages = [];
  for (const name2 of command.stages.length === 0 ? stageNames : command.stages) {
    const stage = await planners[name2]();
    const done2 = await stage.whyDone({ observation, probes: access, signal }).catch(ignoreKubernetesError);
    stages.push({ name: name2, stage, done: done2 });
  }
  const pending = stages.filter(({ done: done2 }) => done2 === void 0);
  const intent = intentOf(command, []);
  const findings = [
    ...gateUnidentified(revision.nodes),
    ...gateRole(observation.access, "bootstrap"),
    ...observation.nodes.flatMap((node) => gateIdentity(observation, node, intent)),
    ...gateFirstStage(pending[0]?.name, observation),
    ...pending.flatMap(({ stage }) => stage.findings ?? [])
  ];
  for (const token of publicTokens(observation)) bound.redactor.allow(token);
  const prepared = toPrepared(command, bindParts(bound, stages.flatMap(partsOf)), { observation, works: [], findings });
  const described = stages.map(describeStage);
  const closes = pending.length === 0 && observation.kubernetes.kind === "read" && await wasInterrupted(spec, ports, { signal });
  return {
    prepared: { ...prepared, stages: closes ? withClosing(described) : described },
    intent,
    nodes,
    own: void 0,
    changeNodes: (execution) => runStages(stages, execution)
  };
}
async function wasInterrupted({ command, commandText }, { access }, waiting) {
  const state = await access.lock.read(waiting);
  const recorded = state.kind !== "person" && state.record?.command || "";
  return command.stages.length === 0 ? recorded.startsWith(command.name) : recorded === commandText;
}
function withClosing(stages) {
  const closing = { unchanged: false, details: ["mark the interrupted bootstrap as finished"] };
  return stages.map((stage) => stage === stages.at(-1) ? { ...stage, ...closing } : stage);
}
function withRedaction(store, redactor) {
  return {
    ...store,
    async read(references, waiting) {
      const lookups = await store.read(references, waiting);
      for (const lookup of lookups) if (lookup.kind === "found") redactor.learnValue(lookup.value);
      return lookups;
    }
  };
}
function ignoreKubernetesError(error) {
  if (error instanceof UserError && error.code.startsWith("kubernetes_")) return void 0;
  throw error;
}
function gateFirstStage(name2, { kubernetes }) {
  if (name2 === void 0 || !needsApi(name2) || kubernetes.kind === "read") return [];
  const message = `The stage ${name2} needs the Kubernetes API`;
  const hint2 = "Run the earlier stages too.";
  return [{ code: "kubernetes_unreadable", severity: "error", message, evidence: [kubernetes.problem.message], hint: hint2 }];
}
function partsOf({ name: name2, stage }) {
  const pending = Object.entries(stage.pending ?? {}).map(([key, text]) => [`pending/${key}`, text]);
  return [[`stage/${name2}`, stage.digestText], ...pending];
}
function describeStage({ name: name2, stage, done: done2 }) {
  const { summary, details = [], graph = [], consequences = [] } = stage;
  if (done2 === void 0) return { name: name2, summary, details, unchanged: false, graph, consequences };
  return { name: name2, summary: done2, details: [], unchanged: true, graph: [], consequences: [] };
}
export {
  prepareBootstrap
};

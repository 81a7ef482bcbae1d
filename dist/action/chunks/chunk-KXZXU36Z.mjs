import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  changedParts,
  executePlan,
  openOperation,
  planChanged,
  prepare,
  refuse,
  releaseUnused
} from "./chunk-FK3XRUCY.mjs";
import {
  compactTime
} from "./chunk-HXVP2OM3.mjs";
import {
  poll,
  reasonOf
} from "./chunk-IUVJNCI5.mjs";
import {
  findKubernetesNode
} from "./chunk-UYZ55EK4.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/operate.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/operate/acquire-lock.ts
var maxQueueSeconds = 3 * 3600;
var worksWithoutApi = /* @__PURE__ */ new Set([
  "bootstrap",
  "reset-cluster",
  "restore"
]);
async function acquireLock(request, ports, options) {
  if (request.command.name === "etcd snapshot") return { kind: "without" };
  const lock = await tryLock(ports, options.signal);
  if (lock.kind !== "refused") return lock;
  const { error } = lock;
  if (error.code === "lock_held") return await queueForLock(request, ports, options) ?? lock;
  if (error.code !== "kubernetes_unreachable") return lock;
  if (request.command.withoutLock || worksWithoutApi.has(request.command.name)) return { kind: "without" };
  const hint = "The lock needs the Kubernetes API. Add --without-lock if no one else is changing the cluster.";
  return { kind: "refused", error: new UserError(error.message, { code: error.code, hint, cause: error }) };
}
async function tryLock({ write, holder }, signal) {
  return write.lock.acquire(holder, { signal }).then((held) => ({ kind: "held", held }), toRefusal);
}
function toRefusal(error) {
  if (error instanceof UserError) return { kind: "refused", error };
  throw error;
}
async function queueForLock({ cluster }, ports, options) {
  const { write, pace } = ports;
  const signal = AbortSignal.any([options.signal, options.stop]);
  let reportedHolder;
  let graceEndsAt = 0;
  const attempt = async () => {
    const state = await write.lock.read({ signal }).catch(toRefusal);
    if (state.kind === "refused") {
      graceEndsAt = pace.now() + cluster.operations.rebootSeconds * 1e3;
      return void 0;
    }
    if (state.kind === "operation" && (!state.expired || pace.now() < graceEndsAt)) {
      if (state.holder.name !== reportedHolder) await ports.onQueued?.(state.holder);
      reportedHolder = state.holder.name;
      return void 0;
    }
    await ports.onDequeued?.();
    const lock = await tryLock(ports, options.signal);
    const isOvertaken = lock.kind === "refused" && lock.error.code === "lock_held" && state.kind !== "person";
    return isOvertaken ? void 0 : lock;
  };
  return poll(attempt, { pace, signal }, maxQueueSeconds).catch((cause) => {
    if (!signal.aborted) throw cause;
    throw new UserError("Cancelled while waiting for the cluster lock", { code: "cancelled", cause });
  });
}

// src/operate/gate-unfinished.ts
function gateUnfinished(plan, found) {
  const { prepared, intent } = plan;
  if (found === void 0 || found.nodes.length === 0) return plan;
  const findings = [gateLeftovers(found, prepared.observation, intent), ...prepared.findings];
  return { ...plan, prepared: { ...prepared, findings } };
}
function gateLeftovers({ id, command, requester, nodes }, observation, intent) {
  const title = `${id} (${command}, requested by ${requester})`;
  const finding = { code: "operation_unfinished", evidence: [] };
  if (observation.kubernetes.kind !== "read") {
    const message = `Cannot check what the unfinished operation ${title} left: the Kubernetes API doesn't answer`;
    return { ...finding, severity: "error", message, hint: "Try again when it answers." };
  }
  const leftovers = nodes.flatMap((node) => leftoversOf(node, observation));
  const included = intent.kind === "upgrade-k8s" ? [] : intent.nodes.map(({ node }) => node.name);
  const orphans = leftovers.filter(({ node, needsOwner }) => needsOwner && !included.includes(node));
  if (orphans.length > 0) {
    const names = [...new Set(orphans.map(({ node }) => node))].join(", ");
    const hint = `Run \`continue\`, or a command that includes ${names}. To give up on a broken node, use \`kubectl uncordon\`.`;
    return { ...finding, severity: "error", message: describe(`Operation ${title} is unfinished`, orphans), hint };
  }
  return {
    ...finding,
    severity: "warning",
    message: describe(`This operation takes over from the unfinished operation ${title}`, leftovers),
    hint: "That operation can no longer be resumed. Run its command again if you still need it."
  };
}
function leftoversOf(record, { nodes, kubernetes }) {
  const observed = nodes.find(({ node }) => node.name === record.name);
  if (observed === void 0) return [];
  const facts = observed.reading.kind === "read" ? observed.reading.facts : void 0;
  const known = findKubernetesNode(observed, kubernetes);
  const isCordoned = known?.cordon !== void 0 && known.unschedulable;
  const leftover = (text, needsOwner) => [{ node: record.name, text, needsOwner }];
  return [
    ...isCordoned ? leftover("was left cordoned", true) : [],
    ...facts && record.state === "handed-over" ? leftover("was handed over to another run", true) : [],
    ...facts?.fallbackPending && hasStarted(record, "install") ? leftover("was left with a staged upgrade", false) : [],
    ...facts?.stagedConfig && hasStarted(record, "apply") ? leftover("was left with a staged or unconfirmed config", false) : []
  ];
}
function describe(headline, leftovers) {
  return [headline, ...leftovers.map(({ node, text }) => `${node} ${text}`)].join(". ");
}

// src/operate.ts
async function prepareOperation(request, ports, { signal }) {
  return (await prepare(request, ports, { signal })).prepared;
}
async function operate(request, ports, approval, options) {
  const lock = await acquireLock(request, ports, options);
  const held = lock.kind === "held" ? lock.held : void 0;
  const plan = await prepare(request, ports, options).catch(async (error) => {
    await releaseUnused(held);
    throw error;
  });
  const startedAt = ports.pace.now();
  const id = operationId(request.command.name, startedAt, ports.holder.identity);
  const context = openOperation({ id, request, plan: gateUnfinished(plan, held?.previous), ports, options, startedAt });
  if (lock.kind === "refused") return refuse(context, reasonOf(lock.error, options.signal));
  const changed = approval === void 0 ? [] : changedParts(approval, plan.prepared.digest);
  return executePlan(context, held, planChanged(changed));
}
function operationId(commandName, startedAt, identity) {
  const time = compactTime(startedAt).replace("T", "-").slice(0, -1);
  const hash = (0, import_node_crypto.createHash)("sha256").update(`${identity} ${startedAt} ${commandName}`).digest("hex");
  return `${time}-${commandName.replaceAll(" ", "-")}-${hash.slice(0, 4)}`;
}

export {
  prepareOperation,
  operate
};

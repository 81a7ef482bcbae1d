import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  plural,
  shortList
} from "./chunk-PHGQARF4.mjs";
import {
  bootstrapEtcd,
  findEtcdStart,
  firstControlPlane,
  gateJoin,
  oldNodeObject,
  planInstalls,
  requireSameMachine,
  sendFirstConfig
} from "./chunk-H34CWM27.mjs";
import "./chunk-UDUF6ZSP.mjs";
import {
  findRunnerNode,
  snapshotOnce
} from "./chunk-HXVP2OM3.mjs";
import {
  bind,
  bindParts,
  checkStop,
  fail,
  gateIdentity,
  gateNodeRole,
  gateRunnerNode,
  gateTalosLimits,
  gateUnidentified,
  intentOf,
  isNode,
  memberOf,
  removeMember,
  retry,
  retryKubernetes,
  setState,
  toPrepared,
  waitUntilBack,
  waitWhile
} from "./chunk-IUVJNCI5.mjs";
import {
  errorsOf,
  etcdOf,
  etcdService,
  etcdSources,
  factsIn,
  findEtcdOutage,
  findKubernetesNode,
  gateAccess,
  gateRole,
  hasLeader,
  hasRebooted,
  hostOf,
  observeCluster,
  publicTokens,
  quorumOf,
  whyUnhealthy
} from "./chunk-UYZ55EK4.mjs";
import "./chunk-Q5OLEL7S.mjs";
import "./chunk-4AGOQGVK.mjs";
import "./chunk-MKXWBNA5.mjs";
import "./chunk-D7QI4OMT.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-QFKU2AF2.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import "./chunk-WHYOHV7F.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-OPPG5E4O.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-OHXPG3OW.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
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
import {
  _catch,
  object,
  optional,
  string
} from "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/lifecycle/recovery/recovery-steps.ts
async function runRecovery(execution, steps) {
  const result = await steps().then(
    () => ({ state: "succeeded" }),
    (error) => fail(error, execution)
  );
  const untouched = result.state === "succeeded" ? "unchanged" : "not-started";
  for (const node of execution.progress.current().nodes) {
    if (node.state === "running") setState(node, "failed", execution);
    if (node.state === "waiting") setState(node, untouched, execution);
  }
  if (result.reason?.code !== "cancelled") return result;
  return { state: "cancelled", reason: { code: "cancelled", message: result.reason.message } };
}
function stopIfAsked(execution) {
  const reason = checkStop(execution)?.reason;
  if (reason) throw new UserError(reason.message, { code: "cancelled" });
}
function startTurn(node, observation, execution) {
  const { cluster, ports, progress, journal, pace, signal } = execution;
  const { name } = node;
  progress.node(name, "running");
  return {
    ...{ node, observation, ports, pace, signal, limits: cluster.operations, kubernetesName: name },
    step: (step, run) => progress.step(name, step, run),
    skip: (step, detail) => progress.skip(name, step, detail),
    holdLock: () => journal.hold({ signal }),
    write: async (step, run) => {
      await journal.write(name, { state: "running", step }, { signal });
      journal.check();
      return progress.step(name, step, run);
    }
  };
}
var gateSeconds = 60;
function passGate(gate, execution) {
  const attempt = async () => {
    const observation = await observeCluster(execution.nodes, execution.ports.probes, execution);
    const [error] = errorsOf(gate(observation));
    if (error) throw new UserError(error.message, { code: "gate_refused", hint: error.hint });
    return observation;
  };
  return retry(attempt, execution, gateSeconds);
}
var setupSeconds = ({ limits }) => limits.installSeconds + limits.rebootSeconds;
function waitUntilJoined(turn) {
  return turn.step("wait", async (detail) => {
    const facts = await waitUntilBack(turn, { seconds: setupSeconds(turn), detail });
    detail(`Ready with ${facts.version}`);
  });
}
function wipe({ node, ports, signal }, partitions) {
  return ports.nodeControl.reset(node, { partitions, graceful: false, reboot: true }, { signal });
}

// src/lifecycle/recovery/join-node.ts
async function joinNode({ node, install, replaces, observation }, execution) {
  stopIfAsked(execution);
  const turn = startTurn(node, observation, execution);
  if (install !== void 0) {
    if (replaces && node.role === "controlplane") await snapshotOnce(observation, execution);
    const checked = await turn.step("check", async () => {
      await requireSameMachine(install, execution);
      return passGate((now) => gateJoin(now, node, replaces), execution);
    });
    if (replaces) await removeOldNode({ ...turn, observation: checked });
    await turn.write("apply", () => sendFirstConfig(install, execution));
  }
  await waitUntilJoined(turn);
  const old = oldNodeObject(observation, node);
  if (old?.cordon)
    await turn.write(
      "uncordon",
      () => retryKubernetes(() => turn.ports.kubernetesControl.uncordon(old.name, turn), turn)
    );
  setState(node, "done", execution);
}
async function removeOldNode(turn) {
  const { node, observation, ports } = turn;
  if (node.role === "controlplane") await removeMember(turn, memberOf(observation, node));
  const name = oldNodeObject(observation, node)?.name;
  if (name === void 0) return;
  const remove = () => ports.kubernetesControl.removeObject({ group: "", version: "v1", kind: "Node", name }, turn);
  await turn.write("delete-node", () => retryKubernetes(remove, turn));
}

// src/operate/recovery/recovery-plan.ts
function plannedWork(node, actions, { wipes = false, unchanged = false } = {}) {
  const intent = { node, disrupts: wipes, drains: false, leavesEtcd: false };
  return { intent, summary: actions.filter(Boolean).join(", "), unchanged };
}

// src/operate/recovery/plan-join.ts
async function planJoin(command, source) {
  const { observation, previous } = source;
  const observed = findNode(command.node, source);
  const { node } = observed;
  const replaces = command.name === "replace";
  const {
    installs: [install],
    findings,
    missing,
    pending
  } = await planInstalls([observed], source);
  const isRead = observed.reading.kind === "read";
  const wasSent = hasStarted(previous?.nodes[0], "apply") && (isRead || missing.length > 0);
  if (wasSent || isRead && !replaces) return planWait(observed, observation);
  const removals = replaces && !isRead ? describeRemovals(node, observation) : {};
  return {
    works: [
      plannedWork(node, [
        install?.summary,
        node.role === "controlplane" ? "joins etcd and Kubernetes" : "joins Kubernetes"
      ])
    ],
    findings: [
      ...gateJoin(observation, node, replaces),
      ...missing,
      ...gateConfirmation(command, install),
      ...findings
    ],
    consequences: [...Object.values(removals), ...install?.consequences ?? []],
    pending: { ...pending, ...removals },
    run: (execution) => joinNode({ node, install, replaces, observation }, execution)
  };
}
function findNode(selector, { revision, observation }) {
  const [chosen] = selectNodes(revision.cluster.name, revision.nodes, [selector]);
  if (chosen !== void 0 && "error" in chosen) throw chosen.error;
  const observed = observation.nodes.find(({ node }) => node === chosen);
  if (observed === void 0) throw new Error(`${selector} was not observed`);
  return observed;
}
function planWait(observed, observation) {
  const { node } = observed;
  const isReady = findKubernetesNode(observed, observation.kubernetes)?.ready === true;
  const unchanged = isReady && (node.role === "worker" || whyUnhealthy(observed) === void 0);
  return {
    works: [
      plannedWork(node, [unchanged ? "has joined already" : "has its config, and has yet to join"], { unchanged })
    ],
    findings: [findEtcdOutage(observation.nodes) ?? []].flat(),
    consequences: [],
    pending: {},
    run: (execution) => joinNode({ node, install: void 0, replaces: false, observation }, execution)
  };
}
function describeRemovals(node, observation) {
  const [member, object2] = [memberOf(observation, node), oldNodeObject(observation, node)];
  return {
    ...member && {
      [`member/${node.name}`]: `Removes the etcd member ${member.hostname} (${member.id}). The old machine can't join again until it is wiped.`
    },
    ...object2 && {
      [`object/${node.name}`]: `Deletes the Kubernetes Node ${object2.name}, with its pods and the labels that aren't in its config.`
    }
  };
}
function gateConfirmation({ name, confirm }, install) {
  if (name === "replace" || confirm !== void 0 || !install?.disk?.volumes?.length) return [];
  const node = install.node.name;
  const hint = `Check that you don't need their data, then run \`join ${node} --confirm ${node}\`.`;
  return [
    {
      code: "disk_not_empty",
      severity: "error",
      message: `The install disk of ${node} has partitions`,
      evidence: [],
      hint,
      node
    }
  ];
}

// src/lifecycle/recovery/reset-cluster.ts
async function resetCluster(nodes, observation, execution) {
  if (etcdSources(observation.nodes).length > 0) await snapshotOnce(observation, execution);
  const { worker: workers = [], controlplane: controlPlanes = [] } = Object.groupBy(nodes, ({ role }) => role);
  const turnOf = (node) => startTurn(node, observation, execution);
  for (const node of workers) {
    stopIfAsked(execution);
    const turn = turnOf(node);
    await turn.write("reset", () => startWipe(turn));
  }
  await waitUntilWiped(workers.map(turnOf), execution);
  stopIfAsked(execution);
  await execution.journal.hold(execution);
  for (const node of controlPlanes) {
    const turn = turnOf(node);
    await turn.step("reset", () => startWipe(turn));
  }
  const turns = controlPlanes.map(turnOf);
  await Promise.all([execution.journal.release().catch(ignoreUserError), waitUntilWiped(turns, execution)]);
}
var retrySeconds = 120;
function startWipe(turn) {
  const { node, ports } = turn;
  const attempt = async () => {
    const reading = await ports.probes.nodes.observe(node, turn);
    const isStarted = reading.kind === "read" ? reading.facts.stage === "resetting" : (await ports.machines.inspect(node, turn)).kind === "maintenance";
    if (!isStarted) await wipe(turn, ["STATE", "EPHEMERAL"]);
  };
  return retry(attempt, turn, retrySeconds);
}
function ignoreUserError(error) {
  if (!(error instanceof UserError)) throw error;
}
async function waitUntilWiped(turns, execution) {
  const { ports, cluster } = execution;
  const wait = async ({ node, step }) => {
    await step("verify", async (detail) => {
      const findProblem = async () => {
        const { kind } = await ports.machines.inspect(node, execution);
        if (kind === "maintenance") return void detail("in maintenance mode");
        return kind === "configured" ? "it still has its config" : "it does not answer";
      };
      const problem = await waitWhile(findProblem, execution, cluster.operations.rebootSeconds, detail);
      if (problem === void 0) return;
      throw new UserError(`Cannot confirm that ${node.name} was wiped: ${problem}`, {
        code: "node_timeout",
        hint: "Check its console. If it shows another address, add that to `maintenanceAddresses`. Then run the command again."
      });
    });
    setState(node, "done", execution);
  };
  for (const result of await Promise.allSettled(turns.map(wait))) if (result.status === "rejected") throw result.reason;
}

// src/operate/recovery/plan-reset-cluster.ts
async function planResetCluster(source) {
  const { observation, access, revision, previous } = source;
  if (previous !== void 0) {
    const hint = "Run `reset-cluster` again if you still want to wipe the cluster.";
    throw new UserError("Cannot resume reset-cluster: the cluster may have been restored since", {
      code: "nothing_to_continue",
      hint
    });
  }
  const found = await Promise.all(
    observation.nodes.map(async ({ node, reading }) => ({
      node,
      kind: reading.kind === "read" ? reading.kind : (await access.machines.inspect(node, revision.context)).kind
    }))
  );
  const nodesOf = (...kinds) => found.filter(({ kind }) => kinds.includes(kind)).map(({ node }) => node);
  const wiped = inWipeOrder(nodesOf("read"), observation);
  const unread = nodesOf("configured", "unreachable");
  return {
    works: [
      ...wiped.map(
        (node) => plannedWork(node, ["wipes STATE and EPHEMERAL, reboots into maintenance mode"], { wipes: true })
      ),
      ...nodesOf("maintenance").map((node) => plannedWork(node, ["is in maintenance mode"], { unchanged: true }))
    ],
    findings: unread.map((node) => gateUnread(node, wiped.length === 0 ? "error" : "warning")),
    consequences: wiped.length === 0 ? [] : await describeLosses(wiped, source),
    pending: Object.fromEntries(wiped.map(({ name }) => [`wipe/${name}`, "STATE EPHEMERAL"])),
    run: (execution) => resetCluster(wiped, observation, execution)
  };
}
function inWipeOrder(nodes, { access }) {
  const rank = ({ role, address }) => role === "worker" ? 0 : access.endpoints.map(hostOf).includes(address) ? 2 : 1;
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}
function gateUnread({ name }, severity) {
  const message = `${name} can't be read, so it won't be wiped`;
  const hint = "If it still has its config, wipe it from the Talos ISO before it runs again.";
  return { code: "node_unreachable", severity, message, evidence: [], hint, node: name };
}
async function describeLosses(nodes, source) {
  const { kubernetes } = source.observation;
  const pods = kubernetes.kind === "read" ? kubernetes.facts.pods : [];
  const namespaces = [...new Set(pods.map(({ namespace }) => namespace))].sort();
  return [
    `Wipes STATE and EPHEMERAL on ${nodes.map(({ name }) => name).join(", ")}. They lose their configs and keys.`,
    "Deletes etcd with all Kubernetes objects, including Secrets.",
    ...await describeVolumes(source),
    pods.length === 0 ? "Stops all pods without a drain." : `Stops ${plural(pods.length, "pod")} without a drain, in ${shortList(namespaces, 30)}.`,
    "Deletes the pods' local data: host paths, local volumes and container images.",
    "User volumes and other disks aren't wiped. But storage such as Ceph or Longhorn may be unusable without the rest."
  ];
}
var volumeSchema = object({
  metadata: object({ name: string() }),
  spec: object({
    capacity: optional(object({ storage: string() })),
    claimRef: _catch(optional(object({ namespace: string(), name: string() })), void 0)
  })
});
async function describeVolumes({ observation, access, revision }) {
  if (observation.kubernetes.kind !== "read")
    return ["Deletes all PersistentVolumes. They can't be listed, because Kubernetes doesn't answer."];
  const found = await access.kubernetes.resources({ apiVersion: "v1", kind: "PersistentVolume" }, revision.context);
  const volumes = found.map((object2) => {
    const { metadata, spec } = volumeSchema.parse(object2);
    const name = spec.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : metadata.name;
    return spec.capacity ? `${name} (${spec.capacity.storage})` : name;
  });
  if (volumes.length === 0) return [];
  return [`Deletes ${plural(volumes.length, "PersistentVolume")}: ${shortList(volumes.sort(), 100)}.`];
}

// src/lifecycle/recovery/restore-etcd.ts
async function restoreEtcd(plan, execution) {
  const { observation } = plan;
  const snapshot = await execution.progress.step(void 0, "verify", plan.fetchSnapshot);
  if (etcdSources(observation.nodes).length > 0) await snapshotOnce(observation, execution);
  await setUpMachines(plan, execution);
  await wipeSurvivors(plan, execution);
  const first = startTurn(firstControlPlane(execution.nodes), observation, execution);
  await recover(first, snapshot, execution);
  await waitForApi(first);
  await execution.progress.step(void 0, "lock", (detail) => takeLock(execution, detail));
  await waitForNodes(observation, execution);
}
function gateRestore({ nodes, kubernetes }) {
  const evidence = [
    ...nodes.filter(seesQuorum).map(({ node }) => `etcd works on ${node.name}`),
    ...kubernetes.kind === "read" && !nodes.some(etcdOf) ? ["the Kubernetes API answers"] : []
  ];
  if (evidence.length === 0) return [];
  const hint = "Use `replace` for a dead node. To go back to a snapshot anyway, run `reset-cluster` first. After an interrupted restore, run `status`: the other nodes join by themselves.";
  return [
    { code: "etcd_has_quorum", severity: "error", message: "Cannot restore while etcd has a quorum", evidence, hint }
  ];
}
function seesQuorum(observed) {
  const etcd = etcdOf(observed);
  return etcd === void 0 ? etcdService(observed)?.healthy === true : hasLeader(etcd);
}
async function setUpMachines({ installs, observation }, execution) {
  const turns = [];
  for (const install of installs) {
    stopIfAsked(execution);
    const turn = startTurn(install.node, observation, execution);
    await turn.write("apply", () => sendFirstConfig(install, execution));
    if (install.node.role === "controlplane") turns.push(turn);
  }
  for (const turn of turns) await waitUntilEmpty(turn, "install");
}
var electionSeconds = 60;
async function wipeSurvivors({ survivors, observation }, execution) {
  const { nodes, progress, pace, signal } = execution;
  const quorum = quorumOf(nodes.filter(({ role }) => role === "controlplane").length);
  if (survivors.length >= quorum || survivors.some(({ name }) => !factsIn(observation, name)?.etcd)) {
    await progress.step(void 0, "check", (detail) => {
      detail(`giving etcd ${electionSeconds} seconds to recover by itself`);
      return pace.sleep(electionSeconds * 1e3, signal);
    });
  }
  for (const node of survivors) {
    stopIfAsked(execution);
    const turn = startTurn(node, observation, execution);
    const checked = await turn.step(
      "check",
      () => passGate((now) => [...gateRestore(now), ...gateSilent(now)], execution)
    );
    const facts = factsIn(checked, node.name);
    if (facts && facts.stage !== "resetting" && isSameBoot(turn, facts.bootTime))
      await turn.write("reset", () => wipe(turn, ["EPHEMERAL"]));
    await waitUntilEmpty(turn, "reboot");
  }
}
function gateSilent({ nodes }) {
  return nodes.filter(({ node, reading }) => node.role === "controlplane" && reading.kind !== "read").map(({ node }) => ({
    code: "node_unreachable",
    severity: "error",
    message: `${node.name} doesn't answer`,
    evidence: [],
    hint: runAgain
  }));
}
function isSameBoot({ node, observation }, bootTime) {
  const planned = factsIn(observation, node.name);
  return planned !== void 0 && !hasRebooted(planned.bootTime, bootTime);
}
var runAgain = "Check the node's console, then run the command again.";
async function waitUntilEmpty(turn, step) {
  const { node, ports } = turn;
  await waitFor(turn, step, async (observed) => {
    const { reading } = observed;
    if (reading.kind !== "read")
      return reading.kind === "maintenance" ? "it is in maintenance mode" : "it does not answer";
    if (isSameBoot(turn, reading.facts.bootTime)) return "it is shutting down";
    const start = await findEtcdStart([observed], ports.machines, turn);
    if (start.kind !== "started") return start.kind === "unknown" ? start.why : void 0;
    throw new UserError(`${node.name} has etcd data that isn't in the plan`, {
      code: "gate_refused",
      hint: "Run the command again."
    });
  });
}
var uploadRetrySeconds = 60;
function recover(turn, snapshot, execution) {
  const {
    node,
    ports: { nodeControl }
  } = turn;
  return turn.write("restore", async (detail) => {
    detail(`uploading ${snapshot.name}`);
    const upload = () => nodeControl.uploadSnapshot(node, () => snapshot.chunks(turn), turn);
    await retry(upload, turn, uploadRetrySeconds, ({ code }) => code === "unreachable" || code === "node_busy");
    const isSent = await bootstrapEtcd(execution, detail, () => nodeControl.bootstrap(node, { recover: true }, turn));
    if (isSent) return detail(snapshot.name);
    const hint = "Run `etcd status`, and find out who else works on the cluster.";
    throw new UserError("The snapshot was not restored: etcd was started in the meantime", {
      code: "gate_refused",
      hint
    });
  });
}
function waitForApi(turn) {
  return waitFor(turn, "verify", async (observed) => {
    if (etcdService(observed)?.state === "Failed") {
      const hint = "Run `talosctl service etcd` to see why. Then restore again, with another snapshot if needed.";
      throw new UserError(`etcd on ${turn.node.name} could not restore the snapshot`, { code: "node_failed", hint });
    }
    const problem = whyUnhealthy(observed);
    if (problem !== void 0) return problem;
    const { kind } = await turn.ports.probes.kubernetes.observe(turn);
    return kind === "read" ? void 0 : "etcd is restored, but the Kubernetes API does not answer";
  });
}
function waitFor(turn, step, findProblem) {
  const { node, ports } = turn;
  const check = async () => findProblem({ node, reading: await ports.probes.nodes.observe(node, turn) });
  return turn.step(step, async (detail) => {
    const problem = await waitWhile(check, turn, setupSeconds(turn), detail);
    if (problem === void 0) return detail(step === "verify" ? "etcd and Kubernetes answer" : "waits for etcd");
    throw new UserError(`${node.name} isn't ready after ${setupSeconds(turn)} seconds: ${problem}`, {
      code: "node_timeout",
      hint: runAgain
    });
  });
}
async function takeLock({ journal, signal }, detail) {
  detail("a lock in the snapshot has to expire first");
  try {
    await journal.acquire({ signal, takesOver: true });
    detail("acquired");
  } catch (error) {
    if (!(error instanceof UserError) || error.code !== "lock_held") throw error;
    detail(error.message);
  }
}
async function waitForNodes(observation, execution) {
  for (const { node } of execution.intent.nodes) {
    await waitUntilJoined(startTurn(node, observation, execution));
    setState(node, "done", execution);
  }
}

// src/operate/recovery/plan-restore.ts
async function planRestore(name, source) {
  const { access, observation, revision, redactor, previous } = source;
  if (previous?.nodes.some((node) => hasStarted(node, "restore"))) return planRest(previous, source);
  const refusals = gateRestore(observation);
  if (refusals.length > 0) return { works: [], findings: refusals, consequences: [], pending: {}, run: refused };
  const snapshot = await access.storedSnapshots.find(name, revision.context);
  redactor.allow(snapshot.name);
  const [{ installs, findings, missing, pending }, { survivors, unknown }] = await Promise.all([
    planInstalls(observation.nodes, source),
    findSurvivors(source)
  ]);
  const controlPlanes = observation.nodes.map(({ node }) => node).filter(({ role }) => role === "controlplane");
  const first = firstControlPlane(controlPlanes);
  const works = [.../* @__PURE__ */ new Set([first, ...controlPlanes, ...installs.map(({ node }) => node)])].map((node) => {
    const wipes = survivors.includes(node);
    const install = installs.find((one) => one.node.name === node.name);
    return plannedWork(
      node,
      [install?.summary, wipes && "wipes EPHEMERAL", node === first ? "restores the snapshot" : "joins"],
      { wipes }
    );
  });
  return {
    works,
    findings: [...missing.map((finding) => explainMissing(finding, controlPlanes)), ...unknown, ...findings],
    consequences: [
      ...describeLosses2(snapshot, survivors, source),
      ...installs.flatMap(({ consequences }) => consequences)
    ],
    pending: {
      ...pending,
      ...Object.fromEntries(survivors.map((node) => [`wipe/${node.name}`, "EPHEMERAL"])),
      snapshot: `${snapshot.name} ${snapshot.fileHash}`
    },
    run: (execution) => {
      const fetchSnapshot = () => fetchPlanned(snapshot, access.storedSnapshots, execution);
      return restoreEtcd({ observation, installs, survivors, fetchSnapshot }, execution);
    }
  };
}
async function fetchPlanned({ name, fileHash }, snapshots, waiting) {
  const verified = await snapshots.fetch(name, waiting);
  if (verified.fileHash === fileHash) return verified;
  const hint = "Find out who replaced it before you restore it.";
  throw new UserError(`The snapshot ${name} has changed since the plan`, { code: "plan_changed", hint });
}
async function refused() {
  throw new Error("a refused plan was executed");
}
function planRest({ nodes }, { observation }) {
  const planned = observation.nodes.filter(({ node }) => nodes.some(({ name }) => name === node.name));
  const works = planned.map(({ node }) => plannedWork(node, ["joins"]));
  return {
    works,
    findings: [],
    consequences: [],
    pending: {},
    run: (execution) => waitForNodes(observation, execution)
  };
}
async function findSurvivors({ observation, access, revision }) {
  const read = observation.nodes.filter(({ node, reading }) => node.role === "controlplane" && reading.kind === "read");
  const starts = await Promise.all(read.map((one) => findEtcdStart([one], access.machines, revision.context)));
  const evidence = starts.flatMap((start) => start.kind === "unknown" ? [start.why] : []);
  const message = "Cannot tell which nodes have etcd data";
  const finding = {
    code: "etcd_unreadable",
    severity: "error",
    message,
    evidence,
    hint: "Try again when they have booted."
  };
  return {
    survivors: starts.flatMap((start) => start.kind === "started" ? [start.node] : []),
    unknown: evidence.length === 0 ? [] : [finding]
  };
}
function explainMissing(finding, controlPlanes) {
  if (!controlPlanes.some(({ name }) => name === finding.node))
    return { ...finding, severity: "warning", hint: "Run `replace` for it after the restore, unless it comes back." };
  return { ...finding, hint: `${finding.hint} To restore without it, unplug it and remove it from the repository.` };
}
function describeLosses2({ name, takenAt }, survivors, { observation }) {
  const names = survivors.map((node) => node.name).join(", ");
  const save = etcdSources(observation.nodes).length > 0 ? "take an etcd snapshot first and restore that" : "copy /var/lib/etcd/member/snap/db from there first";
  return [
    `All Kubernetes objects go back to ${takenAt.slice(0, 16).replace("T", " ")} UTC, the time of ${name}.`,
    ...names === "" ? [] : [
      `Wipes EPHEMERAL on ${names}, with the pods' local data: host paths, local volumes and container images.`,
      `The etcd data on ${names} is lost too. If it is newer than the snapshot, ${save}.`
    ]
  ];
}

// src/operate/recovery/prepare-recovery.ts
async function prepareRecovery(spec, revision, ports) {
  const { command, previous } = spec;
  const { access, concurrency } = ports;
  const nodes = revision.nodes.filter(isNode);
  const bound = bind(spec, nodes, ports);
  const observation = await observeCluster(nodes, access, { signal: revision.context.signal, concurrency });
  for (const token of publicTokens(observation)) bound.redactor.allow(token);
  const plan = await planRecovery(command, { revision, access, redactor: bound.redactor, observation, previous });
  const { works, consequences } = plan;
  const intent = intentOf(command, works);
  const involved = observation.nodes.filter(
    ({ node, reading }) => intent.nodes.some((one) => one.node === node) || reading.kind === "read" && reading.facts.role === "controlplane" && node.role === "worker"
  );
  const findings = [
    ...gateUnidentified(revision.nodes),
    ...gateRole(observation.access, command.name),
    ...plan.findings,
    ...involved.flatMap((one) => [...gateIdentity(observation, one, intent), ...gateNodeRole(one)]),
    ...gateTalosLimits(spec, intent.nodes, observation),
    ...gateRunner(intent, findRunnerNode(ports.runner, observation)),
    ...gateAccess(observation.access, observation.nodes)
  ];
  const parts = Object.entries(plan.pending).map(([name, text]) => [`pending/${name}`, text]);
  return {
    prepared: { ...toPrepared(command, bindParts(bound, parts), { observation, works, findings }), consequences },
    intent,
    nodes,
    own: void 0,
    changeNodes: (execution) => runRecovery(execution, () => plan.run(execution))
  };
}
function planRecovery(command, source) {
  if (command.name === "restore") return planRestore(command.snapshot, source);
  return command.name === "reset-cluster" ? planResetCluster(source) : planJoin(command, source);
}
function gateRunner(intent, place) {
  if (!intent.nodes.some(({ node, disrupts }) => disrupts && node.name === place.name))
    return gateRunnerNode(intent, place);
  const message = `The runner is on ${place.name}, which this command wipes`;
  const hint = "Run the command from a terminal, or on a runner outside the cluster.";
  return [{ code: "runner_in_cluster", severity: "error", message, evidence: [], hint }];
}
export {
  prepareRecovery
};

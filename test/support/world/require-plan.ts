/** Checks each write to a world against the plan that its operation started with, also after a resume. */
import { findUnlisted, type NodeWrite, type Write } from "../../../simulators/invariants/listed-writes.ts";
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import type { ManifestObject } from "../../../src/health/probes.ts";
import type { OperatePorts } from "../../../src/operations/operate.ts";
import type { KubernetesControl } from "../../../src/operations/ports/kubernetes-control.ts";
import type { NodeControl } from "../../../src/operations/ports/node-control.ts";
import { plannedJson } from "../../../src/report/operation/operation-json.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import type { Process, World } from "./world.ts";

export function requirePlan(ports: OperatePorts, world: World, process: Process): OperatePorts {
  let operation = "";
  let command = "";
  const check = (write: Write) => {
    if (process.dead) return;
    const plan = world.plans.get(operation);
    const problem = plan ? findUnlisted(write, plan) : `${write.method} without a plan`;
    if (problem !== undefined) world.violate("write-not-in-plan", problem);
  };

  return {
    ...ports,
    // Each new operation passes its plan to this port before the first write. A resumed one passes what is left.
    approvalFor: (plan) => {
      const details = { commandText: command, requester: "", risk: "change", next: { kind: "starts" } } as const;
      // On the virtual clock, two operations can start in the same millisecond, and then get the same id.
      const isResumed = world.plans.get(operation)?.command === command;
      if (!isResumed) world.plans.set(operation, plannedJson(buildPlanView(plan, details)));
      return ports.approvalFor?.(plan);
    },
    onOperation: (progress) => {
      operation = progress.id;
      command = progress.command;
      ports.onOperation(progress);
    },
    write: {
      ...ports.write,
      nodes: checked(ports.write.nodes, talosWrites(world), check),
      kubernetes: checked(ports.write.kubernetes, kubernetesWrites(world), check),
    },
  };
}

/** What each call of a port writes. A new call doesn't compile until it is listed. */
type Writes<Port> = {
  readonly [Name in keyof Port]: Port[Name] extends (...args: infer Args) => unknown
    ? (...args: Args) => Write | undefined
    : never;
};

function checked<Port extends object>(port: Port, writes: Writes<Port>, check: (write: Write) => void): Port {
  const calls = Object.entries(port).map(([name, call]) => {
    const checkedCall = (...args: unknown[]) => {
      const write = Reflect.apply(Reflect.get(writes, name), undefined, args);
      if (write !== undefined) check(write);
      return call(...args);
    };
    return [name, checkedCall];
  });
  return Object.fromEntries(calls);
}

const nothing = () => undefined;

function talosWrites(world: World): Writes<NodeControl> {
  const sends =
    (method: string) =>
    ({ name }: Node): NodeWrite => ({ method, node: name });
  return {
    apply: ({ name }, { dryRun }) => (dryRun ? undefined : { method: "ApplyConfiguration", node: name }),
    applyFirstConfig: sends("ApplyConfiguration"),
    bootstrap: sends("Bootstrap"),
    defragment: sends("EtcdDefragment"),
    disarmAlarms: sends("EtcdAlarmDisarm"),
    forfeitLeadership: sends("EtcdForfeitLeadership"),
    installImage: ({ name }, image) => ({ method: "LifecycleService.Upgrade", node: name, image }),
    pullImage: sends("ImageService.Pull"),
    reboot: sends("Reboot"),
    recordInstall: sends("MetaWrite"),
    removeInstallRecord: sends("MetaDelete"),
    removeMember: (_, id) => {
      const node = world.members.get(id);
      return node === undefined ? undefined : { method: "EtcdRemoveMemberByID", node };
    },
    reset: ({ name }, { partitions }) => ({ method: "Reset", node: name, partitions }),
    rollback: sends("Rollback"),
    shutdown: sends("Shutdown"),
    snapshot: nothing,
    upgradeAtOnce: ({ name }, image) => ({ method: "Upgrade", node: name, image }),
    uploadSnapshot: sends("EtcdRecover"),
  };
}

function kubernetesWrites(world: World): Writes<KubernetesControl> {
  const put = ({ kind, metadata }: ManifestObject): Write => ({ method: "PutObject", object: { ...metadata, kind } });
  const removesPod =
    (method: string) =>
    ({ uid }: { readonly uid: string }): Write | undefined => {
      const pod = world.nodes.flatMap(({ pods }) => pods).find((one) => one.uid === uid);
      const isLost = pod?.owner === undefined || pod.hasEmptyDir === true;
      return pod && { method, node: pod.node ?? "", pod: { title: `${pod.namespace}/${pod.name}`, isLost } };
    };
  return {
    applyObject: put,
    cordon: (node) => ({ method: "Cordon", node }),
    createJob: put,
    createTestPod: (pod) => ({ method: "PutObject", object: { ...pod, kind: "Pod" } }),
    deleteTestPod: (pod) => ({ method: "DeleteObject", object: { ...pod, kind: "Pod" } }),
    readTestPod: nothing,
    readPodWarning: nothing,
    deleteJob: (job) => ({ method: "DeleteObject", object: { ...job, kind: "Job" } }),
    hasJob: nothing,
    readJob: nothing,
    readJobLog: nothing,
    deletePod: removesPod("DeletePod"),
    evict: removesPod("Evict"),
    kubeconfig: nothing,
    podsOn: nothing,
    previewObject: nothing,
    putObject: put,
    readObject: nothing,
    removeObject: (object) =>
      object.kind === "Node" ? { method: "DeleteNode", node: object.name } : { method: "DeleteObject", object },
    startElection: (name) => ({ method: "PutObject", object: { kind: "Lease", namespace: "kube-system", name } }),
    uncordon: (node) => ({ method: "Uncordon", node }),
    volumesOn: nothing,
  };
}

/** Decides whether a plan, as the approver saw it, lists a write. The simulators and the tests' fast model share it. */
import { testPodPrefix } from "../../src/operations/ports/test-pod-control.ts";

/** The fields of `--dry-run --json` that promise something. A missing summary or list can't be checked. */
export interface ShownPlan {
  readonly command: string;
  readonly nodes: readonly ShownNode[];
  readonly stages?: readonly { readonly name: string; readonly unchanged: boolean }[] | undefined;
  readonly objects?: readonly (WrittenObject & { readonly action: string })[] | undefined;
  readonly kubernetesJobs?: readonly { readonly namespace: string; readonly name: string }[] | undefined;
  readonly testPod?: { readonly namespace: string } | undefined;
  readonly findings?: readonly { readonly code: string; readonly evidence: readonly string[] }[];
}

interface ShownNode {
  readonly name: string;
  readonly state: string;
  readonly summary?: string;
  readonly disruptive?: boolean;
}

export interface WrittenObject {
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
}

export interface NodeWrite {
  /** A method of the Talos API, or `Cordon`, `Uncordon`, `Evict`, `DeletePod` or `DeleteNode`. */
  readonly method: string;
  /** The node that it affects. */
  readonly node: string;
  readonly image?: string;
  readonly partitions?: readonly string[];
  /** An evicted or deleted pod, as `namespace/name`, and whether it or its data is gone for good. */
  readonly pod?: { readonly title: string; readonly isLost: boolean };
}

export type Write = NodeWrite | { readonly method: "PutObject" | "DeleteObject"; readonly object: WrittenObject };

/** A failed change is reverted, so whatever installs Talos may also roll it back. */
const installs = ["ImagePull", "ImageService.Pull", "LifecycleService.Upgrade", "Upgrade", "MetaWrite", "Rollback"];
const drains = ["Cordon", "Evict", "DeletePod", "EtcdForfeitLeadership"];

const methodsByCommand: Readonly<Record<string, readonly string[]>> = {
  apply: [...drains, "ApplyConfiguration", "Reboot"],
  etcd: ["EtcdDefragment"],
  join: ["ApplyConfiguration"],
  reboot: [...drains, "Reboot"],
  replace: ["ApplyConfiguration", "DeleteNode", "EtcdRemoveMemberByID"],
  reset: [...drains, "EtcdRemoveMemberByID", "Reset"],
  "reset-cluster": ["Reset"],
  restore: ["ApplyConfiguration", "Bootstrap", "EtcdRecover", "Reset"],
  rollback: [...drains, "Rollback"],
  shutdown: [...drains, "Shutdown"],
  sync: [...drains, ...installs, "ApplyConfiguration", "Reboot"],
  upgrade: [...drains, ...installs, "Reboot"],
  "upgrade-k8s": ["ApplyConfiguration", "ImagePull", "ImageService.Pull"],
};

const disruptions = [...drains, "Reboot", "Reset", "Rollback", "Shutdown", "Upgrade"];

const stagesByMethod: Readonly<Record<string, readonly string[]>> = {
  ApplyConfiguration: ["talos"],
  Bootstrap: ["kubernetes"],
  PutObject: ["namespaces", "resources", "crds", "apps", "flux"],
  DeleteObject: ["apps"],
};

/** Describes the write if the plan doesn't list it. */
export function findUnlisted(write: Write, plan: ShownPlan): string | undefined {
  const problem = whyUnlisted(write, plan);
  const subject = "object" in write ? `${write.object.kind} ${write.object.name}` : write.node;
  return problem && `${write.method} for ${subject}, but the plan of "${plan.command}" ${problem}`;
}

function whyUnlisted(write: Write, plan: ShownPlan): string | undefined {
  if ("object" in write && write.object.kind === "Lease" && isLeaderLease(write.object)) {
    const namesElection = plan.findings?.some(({ code }) => code === "leader_election");
    return namesElection === false ? "doesn't name an election" : undefined;
  }
  if ("object" in write && belongsToTestPod(write.object)) {
    const isListed = plan.testPod !== undefined && plan.testPod.namespace === write.object.namespace;
    return isListed ? undefined : "has no test pod in that namespace";
  }
  if (plan.stages) {
    const isDue = plan.stages.some(({ name, unchanged }) => !unchanged && stagesByMethod[write.method]?.includes(name));
    return isDue ? undefined : "has no stage for it";
  }
  if ("node" in write) return whyNodeUnlisted(write, plan);
  if (write.object.kind === "Job" && isListedJob(write.method, write.object, plan)) return undefined;

  const actions = write.method === "DeleteObject" ? ["delete"] : ["create", "change", "may-change", "overwrite"];
  const isListed = plan.objects?.some((one) => actions.includes(one.action) && isSame(one, write.object));
  return isListed ? undefined : "doesn't list that";
}

/** Checks for the name of the Lease by which the controller managers or the schedulers elect their leader. */
export function isLeaderLease({ namespace, name }: Omit<WrittenObject, "kind">): boolean {
  return namespace === "kube-system" && ["kube-controller-manager", "kube-scheduler"].includes(name);
}

function belongsToTestPod({ kind, name }: WrittenObject): boolean {
  return ["Pod", "Job"].includes(kind) && name.startsWith(testPodPrefix);
}

/** Each copy of a Job has a suffix. Before a hook starts, the copies that an earlier run has left are deleted. */
function isListedJob(method: string, { namespace, name }: WrittenObject, { kubernetesJobs = [] }: ShownPlan): boolean {
  if (method === "DeleteObject") return kubernetesJobs.length > 0;
  return kubernetesJobs.some((job) => job.namespace === namespace && job.name === name.replace(/-\w+$/, ""));
}

/** A manifest can leave out the default namespace, or set one on a cluster-scoped object. */
function isSame({ kind, name, namespace = "default" }: WrittenObject, written: WrittenObject): boolean {
  return kind === written.kind && name === written.name && (!written.namespace || namespace === written.namespace);
}

function whyNodeUnlisted(write: NodeWrite, plan: ShownPlan): string | undefined {
  const { method, image, partitions = [], pod } = write;
  const node = plan.nodes.find(({ name }) => name === write.node);
  if (node === undefined) return "doesn't have the node";

  // An operation also removes the cordon that an earlier one has left.
  if (method === "Uncordon") return undefined;
  if (node.state === "unchanged") return "leaves the node unchanged";

  const namesAlarm = plan.findings?.some(({ code }) => code === "etcd_alarm");
  if (method === "EtcdAlarmDisarm") return namesAlarm ? undefined : "doesn't name an alarm";

  const [command = ""] = plan.command.split(" ");
  if (!methodsByCommand[command]?.includes(method)) return "has no such step";
  if (node.disruptive === false && disruptions.includes(method)) return "keeps the node in service";

  const version = /:(v\d+\.\d+\.\d+)/.exec(image ?? "")?.[1];
  const unnamed = [version ?? [], partitions].flat().find((word) => node.summary?.includes(word) === false);
  if (unnamed !== undefined) return `doesn't name ${unnamed}`;

  if (pod === undefined || plan.findings === undefined) return undefined;
  if (namesPod(plan, "drain_skipped", pod.title)) return `leaves ${pod.title} on the node`;
  if (method === "DeletePod" && !namesPod(plan, "drain_deletes_pods", pod.title)) return `doesn't delete ${pod.title}`;
  return pod.isLost && !namesPod(plan, "drain_loses_data", pod.title) ? `doesn't name ${pod.title}` : undefined;
}

export function namesPod({ findings = [] }: ShownPlan, code: string, title: string): boolean {
  const evidence = findings.filter((finding) => finding.code === code).flatMap((finding) => finding.evidence);
  return evidence.some((line) => line.split(/,? /).includes(title));
}

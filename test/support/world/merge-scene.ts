/** The on-merge journey and the engine on an in-memory world, with a default branch and its pull requests. */

import { findUncompared } from "../../../src/action/plan-phase/add-receipt.ts";
import type { Identity } from "../../../src/chatops/permission.ts";
import type { Cluster } from "../../../src/desired/cluster/cluster.ts";
import { hasConfigs } from "../../../src/desired/cluster/require-configs.ts";
import type { SecretStore } from "../../../src/desired/secrets/secret-store.ts";
import type { ApprovedSync } from "../../../src/operations/on-merge/decide-sync.ts";
import type { MergeNotice } from "../../../src/operations/on-merge/merge-notice.ts";
import type {
  MergeHistory,
  MergeOutcome,
  OnMergeContext,
  ReadReport,
} from "../../../src/operations/on-merge/merge-ports.ts";
import { checkedSha, type Recipient } from "../../../src/operations/on-merge/merge-ports.ts";
import { concludeSync, followMerges, syncPorts } from "../../../src/operations/on-merge/on-merge.ts";
import {
  bindToDesiredState,
  formatReceipt,
  jobsId,
  listShown,
  openSigner,
} from "../../../src/operations/on-merge/signatures.ts";
import {
  type ApprovedPlan,
  continueOperation,
  type OperatePorts,
  type OperationSpec,
  operate,
  prepareOperation,
} from "../../../src/operations/operate.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import { serializeApprovalSettings } from "../../../src/operations/state/approval.ts";
import type { Push } from "../../../src/operations/state/merge-schema.ts";
import { writeIds } from "../../../src/operations/state/object-change.ts";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { noticeRequiresAction } from "../../../src/report/operation/render-merge-notice.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { memoryFiles } from "../memory-files.ts";
import { variablesFile, variablesWith } from "../terraform-versions.ts";
import { portsOf, readCluster, type SceneOptions } from "./operate-scene.ts";
import { requirePlan } from "./require-plan.ts";
import { firstVersions, versionedConfig } from "./sync-configs.ts";
import { type Process, World } from "./world.ts";

export interface Values {
  readonly talos?: string;
  readonly kubernetes?: string;
  /** Changes without a reboot. */
  readonly sysctl?: number;
  readonly documents?: string;
  /** A list that changes without a reboot. */
  readonly names?: readonly string[];
  readonly breaksApi?: boolean;
  /** More files of the repository, by path. */
  readonly files?: Readonly<Record<string, string>>;
}

/** What GitHub shows of a push or a merge. */
export interface Shown {
  /** Its check runs for the sync. */
  checks: readonly { readonly outcome: MergeOutcome; readonly at: number }[];
  /** The latest of them that is final. */
  outcome?: MergeOutcome;
  notice?: MergeNotice;
  /** What its newest check says. */
  latest?: { readonly state: string; readonly at: number };
  merge?: Push;
}

export interface Pull extends Shown {
  readonly number: number;
  readonly change: Values;
  /** The config at its head. */
  readonly config: string;
  /** The summaries of its plans' check runs. */
  plans: readonly string[];
  reviews?: readonly { readonly by: Identity; readonly at: number }[];
  /** Default: carol. */
  pusher?: string;
}

function configOf({ sysctl = 1, names, breaksApi, ...versions }: Values): string {
  const machine = `  token: abcdef.0123456789abcdef\n  sysctls:\n    vm.max_map_count: "${sysctl}"\n`;
  const config = versionedConfig({ ...versions, machine: names ? `${machine}  certSANs: [${names}]\n` : machine });
  return breaksApi ? config.replace("  apiServer:\n", "$&    extraArgs: { no-such-flag: x }\n") : config;
}

const personOf = (login: string): Identity => ({ login, id: Buffer.from(login).readUIntBE(0, 3) });

const setupPush: Push = { id: 1, sha: "0".repeat(40), by: personOf("alice"), at: 1 };

const { signal } = new AbortController();
const never = new Promise<never>(() => undefined);

/** For a rule that doesn't depend on the nodes. Each further node makes a test slower. */
export const oneNode: SceneOptions = { nodes: [{ name: "m1", role: "controlplane" }] };

/** @param options with `versions`, a commit has its versions in Terraform, and no config */
export async function mergeScene({ settings = "", versions, ...options }: SceneOptions = {}): Promise<MergeScene> {
  const world = new World({ ...options, config: configOf({}) });
  const scene = new MergeScene(
    world,
    await readCluster(world, { settings: `${settings}    onMerge: sync\n`, versions }),
  );
  // As after `setup`: a first run has found the nodes equal to Git.
  await followMerges(scene.contextOf(world.process("first run")));
  return scene;
}

export class MergeScene {
  readonly world: World;
  cluster: Cluster;
  readonly pulls: Pull[] = [];
  /** The direct pushes. */
  readonly pushes: Shown[] = [];
  readonly permitted = new Set(["alice"]);
  /** The required reviewers of the environment. */
  readonly reviewers = { logins: ["alice"], preventsSelfReview: false };
  stores: readonly SecretStore[] = [];
  /** Reports on the clusters under `after`. */
  readReport: ReadReport = async () => undefined;
  /** The default branch. A commit's SHA is its position. */
  readonly #commits: Values[] = [{}];
  /** The pull request of each `comment` with a change. */
  readonly trialNumber = 99;
  #runs = 0;

  constructor(world: World, cluster: Cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  get head(): string {
    return String(this.#commits.length - 1).padStart(40, "0");
  }

  configAt(sha: string): string {
    return configOf(this.#commits[Number(sha)] ?? {});
  }

  #filesOf(values: Values = {}): Readonly<Record<string, string>> {
    if (hasConfigs(this.cluster)) return { ...values.files, "talos/base.yaml": configOf(values) };
    return { ...values.files, [variablesFile]: variablesWith({ ...firstVersions, ...values }) };
  }

  /** Pushes to the default branch. Without a change, it is a commit to other files, which GitHub's history leaves out. */
  push(change: Values, login = "alice"): Shown {
    const shown = { checks: [], merge: this.#move({ ...this.#commits.at(-1), ...change }, login) };
    if (Object.keys(change).length > 0) this.pushes.push(shown);
    return shown;
  }

  /** Replaces the last commit. */
  forcePush(change: Values, login = "alice"): Shown {
    const shown = { checks: [], merge: this.#move({ ...this.#commits.at(-2), ...change }, login) };
    this.pushes.push(shown);
    return shown;
  }

  /** Moves the default branch back to the commit of an earlier push, which keeps its check runs. */
  resetTo({ merge, checks }: Shown): Shown {
    const shown = { checks, merge: this.#move(this.#commits[Number(merge?.sha)] ?? {}, "alice") };
    this.pushes.push(shown);
    return shown;
  }

  /** Changes the configs through a file that the cluster doesn't watch. */
  pushUnseen(change: Values): void {
    this.#move({ ...this.#commits.at(-1), ...change }, "mallory");
  }

  #move(values: Values, login: string): Push {
    const before = this.head;
    const id = this.#commits.push(values);
    return { id, before, sha: this.head, by: personOf(login), at: this.world.time.now() };
  }

  /** Opens a pull request and posts its plan. */
  async open(change: Values): Promise<Pull> {
    const { cluster, world, head: base } = this;
    const pull: Pull = {
      number: this.pulls.length + 1,
      change,
      plans: [],
      checks: [],
      config: configOf({ ...this.#commits.at(-1), ...change }),
    };
    this.pulls.push(pull);
    const { access } = portsOf(world, this.process(), { stores: this.stores });
    const request = {
      cluster,
      files: memoryFiles(this.#filesOf({ ...this.#commits.at(-1), ...change })),
      selectors: ["all"],
      command: "diff all",
      defaultBranch: this.contextOf(this.process()).history.filesAt(base),
      marksPending: true,
    };
    const diff = await planChanges(request, { openAccess: async () => access }, { signal });
    const { configs } = diff;
    const sync = {
      ...request,
      command: recordedCommand({ command: "sync" }),
      commandText: "sync",
      requester: "",
      diff,
    };
    const { objects } = await prepareOperation(sync, portsOf(world, this.process(), { stores: this.stores }), {
      signal,
    });
    // The short configs of this world aren't valid for Talos.
    const isComplete = findUncompared(diff.safe).every(({ kind }) => kind === "changed");
    const signer = isComplete && openSigner(configs);
    const subject = { cluster: cluster.name, pullRequest: pull.number, headSha: String(pull.number) };
    const receipt = {
      at: world.time.now(),
      ids: [...(signer ? [...listShown(configs, signer), jobsId(cluster.jobs, signer)] : []), ...writeIds(objects)],
    };
    pull.plans = signer ? [formatReceipt(receipt, subject, signer)] : [];
    return pull;
  }

  review(pull: Pull, login: string): void {
    pull.reviews = [...(pull.reviews ?? []), { by: personOf(login), at: this.world.time.now() }];
  }

  merge(pull: Pull, login = "alice", { isAutoMerge = false } = {}): Pull {
    const { number } = pull;
    const push = this.#move({ ...this.#commits.at(-1), ...pull.change }, login);
    pull.merge = { ...push, pull: { number, headSha: String(number), headRef: "change", isAutoMerge } };
    return pull;
  }

  /** Changes a node's config by hand. */
  drift(name: string): void {
    const node = this.world.at(name);
    node.config = Buffer.from(
      Buffer.from(node.config)
        .toString()
        .replace(/count: \S+/, 'count: "999"'),
    );
  }

  /** Aborts from a terminal, which doesn't tell GitHub. */
  async abort(): Promise<void> {
    await portsOf(this.world, this.process(), { stores: this.stores }).write.lock.requestAbort("bob", { signal });
  }

  /** Executes a command that nobody has approved: with this change on top of the default branch, or else without one. */
  async command(commandText: string, change?: Values) {
    return this.#operate(this.#specOf(commandText, change), {});
  }

  /** Plans a comment on GitHub that gets no review. */
  async plan(commandText: string) {
    const context = this.contextOf(this.process());
    return prepareOperation(this.#specOf(commandText), context.ports, context);
  }

  /** Executes a comment on GitHub whose plan a person has approved. With a change, it is on an open pull request. */
  async comment(commandText: string, change?: Values) {
    const context = this.contextOf(this.process());
    const spec = this.#specOf(commandText, change);
    const { digest } = await prepareOperation(spec, context.ports, context);

    const people = { requester: personOf("alice"), approvedBy: [], pullRequest: change && this.trialNumber };
    const approval = {
      kind: "command",
      at: this.world.time.now(),
      approvalSettings: serializeApprovalSettings(this.cluster),
      ...people,
    } as const;
    const approvalFor: OperatePorts["approvalFor"] = ({ configs }) =>
      spec.command.name === "sync" ? bindToDesiredState(approval, configs) : approval;
    return this.#operate(spec, { approvalFor }, { digest: digest.value });
  }

  #specOf(commandText: string, change?: Values): OperationSpec {
    const head = this.contextOf(this.process()).history.filesAt(this.head);
    const proposed = change && memoryFiles(this.#filesOf({ ...this.#commits.at(-1), ...change }), "f".repeat(40));
    const command = recordedCommand({ command: commandText });
    const files = { files: proposed ?? head, defaultBranch: proposed && head };
    return { cluster: this.cluster, requester: "alice", command, commandText, ...files };
  }

  async #operate(spec: OperationSpec, more: Partial<OperatePorts>, approval?: ApprovedPlan) {
    const ports = { ...portsOf(this.world, this.process(), { stores: this.stores }), ...more };
    const result = operate(spec, ports, approval, { signal, stop: signal });
    await this.world.time.pass(result);
    return (await result).progress.state;
  }

  /** Loses all outcomes, as GitHub does with old check runs. */
  expireChecks(): void {
    for (const shown of [...this.pulls, ...this.pushes])
      Object.assign(shown, { checks: [], outcome: undefined, latest: undefined });
  }

  process(kill?: Parameters<World["process"]>[1]): Process {
    return Object.assign(this.world.process(`run-${++this.#runs}`, kill), { shortestSleepMs: 15_000 });
  }

  /** Runs the workflow until it ends or is killed. */
  async run(process = this.process()): Promise<void> {
    await this.world.time.pass(this.start(process), () => process.dead);
  }

  /** The workflow run, and those that it starts. */
  async start(process: Process, context = this.contextOf(process)): Promise<void> {
    const decision = await followMerges(context);
    if (decision.kind !== "execute") return;
    const end = await this.execute(decision.sync, process).catch((reason: unknown) => {
      if (reason instanceof UserError) return { state: "refused", reason, nodes: [] } as const;
      throw reason;
    });
    if (await concludeSync(decision.sync, end, context)) await this.start(process);
  }

  async execute(sync: ApprovedSync, process: Process) {
    const context = this.contextOf(process);
    const { cluster, history } = context;
    const ports = requirePlan(
      { ...portsOf(this.world, process, { stores: this.stores }), ...syncPorts(sync, context) },
      this.world,
      process,
    );
    const options = { signal, stop: signal };
    const spec = {
      cluster,
      requester: "alice",
      files: history.filesAt(sync.sha),
      command: recordedCommand(sync),
      commandText: sync.command,
    };
    const { progress } = await (sync.resumes
      ? continueOperation({ ...spec, id: sync.resumes, openFiles: async (sha) => history.filesAt(sha) }, ports, options)
      : operate(spec, ports, sync, options));
    return progress;
  }

  contextOf(process: Process): OnMergeContext {
    const ports = portsOf(this.world, process, { stores: this.stores });
    return {
      cluster: this.cluster,
      sha: this.head,
      history: this.#historyOf(process),
      ports,
      lock: ports.write.lock,
      readReport: this.readReport,
      signal,
    };
  }

  #historyOf(process: Process): MergeHistory {
    const { pulls } = this;
    const all = () => [...pulls, ...this.pushes];
    const find = ({ id, pull }: Recipient) =>
      pull ? pulls[pull.number - 1] : all().find(({ merge }) => merge?.id === id);
    const write = async (recipient: Recipient, change: Partial<Shown>) => {
      process.dead ||= ++process.writes === process.killAt;
      return process.dead ? never : void Object.assign(find(recipient) ?? {}, change);
    };
    async function* list(head: string) {
      const merges = [setupPush, ...all().flatMap(({ merge }) => merge ?? [])];
      yield* merges.filter(({ sha }) => sha <= head).sort((a, b) => b.sha.localeCompare(a.sha));
    }
    return {
      list,
      showOutcome: (push, outcome) => {
        const checks = [...(find(push)?.checks ?? []), { outcome, at: this.world.time.now() }];
        const latest = { state: outcome, at: this.world.time.now() };
        return write(push, outcome === "waiting" || outcome === "outage" ? { checks } : { checks, outcome, latest });
      },
      listOutcomes: async (sha) => all().find(({ merge }) => merge && checkedSha(merge) === sha)?.checks ?? [],
      listPlans: async ({ number }) => pulls[number - 1]?.plans ?? [],
      listReviews: async ({ number }) => pulls[number - 1]?.reviews ?? [],
      listPushers: async ({ number }) => [personOf(pulls[number - 1]?.pusher ?? "carol")],
      readReviewers: async () => ({
        preventsSelfReview: this.reviewers.preventsSelfReview,
        includes: async ({ login }) => this.reviewers.logins.includes(login),
      }),
      readShown: async (push) => find(push)?.latest,
      readSources: async () => undefined,
      readHead: async () => this.head,
      filesAt: (sha) => memoryFiles(this.#filesOf(this.#commits[Number(sha)]), sha),
      mayRun: async ({ login }) => this.permitted.has(login),
      notify: (recipient, notice) => {
        const isRemark = ["blocked", "waiting", "held"].includes(notice.kind);
        const latest = { state: noticeRequiresAction(notice) ? "blocked" : "delayed", at: this.world.time.now() };
        return write(recipient, isRemark ? { notice, latest } : { notice });
      },
    };
  }
}

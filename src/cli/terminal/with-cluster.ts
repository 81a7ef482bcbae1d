/** Opens the repository and the cluster for a command that changes something. */

import { randomUUID } from "node:crypto";
import { hostname, userInfo } from "node:os";
import { dirname, resolve } from "node:path";
import { realClock } from "../../adapters/clock/real-clock.ts";
import { findRunnerPlace } from "../../adapters/workspace/find-runner-place.ts";
import { readHead } from "../../adapters/workspace/git.ts";
import { checkNodes } from "../../desired/cluster/check-nodes.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { OperationTraits } from "../../health/intent.ts";
import { openCluster } from "../../open-cluster.ts";
import type { OperatePorts } from "../../operations/operate.ts";
import type { LockHolder } from "../../operations/ports/cluster-lock.ts";
import type { Announcer } from "../../report/announce/announcer.ts";
import { logRetries, withDeadline } from "../../report/operation/describe-wait.ts";
import { UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import type { CommandCall, ExitCode } from "./command.ts";
import { confirmBranch } from "./confirm-branch.ts";
import { clusterOptions, openRepository, type Repository, readCluster } from "./open-repository.ts";
import { progressLine } from "./output.ts";
import { commandError, type ParsedCliCommand } from "./read-command.ts";

export interface ClusterSession {
  readonly cluster: Cluster;
  readonly repository: Repository;
  readonly hasUncommittedChanges: boolean;
  readonly ports: Omit<OperatePorts, "onOperation">;
  readonly announcer: Announcer;
}

/** Opens the command's cluster with write access, calls `work`, and closes the connections. */
export async function withCluster(
  call: CommandCall,
  parsed: ParsedCliCommand,
  work: (session: ClusterSession) => Promise<ExitCode>,
  traits?: Pick<OperationTraits, "runsHelmfile">,
): Promise<ExitCode> {
  const { repository, hasUncommittedChanges } = await atCommit(await openRepository(call));
  const selectors = parsed.selectors.map(({ selector }) => selector);
  const cluster = await readCluster(call, repository, selectors);

  const unknownNodeProblem = checkNodes(parsed, [cluster]);
  if (unknownNodeProblem !== undefined) throw commandError(call, parsed.line, unknownNodeProblem);
  // Confirm before opening the cluster, which uses the branch's secret stores and snapshot settings.
  const confirmed = await confirmBranch(call, repository, cluster, traits);

  const options = clusterOptions(call, confirmed);
  const { read, write, factory, audit, notifier, close } = await openCluster(
    parsed.command.name === "etcd snapshot" ? withSnapshotFolder(cluster, call) : cluster,
    repository.files,
    options,
  );
  const ports: ClusterSession["ports"] = {
    access: read,
    write,
    factory,
    onProgress: progressLine(call.output),
    holder: holderOf(call),
    runner: findRunnerPlace(call.environment),
    clock: realClock,
    onQueued: ({ name }, deadline) =>
      call.output.say(
        `${withDeadline(`Waiting for the cluster lock, held by ${name}`, deadline)}. Press Ctrl-C to cancel.`,
      ),
    onRetry: logRetries(call.output.say),
  };

  const announcer: Announcer = {
    cluster,
    audit,
    notifier,
    requester: requesterOf(call),
    approvedBy: [],
    reader: call.output.reader,
    warn: (message) => call.output.say(`warning: ${logText(message)}`),
  };

  return work({ cluster, repository, hasUncommittedChanges, ports, announcer }).finally(close);
}

/** Labels the working tree's files with the HEAD commit as their revision, unless there are uncommitted changes. */
async function atCommit({ root, files }: Repository) {
  const head = await readHead(root);
  const revision = head === undefined || head.isChanged ? files.revision : head.commit;
  return {
    repository: { root, files: { ...files, revision } },
    hasUncommittedChanges: head?.isChanged ?? false,
  };
}

/** Replaces the snapshot destination with `--output`. Retention is disabled, so nothing in that folder is deleted. */
function withSnapshotFolder(cluster: Cluster, { options, directory }: CommandCall): Cluster {
  const output = options.text("output");
  if (output === undefined) return cluster;

  // `talosctl etcd snapshot` takes a file name, but our file names are signed and can't be chosen. See Talos v1.13.9,
  // cmd/talosctl/cmd/talos/etcd.go.
  if (/\.(db|snapshot|age)$/.test(output)) {
    throw new UserError(`Cannot save the snapshot as ${output}: --output takes a folder`, {
      code: "input_invalid",
      hint: `Use --output ${dirname(output)}. The file is named after the cluster and the time.`,
    });
  }

  const { recipients, beforeControlPlanes } = cluster.snapshots;
  return { ...cluster, snapshots: { recipients, beforeControlPlanes, directory: resolve(directory, output) } };
}

/** Identifies the user who runs the CLI, such as `jane@laptop`. */
export function requesterOf({ environment }: Pick<CommandCall, "environment">): string {
  return `${userName(environment)}@${hostname()}`;
}

/** Reads the login name. `userInfo()` throws for a user id without a name, which is common in containers. */
function userName(environment: CommandCall["environment"]): string {
  try {
    return userInfo().username;
  } catch {
    return environment["USER"] ?? "unknown";
  }
}

/** A random ID for this process. Host name and PID aren't unique: two containers can both be `localhost-1`. */
const processId = randomUUID().slice(0, 8);

/** Identifies this process as a holder of the cluster lock. */
export function holderOf(call: Pick<CommandCall, "environment">): LockHolder {
  return { name: requesterOf(call), identity: `${hostname()}-${process.pid}-${processId}` };
}

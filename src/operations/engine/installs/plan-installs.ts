/** Plans the first config for machines in maintenance mode: which machine gets it, and which disk it overwrites. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import type { DesiredNode } from "../../../desired/config/desired-node.ts";
import { type Desired, desireNodes, resolveDesired } from "../../../desired/layouts/desire-nodes.ts";
import { canonicalText } from "../../../diff/compare-trees.ts";
import type { Redactor } from "../../../diff/redaction/create-redactor.ts";
import type { BareMachine, MachineReading } from "../../../health/bare-machine.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { gateImages } from "../../../health/gates/gate-images.ts";
import { desiredTarget } from "../../../health/intent.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import type { Revision } from "../../../plan/open-revision.ts";
import { UserError } from "../../../shared/errors.ts";
import { parseBoolean } from "../../../talos/fields/parse-scalar.ts";
import { revealTextAt, scalarAt } from "../../../talos/tree/config-node.ts";
import {
  encodeMachineConfig,
  findUnattendedInstall,
  type MachineConfig,
  rootDocument,
} from "../../../talos/tree/machine-config.ts";
import { checkTargetVersion } from "../../../talos/validation/check-supported.ts";
import { type Install, identityOf } from "../../steps/send-first-config.ts";
import { gateFirstConfig } from "../gates/gate-configs.ts";
import { refuseUnsupported } from "../gates/gate-older-talos.ts";
import { unplannable } from "../gates/gate-plan.ts";
import { gateTrustdOfNew } from "../gates/gate-trustd.ts";
import type { ReadAccess } from "../planning/operation-spec.ts";
import { gateBootedVersion } from "./gate-booted-version.ts";
import { describeInstall, gateDisks } from "./gate-disks.ts";
import { gateHostnames } from "./gate-hostnames.ts";
import { gateReplacedKeys } from "./gate-replaced-keys.ts";
import { matchInstallDisks } from "./match-install-disks.ts";

export interface InstallPlan {
  readonly installs: readonly Install[];
  /** The machines' first configs, with their secrets. */
  readonly desired: readonly Desired[];
  readonly findings: readonly GateFinding[];
  /** An error for each node that is neither readable nor in maintenance mode. It may be installing right now. */
  readonly missing: readonly GateFinding[];
  /** The digest parts for the installs, without their `pending/` prefix. */
  readonly pending: Readonly<Record<string, string>>;
}

type MachinePlan = Pick<InstallPlan, "installs" | "findings" | "pending">;

export interface InstallSource {
  readonly revision: Revision;
  readonly access: ReadAccess;
  readonly redactor: Redactor;
  readonly observation: ClusterObservation;
}

/**
 * Plans an install for each node whose machine is in maintenance mode.
 *
 * Skips the nodes that already accept the cluster's credentials.
 */
export async function planInstalls(observed: readonly ObservedNode[], source: InstallSource): Promise<InstallPlan> {
  const { access } = source;
  const { cluster, context } = source.revision;
  const unread = observed.filter(({ reading }) => reading.kind !== "read");
  const inspected = await Promise.all(
    unread.map(async (candidate) => ({ ...candidate, found: await access.machines.inspect(candidate.node, context) })),
  );
  const inMaintenance = inspected.flatMap(({ node, found }) =>
    found.kind === "maintenance" ? [{ node, machine: found.machine }] : [],
  );

  const nodesToInstall = inMaintenance.map(({ node }) => node);
  const built = await desireNodes(cluster, nodesToInstall, context);
  const desiredResults = await resolveDesired(built, access.stores, context.signal);
  const plans = await Promise.all(
    inMaintenance.map(async ({ node, machine }, index): Promise<MachinePlan> => {
      const result = desiredResults[index];
      if (result?.kind !== "built") return refuseInstall(node, result?.error);
      return planInstall(result.desired, machine, source).catch((error: unknown) => refuseInstall(node, error));
    }),
  );

  const configs = desiredResults.flatMap((result) => (result.kind === "built" ? [result.desired] : []));
  const installs = plans.flatMap((plan) => plan.installs);
  // A machine outside maintenance mode may have been installed long ago, with any version.
  const versions = new Map(
    inMaintenance.map(({ node, machine }) => [node.name, versionAfterInstall(node, machine, configs)]),
  );
  return {
    installs,
    desired: desiredResults,
    findings: [
      ...[...versions].flatMap(([name, version]) =>
        checkTargetVersion(name, version).map((note) => refuseUnsupported(name, note)),
      ),
      ...plans.flatMap((plan) => plan.findings),
      ...gateHostnames(configs, source.observation),
      ...gateFingerprints(installs),
      ...configs.flatMap(gateFirstConfig),
      ...configs.flatMap((one) => gateTrustdOfNew(one, source.observation, versions)),
      ...(await gateReplacedKeys(configs, source)),
    ],
    missing: inspected.flatMap((candidate) => gateMissing(candidate, candidate.found)),
    pending: Object.assign({}, ...plans.map(({ pending }) => pending)),
  };
}

/** Returns the Talos version that a machine will run when it joins. */
function versionAfterInstall({ name }: Node, machine: BareMachine, configs: readonly DesiredNode[]) {
  const desired = configs.find(({ node }) => node.name === name);
  if (keepsBootedVersion(machine, desired?.config)) return machine.version;
  return desired && desiredTarget(desired).version;
}

/**
 * Checks whether a machine still runs its current Talos after it gets its first config.
 *
 * Talos skips the install if it is already installed. An `UnattendedInstallConfig` can disable the reboot after the
 * install, and installs the booted version if it has no image.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go, and Talos v1.14.0-rc.1,
 * internal/app/machined/pkg/controllers/runtime/unattended_install.go.
 */
function keepsBootedVersion({ systemDisk }: BareMachine, config: MachineConfig | undefined): boolean {
  if (systemDisk !== undefined) return true;

  const unattended = config && findUnattendedInstall(config);
  if (unattended === undefined) return false;

  const skipsReboot = parseBoolean(revealTextAt(unattended, "reboot") ?? "") === false;
  return skipsReboot || !revealTextAt(unattended, "installer.image");
}

function refuseInstall({ name }: Node, error: unknown): MachinePlan {
  if (!(error instanceof UserError)) throw error;
  return { installs: [], findings: [unplannable(name, error)], pending: {} };
}

/** Chooses the machine's disk and runs its gates. If the disk is unknown, it returns only findings. */
async function planInstall(
  desired: DesiredNode,
  machine: BareMachine,
  { access, redactor, revision }: InstallSource,
): Promise<MachinePlan> {
  const { node, config } = desired;
  const target = desiredTarget(desired);

  redactor.addSource(config, "trusted");
  redactor.learn(config);
  const serials = machine.disks.map(({ spec }) => spec.serial);
  for (const token of [machine.fingerprint, target.schematicId, ...serials]) {
    if (token) redactor.allow(token);
  }

  requireRole(desired);
  const needsInstall = machine.systemDisk === undefined && !machine.isContainer;
  const matches = needsInstall
    ? matchInstallDisks(config, machine.disks)
    : machine.disks.filter(({ spec }) => spec.dev_path === machine.systemDisk);
  const [disk] = matches;

  const findings: GateFinding[] = [];
  if (!machine.isContainer) findings.push(...gateDisks(node, config, machine, matches));
  const tooOld = await gateBootedVersion(desired, machine);
  findings.push(...(tooOld.length > 0 ? tooOld : gateKeptVersion(desired, machine, target.version)));
  if (needsInstall) {
    const imageFindings = await gateImages({ nodes: [{ node, target }] }, access.registry, revision.context);
    findings.push(...imageFindings);
  }
  const isDiskKnown = disk?.volumes !== undefined;
  if (!isDiskKnown && !machine.isContainer) return { installs: [], findings, pending: {} };

  const bytes = Buffer.from(encodeMachineConfig(config, { secrets: "reveal" }));
  return {
    installs: [{ node, config: bytes, machine, disk, ...describeInstall(node, disk, needsInstall) }],
    findings,
    pending: {
      [`machine/${node.name}`]: identityOf(machine),
      [`desired/${node.name}`]: config.documents.map(({ root }) => canonicalText(root, "names")).join("\n"),
    },
  };
}

/**
 * Throws unless `machine.type` is the node's role.
 *
 * Permissions and gates depend on the role. A machine of the type `init` would start its own etcd cluster.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/etcd.go.
 */
function requireRole({ node, config }: DesiredNode): void {
  if (scalarAt(rootDocument(config)?.root, "machine.type")?.text === node.role) return;
  throw new UserError(`The config of ${node.name} doesn't match its role`, {
    code: "config_invalid",
    hint: `Set machine.type to ${node.role}.`,
  });
}

/** Warns if the machine keeps a Talos version that may differ from the desired version. */
function gateKeptVersion(
  { node: { name }, config }: DesiredNode,
  machine: BareMachine,
  desired: string | undefined,
): readonly GateFinding[] {
  const { version } = machine;
  if (!keepsBootedVersion(machine, config) || desired === undefined || version === desired) return [];

  const message =
    version === undefined
      ? `${name} keeps its installed Talos, which may not be the repository's ${desired}`
      : `${name} keeps Talos ${version}, but the repository has ${desired}`;
  const hint = `Run \`sync ${name}\` after the node joins.`;
  return [{ code: "version_kept", severity: "warning", message, evidence: [], hint, node: name }];
}

/** Asks the approver to compare the fingerprints, and refuses two nodes with the same one. */
function gateFingerprints(installs: readonly Install[]): readonly GateFinding[] {
  if (installs.length === 0) return [];

  const evidence = installs.map(({ node, machine }) => `${node.name} at ${machine.endpoint}: ${machine.fingerprint}`);
  const fingerprints = new Set(installs.map(({ machine }) => machine.fingerprint));
  if (fingerprints.size < installs.length) {
    const hint = "Correct their addresses, or `maintenanceAddresses` in the settings.";
    return [{ code: "node_identity", severity: "error", message: "Two nodes are the same machine", evidence, hint }];
  }

  const message = "A machine in maintenance mode can't be authenticated, and its config contains the cluster's secrets";
  const hint = "Check the address, and compare the fingerprint with the one on the machine's console.";
  return [{ code: "machine_unverified", severity: "warning", message, evidence, hint }];
}

function gateMissing({ node: { name }, reading }: ObservedNode, found: MachineReading): readonly GateFinding[] {
  if (found.kind === "maintenance") return [];

  const finding = { code: "machine_not_found", severity: "error", node: name } as const;
  if (found.kind === "unreachable") {
    const hint =
      "Boot the machine from the Talos ISO. If its console shows another address, add that to `maintenanceAddresses` in the settings.";
    return [{ ...finding, message: `Cannot reach the machine for ${name}`, evidence: [found.message], hint }];
  }

  const evidence = reading.kind === "problem" ? [reading.problem.message] : [];
  const hint =
    "Wait if it is booting. Otherwise check the address and the talosconfig: it may belong to another cluster.";
  return [{ ...finding, message: `The machine for ${name} has a config, but can't be read`, evidence, hint }];
}

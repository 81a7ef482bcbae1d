import type { OperationCommandOf } from "../../chatops/command.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { requireConfigs } from "../../desired/cluster/require-configs.ts";
import { changesOnlyInstaller } from "../../diff/changes-only-installer.ts";
import { compareImages } from "../../diff/compare-images.ts";
import { expectEffects } from "../../diff/effects.ts";
import { restartsEtcd } from "../../diff/forecast-etcd-restart.ts";
import { forecastRestarts } from "../../diff/forecast-restarts.ts";
import { changesNetwork } from "../../diff/network-changes.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import { toDrainPolicy } from "../../health/drained-pods.ts";
import { gateKubernetesChange } from "../../health/gates/gate-kubernetes.ts";
import { encodeMachineConfig } from "../../talos/tree/machine-config.ts";
import { gateConfigs } from "../engine/gates/gate-configs.ts";
import { type NodeInputs, planNodes } from "../engine/plan-nodes.ts";
import { type ComparedNode, leftUndoneNote } from "../engine/planning/bind-plan.ts";
import { cannotPlanUnreadableError } from "../engine/planning/choose-tasks.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { type ConfigChange, listChanges } from "../steps/verify-config.ts";
import { applyConfig } from "./apply-config.ts";
import { gateApplyMode, gateInactiveApply, gateTry } from "./gate-apply.ts";

const tryRevertSeconds = 60;

/** Applies the repository's config. It doesn't upgrade Talos. */
export const applyOperation: OperationDefinition<OperationCommandOf<"apply">> = {
  traits: { lock: "optional", deploysRepository: true, appliesConfig: true, setsParts: ["kubernetes", "config"] },
  usesDiff: () => true,
  limitDiff: withoutUpgrade,
  // Try mode waits deliberately, and staged mode activates nothing, so their durations aren't typical.
  isTimed: ({ mode }) => mode !== "try" && mode !== "staged",

  async plan(spec, inputs, ports, abortable) {
    const { command, cluster } = spec;
    const { bound, observation } = inputs;
    requireConfigs(cluster);

    return planNodes(spec, inputs, ports, abortable, {
      planNode: (node, nodeInputs) =>
        applyConfig(node, configChange(node, nodeInputs), {
          // `powercycle` is mode auto with another kind of reboot, which `rebootMode` selects.
          mode: command.mode === "powercycle" ? "auto" : command.mode,
          rebootMode: nodeInputs.rebootMode,
          skipsDrain: toDrainPolicy(cluster.operations, command)?.skip,
          revertAfterSeconds: command.revertAfterSeconds ?? tryRevertSeconds,
        }),
      gateNode: command.mode === "try" ? gateTry : undefined,
      findings: [
        ...gateKubernetesChange(observation, bound.diffs, command),
        ...gateApplyMode(command.mode, bound.diffs),
        ...gateInactiveApply(bound.diffs),
        ...(await gateConfigs(bound, { upgrades: false })),
      ],
    });
  },
};

function configChange(node: Node, nodeInputs: NodeInputs): ConfigChange {
  const { diff, configs } = nodeInputs;
  if (configs?.desired?.config === undefined || configs.live === undefined) throw cannotPlanUnreadableError(node);

  const documents = diff?.kind === "changed" ? diff.documents : [];
  const awaitsImage = compareImages(configs.desired, configs.live).upgrade !== "none";
  return {
    config: Buffer.from(encodeMachineConfig(configs.desired.config, { secrets: "reveal" })),
    live: configs.live.config,
    unchanged: diff?.kind === "unchanged",
    unsaved: diff?.kind === "unchanged" && nodeInputs.facts?.stagedConfig === true,
    reboot: diff?.kind === "changed" ? diff.reboot : { kind: "none" as const },
    changes: listChanges(documents),
    isInert: changesOnlyInstaller(documents),
    restarts: forecastRestarts(documents, node.role),
    restartsEtcd: restartsEtcd(documents, { ...configs.live, role: node.role, desired: configs.desired.config }),
    effects: expectEffects(documents, { ...configs.live, role: node.role, awaitsImage }),
    changesNetwork: changesNetwork(documents),
    hasStagedConfig: nodeInputs.facts?.stagedConfig === true,
  };
}

const aboutUpgrade = ["version_path_refused", "version_skips_minor"];

/** Replaces the Talos upgrade in a node's diff with a note that `apply` doesn't upgrade. */
function withoutUpgrade(node: ComparedNode, redactor: Redactor): SafeNodeDiff {
  if (!node.image || node.image.upgrade === "none") return node;

  const message = "apply doesn't upgrade Talos, so the version or schematic will still differ from the repository";
  const kept = node.notes.filter(({ code }) => !aboutUpgrade.includes(code));
  const notes = [...kept, leftUndoneNote("image_not_installed", message, redactor)];
  return { ...node, image: { ...node.image, upgrade: "none" }, notes };
}

import type { OperationCommandOf } from "../../chatops/command.ts";
import { changesOnlyInstaller } from "../../diff/changes-only-installer.ts";
import { settingCode } from "../../diff/describe-forms.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import { createSchematicLookup } from "../../talos/schematic/create-schematic-lookup.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import { type ComparedNode, leftUndoneNote } from "../engine/planning/bind-plan.ts";
import { cannotPlanUnreadableError } from "../engine/planning/choose-tasks.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { keepRunning, upgradeNode } from "./upgrade-node.ts";
import { upgradeTarget } from "./upgrade-target.ts";

/** Upgrades Talos. It doesn't apply the config. */
export const upgradeOperation: OperationDefinition<OperationCommandOf<"upgrade">> = {
  traits: { lock: "optional", deploysRepository: true, setsParts: ["talos"], needsHealthyMember: () => true },
  usesDiff: ({ version, image }) => version === undefined && image === undefined,
  limitDiff: withoutConfig,
  isTimed: () => true,

  plan(spec, inputs, ports, abortable) {
    const lookUp = createSchematicLookup(ports.factory, abortable);
    return planNodes(spec, inputs, ports, abortable, {
      async planNode(node, { facts, configs, rebootMode }) {
        if (facts === undefined) throw cannotPlanUnreadableError(node);

        const options = { ...spec.command, mode: rebootMode, facts };
        // `withImageForNode` sets no image if the node already runs Git's version, and its image isn't from a factory.
        if (configs?.desired?.versions?.talos && !configs.desired.image) return keepRunning(node, options);

        const target = upgradeTarget(node, spec.command, spec.cluster, facts, configs);
        return upgradeNode(node, await lookUp(target, facts.schematicId), options);
      },
      // Before Talos 1.13, a staged upgrade reboots a second time, without regard to the reboot mode.
      // See Talos v1.11.5, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
      ignoresRebootMode: spec.command.stage,
    });
  },
};

/** The notes that describe a config change. Those about its dangers are left to the gates. */
const aboutConfigChange = ["change_unknown", "fields_moved", "reboot_needed", settingCode];

/** Replaces the config changes in a node's diff with a note that `upgrade` doesn't apply them. */
function withoutConfig(node: ComparedNode, redactor: Redactor): SafeNodeDiff {
  if (node.kind !== "changed") return node;

  const { documents, reboot: _reboot, ...rest } = node;
  const notes = node.notes.filter(({ code }) => !aboutConfigChange.includes(code));
  // Without documents, only the Kubernetes version differs, which has a note of its own.
  if (documents.length === 0 || changesOnlyInstaller(documents)) return { ...rest, kind: "unchanged", notes };

  const message = "upgrade doesn't apply the config, so it will still differ from the repository";
  return {
    ...rest,
    kind: "unchanged",
    notes: [...notes, leftUndoneNote("config_not_applied", message, redactor)],
  };
}

import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareSync } from "./prepare-sync.ts";

/** Diff notes that `sync` hides because they assume a single upgrade step. Its gates check each step instead. */
const plannedBySync = ["kubernetes_change", "version_path_refused", "version_skips_minor"];

/** Updates Talos, the machine configs and Kubernetes to match the repository. */
export const syncOperation: OperationDefinition<OperationCommandOf<"sync">> = {
  traits: {
    lock: "optional",
    deploysRepository: true,
    appliesConfig: true,
    setsParts: ["talos", "kubernetes", "config"],
    hasDowntimeSetting: true,
    needsHealthyMember: ({ target }) => target !== undefined,
  },
  usesDiff: () => true,
  limitDiff: (node) => ({ ...node, notes: node.notes.filter(({ code }) => !plannedBySync.includes(code)) }),
  isTimed: () => true,
  plan: prepareSync,
};

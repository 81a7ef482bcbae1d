import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareSync } from "./prepare-sync.ts";

/** These notes assume a single step. The gates of `sync` check each of its steps instead. */
const plannedBySync = ["kubernetes_change", "version_path_refused", "version_skips_minor"];

/** Brings Talos, the configs and Kubernetes to what the repository says. */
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

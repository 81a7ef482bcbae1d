/** The labels, annotations and taints of the machine's Node. */
import { readNodeSettings } from "../../kubernetes/controllers/node-settings.ts";
import type { JsonObject } from "../../kubernetes/objects/json.ts";
import type { ControlledMachine } from "./controlled-machine.ts";
import type { Controller, ControllerContext, SlowFailure } from "./controller.ts";

/** Talos takes a refusal for a passing one at first. */
const forbiddenRetryMs = 10_000;

export const nodeControllers: readonly Controller[] = [
  specController("Label", (machine) => pairsOf(readNodeSettings(machine).labels)),
  specController("Annotation", (machine) => pairsOf(readNodeSettings(machine).annotations)),
  specController("Taint", (machine) => readNodeSettings(machine).taints.map((taint) => ({ value: "", ...taint }))),
  { name: "k8s.NodeApplyController", input: describeInput, run: applyNode },
];

function specController(noun: string, read: (machine: ControlledMachine) => readonly JsonObject[]): Controller {
  return {
    name: `k8s.Node${noun}SpecController`,
    run: ({ machine, replace }) => {
      const specs = read(machine).map((spec) => ({ id: String(spec["key"]), spec }));
      replace(`Node${noun}Specs.k8s.talos.dev`, specs);
    },
  };
}

function pairsOf(map: Readonly<Record<string, string>>): readonly JsonObject[] {
  return Object.entries(map).map(([key, value]) => ({ key, value }));
}

/** It doesn't watch the Node. But it runs after a boot, and whenever the machine's own API server goes away. */
function describeInput(machine: ControlledMachine): string {
  return JSON.stringify([readNodeSettings(machine), machine.stage === "running", machine.servesApi]);
}

function applyNode({ machine }: ControllerContext): string | SlowFailure | undefined {
  if (machine.stage !== "running") return undefined;

  const failure = machine.applyNode();
  if (failure === undefined) return undefined;
  if (failure.kind === "forbidden") {
    return { error: `2 error(s) occurred:\n\t${failure.message}\n\ttimeout`, afterMs: forbiddenRetryMs };
  }
  return `1 error(s) occurred:\n\terror getting node: ${failure.message}`;
}

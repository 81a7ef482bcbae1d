/** The stage `talos` sends the planned machines their configs, and waits until all nodes have booted. */
import { asWarning } from "../../health/gate.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import type { InstallPlan } from "../engine/installs/plan-installs.ts";
import { gateOldMachine } from "../join/gate-join.ts";
import { sendFirstConfig } from "../steps/send-first-config.ts";
import { awaitCluster, type Condition, describeNodes, whyMet } from "./await-cluster.ts";
import type { Stage, StageSource } from "./stage.ts";

/** Plans the stage `talos`. It is done when all nodes have booted with a config. */
export function planTalos(
  { cluster: { operations } }: StageSource,
  observation: ClusterObservation,
  { installs, findings, missing, pending }: Omit<InstallPlan, "desired">,
): Stage {
  const names = installs.map(({ node }) => node.name).join(", ");
  return {
    summary: names === "" ? "wait until all nodes have booted" : `send the first config to ${names}`,
    details: installs.map(({ node, summary }) => `${node.name} ${summary}`),
    digestText: "",
    pending,
    consequences: installs.flatMap(({ consequences }) => consequences),
    // A missing machine is only a warning, because it may still be installing after an interrupted run. etcd isn't
    // bootstrapped without it.
    findings: [
      ...findings,
      ...installs.flatMap(({ node }) => gateOldMachine(observation, node)),
      ...missing.map(asWarning),
    ],
    timeoutSeconds: operations.installSeconds + operations.rebootSeconds,
    whyDone: whyMet(haveBooted),
    async run(context) {
      for (const install of installs) {
        context.detail(`sending the config to ${install.node.name}`);
        await sendFirstConfig(install, context);
      }
      return awaitCluster(haveBooted, context);
    },
  };
}

/** Checks that these nodes have booted with a config. */
export function haveBooted({ nodes }: Pick<ClusterObservation, "nodes">): Condition {
  const problems = describeNodes(nodes, whyNotBooted);
  return { isMet: problems === "", text: problems || "all nodes have a config" };
}

/**
 * Explains why a node hasn't booted yet. The stage `booting` counts as booted, because before Talos 1.15,
 * it lasts until etcd runs.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go.
 */
function whyNotBooted({ reading }: ObservedNode): string | undefined {
  if (reading.kind === "maintenance") return "in maintenance mode";
  if (reading.kind === "problem") return reading.problem.kind === "credential" ? reading.problem.message : "no answer";

  const { stage } = reading.facts;
  return stage === "booting" || stage === "running" ? undefined : stage;
}

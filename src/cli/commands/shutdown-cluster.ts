/** `shutdown-cluster`: powers off all nodes, with only the checkout and the talosconfig. */

import { realClock } from "../../adapters/clock/real-clock.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import { openShutdownAccess } from "../../open-cluster.ts";
import { planShutdown, type ShutdownPlan } from "../../operations/shutdown-cluster/plan-shutdown.ts";
import type { PowerState } from "../../operations/shutdown-cluster/power-off.ts";
import { type ShutdownListener, shutdownCluster } from "../../operations/shutdown-cluster/shutdown-cluster.ts";
import type { ShutdownPorts } from "../../operations/shutdown-cluster/shutdown-ports.ts";
import { UserError } from "../../shared/errors.ts";
import { logText, plural, roleText } from "../../shared/plain-text.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirm } from "../terminal/confirm.ts";
import { clusterOptions, openContext, openRepository, readCluster } from "../terminal/open-repository.ts";

/** Shows the plan, and executes it after the user confirms. Returns 0 only if every node is off, and 2 for a dry run. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, []);
  requireConfirmFlag(call, cluster.name);

  const identified = await identifyNodes(cluster, await openContext(call, cluster, repository));
  const { close, ...access } = await openShutdownAccess(
    cluster,
    identified.filter(isNode),
    clusterOptions(call, repository),
  );
  const ports = { ...access, clock: realClock };
  try {
    const plan = await planShutdown(identified, ports, call);
    if (!call.output.json) call.output.write(formatPlan(cluster.name, plan));
    if (call.options.flag("dryRun")) return showDryRun(call, cluster.name, plan);

    if (!call.options.flag("yes"))
      await confirm(call, { name: call.options.text("confirm") ? undefined : cluster.name });
    return await execute(call, cluster.name, plan, ports);
  } finally {
    close();
  }
}

/** Throws if `--confirm` names another cluster, or is missing beside `--yes`. */
function requireConfirmFlag({ options }: CommandCall, cluster: string): void {
  const given = options.text("confirm");
  const isOptional = !options.flag("yes") || options.flag("dryRun");
  if (given === cluster || (given === undefined && isOptional)) return;

  throw new UserError("Nothing was changed: shutdown-cluster must be confirmed with the cluster's name", {
    code: "confirmation_missing",
    hint: `Add --confirm ${cluster}.`,
  });
}

function formatPlan(cluster: string, { nodes, unidentified, appCount }: ShutdownPlan): string {
  const isWorker = ({ node }: (typeof nodes)[number]) => Number(node.role === "worker");
  const lines = [
    `Shuts down all nodes of ${cluster}. They stay off until you power them on.`,
    appCount === undefined
      ? "Kubernetes can't be read, so apps stop together with their storage."
      : `First stops ${plural(appCount, "pod")} with volumes, regardless of disruption budgets.`,
    ...nodes
      .toSorted((a, b) => isWorker(b) - isWorker(a))
      .map(
        ({ node, problem }) => `  ${node.name} (${roleText(node.role)})${problem ? `: unreachable. ${problem}` : ""}`,
      ),
    ...unidentified.map(({ name, error }) => `  ${name}: stays on. ${error.message}`),
  ];
  return `${lines.map(logText).join("\n")}\n`;
}

function showDryRun({ output }: CommandCall, cluster: string, { nodes, unidentified }: ShutdownPlan): ExitCode {
  const states = [
    ...nodes.map(({ node, problem }) => ({ name: node.name, state: problem ? "unreachable" : "on" })),
    ...unidentified.map(({ name }) => ({ name, state: "unidentified" })),
  ];
  if (output.json) output.writeJson({ version: 1, kind: "shutdown-cluster", cluster, off: false, nodes: states });
  return 2;
}

async function execute(call: CommandCall, cluster: string, plan: ShutdownPlan, ports: ShutdownPorts) {
  const { output } = call;
  const listener: ShutdownListener = {
    onApps: (state) => output.say(appTexts[state]),
    onNode: ({ name }, state) => output.say(logText(`${name} ${describeState(state)}`)),
  };

  // The terminal may be connected through the cluster, so a lost output or a hangup must not end the shutdown.
  const signal = AbortSignal.any([call.signal, call.deferInterrupt()]);
  const ignoreHangup = () => undefined;
  process.on("SIGHUP", ignoreHangup);
  const { apps, nodes } = await shutdownCluster(plan, ports, listener, { signal }).finally(() =>
    process.off("SIGHUP", ignoreHangup),
  );

  const results = [
    ...[...nodes].map(([{ name }, state]) => ({ name, state: state.kind, message: describeState(state) })),
    ...plan.unidentified.map(({ name }) => ({ name, state: "unidentified", message: "has no known address or role" })),
  ];
  const others = results.filter(({ state }) => state !== "off");
  const off = results.length > 0 && others.length === 0;

  const lines = others.map(({ name, message }) => logText(`  ${name} ${message}`));
  const summary = `${cluster}: ${results.length - others.length} of ${plural(results.length, "node")} confirmed off.`;
  if (output.json) output.writeJson({ version: 1, kind: "shutdown-cluster", cluster, off, apps, nodes: results });
  else output.write(`${[summary, ...lines].join("\n")}\n`);
  return off ? 0 : 1;
}

const appTexts = {
  stopping: "Stopping the pods with volumes",
  stopped: "The pods have stopped, and their volumes are detached",
  "still-running": "warning: some pods or volumes didn't stop in time. Shutting down anyway.",
  unknown: "warning: Kubernetes stopped answering. Shutting down anyway.",
} as const;

function describeState(state: PowerState): string {
  switch (state.kind) {
    case "unreachable":
      return "is unreachable, and may still be on";
    case "refusing":
      return `hasn't accepted the shutdown. ${state.reason}`;
    case "unconfirmed":
      return "has accepted the shutdown, but can't be reached from here to confirm that it is off";
    case "stopping":
      return "is shutting down";
    case "off":
      return "is off";
    default:
      return state satisfies never;
  }
}

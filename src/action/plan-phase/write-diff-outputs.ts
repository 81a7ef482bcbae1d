import { createHash } from "node:crypto";
import { completeHints, inComment } from "../../report/complete-hint.ts";
import { listRebootingOnApply, resultJson } from "../../report/plan/result-json.ts";
import { writeOutputs } from "../job/outputs.ts";
import type { Publisher } from "../job/publisher.ts";
import type { ClusterDiff } from "./present-diff.ts";

type PlanJson = ReturnType<typeof resultJson>;

/** Sets the outputs that describe the diffs. `result` omits the plans if a secret is found in it. */
export function writeDiffOutputs(diffs: readonly ClusterDiff[], { log, redactor }: Publisher): void {
  const results = diffs.flatMap((diff) => (diff.kind === "planned" ? diff.result : []));
  const plans = results.map(({ safe }) => resultJson(safe));
  const failed = diffs.filter((diff) => diff.kind === "failed");
  const errors = failed.map(({ cluster, error }) => ({
    cluster,
    error: completeHints(redactor.error(error), {}, inComment),
  }));
  const json = encodeResult(plans, errors);
  const isClean =
    log.credentials.isClean(json) && !results.some((result) => result.redactor.containsRandomSecret(json));

  writeOutputs({
    changed: String(diffs.some(({ drift }) => drift === "drifted")),
    nodes: listNodes(
      plans,
      ({ state, image }) => ["changed", "withheld"].includes(state) || (image?.upgrade ?? "none") !== "none",
    ),
    reboot: JSON.stringify(
      results.flatMap(({ safe }) => listRebootingOnApply(safe).map((name) => `${safe.cluster}/${name}`)),
    ),
    digest: combineDigests(plans.map(({ digest }) => digest)),
    result: isClean ? json : JSON.stringify({ version: 1, kind: "run", plans: [], errors, omitted: true }),
  });
}

// GitHub accepts 1 MB of outputs per job, counted in UTF-16 with two bytes per character.
const maxResultLength = 400_000;

/** Encodes the output `result`. A result that is too long keeps its counts and codes, but not its changes. */
function encodeResult(plans: readonly PlanJson[], errors: readonly unknown[]): string {
  const whole = JSON.stringify({ version: 1, kind: "run", plans, errors });
  if (whole.length <= maxResultLength) return whole;
  const short = plans.map((plan) => ({
    ...plan,
    nodes: plan.nodes.map((node) => ({ ...node, changes: [] })),
    files: plan.files?.map((file) => ({ ...file, changes: [] })),
  }));
  return JSON.stringify({ version: 1, kind: "run", plans: short, errors, shortened: true });
}

function listNodes(plans: readonly PlanJson[], matches: (node: PlanJson["nodes"][number]) => boolean): string {
  const names = plans.flatMap(({ cluster, nodes }) => nodes.filter(matches).map(({ name }) => `${cluster}/${name}`));
  return JSON.stringify(names);
}

function combineDigests(digests: readonly string[]): string {
  const [only = "", another] = digests;
  return another === undefined ? only : createHash("sha256").update(digests.join("\n")).digest("hex");
}

/**
 * Replaces the action in tests of the bot. It waits until its run is bound to the request, then reports a plan and an
 * outcome like the real action. The plan phase answers read-only commands.
 */
import { once } from "node:events";
import { appendFileSync, readFileSync } from "node:fs";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import type { RunNote } from "../../src/chatops/run-note.ts";

// Loading `fetch`, which an import of node:http does too, costs more than the rest of this script.
const { get } = process.getBuiltinModule("node:http");
const { env } = process;
const digest = "d".repeat(64);
const { inputs } = JSON.parse(readFileSync(env["GITHUB_EVENT_PATH"] ?? "", "utf8"));
const request = Number(inputs["request-id"]);
const approval = env["APPROVAL"] ?? "environment";

interface Check {
  readonly details_url: string;
  readonly status: string;
}

async function ask(path: string): Promise<unknown> {
  const call = get(`${env["GITHUB_API_URL"]}/repos/${env["GITHUB_REPOSITORY"]}${path}`, {
    headers: { authorization: `Bearer ${env["INPUT_GITHUB-TOKEN"]}` },
  });
  const [response] = await once(call, "response");
  return json(response);
}

/**
 * Waits at least as long as the real action, on the bot's clock.
 *
 * It counts attempts, not time: a busy machine that slows the bot down must slow this limit down too.
 */
async function isBound(): Promise<boolean> {
  const pauseMs = 20;
  const attempts = 60_000 / Number(env["CLOCK_SPEED"]) / pauseMs;
  for (let attempt = 0; attempt < attempts; attempt++) {
    const check = (await ask(`/check-runs/${request}`)) as Check;
    if (check.status === "completed") return false;
    if (check.details_url.endsWith(`/runs/${env["GITHUB_RUN_ID"]}`)) return true;
    await pause(pauseMs);
  }
  return false;
}

function tell(note: Pick<RunNote, "outcome"> & Partial<RunNote>): void {
  const phase = env["INPUT_PHASE"] === "operate" ? "operate" : "plan";
  const told: RunNote = { version: 1, request, phase, ...note };
  process.stdout.write(`::notice title=talos-chatops::${JSON.stringify(told)}\n`);
}

function set(name: string, value: string): void {
  appendFileSync(env["GITHUB_OUTPUT"] ?? "", `${name}=${value}\n`);
}

async function plan(): Promise<void> {
  if (inputs.command.startsWith("status")) return tell({ outcome: "answered" });
  const asked = { command: inputs.command, cluster: "main", digest, environment: "talos-main" };
  if (approval === "comment" && !(await isApproved())) return tell({ outcome: "planned", approval: "comment", digest });
  tell({ outcome: "planned", approval: approval === "comment" ? "none" : "environment", digest });
  set(
    "operations",
    JSON.stringify([approval === "comment" ? { ...asked, environment: "" } : asked]).replaceAll('"', "\\u0022"),
  );
}

/** An approval is a check run on the same commit. */
async function isApproved(): Promise<boolean> {
  const { head_sha: sha } = (await ask(`/check-runs/${request}`)) as { readonly head_sha: string };
  const list = (await ask(`/commits/${sha}/check-runs?filter=all&per_page=100`)) as {
    readonly check_runs: readonly { readonly external_id: string }[];
  };
  return list.check_runs.some(({ external_id: key }) => key.startsWith(`approval-${request}-`));
}

if (!(await isBound())) {
  tell({ outcome: "refused", code: "request_unknown" });
  process.exitCode = 1;
} else if (env["INPUT_PHASE"] === "operate") {
  process.stdout.write(`executed ${request}\n`);
  tell({ outcome: "succeeded", digest, operation: `op-${request}` });
} else {
  await plan();
}

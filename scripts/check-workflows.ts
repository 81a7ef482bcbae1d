/**
 * `npm run check:workflows`: checks our workflows, the examples and action.yml with GitHub's language service.
 * It also requires actions pinned by commit, declared permissions, and scripts without expressions.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { judgeWorkflow } from "./judge-workflow.ts";

interface Step {
  readonly uses?: string;
  readonly run?: string;
}

interface Workflow {
  readonly permissions?: unknown;
  readonly jobs?: Readonly<
    Record<string, { readonly steps?: readonly Step[]; readonly uses?: string; readonly permissions?: unknown }>
  >;
}

const files = [".github/workflows", "examples/workflows"].filter((folder) => existsSync(folder)).flatMap(listWorkflows);
const findings = await judgeWorkflow("action.yml", readFileSync("action.yml", "utf8"));
for (const file of files) {
  const text = readFileSync(file, "utf8");
  findings.push(...(await judgeWorkflow(file, text)), ...lintTrust(file, parse(text) as Workflow));
}

for (const finding of findings) console.error(finding);
console.log(`${files.length} workflows and action.yml, ${findings.length} findings`);
if (findings.length > 0 || files.length === 0) process.exitCode = 1;

function listWorkflows(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => /\.ya?ml$/.test(name))
    .map((name) => join(folder, name));
}

function lintTrust(file: string, workflow: Workflow): readonly string[] {
  const jobs = Object.entries(workflow.jobs ?? {});
  const steps = jobs.flatMap(([name, job]) => [
    { name, uses: job.uses },
    ...(job.steps ?? []).map((step) => ({ name, ...step })),
  ]);
  return [
    ...(workflow.permissions === undefined ? [`${file}: declare permissions for the whole workflow`] : []),
    ...steps
      .filter((step) => !isPinned(step.uses))
      .map((step) => `${file}: job ${step.name}: pin ${step.uses} by commit`),
    ...steps
      .filter((step) => "run" in step && step.run?.includes("${{"))
      .map((step) => `${file}: job ${step.name}: pass values to scripts through env, not by expression`),
  ];
}

/** Local actions come from the same commit. Our own releases are immutable tags. */
function isPinned(uses: string | undefined): boolean {
  return uses === undefined || uses.startsWith("./") || /@[0-9a-f]{40}$/.test(uses);
}

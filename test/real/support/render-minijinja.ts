import { join } from "node:path";
import { plainSettings, type Setup } from "../../desired/templates/jinja/render-text.ts";
import { outputOf } from "./run-program.ts";

export interface TemplateJob extends Setup {
  readonly template: string;
}

/** Renders templates with the real minijinja, in one process. A template that it refuses gives null. */
export async function renderMinijinja(jobs: readonly TemplateJob[]): Promise<readonly (string | null)[]> {
  const input = jobs.map(({ template, others, settings = plainSettings, environment = {}, definitions }) => ({
    files: { ...others, "main.j2": template },
    names: { ENV: environment, ...definitions },
    settings,
  }));
  const script = join(import.meta.dirname, "render-minijinja.py");
  return JSON.parse(await outputOf("python3", [script], { stdin: JSON.stringify(input) }));
}

/** What the dashboards of a simulated repository show. */
import type { Issue, Repository } from "../../simulators/github/state.ts";

export interface ShownProblem {
  readonly body: string;
  /** `ended`: it is resolved, or a later incident has a comment of its own. */
  readonly state: "open" | "ended";
}

type Scene = { readonly repository: Repository };

export const dashboardsOf = ({ repository }: Scene): readonly Issue[] =>
  [...repository.issues.values()].filter(({ body }) => body?.startsWith("<!-- talos-chatops issue dashboard"));

/** Lists the comments that have called a person, oldest first. */
export function problemsOf(scene: Scene, about = ""): readonly ShownProblem[] {
  return dashboardsOf(scene)
    .flatMap(({ comments }) => comments)
    .filter(({ body }) => /^<!-- talos-chatops (problem|retired)/.test(body) && body.includes(about))
    .map(({ body }) => ({ body, state: body.startsWith("<!-- talos-chatops problem") ? "open" : "ended" }));
}

/** Returns the sign of the first line that people see: ✋ if they are needed, and ✅ if not. */
export const verdictOf = ({ body }: Pick<Issue, "body">): string | undefined => body.split("\n")[1]?.split(" ")[0];

/** The cron entry of the nightly run that updates the dashboard. */
export const nightly = "17 5 * * *";

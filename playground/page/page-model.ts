/** The content of the page: a pull request, its comments and runs, and the nodes. */

export interface PageModel {
  readonly repository: string;
  /** URL of the repository on the simulated GitHub. */
  readonly url: string;
  readonly pull: PagePull;
  /** The cluster's issue, once a run has opened it. */
  readonly dashboard?: Pick<PagePull, "number" | "title" | "body" | "comments">;
  /** The users that you can act as. */
  readonly people: readonly PagePerson[];
  /** Labels that trigger commands. */
  readonly labels: readonly string[];
  readonly checks: readonly PageCheck[];
  readonly runs: readonly PageRun[];
  readonly nodes: readonly PageNode[];
  /** The stages of `bootstrap`, if the demo began with empty machines. */
  readonly stages: readonly PageStep[];
  readonly guide: PageGuide;
  /** The last message that ntfy has got. */
  readonly phone?: { readonly title: string; readonly text: string };
  readonly accidents: readonly { readonly name: string; readonly title: string }[];
}

export interface PageGuide {
  readonly title: string;
  readonly text: string;
  /** The label of the suggested action. */
  readonly button?: string;
}

export interface PageStep {
  readonly name: string;
  readonly state: "waiting" | "running" | "done" | "failed";
  readonly detail: string;
}

export interface PagePull {
  readonly number: number;
  readonly title: string;
  readonly body: string;
  readonly author: string;
  readonly branch: string;
  readonly isMerged: boolean;
  readonly headSha: string;
  readonly labels: readonly string[];
  readonly comments: readonly PageComment[];
}

export interface PagePerson {
  readonly login: string;
  readonly role: string;
}

export interface PageComment {
  readonly id: number;
  readonly author: string;
  readonly isBot: boolean;
  readonly isEdited: boolean;
  readonly body: string;
  readonly at: string;
  readonly reactions: readonly { readonly emoji: string; readonly by: readonly string[] }[];
}

export interface PageCheck {
  readonly id: number;
  readonly name: string;
  readonly status: string;
  readonly conclusion: string | null;
  readonly title: string;
  readonly summary: string;
}

export interface PageRun {
  readonly id: number;
  readonly title: string;
  readonly status: string;
  readonly conclusion: string | null;
  readonly jobs: readonly PageJob[];
}

export interface PageJob {
  readonly id: number;
  readonly name: string;
  readonly status: string;
  readonly conclusion: string | null;
  /** The environment that the job waits for, and its reviewers. */
  readonly waitsFor?: { readonly environment: string; readonly reviewers: readonly string[] };
}

export interface PageNode {
  readonly name: string;
  readonly role: string;
  readonly zone?: string;
  readonly version: string;
  readonly state: string;
  readonly isCordoned: boolean;
  readonly steps: readonly PageStep[];
}

/** The state of the simulated GitHub. Routes change it and tests inspect it. */
import type { App, Installation, Quota, TokenPermissions } from "./app.ts";
import type { Environment } from "./environment.ts";
import type { GitObjects } from "./git-objects.ts";
import type { Role, Team, User } from "./people.ts";
import type { Runner, WorkflowRun } from "./runs/run-state.ts";

export type { App, Delivery, DeliveryOutcome, Installation, Quota, TokenPermissions } from "./app.ts";
export type { Environment } from "./environment.ts";
export type { Role, Team, User } from "./people.ts";
export type { Review, Runner, WorkflowRun } from "./runs/run-state.ts";

export interface Repository {
  readonly id: number;
  readonly owner: User;
  readonly name: string;
  readonly createdAt: string;
  readonly isPrivate: boolean;
  /** Default: true. */
  hasIssues?: boolean;
  readonly parent?: Repository;
  readonly defaultBranch: string;
  readonly objects: GitObjects;
  /** Branch name → commit. */
  readonly branches: Map<string, string>;
  /** The id of a user or team → role. */
  readonly roles: Map<number, Role>;
  /** The `author_association` of organization members, by user ID. A private member has `NONE`, whatever their role. */
  shownAssociations?: ReadonlyMap<number, "MEMBER" | "NONE">;
  /** Issues and pull requests by number. */
  readonly issues: Map<number, Issue>;
  readonly labels: Map<string, Label>;
  readonly checkRuns: Map<number, CheckRun>;
  readonly environments: Map<string, Environment>;
  readonly deployments: Map<number, Deployment>;
  readonly runs: Map<number, WorkflowRun>;
  /** How many runs each workflow file has had. */
  readonly runCounts: Map<string, number>;
  readonly runners: Runner[];
  /** The release of the runner that GitHub offers. `url` is the folder of its archives. */
  runnerRelease: { readonly url: string; readonly sha256?: string };
  readonly artifacts: Map<number, Artifact>;
  readonly secrets: Record<string, string>;
  readonly organizationSecrets: Record<string, string>;
  readonly variables: Record<string, string>;
  /** The owner's plan. In a private repository, `free` has no rules or environments, and only `enterprise` has reviewers. */
  plan: "free" | "team" | "enterprise";
  /** All are active, and apply to the default branch. */
  readonly rulesets: Ruleset[];
  /** The classic protection of the default branch. The API reports it, but only rulesets are enforced. */
  protection?: BranchProtection;
  /** Whose workflows from forks need approval. */
  forkApproval: string;
  /** Paths of the workflow files. */
  readonly disabledWorkflows: Set<string>;
  /** Pushes, newest first. */
  readonly activity: Activity[];
}

export interface BranchProtection {
  readonly reviews?: {
    readonly required_approving_review_count: number;
    readonly require_code_owner_reviews: boolean;
    readonly require_last_push_approval: boolean;
    readonly dismiss_stale_reviews: boolean;
  };
  readonly allowsForcePushes?: boolean;
  /** They need no pull request. */
  readonly exempt?: readonly User[];
}

export interface Ruleset {
  readonly id: number;
  readonly name: string;
  readonly rules: { readonly type: string; readonly parameters?: Record<string, unknown> }[];
  readonly bypass_actors: { readonly actor_type: string; readonly actor_id: number }[];
}

export interface Deployment {
  readonly id: number;
  readonly sha: string;
  readonly ref: string;
  readonly task: string;
  readonly payload: unknown;
  readonly environment: string;
  readonly description: string;
  readonly creator: User;
  readonly createdAt: string;
  readonly statuses: DeploymentStatus[];
}

export interface DeploymentStatus {
  readonly id: number;
  readonly state: string;
  readonly description: string;
  readonly logUrl: string;
  readonly environmentUrl: string;
  /** The job that created this deployment. */
  readonly job?: { readonly runId: number; readonly jobId: number };
  readonly creator: User;
  readonly createdAt: string;
}

export interface Activity {
  readonly id: number;
  readonly before: string;
  readonly after: string;
  /** `refs/heads/main` */
  readonly ref: string;
  readonly timestamp: string;
  readonly type: "push" | "force_push" | "branch_creation" | "branch_deletion" | "pr_merge";
  readonly actor: User;
}

export interface Label {
  readonly id: number;
  readonly name: string;
  readonly color: string;
}

export interface Issue {
  readonly id: number;
  readonly number: number;
  title: string;
  body: string;
  state: "open" | "closed";
  stateReason: string | null;
  readonly user: User;
  readonly labels: Set<string>;
  locked: boolean;
  lockReason?: string;
  readonly createdAt: string;
  updatedAt: string;
  closedAt: string | null;
  readonly comments: Comment[];
  readonly reactions: Reaction[];
  /** Oldest first. */
  readonly events: IssueEvent[];
  readonly pull?: Pull;
}

/** An entry in the history of an issue or pull request. GitHub has many more event types. */
export interface IssueEvent {
  readonly id: number;
  readonly event: "labeled" | "unlabeled" | "closed" | "reopened" | "merged";
  readonly actor: User;
  /** The label's name, for `labeled` and `unlabeled`. */
  readonly label?: string;
  /** The merge commit, for `merged`. */
  readonly sha?: string;
  readonly createdAt: string;
}

export interface Pull {
  readonly id: number;
  /** Null once the fork is deleted. */
  headRepository: Repository | null;
  readonly headOwner: User;
  readonly headRef: string;
  headSha: string;
  readonly baseRef: string;
  draft: boolean;
  /** Oldest first. */
  readonly reviews: PullReview[];
  /** The person who has turned on auto-merge. GitHub names them as the merger too. */
  autoMergeBy?: User;
  /** `commits` are those that the merge added to the base branch. */
  merge?: { readonly by: User; readonly sha: string; readonly commits: readonly string[] };
}

export interface PullReview {
  readonly id: number;
  readonly user: User;
  /** A dismissal replaces the state, so GitHub no longer says what it was. */
  state: "APPROVED" | "CHANGES_REQUESTED" | "COMMENTED" | "DISMISSED";
  /** The head of the pull request when the review was submitted. */
  readonly sha: string;
  readonly submittedAt: string;
}

export interface Comment {
  readonly id: number;
  body: string;
  readonly user: User;
  /** The App that wrote it. */
  readonly app?: App;
  readonly createdAt: string;
  updatedAt: string;
  /** Only GraphQL shows it. */
  editedAt?: string;
  readonly reactions: Reaction[];
}

export interface Reaction {
  readonly id: number;
  readonly user: User;
  readonly content: string;
  readonly createdAt: string;
}

export interface CheckRun {
  readonly id: number;
  readonly name: string;
  readonly headSha: string;
  externalId: string;
  detailsUrl: string;
  status: string;
  conclusion: string | null;
  startedAt: string;
  completedAt: string | null;
  readonly app: App;
  /** Buttons in addition to "Re-run". */
  actions: readonly { readonly label: string; readonly description: string; readonly identifier: string }[];
  /** Set for the check run of a job, which only Actions can change. */
  readonly job?: { readonly runId: number };
  output: { title: string | null; summary: string | null; text: string | null };
  readonly annotations: Annotation[];
}

export interface Annotation {
  readonly path: string;
  readonly start_line: number;
  readonly end_line: number;
  readonly start_column: number | null;
  readonly end_column: number | null;
  readonly annotation_level: string | null;
  readonly title: string | null;
  readonly message: string | null;
  readonly raw_details: string | null;
}

export interface Token {
  readonly value: string;
  readonly actor: User;
  /** Writes with this token are attributed to this App. */
  readonly app?: App;
  /** Set for installation tokens. */
  readonly installation?: Installation;
  readonly permissions: TokenPermissions;
  /** Set for a person's classic token. */
  readonly scopes?: readonly string[];
  /** Repository ids. The token can't see other private repositories. */
  repositories: ReadonlySet<number>;
  /** Default: never. */
  readonly expiresAt?: string;
  /** Installation tokens use the installation's quota instead. */
  readonly quota: Quota;
}

/** An App manifest and the user who confirmed it. */
export interface Manifest {
  readonly owner: User;
  readonly text: Readonly<Record<string, unknown>>;
  readonly confirmedAt: string;
}

/** A webhook event. */
export interface WorldEvent {
  /** Undefined for events about an App, such as its installation. */
  readonly repository?: Repository;
  /** GitHub's name: `issue_comment`, `workflow_run` … */
  readonly event: string;
  /** `created`, `completed` …; `push` has none. */
  readonly action?: string;
  readonly sender: User;
  /** Delivers only to this App, even without a subscription. */
  readonly onlyFor?: App;
  /**
   * Builds the event-specific fields. The delivery adds `action`, `repository`, `sender` and `installation`. Call it
   * immediately, before the state changes again.
   */
  readonly payload: (apiUrl: string) => Readonly<Record<string, unknown>>;
}

export interface State {
  readonly users: Map<string, User>;
  readonly repositories: Repository[];
  readonly tokens: Map<string, Token>;
  /** By slug. */
  readonly apps: Map<string, App>;
  readonly installations: Map<number, Installation>;
  /** Confirmed manifests by their one-time code. */
  readonly manifests: Map<string, Manifest>;
  /** By `organisation/slug`. */
  readonly teams: Map<string, Team>;
  /** Requests per hour for a workflow's token. */
  rateLimit: number;
  /** Requests per hour for all tokens of an installation. */
  installationRateLimit: number;
  /** A recursive tree is truncated after this many entries. */
  treeLimit: number;
  /** Simulates Enterprise Server 3.20 or older: its response to a dispatch with `return_run_details`. */
  refusesRunDetails: 400 | 422 | undefined;
  /** See emit-event.ts. */
  readonly listeners: Set<(event: WorldEvent) => void>;
  readonly nextId: () => number;
  readonly now: () => Date;
}

export interface Artifact {
  readonly id: number;
  readonly name: string;
  readonly bytes: number;
  readonly contentUrl: string;
  readonly expired?: boolean;
  readonly runId: number;
  readonly branch: string;
  readonly headRepositoryId: number;
}

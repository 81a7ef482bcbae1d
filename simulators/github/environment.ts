import type { Team, User } from "./people.ts";

/** A deployment environment with its protection. */
export interface Environment {
  readonly id: number;
  readonly name: string;
  /** One approval is enough. Without reviewers, jobs start immediately. */
  readonly reviewers: readonly (User | Team)[];
  readonly preventsSelfReview: boolean;
  readonly adminsMayBypass: boolean;
  readonly waitMinutes: number;
  /** Which branches can deploy. `protected` means the default branch. */
  readonly branches: "all" | "protected" | "custom";
  /** Used if `branches` is `custom`. */
  readonly allowedBranches: readonly string[];
  readonly secrets?: Readonly<Record<string, string>>;
  readonly variables?: Readonly<Record<string, string>>;
}

/** GitHub creates an unprotected environment when a workflow names an unknown one. */
export function openEnvironment(id: number, name: string): Environment {
  return {
    id,
    name,
    reviewers: [],
    preventsSelfReview: false,
    adminsMayBypass: true,
    waitMinutes: 0,
    branches: "all",
    allowedBranches: [],
  };
}

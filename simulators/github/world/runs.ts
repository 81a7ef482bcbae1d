/** User actions on environments and runs. */
import { findOrAddUser } from "../accounts.ts";
import { openEnvironment } from "../environment.ts";
import { bypassGate, reviewGate } from "../runs/gate.ts";
import { cancelRun, rerun } from "../runs/run-lifecycle.ts";
import type { WorkflowRun } from "../runs/run-state.ts";
import type { Environment, Repository, State, User } from "../state.ts";

export type EnvironmentSettings = Partial<Omit<Environment, "id" | "name">>;

export interface RunActions {
  addEnvironment(repository: Repository, name: string, settings?: EnvironmentSettings): Environment;
  /** Reviews all jobs that wait for the environment. @throws Error if no job waits or the user can't review */
  review(
    run: WorkflowRun,
    environment: Environment | string,
    person: User | string,
    decision: "approved" | "rejected",
    comment?: string,
  ): void;
  /** An admin starts the waiting jobs without a review. */
  bypass(run: WorkflowRun, environment: Environment | string, person: User | string): void;
  /** Starts the next attempt. */
  rerun(run: WorkflowRun, person: User | string): void;
  /** Jobs that haven't started are cancelled immediately. */
  cancelRun(run: WorkflowRun): void;
  disableWorkflow(repository: Repository, path: string): void;
}

export function runActions(state: State): RunActions {
  const person = (named: User | string) => (typeof named === "string" ? findOrAddUser(state, named) : named);
  const siteOf = (run: WorkflowRun) => {
    const repository = state.repositories.find(({ runs }) => runs.get(run.id) === run);
    if (repository === undefined) throw new Error(`no repository has the run ${run.id}`);
    return { state, repository, run };
  };
  return {
    addEnvironment(repository, name, settings = {}) {
      const environment: Environment = {
        ...openEnvironment(state.nextId(), name),
        ...settings,
      };
      repository.environments.set(name, environment);
      return environment;
    },
    review(run, environment, user, decision, comment = "") {
      reviewGate(siteOf(run), { state: decision, user: person(user), environment: nameOf(environment), comment });
    },
    bypass(run, environment, user) {
      bypassGate(siteOf(run), { user: person(user), environment: nameOf(environment) });
    },
    rerun: (run, user) => rerun(siteOf(run), person(user)),
    cancelRun: (run) => cancelRun(siteOf(run)),
    disableWorkflow: (repository, path) => void repository.disabledWorkflows.add(path),
  };
}

function nameOf(environment: Environment | string): string {
  return typeof environment === "string" ? environment : environment.name;
}

import type { AppRoute, OpenRoute, Route } from "../route.ts";
import { appHookRoutes } from "./app-hook.ts";
import { manifestRoutes, ownAppRoutes, publicAppRoutes } from "./apps.ts";
import { artifactRoutes } from "./artifacts.ts";
import { checkRoutes } from "./checks.ts";
import { environmentRoutes } from "./environments.ts";
import { gitRoutes } from "./git.ts";
import { gitWriteRoutes } from "./git-writes.ts";
import { graphqlRoutes } from "./graphql.ts";
import { installationRoutes } from "./installations.ts";
import { issueRoutes } from "./issues.ts";
import { peopleRoutes } from "./people.ts";
import { pullRoutes } from "./pulls.ts";
import { reactionRoutes } from "./reactions.ts";
import { repositoryRoutes } from "./repositories.ts";
import { rulesetRoutes } from "./rulesets.ts";
import { runReviewRoutes } from "./run-reviews.ts";
import { runnerRoutes } from "./runners.ts";
import { settingsRoutes } from "./settings.ts";
import { variableRoutes } from "./variables.ts";
import { workflowRunRoutes } from "./workflow-runs.ts";
import { workflowRoutes } from "./workflows.ts";

export const appRoutes: readonly AppRoute[] = [...ownAppRoutes, ...appHookRoutes];

export const openRoutes: readonly OpenRoute[] = [...manifestRoutes, ...publicAppRoutes];

/** The routes that require a token. The first match wins. */
export const routes: readonly Route[] = [
  ...gitRoutes,
  ...gitWriteRoutes,
  ...settingsRoutes,
  ...variableRoutes,
  ...rulesetRoutes,
  ...issueRoutes,
  ...reactionRoutes,
  ...pullRoutes,
  ...checkRoutes,
  ...artifactRoutes,
  ...workflowRoutes,
  ...workflowRunRoutes,
  ...runReviewRoutes,
  ...runnerRoutes,
  ...environmentRoutes,
  ...peopleRoutes,
  ...repositoryRoutes,
  ...graphqlRoutes,
  ...installationRoutes,
];

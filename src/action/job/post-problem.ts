/** Reports problems that have no pull request: as a comment on the cluster's dashboard, or else as an issue. */

import type { GitHub } from "../../adapters/github/connect-github.ts";
import {
  type Dashboard,
  findDashboard,
  openDashboard,
  publishProblem,
  updateDashboard,
} from "../../adapters/github/dashboard-issue.ts";
import { type PublishedIssue, publishStickyIssue, type StickyIssue } from "../../adapters/github/sticky-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import {
  composeProblems,
  dashboardTitle,
  renderDashboard,
  type Sections,
} from "../../report/dashboard/render-dashboard.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Publisher } from "./publisher.ts";

export interface Problem extends StickyIssue {
  /** Undefined if the settings can't be read, or the problem is about several clusters. */
  readonly cluster: Cluster | undefined;
}

/** Returns a callback for `Publisher.post` that reports a problem, or resolves the problem if `body` is undefined. */
export function postProblem({ cluster, ...problem }: Problem, publisher: Pick<Publisher, "links">) {
  return async (github: GitHub, abortable: Abortable): Promise<PublishedIssue> => {
    if (!cluster?.dashboard) return publishStickyIssue(github, problem, abortable);

    const dashboard = dashboardOf(cluster, {}, publisher);
    const comment = async (number: number) => {
      const posted = await publishProblem(github, { ...problem, number }, abortable);
      // The dashboard's status line depends on the open problems, and a job without a talosconfig won't update it
      // later.
      if (posted.action !== "untouched") await updateDashboard(github, dashboard, abortable).catch(ignoreUserError);
      return posted;
    };
    if (problem.body !== undefined) return comment((await openDashboard(github, dashboard, abortable)).number);

    // A problem that was reported while the settings were invalid has its own issue.
    const closed = await publishStickyIssue(github, problem, abortable);
    const number = await findDashboard(github, cluster.name, abortable);
    return number === undefined ? closed : comment(number);
  };
}

/** Describes a cluster's dashboard with these new sections. */
export function dashboardOf(cluster: Cluster, newSections: Sections, { links }: Pick<Publisher, "links">): Dashboard {
  const render: Dashboard["render"] = (earlier, problems) =>
    renderDashboard(cluster, { ...newSections, problems: composeProblems(problems) }, earlier, links);
  return { cluster: cluster.name, title: dashboardTitle(cluster), render };
}

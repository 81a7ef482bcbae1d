/** What needs a person, and has no pull request, is a comment on the cluster's dashboard. Without one, it is an issue. */

import type { GitHub } from "../../adapters/github/connect-github.ts";
import { type Dashboard, findDashboard, openDashboard, publishProblem } from "../../adapters/github/dashboard-issue.ts";
import { type PublishedIssue, publishStickyIssue, type StickyIssue } from "../../adapters/github/sticky-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { dashboardTitle, renderDashboard, type Sections } from "../../report/dashboard/render-dashboard.ts";
import type { Publisher } from "./publisher.ts";

export interface Problem extends StickyIssue {
  /** Undefined if the settings can't be read, or the problem is about several clusters. */
  readonly cluster: Cluster | undefined;
}

/** Returns the call for `Publisher.post` that reports a problem, or its end if it has no `body`. */
export function postProblem({ cluster, ...problem }: Problem, publisher: Pick<Publisher, "links">) {
  return async (github: GitHub, abortable: Abortable): Promise<PublishedIssue> => {
    if (!cluster?.dashboard) return publishStickyIssue(github, problem, abortable);
    if (problem.body !== undefined) {
      const number = await openForComments(cluster, github, publisher, abortable);
      if (number === undefined) return publishStickyIssue(github, problem, abortable);
      return publishProblem(github, { ...problem, number }, abortable);
    }

    // It has an issue of its own if it began with invalid settings or a locked dashboard.
    const closed = await publishStickyIssue(github, problem, abortable);
    const number = await findDashboard(github, cluster.name, abortable);
    return number === undefined ? closed : publishProblem(github, { ...problem, number }, abortable);
  };
}

/** Returns the number of the cluster's dashboard, unless it is off or locked. A workflow can't comment on a locked issue. */
export async function openForComments(
  cluster: Cluster,
  github: GitHub,
  publisher: Pick<Publisher, "links">,
  abortable: Abortable,
) {
  if (!cluster.dashboard) return undefined;

  const { number, isLocked } = await openDashboard(github, dashboardOf(cluster, {}, publisher), abortable);
  return isLocked ? undefined : number;
}

/** Describes a cluster's dashboard with these new sections. */
export function dashboardOf(cluster: Cluster, news: Sections, { links }: Pick<Publisher, "links">): Dashboard {
  const render = (earlier: string) => renderDashboard(cluster, news, earlier, links);
  return { cluster: cluster.name, title: dashboardTitle(cluster), render };
}

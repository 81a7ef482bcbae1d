/** Renovate may sync exactly where the nodes follow the default branch, and nobody has to approve. */

import { isDeepStrictEqual } from "node:util";
import { type Document, isSeq } from "yaml";
import { findLatestAuthor } from "../../adapters/github/setup-pull-request.ts";
import type { PermissionRule } from "../../chatops/permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { toPermissions } from "../../desired/cluster/operation-settings.ts";
import { botsThatSync, isBot } from "../doctor/check-settings.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** It tells a later `setup` that the rules are its own. */
const mark = " setup lets Renovate sync. The first rule that matches decides, so list everyone who may sync.";

/** https://docs.renovatebot.com/configuration-options/ */
const renovateConfig = /^(\.github\/)?(renovate\.json5?|\.renovaterc(\.json5?)?)$/;

/**
 * Adds Renovate's permission to the document, or takes it back. Call it after `approvals` and `onMerge` are edited.
 *
 * @returns a step for each cluster whose own rules lack Renovate, because `setup` doesn't change those
 */
export async function editPermissions(
  call: CommandCall,
  state: SetupState,
  { clusters, document }: { readonly clusters: readonly Cluster[]; readonly document: Document },
): Promise<readonly SetupStep[]> {
  const { unattended = [], attended = [] } = Object.groupBy(clusters, ({ name, onMerge, approvals }) => {
    const get = (...keys: string[]) => document.getIn(["clusters", name, ...keys]);
    const follows = (get("onMerge") ?? onMerge) === "sync";
    return follows && (get("approvals", "change") ?? approvals.change) === "none" ? "unattended" : "attended";
  });
  for (const cluster of attended) if (hasOurRules(cluster, document)) document.deleteIn(pathOf(cluster));

  const lacking = unattended.filter((cluster) => botsThatSync(cluster).length === 0);
  const renovate = lacking.length > 0 ? await findRenovate(call, state) : undefined;
  if (renovate === undefined) return [];

  const steps: SetupStep[] = [];
  for (const cluster of lacking) {
    if (state.remote && !document.hasIn(pathOf(cluster))) writeRules(cluster, [renovate, state.remote.login], document);
    else {
      const title = `Let ${renovate} sync the cluster ${cluster.name}, if its updates should need no person`;
      steps.push({ title, manual: "See docs/guides/renovate.md#5-check-that-renovate-may-sync." });
    }
  }
  return steps;
}

/** Many people run Renovate as an App of their own, whose name only its pull requests tell. */
async function findRenovate(call: CommandCall, { remote, local }: SetupState): Promise<string | undefined> {
  const author = remote && (await findLatestAuthor(remote.github, "renovate/", call));
  if (author !== undefined && isBot(author)) return author;

  const paths = await local.files.list("", call);
  return paths.some((path) => renovateConfig.test(path)) ? "renovate[bot]" : undefined;
}

const pathOf = ({ name }: Cluster) => ["clusters", name, "permissions"];

function rulesFor(users: readonly string[]): readonly PermissionRule[] {
  const defaults = toPermissions(undefined);
  return [{ commands: ["sync"], users }, ...defaults];
}

function writeRules(cluster: Cluster, users: readonly string[], document: Document): void {
  const rules = document.createNode(rulesFor(users).map((rule) => document.createNode(rule, { flow: true })));
  rules.commentBefore = mark;
  document.setIn(pathOf(cluster), rules);
}

function hasOurRules(cluster: Cluster, document: Document): boolean {
  const rules = document.getIn(pathOf(cluster));
  if (!isSeq(rules) || rules.commentBefore !== mark) return false;
  return isDeepStrictEqual(rules.toJSON(), rulesFor(cluster.permissions[0]?.users ?? []));
}

/** A repository in, the text of its settings file out. */

import pMap from "p-map";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RenderContext } from "../../desired/config/open-render-context.ts";
import { findPrograms } from "../../desired/layouts/programs/find-programs.ts";
import { formatSettings, type Proposal } from "../../desired/layouts/proposal.ts";
import { isCandidate, readTexts } from "../../desired/layouts/read-texts.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import { proposeClusters } from "../../desired/settings/propose-clusters.ts";
import { UserError } from "../../shared/errors.ts";
import { askForAddresses } from "./ask-for-addresses.ts";
import { withBootstrap } from "./propose-bootstrap.ts";
import { withSafeguards } from "./propose-safeguards.ts";

/**
 * Finds the repository's clusters, and returns the text of a settings file for them.
 *
 * @throws UserError `layout_unknown`
 */
export async function proposeSettings(context: RenderContext): Promise<string> {
  const texts = await readTexts(context, (await context.files.list("", context)).filter(isCandidate));
  const proposals = await proposeClusters(texts, context);
  if (proposals.length === 0) throw await explainNoLayout(context);

  const completed = await pMap(proposals, async (proposal) => {
    const asked = await askForAddresses(proposal, context);
    return withBootstrap(withSafeguards(asked, textsOf(proposal, proposals, texts)), texts, context);
  });
  return formatSettings(completed);
}

async function explainNoLayout({ files, signal }: RenderContext): Promise<UserError> {
  const programs = (await findPrograms(files, signal)).builders.map(({ name }) => name);
  if (programs.length === 0) {
    return new UserError("Cannot find the nodes: no recipe or folder has a Talos config file for each node", {
      code: "layout_unknown",
      hint: `Add new files with git add, or write ${defaultSettingsPath} by hand. Start from the example in docs/reference/settings.md, or in docs/guides/topf.md for talosctl gen config.`,
    });
  }

  return new UserError(
    `Cannot find the nodes: their configs are built with ${programs.join(" and ")}, which talos-chatops doesn't evaluate`,
    {
      code: "layout_unknown",
      hint: "Add the workflow examples/workflows/diff-only.yaml, which needs no settings. A pull request then shows which inputs change, and any new Talos or Kubernetes version. Commands that contact a node need each node's config or patches in Git: see docs/reference/settings.md.",
    },
  );
}

/** Selects the files that belong to a cluster: no other cluster is nearer to them. A tie counts for both. */
function textsOf(proposal: Proposal, all: readonly Proposal[], texts: Texts): Texts {
  const isOwn = (file: string) => all.every((other) => nearness(other, file) <= nearness(proposal, file));
  return new Map([...texts].filter(([file]) => isOwn(file)));
}

/** Counts the folders that a file shares with a cluster's config. A folder with the cluster's name outweighs them. */
function nearness(proposal: Proposal, file: string): number {
  const folders = file.split("/");
  if (folders.includes(proposal.name)) return Infinity;

  const configFolders = proposal.folder.split("/");
  const shared = folders.findIndex((folder, index) => folder !== configFolders[index]);
  return shared < 0 ? folders.length : shared;
}

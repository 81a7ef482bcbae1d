/** Highlights summarize a plan in a few lines above its node table, in both Markdown and the terminal. */

import type {
  SafeImage,
  SafeLocation,
  SafeNodeDiff,
  SafeNote,
  SafePlan,
  SafeText,
} from "../../diff/redaction/redacted.ts";
import type { Product } from "../../shared/errors.ts";
import { shortId } from "../../shared/plain-text.ts";
import { emptySchematic } from "../../talos/images/image-reference.ts";
import { collectNotes } from "./collect-notes.ts";
import { isHighlight, nameUpgrade, needsUpgrade } from "./plan-facts.ts";
import { listTopics } from "./summarize-plan.ts";

export interface Highlight {
  /** `Talos 1.13.8 → 1.13.9` */
  readonly title: string;
  /** The affected nodes. Empty if the change is only known from a changed file. */
  readonly nodes: readonly SafeText[];
  readonly details?: string;
  readonly locations: readonly SafeLocation[];
  readonly releaseNotes?: { readonly product: Product; readonly url: string };
  /** The images to install, because the diff may not show them. */
  readonly images: readonly { readonly image: string; readonly nodes: readonly SafeText[] }[];
}

/** Lists the upgrades of Talos and Kubernetes, added and removed nodes, and re-encrypted secrets. */
export function listHighlights(plan: SafePlan): readonly Highlight[] {
  const upgrades = listUpgrades(plan);
  const notes = listNotes(plan).filter(({ title }) => !upgrades.some((upgrade) => upgrade.title === title));
  return [...upgrades, ...notes];
}

/** Checks whether the headline states this highlight for the whole cluster, so that its title can be omitted. */
export function isInHeadline({ title, nodes }: Highlight, plan: SafePlan): boolean {
  const isForWholeCluster = nodes.length === 0 || nodes.length === plan.nodes.length;
  return listTopics(plan).includes(title) && isForWholeCluster;
}

type UpgradedNode = SafeNodeDiff & { readonly image: SafeImage };

function listUpgrades(plan: SafePlan): readonly Highlight[] {
  const describe = ({ image, notes }: UpgradedNode) => ({
    title: nameUpgrade(image),
    details: describeImage(image),
    releaseNotes:
      image.upgrade.startsWith("version") && !notes.some(isForeignInstaller)
        ? findReleaseNotes("Talos", image.desiredVersion)
        : undefined,
  });

  const groups = Map.groupBy(plan.nodes.filter(needsUpgrade), (node) => JSON.stringify(describe(node)));
  return [...groups.values()].flatMap((members) => {
    const nodes = members.map(({ name }) => name);
    const images = plan.mode === "live" ? listImages(members) : [];
    return members.slice(0, 1).map((first) => ({ ...describe(first), nodes, images, locations: [] }));
  });
}

function listImages(nodes: readonly UpgradedNode[]): Highlight["images"] {
  const installing = nodes.filter(({ image }) => image.upgrade !== "discard");
  return [...Map.groupBy(installing, ({ image }) => shortImage(image))].flatMap(([image, members]) =>
    image === undefined ? [] : [{ image, nodes: members.map(({ name }) => name) }],
  );
}

/** Shortens the id of a schematic that stays the same. */
function shortImage({ desiredImage, liveSchematic, upgrade }: SafeImage): string | undefined {
  return upgrade === "version" && liveSchematic ? desiredImage?.replace(liveSchematic, shortId) : desiredImage;
}

/** Checks for a note about a third-party installer image, which Sidero's release notes don't cover. */
const isForeignInstaller = ({ subject }: SafeNote) => subject?.kind === "foreign-installer";

function describeImage({ upgrade, reasons, liveVersion, liveSchematic, desiredSchematic }: SafeImage) {
  if (upgrade === "discard") return `Talos stays at ${liveVersion}.`;
  if (upgrade === "version") return undefined;
  if (reasons.length > 0) return `The new image ${reasons.join("; ")}.`;

  if (desiredSchematic === emptySchematic) return "The new image has no extensions and no extra kernel arguments.";

  const [from, to] = [liveSchematic, desiredSchematic].map((id) => id?.slice(0, 8) ?? "none");
  return `The schematic changes from ${from} to ${to}. At least one of them is only an ID in Git, so compare their extensions manually.`;
}

function listNotes(plan: SafePlan): readonly Highlight[] {
  const notes = collectNotes(plan).filter(({ note }) => isHighlight(note));

  // Only some nodes may have a hint, such as the control plane nodes.
  return [...Map.groupBy(notes, ({ note }) => note.message)].map(([title, shared]) => {
    const subject = shared[0]?.note.subject;
    return {
      title,
      nodes: plan.nodes.map(({ name }) => name).filter((name) => shared.some(({ nodes }) => nodes.includes(name))),
      details: shared.find(({ note }) => note.hint !== undefined)?.note.hint,
      images: [],
      locations: shared[0]?.locations ?? [],
      releaseNotes: subject?.kind === "version" ? findReleaseNotes(subject.product, subject.to) : undefined,
    };
  });
}

/** Matches the tag of an official release. A custom build has no release notes. */
const release = /^v?(?<version>(?<minor>\d+\.\d+)\.\d+(-(alpha|beta|rc)\.\d+)?)$/;

function findReleaseNotes(product: Product, tag = ""): Highlight["releaseNotes"] {
  const { version, minor } = release.exec(tag)?.groups ?? {};
  if (version === undefined) return undefined;
  if (product === "Talos") return { product, url: `https://github.com/siderolabs/talos/releases/tag/v${version}` };

  const page = `CHANGELOG-${minor}.md#v${version.replaceAll(".", "")}`;
  return { product, url: `https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/${page}` };
}

/** What a plan means, in a few lines above its table. Markdown and the terminal only format them. */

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
import { collectNotes, isHighlight, nameUpgrade, needsUpgrade, nodesDo } from "./plan-facts.ts";

export interface Highlight {
  /** `Talos 1.13.8 → 1.13.9` */
  readonly title: string;
  /** Empty if only a changed file tells of it. */
  readonly nodes: readonly SafeText[];
  /** What happens to the nodes: `3 nodes reboot` */
  readonly effect?: string;
  readonly details?: string;
  readonly locations: readonly SafeLocation[];
  readonly releaseNotes?: { readonly product: Product; readonly url: string };
  /** The image to install, if the diff may not show it. */
  readonly image?: string;
}

/** Lists the upgrades of Talos and Kubernetes, added and removed nodes, and re-encrypted secrets. */
export function listHighlights(plan: SafePlan): readonly Highlight[] {
  const upgrades = listUpgrades(plan);
  const notes = listNotes(plan).filter(({ title }) => !upgrades.some((upgrade) => upgrade.title === title));
  return [...upgrades, ...notes];
}

function listUpgrades(plan: SafePlan): readonly Highlight[] {
  const describe = ({ image, notes }: SafeNodeDiff & { readonly image: SafeImage }) => ({
    title: nameUpgrade(image),
    details: describeImage(image),
    releaseNotes:
      image.upgrade.startsWith("version") && !notes.some(isForeignInstaller)
        ? findReleaseNotes("Talos", image.desiredVersion)
        : undefined,
    image: plan.mode === "live" && image.upgrade !== "discard" ? shortImage(image) : undefined,
  });

  const groups = Map.groupBy(plan.nodes.filter(needsUpgrade), (node) => JSON.stringify(describe(node)));
  return [...groups.values()].flatMap((members) => {
    const nodes = members.map(({ name }) => name);
    const effect = nodesDo("reboot", members);
    return members.slice(0, 1).map((first) => ({ ...describe(first), nodes, effect, locations: [] }));
  });
}

/** Shortens the id of a schematic that stays the same. */
function shortImage({ desiredImage, liveSchematic, upgrade }: SafeImage): string | undefined {
  return upgrade === "version" && liveSchematic ? desiredImage?.replace(liveSchematic, shortId) : desiredImage;
}

/** Sidero's release notes say nothing about such an image. */
const isForeignInstaller = ({ subject }: SafeNote) => subject?.kind === "foreign-installer";

function describeImage({ upgrade, reasons, liveVersion, liveSchematic, desiredSchematic }: SafeImage) {
  if (upgrade === "discard") return `Talos ${liveVersion} stays.`;
  if (upgrade === "version") return undefined;
  if (reasons.length > 0) return `The new image ${reasons.join("; ")}.`;

  if (desiredSchematic === emptySchematic) return "The new image has no extensions and no extra kernel arguments.";

  const [from, to] = [liveSchematic, desiredSchematic].map((id) => id?.slice(0, 8) ?? "none");
  return `The schematic changes from ${from} to ${to}. Git has only the id of one or both, so compare their extensions yourself.`;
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
      locations: shared[0]?.locations ?? [],
      releaseNotes: subject?.kind === "version" ? findReleaseNotes(subject.product, subject.to) : undefined,
    };
  });
}

/** A custom build has no release notes. */
const release = /^v?(?<version>(?<minor>\d+\.\d+)\.\d+(-(alpha|beta|rc)\.\d+)?)$/;

function findReleaseNotes(product: Product, tag = ""): Highlight["releaseNotes"] {
  const { version, minor } = release.exec(tag)?.groups ?? {};
  if (version === undefined) return undefined;
  if (product === "Talos") return { product, url: `https://github.com/siderolabs/talos/releases/tag/v${version}` };

  const page = `CHANGELOG-${minor}.md#v${version.replaceAll(".", "")}`;
  return { product, url: `https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/${page}` };
}

/** Names the new versions of Talos and Kubernetes in a file that is compared on its own. */
import type { ConfigNode } from "../../config/tree/config-node.ts";
import type { Note } from "../../shared/errors.ts";
import type { Change, DocumentDiff } from "../node-diff.ts";

const products = [
  {
    code: "talos_change",
    name: "Talos",
    field: /(^|\.)talos[_-]?version$|\binstall(er)?[./]image$/i,
    image: /\/([a-z-]+-)?installer(-secureboot)?\/[0-9a-f]{64}:|siderolabs\/installer:/,
  },
  {
    code: "kubernetes_change",
    name: "Kubernetes",
    field: /(^|\.)kubernetes[_-]?version$/i,
    image: /\/(kubelet|kube-(apiserver|controller-manager|scheduler|proxy)):/,
  },
] as const;

/** Only a version number gets into a note, because the rest of an image may be secret. */
const version = /(?:^|:)v?(\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.\d+)?)(?:@sha256:[0-9a-f]+)?$/;

/** Returns a note such as `Talos 1.9.4 → 1.9.5` for each changed version field or image tag. */
export function noteVersions(documents: readonly DocumentDiff[]): readonly Note[] {
  return documents.flatMap(({ changes }) => changes).flatMap(noteVersion);
}

function noteVersion({ path, live, desired, origin }: Change): readonly Note[] {
  const texts = [live, desired].map(textOf);
  const [from, to] = texts.map((text) => version.exec(text)?.[1]);
  const product = products.find(
    ({ field, image }) => field.test(path.join(".")) || texts.every((text) => image.test(text)),
  );
  if (product === undefined || from === undefined || to === undefined || from === to) return [];

  return [{ code: product.code, severity: "info", message: `${product.name} ${from} → ${to}`, location: origin }];
}

function textOf(node: ConfigNode | undefined): string {
  return node?.kind === "scalar" && typeof node.value === "string" ? node.value : "";
}

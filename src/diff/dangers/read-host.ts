/** Extracts the host from image references and URLs. In the input, `<name>` is a secret reference (`maskedText`). */
import { anyScheme, findReferences } from "../../talos/references/find-references.ts";
import type { ConfigNode } from "../../talos/tree/config-node.ts";
import { Secret, type SecretPiece } from "../../talos/tree/secret.ts";
import { piecesOf } from "../redaction/placeholders.ts";

export type HostOf = (text: string) => string;

/** Anyone can publish on these hosts, so the account counts as a part of the host. */
const sharedHosts = [
  ...["docker.io", "gcr.io", "ghcr.io", "public.ecr.aws", "quay.io", "registry.gitlab.com"],
  ...["gist.githubusercontent.com", "github.com", "gitlab.com", "raw.githubusercontent.com"],
];

/**
 * The registries of Talos' default images.
 * See Talos v1.14.0-rc.1, pkg/machinery/constants/constants.go and pkg/machinery/gendata/data/factory. Talos v1.11.5
 * still pulls etcd from gcr.io.
 */
export const officialHosts = ["factory.talos.dev", "gcr.io/etcd-development", "ghcr.io/siderolabs", "registry.k8s.io"];

/** Returns the host of a URL or of `host:port`, such as `example.net:8443` or `github.com/cilium`. */
export function hostOfUrl(url: string): string {
  const schemeOrQuery = /^[a-z][a-z\d+.-]*:\/\/|[?#].*/gs;
  const address = url.toLowerCase().replace(schemeOrQuery, "");
  const [authority = "", account = "", ...rest] = address.split("/");
  const hostStart = authority.lastIndexOf("@") + 1;
  const host = authority.slice(hostStart);

  // A reference before the `@` can hold another host and a slash.
  const references = authority.slice(0, hostStart).match(/<[^<>]*>/g);
  if (references) return `${references.join("")}@${host}`;
  if (!sharedHosts.includes(host)) return host;

  // `github.com/cilium/../mallory` doesn't belong to `cilium`, even if the dots are written as `%2e`.
  const leavesAccount = rest.some((step) => /^(\.|%2e){2}$/.test(step));
  return `${host}/${leavesAccount ? ".." : account}`;
}

/** Returns the registry of an image, such as `registry.k8s.io` or `ghcr.io/siderolabs`. */
export function hostOfImage(image: string): string {
  const name = withoutTag(image);
  if (!name.includes("/")) return name.includes("<") ? name : "docker.io/library";

  // The first segment is a registry if it has a dot, a port or a reference, or is `localhost`.
  const hasRegistry = /^([^/.:<]*[.:<][^/]*|localhost)\//.test(name);
  return hostOfUrl(hasRegistry ? name : `docker.io/${name}`);
}

function withoutTag(image: string): string {
  return image.replace(/@.*/s, "").replace(/:[^:/]*$/, "");
}

/** Splits a value as Git has it into plain text and references. A piece with a reference may hold a secret. */
export function writtenPieces(node: ConfigNode | undefined): readonly SecretPiece[] {
  if (node?.kind !== "scalar") return [];
  if (node.value instanceof Secret) return piecesOf(node);

  let start = 0;
  const pieces = findReferences(node, anyScheme).flatMap(({ text, index, end }) => {
    const before = node.text.slice(start, index);
    start = end;
    return [{ text: before }, { text, reference: text }];
  });
  return [...pieces, { text: node.text.slice(start) }];
}

/** Returns a value as Git has it, with each reference as one word in angle brackets: `<ak.talos.REGISTRY>/kubelet`. */
export function maskedText(node: ConfigNode | undefined): string {
  const mask = (reference: string) => `<${nameReference(reference).replace(/[^\w-]+/g, ".")}>`;
  return writtenPieces(node)
    .map(({ text, reference }) => (reference === undefined ? text : mask(reference)))
    .join("");
}

/** Drops the parameters of a reference, and the value that `ref+echo://` holds. */
export function nameReference(reference: string): string {
  return reference.replace(/(?<=^ref\+echo:\/\/).*|\?[^#]*/s, "");
}

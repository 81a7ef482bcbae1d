import { X509Certificate } from "node:crypto";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { ConfigRule } from "./config-rule.ts";
import { valuesAt, type WatchedValue } from "./watched-value.ts";

/**
 * Finds a desired CA that the node has replaced, as `talosctl rotate-ca` does without updating Git.
 *
 * That is a CA that was created before the node's, in a config that doesn't know the node's CA. A config that lists the
 * node's CA as accepted is a step of a rotation through Git, or the revert of such a step.
 *
 * A worker's document has no issuing CA, and lists the cluster's CA as accepted instead.
 * See `K8sSetCA` in Talos v1.14.9, pkg/machinery/config/generate/rotatepatcher/kubernetes.go.
 *
 * @param section `machine` or `cluster`
 * @param kind the document that can have the CA instead
 */
export function findOlderAuthority(section: string, kind?: string): ConfigRule["find"] {
  const read = (config: MachineConfig, inRoot: string, inDocument: string) =>
    valuesAt(config, `${section}.${inRoot}`, ...(kind === undefined ? [] : [`${kind}:${inDocument}`]));
  const readIssuing = (config: MachineConfig) => read(config, "ca.crt", "issuingCA.cert");
  const readAccepted = (config: MachineConfig) => read(config, "acceptedCAs.*.crt", "acceptedCAs.*");
  const readOwn = (config: MachineConfig) => {
    const issuing = readIssuing(config);
    return issuing.length > 0 ? issuing : readAccepted(config);
  };

  return ({ live, desired }) => {
    const current = readOwn(live);
    const known = new Set([...readIssuing(desired), ...readAccepted(desired)].map(({ text }) => text));
    if (current.some(({ text }) => known.has(text))) return [];

    return readOwn(desired).filter((candidate) => current.some((one) => createdAt(candidate) < createdAt(one)));
  };
}

/** Returns NaN for anything but a certificate, such as the unresolved reference of an offline diff. */
function createdAt({ text }: WatchedValue): number {
  // A watched certificate is PEM without white space.
  const [, body = ""] = /-----BEGINCERTIFICATE-----([^-]+)/.exec(text) ?? [];
  try {
    return new X509Certificate(Buffer.from(body, "base64")).validFromDate.getTime();
  } catch {
    return Number.NaN;
  }
}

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
 * @param section `machine` or `cluster`
 * @param kind the document that can have the CA instead
 */
export function findOlderAuthority(section: string, kind?: string): ConfigRule["find"] {
  const read = (config: MachineConfig, inRoot: string, inDocument: string) =>
    valuesAt(config, `${section}.${inRoot}`, ...(kind === undefined ? [] : [`${kind}:${inDocument}`]));
  const readIssuing = (config: MachineConfig) => read(config, "ca.crt", "issuingCA.cert");

  return ({ live, desired }) => {
    const [current] = readIssuing(live);
    const issuing = readIssuing(desired);
    const known = [...issuing, ...read(desired, "acceptedCAs.*.crt", "acceptedCAs.*")];
    if (current === undefined || known.some(({ text }) => text === current.text)) return [];

    return issuing.filter((candidate) => createdAt(candidate) < createdAt(current));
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

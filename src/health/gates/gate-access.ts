import { isDueForRenewal, renewHint } from "../../shared/renewal.ts";
import type { GateFinding } from "../gate.ts";
import type { OperationTraits } from "../intent.ts";
import type { ObservedNode, TalosAccess } from "../observation.ts";

/** The roles that can observe nodes, which is the first step of every operation. */
const readingRoles = ["os:admin", "os:operator", "os:reader"];

/** Checks that the talosconfig has a role that may run the command. */
export function gateRole(
  { roles }: TalosAccess,
  commandName: string,
  { otherRoles = [] }: OperationTraits,
): readonly GateFinding[] {
  const commandRoles = ["os:admin", ...otherRoles];
  const mayRunCommand = roles.some((role) => commandRoles.includes(role));
  const mayObserve = roles.some((role) => readingRoles.includes(role));
  if (mayRunCommand && mayObserve) return [];

  const missing = mayRunCommand ? "os:reader too" : commandRoles.join(" or ");
  const message = `${commandName} requires the role ${missing}, but the talosconfig has ${roles.join(", ") || "none"}`;
  const hint = "Use a talosconfig with that role.";
  return [{ code: "credential_role", severity: "error", message, evidence: roles, hint }];
}

/** Runs the talosconfig gates for `health`. */
export function gateAccess(access: TalosAccess, nodes: readonly ObservedNode[]): readonly GateFinding[] {
  return [...gateExpiry(access), ...gateEndpoints(access, nodes)];
}

/**
 * Warns of a certificate that expires soon.
 *
 * An expired certificate doesn't connect at all. A short-lived one is renewed by its issuer.
 */
export function gateExpiry({ daysLeft, shortLived }: TalosAccess): readonly GateFinding[] {
  return isDueForRenewal({ daysLeft, shortLived }) ? [expiryWarning(daysLeft)] : [];
}

/** Warns of endpoints that are the cluster's virtual IP. This is about the setup, so plans don't repeat it. */
export function gateEndpoints({ endpoints }: TalosAccess, nodes: readonly ObservedNode[]): readonly GateFinding[] {
  const virtual = virtualEndpoints(endpoints, nodes);
  return virtual.length > 0 ? [virtualIpWarning(virtual, virtual.length === endpoints.length)] : [];
}

function expiryWarning(daysLeft: number): GateFinding {
  const when = describeDay(daysLeft);
  return {
    code: "credential_expiring",
    severity: "warning",
    message: `The talosconfig's certificate expires ${when}`,
    evidence: [`${daysLeft} days left`],
    hint: renewHint,
  };
}

function describeDay(daysFromNow: number): string {
  if (daysFromNow <= 0) return "today";
  if (daysFromNow === 1) return "tomorrow";
  return `in ${daysFromNow} days`;
}

function virtualEndpoints(endpoints: readonly string[], nodes: readonly ObservedNode[]): readonly string[] {
  const addresses = new Set(
    nodes.flatMap(({ reading }) => (reading.kind === "read" ? reading.facts.virtualAddresses : [])),
  );
  return endpoints.filter((endpoint) => addresses.has(hostOf(endpoint)));
}

/** Returns the host of an endpoint such as `10.0.0.1:50000`, `[fd00::1]:50000`, `fd00::1` or `https://10.0.0.1`. */
export function hostOf(endpoint: string): string {
  const hostAndPort = endpoint.replace(/^[a-z]+:\/\//, "").replace(/\/.*$/, "");
  const bracketedIpv6 = /^\[([^\]]+)\]/.exec(hostAndPort)?.[1];
  if (bracketedIpv6 !== undefined) return bracketedIpv6;

  const hasPort = hostAndPort.split(":").length === 2;
  return hasPort ? (hostAndPort.split(":", 1)[0] ?? hostAndPort) : hostAndPort;
}

function virtualIpWarning(virtual: readonly string[], isOnly: boolean): GateFinding {
  return {
    code: "virtual_ip_endpoint",
    severity: "warning",
    message: `The talosconfig's ${isOnly ? "only endpoint" : "endpoint"} ${virtual.join(", ")} is the cluster's virtual IP, which moves when etcd elects a leader`,
    evidence: virtual,
    hint: "Use the addresses of the control plane nodes as endpoints.",
  };
}

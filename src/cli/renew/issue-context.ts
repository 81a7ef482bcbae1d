/** Signs a new client certificate for the workflows, and tests the certificate against the nodes. */
import { connectTalos } from "../../adapters/talos/connect-talos.ts";
import { signCertificate } from "../../adapters/talos/talosconfig/sign-certificate.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { probeNodes } from "../doctor/examine-talos.ts";
import { type IssuedContext, workflowAccess } from "../setup/find-issuer.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { FoundAuthority } from "./find-authority.ts";
import type { OwnContext } from "./own-context.ts";

/**
 * Creates a talosconfig context with a new certificate.
 *
 * The endpoints are copied from the user's own context, as in `setup`, and default to the control plane nodes.
 * @throws UserError `unreachable` unless a node accepts the certificate
 */
export async function issueContext(
  call: CommandCall,
  cluster: Cluster,
  { authority, controlPlane }: FoundAuthority,
  own: OwnContext | undefined,
): Promise<IssuedContext> {
  const { certificate, key, expires } = signCertificate(authority, { ...workflowAccess, now: new Date() });
  const entry = {
    endpoints: own?.context.endpoints ?? controlPlane.map(({ address }) => address),
    ca: btoa(own?.context.authorities ?? authority.certificate.toString()),
    crt: btoa(certificate),
    key: btoa(key),
  };

  // Use the proxy only for this test, because the proxy is specific to this machine.
  const answers = await tryContext(call, { ...entry, "proxy-url": own?.context.proxyUrl }, controlPlane);
  const accepted = answers.find(({ problem }) => problem === undefined);
  if (accepted !== undefined) return { entry, expires, acceptedBy: accepted.node };

  const problems = answers.map(({ node, problem }) => `${node} (${problem})`).join(", ");
  throw new UserError(`Nothing was changed: no node of ${cluster.name} accepted the new certificate: ${problems}`, {
    code: "unreachable",
    hint: `Check that this machine can reach ${entry.endpoints.join(", ")}, and that machine.ca in the repository is the CA of the nodes.`,
  });
}

async function tryContext(call: CommandCall, entry: object, nodes: readonly Node[]) {
  const talosconfig = { text: JSON.stringify({ contexts: { renewed: entry } }) };
  const talos = await connectTalos({ talosconfig, environment: call.environment, now: () => new Date() });
  return probeNodes(talos, nodes, call).finally(() => talos.close());
}

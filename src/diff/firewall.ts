/**
 * Models Talos' ingress firewall.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/nftables_chain_config.go.
 */
import { isInPrefix } from "../talos/fields/ip-address.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { type FoundValue, hasValue, textBelow, valuesAt, valuesBelow } from "./dangers/watched-value.ts";

export interface IncomingConnection {
  /** An IP address. */
  readonly source: string;
  readonly protocol: "tcp" | "udp";
  readonly port: number;
}

/** Reads a config's firewall, and returns a test for whether it admits a new connection from another node. */
export function readFirewall(config: MachineConfig): (connection: IncomingConnection) => boolean {
  // The firewall trusts KubeSpan's link, which carries all traffic between the nodes.
  if (hasValue(config, "true", "machine.network.kubespan.enabled")) return () => true;

  const blocksByDefault = hasValue(config, "block", "NetworkDefaultActionConfig:ingress");
  const rules = valuesAt(config, "NetworkRuleConfig:").map(readRule);

  return ({ source, protocol, port }) => {
    const forPort = rules.filter(
      (rule) => rule.protocol === protocol && rule.ports.some(([low = 0, high = low]) => low <= port && port <= high),
    );
    const containSource = (subnets: readonly string[]) => subnets.some((subnet) => isInPrefix(source, subnet));
    const allowsSource = ({ subnets, exceptions }: Rule) => containSource(subnets) && !containSource(exceptions);

    // With `block`, a rule accepts the sources that it lists. Otherwise it drops all others.
    return blocksByDefault ? forPort.some(allowsSource) : forPort.every(allowsSource);
  };
}

type Rule = ReturnType<typeof readRule>;

function readRule(document: FoundValue) {
  const textsAt = (path: string) => valuesBelow(document, path).map(({ text }) => text);
  return {
    protocol: textBelow(document, "portSelector.protocol"),
    ports: textsAt("portSelector.ports.*").map((range) => range.split("-").map(Number)),
    subnets: textsAt("ingress.*.subnet"),
    exceptions: textsAt("ingress.*.except"),
  };
}

import { describe, expect, test } from "vitest";
import type { Node } from "../../src/desired/cluster/cluster.ts";
import { findConfigDangers, findDangers } from "../../src/diff/dangers/find-dangers.ts";
import { createProposalMarker } from "../../src/diff/limit-guesses.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

const parse = (text: string) => parseMachineConfig(text, { file: "node.yaml" });
const network = (fields: string) => `machine: {network: {${fields}}}\n`;
const devices = (...list: string[]) => network(`interfaces: [${list.map((fields) => `{${fields}}`)}]`);
const eth0 = (fields: string) => devices(`interface: eth0, ${fields}`);
const doc = (kind: string, fields: string) => `---\n{apiVersion: v1alpha1, kind: ${kind}Config, ${fields}}\n`;
const link = (fields: string, name = "eth0") => doc("Link", `name: ${name}, ${fields}`);
const alias = doc("LinkAlias", `name: net0, selector: {match: 'link.driver == "igb"'}`);

function consentsFor(before: string, after: string, hostname = "m1") {
  const live = parse(before);
  const desired = createProposalMarker([live])(parse(after));
  const pair = { live, desired, hostname, role: "worker", address: "192.0.2.11" } as const;
  return findConfigDangers("worker", pair).map(({ rule }) => rule.consent);
}

describe("findConfigDangers() for time servers", () => {
  const ntp = (servers: string) => doc("TimeSync", `ntp: {servers: [${servers}]}`);
  const nts = (servers: string, more = "") => doc("TimeSync", `ntp: {useNTS: yes, servers: [${servers}]}, ${more}`);

  test.each([
    ["a first NTS server", "", nts("a.test")],
    ["another NTS server", nts("a.test"), nts("b.test")],
    ["a misspelled default server", nts("time.cloudflare.com"), nts("time.cloudfare.com")],
    ["NTS for the same server", ntp("a.test"), nts("a.test")],
    ["time sync that is enabled again", nts("a.test", "enabled: false"), nts("a.test")],
    ["the removal of the server that may work", nts("time.cloudflare.com, a.test"), nts("a.test")],
  ])("requires consent for %s", (_, live, desired) => {
    expect(consentsFor(live, desired)).toEqual(["boot"]);
  });

  test.each([
    ["the default server with NTS", ntp("a.test"), nts("time.cloudflare.com")],
    ["a return to the defaults", nts("a.test"), ""],
    ["a return to plain NTP", nts("a.test"), ntp("b.test")],
    ["another order", nts("a.test, b.test"), nts("b.test, a.test")],
    ["a server that isn't used", "", nts("a.test", "enabled: false")],
  ])("accepts %s", (_, live, desired) => {
    expect(consentsFor(live, desired)).toEqual([]);
  });
});

describe("findConfigDangers() for an MTU", () => {
  const named = doc("Hostname", "hostname: m1");
  const jumbo = "mtu: 9000";
  const bond = (fields: string, links = "eth0") => doc("Bond", `name: bond0, links: [${links}], ${fields}`);
  const bridge = (fields: string) => doc("Bridge", `name: br0, links: [eth0], ${fields}`);
  const vlan = (fields: string) => doc("VLAN", `name: storage, parent: eth0, vlanID: 5, ${fields}`);
  const oldVlan = (fields: string) => eth0(`${jumbo}, vlans: [{vlanId: 5, ${fields}}]`);
  const route = (fields: string) => link(`routes: [{destination: 10.0.0.0/8, ${fields}}]`);
  const oldRoute = (fields: string) => eth0(`routes: [{network: 10.0.0.0/8, ${fields}}]`);
  const selected = (driver: string, mtu: number) => `deviceSelector: {driver: ${driver}}, mtu: ${mtu}`;

  test.each([
    ["an interface", eth0("mtu: 1500"), eth0(jumbo)],
    ["a new link beside a jumbo link", link(jumbo), link(jumbo) + link(jumbo, "eth1")],
    ["another link", link(jumbo), link(jumbo, "eth1")],
    [
      "swapped values",
      devices(selected("a", 1500), selected("b", 9000)),
      devices(selected("a", 9000), selected("b", 1500)),
    ],
    ["a repeated interface", "", devices(`interface: eth0, ${jumbo}`, "interface: eth0, addresses: [10.0.0.1/8]")],
    ["a lower value that becomes 0", eth0("mtu: 1400"), eth0("mtu: 0")],
    ["a removed document", link("mtu: 1400"), ""],
    ["a move with an increase", eth0("mtu: 1500"), alias + link(jumbo, "net0")],
    ["a VLAN", oldVlan("mtu: 1500"), oldVlan(jumbo)],
    ["a VLAN that starts to inherit", oldVlan("mtu: 1500"), link(jumbo) + vlan("")],
    ["a new bond", "", bond(jumbo)],
    ["a new port of a jumbo bond", bond(jumbo), bond(jumbo, "eth0, eth1")],
    ["a bridge", bridge(""), bridge(jumbo)],
    ["a route", oldRoute(""), oldRoute(jumbo)],
    ["a route that loses its limit", route("mtu: 1300"), route("")],
    ["the removal of a link's only route", route("mtu: 1300"), ""],
    ["another selector", devices(selected("igb", 9000)), devices(selected("ixgbe", 9000))],
    ["a wider selector", devices(selected("igb, busPath: a", 9000)), alias + link(jumbo, "net0")],
    ["a selector in place of a name", eth0(jumbo), alias + link(jumbo, "net0")],
    ["WireGuard", "", doc("Wireguard", "name: wg0, mtu: 1500")],
    ["KubeSpan", network("kubespan: {enabled: true, mtu: 1300}"), doc("KubeSpan", "enabled: true")],
    ["Flannel", doc("KubeFlannelCNI", ""), doc("KubeFlannelCNI", "backendMTU: 9000")],
    ["a VXLAN", "", doc("VXLAN", `name: a, parent: eth0, ${jumbo}`)],
    ["a veth peer", "", doc("Veth", `name: a, peer: {name: b, ${jumbo}}`)],
    ["a decrease", eth0(jumbo), eth0("mtu: 900")],
    ["a first value below the default", link(""), link("mtu: 150")],
    ["a removed jumbo MTU", eth0(jumbo), eth0("")],
    ["a removed jumbo link", link(jumbo), ""],
    ["a lower VLAN", oldVlan(""), oldVlan("mtu: 900")],
    ["a new VLAN below its parent", link(jumbo), link(jumbo) + vlan("mtu: 900")],
    ["a bond that resets its port", link(jumbo), bond("")],
    ["a lower route", route(""), route("mtu: 900")],
    ["a lower WireGuard", doc("Wireguard", "name: wg0"), doc("Wireguard", "name: wg0, mtu: 142")],
    ["a lower KubeSpan", doc("KubeSpan", "enabled: true"), network("kubespan: {enabled: true, mtu: 1300}")],
    ["a lower Flannel", doc("KubeFlannelCNI", "backendMTU: 9000"), doc("KubeFlannelCNI", "")],
    ["a reference", link(jumbo), link("mtu: ak://net/MTU")],
  ])("requires consent for %s", (_, live, desired) => {
    expect(consentsFor(live + named, desired + named)).toEqual(["network"]);
    expect(consentsFor(desired, desired)).toEqual([]);
  });

  test.each([
    ["another spelling", eth0(jumbo), eth0("mtu: 9_000")],
    ["an explicit default", "", link("mtu: 1500")],
    ["a removed VLAN", oldVlan("mtu: 1400"), eth0(jumbo)],
    ["a move to a document", eth0(jumbo), link(jumbo)],
    ["a move from a selector", devices(selected("igb", 9000)), alias + link(jumbo, "net0")],
    ["a move from a name to an alias", eth0("mtu: 1400"), alias + link("mtu: 1400", "net0")],
    ["a moved VLAN", oldVlan(jumbo), link(jumbo) + vlan(jumbo)],
    ["a moved route", oldRoute("mtu: 1300"), route("mtu: 1300")],
    [
      "a moved bond",
      devices(`interface: bond0, ${jumbo}, bond: {deviceSelectors: [{driver: igb}]}`),
      alias + bond(jumbo, "net0"),
    ],
    ["a moved KubeSpan", network("kubespan: {enabled: true, mtu: 8920}"), doc("KubeSpan", "enabled: true, mtu: 8920")],
    ["a new VLAN on a jumbo link", link(jumbo), link(jumbo) + vlan(jumbo)],
    ["a bond over a jumbo link", link(jumbo), bond(jumbo)],
    ["KubeSpan with its default", "", doc("KubeSpan", "enabled: true")],
    ["a dummy link", "", doc("DummyLink", `name: a, ${jumbo}`)],
    ["a dummy interface", "", devices(`interface: a, dummy: true, ${jumbo}`)],
    ["a cycle", "", doc("VLAN", "name: a, parent: a")],
  ])("accepts %s", (_, live, desired) => {
    expect(consentsFor(live + named, desired + named)).toEqual([]);
  });

  test.each(["eth0", "eth2"])("asks for a jumbo bridge if the MTU of its port %s is unknown", (port) => {
    const links = link(jumbo, "eth1") + link("mtu: ak://net/MTU", port);
    expect(consentsFor(links, links + doc("Bridge", `name: br0, links: [eth1, ${port}], ${jumbo}`))).toEqual([
      "network",
    ]);
  });

  test.each([
    ["quiet", "bond=bond0:eth0::9000", ["network"]],
    ["bond=bond0:eth0::9000", "bond=bond0:eth0,eth1::9000", ["network"]],
    ["bond=bond0:eth0::1400", "bond=bond0:eth0", ["network"]],
    ["bond=bond0:eth0::9000", "bond=bond0:eth0:mode=802.3ad:9000", []],
    ["bond=bond0:eth0::9000", "bond=bond0:eth0::900", ["network"]],
    ["bond=bond0:eth0::9000", "bond=bond0:eth0,eth1", ["network"]],
    ["bond=bond0:eth0::9000", "quiet", ["network"]],
    ["quiet", "quiet bond=bond0:eth0::9000", ["network"]],
    ["quiet", "bond=bond0:eth0::1500 quiet", []],
    ["quiet", "quiet talos.experimental.wipe=system", ["disks"]],
    ["quiet", "quiet init=/bin/sh", ["boot"]],
    ["quiet", "talos.halt_if_installed quiet", ["boot"]],
    ["quiet", "quiet init_on_alloc=1 vendor.init=1", []],
    ["quiet", "bond=bond0:eth0", []],
  ])("compares the kernel arguments %s and %s in a config and in a schematic", (before, after, consents) => {
    const install = (argument: string) => `machine: {install: {extraKernelArgs: ["${argument}"]}}`;
    expect(consentsFor(install(before), install(after))).toEqual(consents);

    const schematic = (argument: string) => `customization: {extraKernelArgs: ["${argument}"]}`;
    const config = parse("");
    const image = `factory.talos.dev/metal-installer/${"a".repeat(64)}:v1.13.8`;
    const { dangers } = findDangers(
      { name: "m1", role: "worker" } as Node,
      { config, hostname: "m1", version: "v1.13.8", platform: "metal", schematic: schematic(before) },
      { config: undefined, bootConfig: config, image, schematic: schematic(after) },
    );
    expect(dangers.map(({ rule }) => rule.consent)).toEqual(consents);
  });
});

describe("findConfigDangers() for a hostname from DHCP", () => {
  const dhcp = (name = "eth0", fields = "") => doc("DHCPv4", `name: ${name}, ${fields}`);
  const dhcp6 = doc("DHCPv6", "name: eth0");
  const staticLink = link("addresses: [{address: 192.0.2.99/24}], routes: [{gateway: 192.0.2.1}]");
  const fallback = doc("VLAN", "name: a, parent: eth0, vlanID: 5, routes: [{gateway: 10.0.0.1, metric: 4096}]");
  const ownAddress = "addresses: [192.0.2.11/24]";

  test.each([
    ["a document", dhcp(), staticLink],
    ["an interface", eth0("dhcp: true"), eth0(ownAddress)],
    ["a VLAN", eth0("vlans: [{vlanId: 5, dhcp: true}]"), eth0(`vlans: [{vlanId: 5, ${ownAddress}}]`)],
    ["the default, replaced by a document", "", staticLink],
    ["the default, replaced by an interface", "", eth0(ownAddress)],
    ["the default, ended by a document for another link", "", link("addresses: [{address: 10.0.0.1/24}]", "eth1")],
    ["ignoreHostname", dhcp(), dhcp("eth0", "ignoreHostname: true")],
    ["ignoreHostname after the default", "", dhcp("eth0", "ignoreHostname: true")],
    ["one of two links", dhcp() + dhcp("eth1"), staticLink + dhcp("eth1")],
    ["DHCPv6", staticLink + dhcp6, staticLink],
    ["DHCPv4 while DHCPv6 stays", dhcp() + dhcp6, dhcp6],
  ])("requires consent for %s, unless the name is configured", (_, live, desired) => {
    expect(consentsFor(live, desired)).toEqual(["identity"]);
    expect(consentsFor(live, desired + doc("Hostname", "hostname: m1"))).toEqual([]);
    expect(consentsFor(live, desired, "talos-wrk-001")).toEqual(["identity"]);
  });

  test.each([
    ["a move to a document", eth0("dhcp: true"), alias + dhcp("net0")],
    ["a return to the default", dhcp(), ""],
    ["a static address in addition", "", eth0(`dhcp: true, ${ownAddress}`)],
    ["a static storage link", "", devices("interface: eth1, addresses: [10.0.0.1/24]")],
    ["a link that was already static", eth0(ownAddress), staticLink],
    ["a static VLAN with a fallback route", dhcp(), dhcp() + fallback],
    ["removing DHCPv6 only", dhcp() + dhcp6, dhcp()],
  ])("accepts %s", (_, live, desired) => {
    expect(consentsFor(live, desired)).toEqual([]);
  });
});

import { expect, test } from "vitest";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { findDelays } from "../../src/diff/delayed-changes.ts";
import { forecastReboot } from "../../src/diff/forecast-reboot.ts";
import { delayRules } from "../../src/talos/changes/delay-rules.ts";
import { findField } from "../../src/talos/fields/find-field.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

test("delayRules names only fields that Talos has", () => {
  const isUnknown = (field: string) => {
    const [first, ...rest] = field.split(".");
    return (findField(first, rest) ?? findField(undefined, field.split("."))) === undefined;
  };

  expect(delayRules.flatMap(({ fields }) => fields).filter(isUnknown)).toEqual([]);
});

const empty = "machine: {}";
const module = "machine: { kernel: { modules: [{ name: a }] } }";
const auth = "machine: { registries: { config: { a.example: { auth: { username: b } } } } }";
const manifest = (text: string) => `cluster: { inlineManifests: [{ name: a, contents: ${text} }] }`;
const volume = (size: string) => `${empty}\n---\nkind: UserVolumeConfig\nname: a\nprovisioning: { maxSize: ${size} }`;
const sysctls = (entries: string) => `machine: { sysctls: { ${entries} } }`;
const params = (entries: string) => `${empty}\n---\nkind: SysctlConfig\nparams: { ${entries} }`;
const noIpv6 = 'net.ipv6.conf.all.disable_ipv6: "1"';
const hostDns = (entries: string) => `machine: { features: { hostDNS: { ${entries} } } }`;
const resolver = (entries: string) => `${empty}\n---\nkind: ResolverConfig\nhostDNS: { ${entries} }`;
const on = "enabled: true, forwardKubeDNSToHost: true";
const off = "enabled: true, forwardKubeDNSToHost: false";

test.each([
  { name: "a new module", live: empty, desired: module, waitsFor: [] },
  { name: "a removed module", live: module, desired: empty, waitsFor: ["reboot"] },
  { name: "credentials in a new branch", live: empty, desired: auth, waitsFor: ["reboot"] },
  { name: "credentials on 1.14", live: empty, desired: auth, version: "v1.14.0", waitsFor: [] },
  { name: "a new manifest", live: "cluster: {}", desired: manifest("a"), waitsFor: [] },
  { name: "an edited manifest", live: manifest("a"), desired: manifest("b"), waitsFor: ["manifests"] },
  { name: "a new volume", live: empty, desired: volume("1GB"), waitsFor: [] },
  { name: "a smaller volume", live: volume("2GB"), desired: volume("1GB"), waitsFor: ["new-volume"] },
  { name: "IPv6 turned off", live: empty, desired: sysctls(noIpv6), waitsFor: ["reboot"] },
  { name: "IPv6 turned on", live: sysctls(noIpv6), desired: empty, waitsFor: ["reboot"] },
  { name: "IPv6 in a document", live: empty, desired: params(noIpv6), waitsFor: ["reboot"] },
  {
    name: "IPv6 with slashes",
    live: empty,
    desired: sysctls("net/ipv6/conf/lo/disable_ipv6: 1"),
    waitsFor: ["reboot"],
  },
  { name: "IPv6 and another sysctl", live: sysctls("a: b"), desired: sysctls(`${noIpv6}, a: c`), waitsFor: ["reboot"] },
  { name: "another sysctl during a move", live: sysctls(noIpv6), desired: params(`${noIpv6}, a: b`), waitsFor: [] },
  { name: "forwarding turned on", live: hostDns(off), desired: hostDns(on), waitsFor: ["dns-restart"] },
  { name: "forwarding turned off", live: hostDns(on), desired: hostDns(off), waitsFor: ["reboot"] },
  { name: "forwarding in a new document", live: empty, desired: resolver(on), waitsFor: ["dns-restart"] },
  { name: "forwarding in a removed document", live: resolver(on), desired: empty, waitsFor: ["reboot"] },
  {
    name: "host DNS turned off",
    live: hostDns(on),
    desired: hostDns("forwardKubeDNSToHost: true"),
    waitsFor: ["reboot"],
  },
  { name: "host DNS without forwarding", live: hostDns(off), desired: empty, waitsFor: [] },
  { name: "forwarding lost in a move", live: hostDns(on), desired: resolver(off), waitsFor: ["reboot", "reboot"] },
  {
    name: "forwarding kept in a move",
    live: hostDns(on),
    desired: resolver(`${on}, resolveMemberNames: true`),
    waitsFor: [],
  },
])("findDelays() gives $waitsFor for $name", ({ live, desired, version = "v1.13.8", waitsFor }) => {
  const parse = (text: string) => parseMachineConfig(text, { file: "x.yaml" });
  const documents = compareConfigs(parse(desired), parse(live));

  const delays = findDelays(documents, version);

  expect(delays.map((delay) => delay.waitsFor)).toEqual(waitsFor);
});

const devices = (...items: readonly string[]) => `machine: { network: { interfaces: [{ ${items.join(" }, { ")} }] } }`;
const eth0 = (entries = "") => devices(`interface: eth0, dhcp: true, ${entries}`);
const selected = (driver: string, entries = "") => `deviceSelector: { driver: ${driver} }, dhcp: true, ${entries}`;
const link = (kind: string, entries = "") => `${empty}\n---\n{ kind: ${kind}Config, name: eth0, ${entries} }`;
const alias = "\n---\n{ kind: LinkAliasConfig, name: eth0, selector: { match: 'true' } }";
const ringsWhere = (match: string) => link("Ethernet", `selector: { match: "${match}" }, rings: { rx: 64 }`);
const jumbo = "mtu: 9000";

test.each([
  ["an interface's MTU is removed", "manual", eth0(jumbo), eth0()],
  ["an MTU becomes 0", "manual", eth0(jumbo), eth0("mtu: 0")],
  ["an interface with an MTU is removed", "manual", eth0(jumbo), empty],
  ["an interface with an MTU is ignored", "manual", eth0(jumbo), eth0(`${jumbo}, ignore: true`)],
  ["an MTU goes to another interface", "manual", eth0(jumbo), eth0(jumbo).replace("eth0", "eth1")],
  [
    "one of two selectors loses its MTU",
    "manual",
    devices(selected("a", jumbo), selected("b", jumbo)),
    devices(selected("a", jumbo), selected("b")),
  ],
  ["a document's MTU is removed", "manual", link("Link", jumbo), link("Link")],
  ["a LinkConfig with an MTU is removed", "manual", link("Link", jumbo), empty],
  ["an MTU is lost in a move", "manual", eth0(jumbo), link("Link", "up: true")],
  ["a bond's MTU is removed", "manual", link("Bond", jumbo), link("Bond")],
  [
    "a VLAN's MTU of 1500 is removed",
    "manual",
    eth0("vlans: [{ vlanId: 5, mtu: 1500 }]"),
    eth0("vlans: [{ vlanId: 5 }]"),
  ],
  ["an MTU is new", "none", eth0(), eth0(jumbo)],
  ["an MTU gets another value", "none", eth0(jumbo), eth0("mtu: 1400")],
  ["an MTU of 1500 is removed", "none", eth0("mtu: 1500"), eth0()],
  ["an MTU moves to a document", "none", eth0(jumbo), link("Link", jumbo)],
  ["an MTU moves back with another value", "none", link("Link", jumbo), eth0("mtu: 1400")],
  ["an MTU moves from a selector to an alias", "none", devices(selected("a", jumbo)), link("Link", jumbo) + alias],
  ["a bond is removed with its MTU", "none", link("Bond", jumbo), empty],
  ["a VLAN is removed with its MTU", "none", eth0(`vlans: [{ vlanId: 5, ${jumbo} }]`), eth0()],
  ["multicast is no longer off", "manual", link("Link", "multicast: false"), empty],
  ["a bridge's address is removed", "manual", link("Bridge", "hardwareAddr: '02:00:00:00:00:01'"), link("Bridge")],
  ["a bond's primary is removed", "manual", eth0("bond: { miimon: 1, primary: a }"), eth0("bond: { miimon: 1 }")],
  ["LACP is no longer passive", "manual", link("Bond", "adLACPActive: 'off'"), link("Bond")],
  ["a bond's miimon is removed", "none", link("Bond", "miimon: 100"), link("Bond")],
  [
    "an offload replaces another",
    "manual",
    link("Ethernet", "features: { a: false }"),
    link("Ethernet", "features: { b: false }"),
  ],
  ["an EthernetConfig gets another selector", "manual", ringsWhere("true"), ringsWhere("link.mtu > 1500u")],
  ["an EthernetConfig with a selector is renamed", "none", ringsWhere("true"), ringsWhere("true").replace("eth0", "a")],
  ["an EthernetConfig is removed", "manual", link("Ethernet", "rings: { rx: 64 }"), empty],
  [
    "an offload is disabled",
    "none",
    link("Ethernet", "features: { a: true }"),
    link("Ethernet", "features: { a: false }"),
  ],
  ["Wake-on-LAN is disabled", "none", link("Ethernet", "wakeOnLan: [magic]"), link("Ethernet", "wakeOnLan: []")],
])("forecastReboot(), if %s, gives %s", (_, kind, live, desired) => {
  const parse = (text: string) => parseMachineConfig(text, { file: "x.yaml" });

  expect(forecastReboot(compareConfigs(parse(desired), parse(live)), "v1.14.0").kind).toBe(kind);
});

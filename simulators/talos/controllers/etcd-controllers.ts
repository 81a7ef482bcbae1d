/**
 * Turns the config into the spec that etcd runs with. Before Talos 1.15, etcd reads its settings only at boot.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/{config,spec,service}.go.
 */
import { createHash } from "node:crypto";
import { type ConfigView, textsIn } from "../../config-view.ts";
import { asObject, asText, type Json } from "../../kubernetes/objects/json.ts";
import { isAtLeast } from "../version-profile.ts";
import type { ControlledMachine } from "./controlled-machine.ts";
import { anyOutput, type Controller, type ControllerContext, isControlPlane } from "./controller.ts";
import { hostOf, listOwnAddresses, matchesSubnets } from "./own-addresses.ts";

const configs = "EtcdConfigs.etcd.talos.dev";
const specs = "EtcdSpecs.etcd.talos.dev";
const pkiStatuses = "PKIStatuses.etcd.talos.dev";
export const etcdServiceSpecs = "EtcdServiceSpecs.etcd.talos.dev";

const runsOn = (machine: ControlledMachine) => isControlPlane(machine) && isAtLeast(machine.profile, "1.15");

export const etcdControllers: readonly Controller[] = [
  {
    name: "etcd.ConfigController",
    runsOn,
    run: ({ config, put }) => void put(configs, { id: "etcd", spec: readEtcdSettings(config) }),
  },
  { name: "etcd.PKIController", runsOn, run: writePkiStatus },
  { name: "etcd.SpecController", runsOn, run: writeSpec },
  { name: "etcd.ServiceController", runsOn, input: anyOutput, run: writeServiceSpec },
];

/** Reads etcd's settings from either form, as the spec of an EtcdConfig. */
export function readEtcdSettings(config: ConfigView) {
  const settings = config.section("EtcdMemberConfig", "cluster.etcd");
  const [advertised, listened] = [textsIn(settings["advertisedSubnets"]), textsIn(settings["listenSubnets"])];
  const valuesOf = (value: Json) => ({ values: Array.isArray(value) ? textsIn(value) : [String(value)] });
  const flags = Object.entries(asObject(settings["extraArgs"]));
  return {
    advertiseValidSubnets: settings["subnet"] && advertised.length === 0 ? [asText(settings["subnet"])] : advertised,
    listenValidSubnets: listened.length > 0 ? listened : advertised,
    image: asText(settings["image"]) || "registry.k8s.io/etcd:v3.7.5",
    extraArgs: Object.fromEntries(flags.map(([name, value]) => [name, valuesOf(value ?? "")])),
  };
}

/** The fingerprint stands for the accepted CAs. The simulator doesn't follow a change of the issuing CA. */
function writePkiStatus({ config, put }: ControllerContext): undefined {
  const accepted = config.ofKind("EtcdCAConfig")[0]?.["acceptedCAs"] ?? [];
  const caFingerprint = createHash("sha256").update(JSON.stringify(accepted)).digest("hex");
  put(pkiStatuses, { id: "etcd", spec: { ready: true, caFingerprint } });
}

/** A loopback address only stands in for a real one, so we believe the first config about the machine's networks. */
const assumedAddresses = new WeakMap<ControlledMachine, readonly string[]>();

/** If no address matches the subnets, the controller doesn't fail, and the old spec stays. */
function writeSpec(context: ControllerContext): undefined {
  const { machine, config, put } = context;
  const { advertiseValidSubnets, listenValidSubnets, image, extraArgs } = readEtcdSettings(config);
  const networks = [...advertiseValidSubnets, ...listenValidSubnets].filter((subnet) => !subnet.startsWith("!"));
  const assumed = assumedAddresses.get(machine) ?? networks.map(hostOf);
  assumedAddresses.set(machine, assumed);

  const choose = (subnets: readonly string[], fallback: string) => {
    if (subnets.length === 0) return [fallback];
    const isValid = (address: string) => matchesSubnets(address, subnets);
    const own = [...new Set(listOwnAddresses(context))].filter(isValid);
    return own.length > 0 ? own : [machine.leasedAddress ?? "", ...assumed].filter(isValid).slice(0, 1);
  };
  const advertisedAddresses = choose(advertiseValidSubnets, machine.address);
  const listenPeerAddresses = choose(listenValidSubnets, "0.0.0.0");
  if (advertisedAddresses.length === 0 || listenPeerAddresses.length === 0) return;

  const name = machine.hostname;
  put(specs, { id: "etcd", spec: { name, advertisedAddresses, listenPeerAddresses, image, extraArgs } });
}

const managedFlags = ["name", "data-dir", "listen-peer-urls", "feature-gates", "tls-min-version"];

/** The advertised addresses are left out, because their change doesn't restart etcd. */
function writeServiceSpec({ outputs, put }: ControllerContext): string | undefined {
  const spec = outputs.get(specs, "etcd")?.spec;
  if (spec === undefined) return undefined;

  const flags = Object.entries(asObject(spec["extraArgs"]));
  const [managed] = flags.find(([name]) => managedFlags.includes(name)) ?? [];
  if (managed !== undefined) return `error building etcd arguments: extra arg "${managed}" is not allowed`;

  const args = [
    `--name=${spec["name"]}`,
    `--listen-peer-urls=${textsIn(spec["listenPeerAddresses"]).map((address) => `https://${address}:2380`)}`,
    ...flags.flatMap(([name, flag]) => textsIn(asObject(flag)["values"]).map((value) => `--${name}=${value}`)),
  ];
  const caFingerprint = asText(outputs.get(pkiStatuses, "etcd")?.spec["caFingerprint"]);
  put(etcdServiceSpecs, { id: "etcd", spec: { image: asText(spec["image"]), args: args.toSorted(), caFingerprint } });
  return undefined;
}

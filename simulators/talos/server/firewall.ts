/** Talos' ingress firewall in front of apid. It drops packets, so a client that is shut out just gets no answer. */
import { objectsIn, textsIn, valueAt, viewConfig } from "../../config-view.ts";
import { asText, type JsonObject } from "../../kubernetes/objects/json.ts";
import { inSubnet } from "../state/in-subnet.ts";

export interface Packet {
  /** The sender's address. */
  readonly source: string;
  readonly connection: "new" | "established";
}

/** Rules name this port, whichever one the simulated node listens on. */
const apidPort = 50_000;

export class Firewall {
  readonly #readConfig: () => Uint8Array | undefined;
  #dropped: { readonly packet: Packet; readonly deliver: () => void }[] = [];

  constructor(readConfig: () => Uint8Array | undefined) {
    this.#readConfig = readConfig;
  }

  /** Delivers a packet now, or as soon as the rules allow it, because TCP sends it again. */
  pass(packet: Packet, deliver: () => void): void {
    if (accepts(this.#readConfig(), packet)) deliver();
    else this.#dropped.push({ packet, deliver });
  }

  /** Call this when the config may have changed. */
  follow(): void {
    for (const { packet, deliver } of this.#dropped.splice(0)) this.pass(packet, deliver);
  }
}

/**
 * With `ingress: block`, a packet needs an established connection or one rule that lists its source. Otherwise each
 * rule drops all sources that it doesn't list, even on established connections.
 */
function accepts(config: Uint8Array | undefined, { source, connection }: Packet): boolean {
  const view = viewConfig(config);
  const rules = view.ofKind("NetworkRuleConfig").filter(coversApid);
  const blocks = view.ofKind("NetworkDefaultActionConfig").some(({ ingress }) => ingress === "block");

  if (blocks) return connection === "established" || rules.some((rule) => lists(rule, source));
  return rules.every((rule) => lists(rule, source));
}

function coversApid(rule: JsonObject): boolean {
  const ranges = textsIn(valueAt(rule, "portSelector.ports")).map((range) => range.split("-").map(Number));
  const hasPort = ranges.some(([first = 0, last = first]) => first <= apidPort && apidPort <= last);
  return hasPort && valueAt(rule, "portSelector.protocol") === "tcp";
}

/** An `except` applies to all subnets of its rule. */
function lists({ ingress }: JsonObject, source: string): boolean {
  const isIn = (key: string) => objectsIn(ingress).some((entry) => inSubnet(source, asText(entry[key])));
  return isIn("subnet") && !isIn("except");
}

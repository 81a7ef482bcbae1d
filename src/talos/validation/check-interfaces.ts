import type { ConfigValue } from "./config-value.ts";
import { atLeastOne, atMostOne, each, exactlyOne, forbidden, isUsed, needs, onlyWith, when } from "./rule.ts";

/**
 * Checks `machine.network.interfaces`: each device, then the members of bonds and bridges.
 * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go.
 */
export function checkInterfaces(interfaces: ConfigValue): void {
  each("*", atMostOne("bond", "bridge"), atMostOne("bond.interfaces", "bond.deviceSelectors"), checkDevice)(interfaces);
  checkMembers(interfaces.all("*"));
}

const checkDevice = when(
  (device) => !device.at("ignore").flag,
  exactlyOne("interface", "deviceSelector"),
  each("deviceSelector", checkSelector),
  atMostOne("addresses", "cidr"),
  each("vlans.*", atMostOne("addresses", "cidr")),
  each("routes.*", atLeastOne("network", "gateway")),
  each(
    "bond",
    checkDelays,
    forbidden("arpIPTarget adActorSystem", "by Talos"),
    // Each line lists options, and the values of `mode` that allow them. "" is an unset mode.
    onlyWith("lacpRate adActorSysPrio adUserPortKey", "mode", "802.3ad"),
    onlyWith("arpValidate arpInterval", "mode", "", "balance-rr", "active-backup", "balance-xor", "broadcast"),
    onlyWith("primary", "mode", "active-backup", "balance-tlb", "balance-alb"),
    onlyWith("tlbDynamicLb", "mode", "balance-tlb", "balance-alb"),
    when((bond) => bond.at("packetsPerSlave").number > 1, onlyWith("packetsPerSlave", "mode", "", "balance-rr")),
  ),
);

function checkSelector(selector: ConfigValue): void {
  if (selector.children.some(({ isSet }) => isSet)) return;
  selector.error("value_missing", "is empty", "Select the link by hardwareAddr, driver or busPath.");
}

function checkDelays(bond: ConfigValue): void {
  for (const delay of bond.all("updelay", "downdelay")) {
    needs(delay.key, "miimon")(bond);
    // Without miimon, the remainder is NaN, so only the error above is reported.
    if (delay.number % bond.at("miimon").number > 0) delay.invalid("a multiple of miimon");
  }
}

/** Checks that a link belongs to at most one bond or bridge, and then has no addresses of its own. */
function checkMembers(devices: readonly ConfigValue[]): void {
  const nameOf = (device: ConfigValue) => device.at("interface").text;
  const owners = new Map<string, ConfigValue>();
  for (const device of devices) {
    for (const member of device.all("bond.interfaces.*", "bridge.interfaces.*")) {
      const owner = owners.get(member.text);
      if (owner !== undefined && nameOf(owner) !== nameOf(device))
        member.error("value_duplicate", `is already a member of ${owner.reference}`);
      owners.set(member.text, device);
    }
  }

  for (const device of devices) {
    const owner = owners.get(nameOf(device));
    if (owner === undefined || device.at("ignore").flag) continue;
    for (const value of device.all("dhcp", "addresses", "cidr", "vip").filter(isUsed)) {
      value.forbid(`on a member of ${owner.reference}`, "Move it to the bond or bridge.");
    }
  }
}

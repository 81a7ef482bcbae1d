import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";

/**
 * Gives this network namespace an address for each host. There is no DNS here, so names go into /etc/hosts.
 *
 * @returns a function that gives a host's address
 */
export function addAddresses(hosts: readonly string[], folder: string): (host: string) => string {
  const addressOf = (host: string) => (isIP(host) ? host : `192.0.2.${hosts.indexOf(host) + 1}`);
  for (const host of new Set(hosts)) execFileSync("busybox", ["ip", "address", "add", addressOf(host), "dev", "lo"]);

  const lines = hosts.filter((host) => !isIP(host)).map((name) => `${addressOf(name)} ${name}\n`);
  writeFileSync(join(folder, "hosts"), ["127.0.0.1 localhost\n", ...lines].join(""));
  execFileSync("mount", ["--bind", join(folder, "hosts"), "/etc/hosts"]);
  return addressOf;
}

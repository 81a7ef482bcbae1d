import { execFileSync, spawn } from "node:child_process";

/**
 * Starts CoreDNS at the address of the DNS Service, because no proxy leads from there to a pod. It knows one name.
 *
 * @returns that address, the tenth of the subnet
 */
export function startNameserver(serviceSubnet: string): string {
  const addressAt = (position: number) => serviceSubnet.replace(/\d+\/\d+$/, `${position}`);
  const address = addressAt(10);
  execFileSync("busybox", ["ip", "address", "add", address, "dev", "lo"]);

  spawn("coredns", ["-conf", "stdin"], { stdio: ["pipe", "ignore", "inherit"] }).stdin.end(`. {
    bind ${address}
    template IN A kubernetes.default.svc.cluster.local {
      answer "{{ .Name }} 30 IN A ${addressAt(1)}"
    }
    template ANY ANY {
      rcode NXDOMAIN
    }
  }`);
  return address;
}

/** The test pod's script, with real BusyBox and CoreDNS in a network namespace. whole-cluster.test.ts runs it in a pod. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { describeTestPod } from "../../src/adapters/kubernetes/control/test-pod-manifests.ts";
import type { PodCheck } from "../../src/health/node-probes/test-pod.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { outputOf } from "./support/run-program.ts";

/** The addresses in `support/test-pod-network`. */
const targets = {
  "a healthy DNS pod": "127.0.0.10",
  "a DNS pod with only IPv6": "::1",
  "a server that answers NXDOMAIN": "127.0.0.11",
  "a server with empty answers": "127.0.0.12",
  "a server that answers SERVFAIL": "127.0.0.13",
  "a server that answers REFUSED": "127.0.0.14",
  "a DNS pod with a dead upstream": "127.0.0.15",
  "a server that loses the first packet": "127.0.0.16",
  "a pod that is no nameserver": "127.0.0.17",
  "an address that drops packets": "192.0.2.2",
  "an address without a route": "198.51.100.2",
};

const all = ["service", "dns", "upstream", "peer"] as const;
type Kinds = readonly (typeof all)[number][];

const cases: readonly { target: keyof typeof targets; passes: Kinds; fails: Kinds }[] = [
  { target: "a healthy DNS pod", passes: all, fails: [] },
  { target: "a DNS pod with only IPv6", passes: all, fails: [] },
  { target: "a server that answers NXDOMAIN", passes: ["dns", "upstream"], fails: ["service"] },
  { target: "a server with empty answers", passes: ["dns", "upstream"], fails: ["service"] },
  { target: "a server that answers SERVFAIL", passes: [], fails: ["service", "dns", "upstream"] },
  { target: "a server that answers REFUSED", passes: [], fails: ["service", "dns", "upstream"] },
  { target: "a DNS pod with a dead upstream", passes: ["service", "dns"], fails: ["upstream"] },
  { target: "a server that loses the first packet", passes: ["dns"], fails: [] },
  { target: "a pod that is no nameserver", passes: ["peer"], fails: ["service", "dns", "upstream"] },
  { target: "an address that drops packets", passes: [], fails: all },
  { target: "an address without a route", passes: [], fails: all },
];

// With an hour for each check, no answer is too late. And a script that waits for its time limit hangs.
test.for(cases.filter(({ passes }) => passes.length > 0))(
  "the script passes $passes for $target, without waiting for its time limit",
  async ({ target, passes }) => {
    const command = commandOf(checksOf(passes, targets[target]));
    const patient = withAnHour(command);

    expect(patient).not.toEqual(command);
    expect(await run(patient, targets[target])).toEqual(checksOf(passes, targets[target]).toSorted());
  },
);

test.for(cases.filter(({ fails }) => fails.length > 0))(
  "the script fails $fails for $target",
  async ({ target, fails }) => {
    expect(await run(commandOf(checksOf(fails, targets[target])), targets[target])).toEqual([]);
  },
);

test.for([
  { target: "a healthy DNS pod", domains: "", passes: ["search"] },
  { target: "a healthy DNS pod", domains: "plain.test other.test", passes: ["search"] },
  { target: "a healthy DNS pod", domains: "plain.test wildcard.test", passes: ["wildcard"] },
  { target: "a healthy DNS pod", domains: "servfail.test plain.test", passes: [] },
  { target: "a healthy DNS pod", domains: "empty.test", passes: [] },
  { target: "a DNS pod with only IPv6", domains: "plain.test", passes: ["search"] },
  { target: "a DNS pod with only IPv6", domains: "wildcard.test", passes: ["wildcard"] },
  { target: "a DNS pod with a dead upstream", domains: "", passes: ["search"] },
] as const)(
  "the script passes $passes with the search domains $domains and $target",
  async ({ target, domains, passes }) => {
    const others = checksOf(["service", "dns"], targets[target]);
    const command = withAnHour(commandOf(["search", "wildcard", ...others]));
    expect(await run(command, targets[target], domains)).toEqual([...passes, ...others].toSorted());
  },
);

test.for([
  { target: "a healthy DNS pod", domains: "silent.test" },
  { target: "a server that answers NXDOMAIN", domains: "" },
  { target: "a pod that is no nameserver", domains: "" },
] as const)("the script gets no address with the search domains $domains and $target", async ({ target, domains }) => {
  expect(await run(commandOf(["search", "wildcard"]), targets[target], domains)).toEqual([]);
});

test("the script has nothing that the kubelet would expand", () => {
  expect(commandOf([]).join(" ")).not.toMatch(/\$\$|\$\(\w+\)/);
});

function withAnHour(command: readonly string[]): string[] {
  return command.map((part) => part.replace(/^seconds=\d+$/m, "seconds=3600"));
}

function checksOf(kinds: Kinds, address: string): PodCheck[] {
  return kinds.map((kind): PodCheck => (kind === "service" ? kind : `${kind}/${address}`));
}

function commandOf(checks: readonly PodCheck[]): string[] {
  const { spec } = describeTestPod(
    { namespace: "tests", name: "one", nodeName: "a", lifeSeconds: 60, image: "busybox", checks },
    "",
  );
  return spec?.containers.flatMap(({ command = [], args = [] }) => [...command, ...args]) ?? [];
}

/** Returns the sorted lines of the termination message. */
async function run(command: readonly string[], nameserver: string, domains = ""): Promise<string[]> {
  const namespaces = ["--map-root-user", "--net", "--mount", "--pid", "--kill-child"];
  const enter = join(import.meta.dirname, "support/test-pod-network/enter.sh");
  const message = await outputOf("unshare", [...namespaces, enter, nameserver, ...command], {
    directory: await temporaryFolder(),
    environment: { DOMAINS: domains, KUBERNETES_SERVICE_HOST: nameserver.includes(":") ? "fd00::1" : "10.96.0.1" },
  });
  return message.split("\n").filter(Boolean).toSorted();
}

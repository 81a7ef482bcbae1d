/** The logs, events and errors that a failure quotes are redacted, or left out if they can't be redacted. */

import { describe, expect, it } from "vitest";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import type { LiveNodes } from "../../src/diff/live-nodes.ts";
import { type OperatePorts, operate } from "../../src/operations/operate.ts";
import { UserError } from "../../src/shared/errors.ts";
import { NodeOutput } from "../../src/shared/node-output.ts";
import { calm } from "../support/github.ts";
import { clusterToRecover } from "../support/world/cluster-to-recover.ts";
import { hasChange, hasRebooted, lacking, sysctl, upgrade } from "../support/world/lacking.ts";
import { portsOf, type Scene } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";

/** Only the live config has this value, and it doesn't look like a secret. */
const host = "vault7.example.net";
const token = "plum tree ladder";
const config = versionedConfig({ machine: `  env: { PROXY: ${host} }\n` });
const withHost = { ...upgrade, config };
const signedUrl = "https://cdn.test/blob?se=1&sig=ab%2Bcd";
const shownUrl = "https://cdn.test/blob?<omitted>";

const refuse = (output: string) =>
  Promise.reject(new UserError("The call failed", { code: "operation_refused", cause: new NodeOutput(output) }));
const failing = () => Promise.reject(new UserError("The read failed", { code: "unreachable" }));
const unreachable: LiveNodes["read"] = async () => ({ kind: "problem", problem: { kind: "unreachable", message: "" } });

/** Runs a command with adjusted ports, and returns why it failed. */
async function reasonOf({ world, request }: Scene, line: string, adjust: (ports: OperatePorts) => unknown) {
  const ports = portsOf(world, world.process("runner"), {});
  adjust(ports);
  const result = await world.time.pass(operate(request(line), ports, undefined, { ...calm, stop: calm.signal }));
  return result?.progress.reason;
}

describe("the output of a failed call", () => {
  async function failReboot(output: string, read?: LiveNodes["read"]) {
    const withToken = versionedConfig({ machine: `  env: { PROXY: ${host} }\n  token: ${token}\n` });
    return reasonOf(await lacking({ config: withToken }), "reboot m2", ({ access, write }) => {
      write.nodes.reboot = () => {
        if (read) access.liveNodes.read = read;
        return refuse(output);
      };
    });
  }

  it("is redacted with the live config, which the plan of a reboot doesn't have", async () => {
    const reason = await failReboot(`cannot reach ${host}\n\nGet "${signedUrl}": EOF`);
    expect(reason?.log).toBe(`Reported by m2:\ncannot reach <value>\nGet "${shownUrl}": EOF`);
  });

  it("has no encoded secret of the live config", async () => {
    const reason = await failReboot(`cannot use ${encodeURIComponent(token)}`);
    expect(reason?.log).toBe("Reported by m2:\ncannot use <value>");
  });

  it("is redacted with the config of the node that failed", async () => {
    const scene = await lacking(upgrade);
    scene.world.at("m3").config = Buffer.from(config);

    const reason = await reasonOf(scene, "sync", ({ write: { nodes } }) => {
      const { installImage } = nodes;
      nodes.installImage = (node, ...rest) => (node.name === "m3" ? refuse(host) : installImage(node, ...rest));
    });

    expect(reason?.log).toBe("Reported by m3:\n<value>");
  });

  it("is redacted with the secrets of the desired config", async () => {
    const desired = versionedConfig({ talos: "v1.13.9", machine: "  env: { FRUIT: ak://talos/FRUIT }\n" });
    const store: SecretStore = { scheme: "ak", read: async (all) => all.map(() => ({ kind: "found", value: "plum" })) };

    const reason = await reasonOf(await lacking({ ...upgrade, desired }), "sync m2", ({ access, write }) => {
      Object.assign(access, { stores: [store] });
      write.nodes.installImage = () => refuse("cannot use plum");
    });

    expect(reason?.log).toBe("Reported by m2:\ncannot use <value>");
  });

  it("is left out of an error that has none", async () => {
    const reason = await reasonOf(await lacking({}), "reboot m2", ({ write }) => {
      write.nodes.reboot = () => Promise.reject(new UserError("The call failed", { code: "operation_refused" }));
    });

    expect([reason?.code, reason?.log]).toEqual(["operation_refused", undefined]);
  });

  it("isn't quoted for a rejected first config", async () => {
    const scene = await clusterToRecover({ lost: ["m3"] });

    const reason = await reasonOf(scene, "replace m3 --confirm m3", ({ access, write }) => {
      write.nodes.applyFirstConfig = () => {
        // Any readable config would be enough to quote the output.
        const { read } = access.liveNodes;
        access.liveNodes.read = (_, options) => read(scene.world.at("m1").node, options);
        return refuse("# a private comment");
      };
    });

    expect(reason?.message).toContain("The call failed");
    expect(reason?.log).toBeUndefined();
  });

  it.each([
    { name: "the node is unreachable", read: unreachable },
    { name: "reading the config fails", read: failing },
  ])("isn't quoted if $name", async ({ read }) => {
    const reason = await failReboot(`cannot reach ${host}`, read);

    expect(reason?.message).toContain("The call failed");
    expect(reason?.log).toBeUndefined();
  });

  it.each([
    "start failed: &Container{",
    '"Probe failed" output=',
    '{"output":',
    '"ExecSync failed" cmd=',
    '{"cmd":',
    '"Hook failed" command=',
    '{"command":',
    '"Hook failed" execCommand=',
    '{"execCommand":',
  ])("has no workload data after %s", async (start) => {
    const line = `${start}["login", "plum tree"] pod="db"`;
    const reason = await failReboot(`${line}\n${line}`);

    expect(reason?.log).toBe(`Reported by m2:\n${start}<omitted>\n${start}<omitted>`);
  });
});

it("a warning about a config is redacted with the live config of the node that gave it", async () => {
  const { world, request } = await lacking(sysctl);
  world.at("m3").config = Buffer.from(versionedConfig({ machine: `  sysctls: { kernel.domainname: ${host} }\n` }));
  for (const name of ["m1", "m2"]) world.at(name).config = Buffer.from(sysctl.desired);
  const shown: unknown[] = [];
  const ports = portsOf(world, world.process("runner"), { onOperation: (progress) => shown.push(progress) });
  const { apply } = ports.write.nodes;
  ports.write.nodes.apply = async (...args) => ({ ...(await apply(...args)), warnings: [`${host} is replaced`] });

  await world.time.pass(operate(request("sync"), ports, undefined, { ...calm, stop: calm.signal }));

  expect(JSON.stringify(shown)).toContain("<value> is replaced");
  expect(JSON.stringify(shown)).not.toContain(host);
});

describe("a pod's warning event", () => {
  async function quote(warning: string, isPublished: boolean | undefined) {
    const scene = await lacking(withHost, ["new-pods"]);
    scene.world.testPods.warning = warning;

    const reason = await reasonOf(scene, "upgrade m2", (ports) => Object.assign(ports, { isPublished }));
    return reason?.log?.split("\n").slice(1).join("\n");
  }

  it.each(["BackOff", "FailedCreatePodSandBox", "FailedScheduling", "NetworkNotReady"])(
    "is redacted in a public report with the reason %s",
    async (reason) => {
      expect(await quote(`${reason}: ${host}\n${signedUrl}`, true)).toBe(`${reason}: <value>\n${shownUrl}`);
    },
  );

  it("is quoted in a public report if it only has an error code", async () => {
    expect(await quote("Failed: Error: ErrImagePull", true)).toBe("Failed: Error: ErrImagePull");
  });

  it("is redacted in a private report", async () => {
    expect(await quote(`Failed: ${host} ${signedUrl}`, false)).toBe(`Failed: <value> ${shownUrl}`);
  });

  it.each([
    { isPublished: true, reason: "Failed", message: 'Error: exec: "plum": not found' },
    { isPublished: true, reason: "Failed", message: "Error: cannot run plum" },
    { isPublished: true, reason: "Failed", message: "Error: plum=tree" },
    { isPublished: true, reason: "Failed", message: "Error: StartError\nplum" },
    { isPublished: true, reason: "Failed", message: "plum" },
    { isPublished: true, reason: "FailedMount", message: "plum Failed: Error: denied" },
    { isPublished: true, reason: "FailedMount", message: "plum BackOff: denied" },
    { isPublished: true, reason: "FailedMount", message: "plum\nBackOff: denied" },
    { isPublished: true, reason: "BackOffOfAnOperator", message: "plum" },
    { isPublished: true, reason: "Unhealthy", message: "plum" },
    { isPublished: false, reason: "Unhealthy", message: "plum" },
    { isPublished: false, reason: "ProbeWarning", message: "plum" },
    { isPublished: false, reason: "FailedPostStartHook", message: "plum" },
    { isPublished: false, reason: "FailedPreStopHook", message: "plum" },
  ])("only shows the reason of $reason: $message (public: $isPublished)", async ({ isPublished, reason, message }) => {
    expect(await quote(`${reason}: ${message}`, isPublished)).toBe(`${reason} (message not shown)`);
  });

  it("only shows the reason if another node's secrets are unknown", async () => {
    const scene = await lacking(withHost, ["new-pods"], hasRebooted);
    scene.world.testPods.warning = `BackOff: ${host}`;

    const reason = await reasonOf(scene, "reboot m2", ({ access: { liveNodes } }) => {
      const { read } = liveNodes;
      liveNodes.read = (node, options) => (node.name === "m3" ? unreachable : read)(node, options);
    });

    expect(reason?.log).toMatch(/:\nBackOff \(message not shown\)$/);
  });

  it("is left out if reading it fails", async () => {
    const reason = await reasonOf(await lacking(upgrade, ["new-pods"]), "sync", ({ write }) => {
      write.kubernetes.readPodWarning = failing;
    });

    expect([reason?.code, reason?.log]).toEqual(["canary_failed", undefined]);
  });
});

describe("the log of a failing DaemonSet pod", () => {
  async function quote(skill: "agent" | "cni", isPublished: boolean) {
    const scene = await lacking(upgrade, [skill]);
    scene.world.at("m3").config = Buffer.from(config);
    scene.world.logLines = [`cannot reach ${host} or ${signedUrl}`];

    const reason = await reasonOf(scene, "upgrade m2", (ports) => Object.assign(ports, { isPublished }));
    expect(reason?.message).toContain("DaemonSet");
    return reason?.log;
  }

  it("is redacted with the configs of all nodes for a network agent in a private report", async () => {
    expect(await quote("cni", false)).toContain(`cannot reach <value> or ${shownUrl}`);
  });

  it.each([
    { name: "a network agent in a public report", skill: "cni", isPublished: true },
    { name: "any other pod", skill: "agent", isPublished: false },
  ] as const)("isn't quoted for $name", async ({ skill, isPublished }) => {
    expect(await quote(skill, isPublished)).toBeUndefined();
  });
});

describe("the log of a failing service", () => {
  async function failKubelet(adjust: (ports: OperatePorts, scene: Scene) => unknown) {
    const scene = await lacking(withHost);
    scene.world.defects = () => [{ part: "kubelet" }];
    scene.world.logLines = [`cannot reach ${host} or ${signedUrl}`];
    return reasonOf(scene, "reboot m2", (ports) => adjust(ports, scene));
  }

  it("is redacted", async () => {
    expect((await failKubelet(() => undefined))?.log).toContain(`cannot reach <value> or ${shownUrl}`);
  });

  it.each([
    { name: "the node is unreachable", read: unreachable },
    { name: "reading the config fails", read: failing },
  ])("isn't quoted if $name", async ({ read }) => {
    const reason = await failKubelet(({ access: { nodes, liveNodes } }) => {
      const { logTail } = nodes;
      nodes.logTail = (...call) => {
        liveNodes.read = read;
        return logTail(...call);
      };
    });

    expect(reason?.message).toContain("kubelet");
    expect(reason?.log).toBeUndefined();
  });
});

it("redacts the error of a controller that fails after a change", async () => {
  const scene = await lacking({ ...sysctl, config });
  const failure = { controller: "k8s.Test", errors: [`cannot reach ${host}`], isStopped: true, hasTriedConfig: true };
  scene.world.controllers = (one) => (hasChange(one) ? [{ ...failure, failedAt: scene.world.time.now() }] : []);

  const reason = await reasonOf(scene, "apply m2", () => undefined);

  expect(reason?.log).toMatch(/^Reported by m2:\n.*cannot reach <value>$/);
});

it("redacts a node's warning about a config with its live values", async () => {
  const shown: string[] = [];

  await reasonOf(await lacking({ ...sysctl, config }), "apply m2", (ports) => {
    const { apply } = ports.write.nodes;
    ports.write.nodes.apply = async (...call) => ({ ...(await apply(...call)), warnings: [`${host} ${signedUrl}`] });
    Object.assign(ports, { onOperation: (progress: object) => shown.push(JSON.stringify(progress)) });
  });

  expect(shown.join()).toContain(`<value> ${shownUrl}`);
  expect(shown.join()).not.toContain(host);
});

/** A pull request learns nothing about a secret from the plan of an operation, or from the log of a failed one. */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { UnansweredError } from "../../../src/adapters/talos/writing/execute.ts";
import type { SecretStore } from "../../../src/desired/secrets/secret-store.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { withSecretScope } from "../../../src/diff/redaction/secret-scope.ts";
import { operate, prepareOperation } from "../../../src/operations/operate.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { failedCall, UserError } from "../../../src/shared/errors.ts";
import { budgetFor } from "../../support/fake-kubernetes.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { sampleRuns } from "../../support/sample-in-fast-run.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const reference = "ak://talos/SECRET";
const { signal } = new AbortController();

/** Writes a config that has these values side by side. */
type Layout = (values: readonly string[]) => string;

const inList =
  (section: string, item: (value: string) => string): Layout =>
  (values) =>
    versionedConfig({ machine: `  ${section.replace("[]", `[${values.map(item).join(", ")}]`)}\n` });

const asNames =
  (kind: string, rest: string): Layout =>
  (values) => {
    const documents = values.map((name) => `---\napiVersion: v1alpha1\nkind: ${kind}\nname: ${name}\n${rest}\n`);
    return versionedConfig({ documents: documents.join("") });
  };

const layouts = {
  "a list": inList("certSANs: []", (value) => `"${value}"`),
  "a virtual IP": inList("network: { interfaces: [] }", (ip) => `{ interface: eth0, vip: { ip: "${ip}" } }`),
  "a disk key": inList(
    "systemDiskEncryption: { state: { provider: luks2, keys: [] } }",
    (passphrase) => `{ slot: 0, static: { passphrase: "${passphrase}" } }`,
  ),
  "a document's name": asNames("ExtensionServiceConfig", "environment: [A=b]"),
  "a volume's name": asNames("UserVolumeConfig", "volumeType: directory"),
} satisfies Record<string, Layout>;

/** The nodes have the secret, the default branch has its reference, and the pull request has `head`. */
async function openPullRequest(line: string, layout: Layout, head: string, secret: string) {
  const { world, request } = await operateScene({ version: "v1.13.8", config: layout([secret]), desired: head });
  const ports = portsOf(world, world.process("run"), {});
  const store: SecretStore = { scheme: "ak", read: async (all) => all.map(() => ({ kind: "found", value: secret })) };

  return {
    world,
    spec: { ...request(line), defaultBranch: memoryFiles({ "talos/base.yaml": layout([reference]) }) },
    ports: { ...ports, hidesLiveOnlyText: true, isPublished: true, access: { ...ports.access, stores: [store] } },
  };
}

// A node has only values that Talos accepts.
const names = ["orchard", "summer-2024", "73914"];
const addresses = ["203.0.113.71", "203.0.113.82"];

const attackOn = (secrets: string[]) =>
  fc.record({
    pair: fc.shuffledSubarray(secrets, { minLength: 2, maxLength: 2 }),
    guesses: fc.shuffledSubarray([...secrets, ...secrets.map((secret) => secret.slice(0, -1))], { minLength: 3 }),
    // The first value is at the secret's own path, where the diff has to say whether it changes.
    first: fc.constantFrom(reference, "wrong"),
  });

it.each(Object.entries(layouts))("prepareOperation() confirms no guess at %s", async (place, layout) => {
  const attack = attackOn(place === "a virtual IP" ? addresses : names);
  const lines = fc.constantFrom("sync w1", "apply w1");
  const property = fc.property(attack, lines, async ({ pair, guesses, first }, line) => {
    const publish = async (secret: string) => {
      const { spec, ports } = await openPullRequest(line, layout, layout([first, ...guesses]), secret);
      const plan = await prepareOperation(spec, ports, { signal });
      // Like the digest, the id is a hash that covers the whole live config, with its keys.
      const view = buildPlanView({ ...plan, id: undefined }, { ...spec, risk: "change", next: { kind: "dry-run" } });
      expect(view.plan.nodes[0]?.kind).toBe("changed");
      return { ...view, plan: view.plan.nodes };
    };

    const [one, other] = await Promise.all(pair.map(publish));
    expect(one).toEqual(other);
  });
  await fc.assert(property, { numRuns: sampleRuns(12) });
});

it("prepareOperation() doesn't compare a secret as a part of etcd's version", async () => {
  const withEtcd = (patch: string) => versionedConfig({ documents: `  etcd:\n    image: etcd:v3.6.${patch}\n` });
  const findingsFor = async (secret: string) => {
    const { spec, ports } = await openPullRequest("apply m1", () => withEtcd("5"), withEtcd(reference), secret);
    return (await prepareOperation(spec, ports, { signal })).findings;
  };
  expect(await findingsFor("7")).toEqual(await findingsFor("3"));
});

it("prepareOperation() confirms no guess at the name of a live document that fails validation", async () => {
  const layout = asNames("ExtensionServiceConfig", "environment: [A=b]\nnewField: 1");
  const findingsFor = async (secret: string) => {
    const { spec, ports } = await openPullRequest("sync w1", layout, layout(["wrong", "orchard", "meadow"]), secret);
    return (await prepareOperation(spec, ports, { signal })).findings;
  };
  expect(await findingsFor("orchard")).toEqual(await findingsFor("meadow"));
});

it("prepareOperation() confirms no guess in the names of an inline manifest's objects", async () => {
  const layout = layouts["a list"];
  const contents = "{ apiVersion: v1, kind: Namespace, metadata: { name: summer-2024 } }";
  const upgraded = layout([reference]).replaceAll(/v1\.3\d\.\d+/g, "v1.34.9");
  const head = `${upgraded}  inlineManifests: [{ name: a, contents: "${contents}" }]\n`;

  const { spec, ports } = await openPullRequest("sync", layout, head, "summer-2024");
  const { objects, redactor } = await prepareOperation(spec, ports, { signal });
  expect(redactor.data(objects)).toContainEqual(expect.objectContaining({ name: "summer-2024" }));
});

it("withSecretScope() leaves a right guess readable in an error that follows the plan", async () => {
  const layout = layouts["a list"];
  const { spec, ports } = await openPullRequest("sync w1", layout, layout([reference, "summer-2024"]), "summer-2024");

  const failing = withSecretScope(async ({ onResolved, onVisible }) => {
    onResolved("summer-2024");
    await prepareOperation(spec, { ...ports, onVisible }, { signal });
    throw new UserError("Cannot use summer-2024", { code: "input_invalid" });
  });
  await expect(failing).rejects.toThrow("Cannot use summer-2024");
});

it.each(["739146", "orchard", "summer-2024"])("withSecretScope() removes %s from an error", async (secret) => {
  const failing = withSecretScope(async ({ onResolved }) => {
    onResolved(secret);
    throw new UserError(`Cannot use ${secret}`, { code: "input_invalid", hint: btoa(secret) });
  });
  await expect(failing).rejects.toMatchObject({
    code: "input_invalid",
    message: "Cannot use <secret>",
    hint: "<secret>",
  });
});

it("withSecretScope() keeps the class of an error that it redacts", async () => {
  const failing = withSecretScope(async ({ onResolved }) => {
    onResolved("summer-2024");
    throw new UnansweredError("Cannot use summer-2024", { code: "unreachable" });
  });
  await expect(failing).rejects.toBeInstanceOf(UnansweredError);
  await expect(failing).rejects.toThrow("Cannot use <secret>");
});

it("operate() shows the same log for each secret, whatever the pull request has guessed", async () => {
  const layout = layouts["a list"];
  const property = fc.property(attackOn([...names, ...addresses]), async ({ pair, guesses, first }) => {
    const head = layout([first, ...guesses]).replace("v1.13.8", "v1.13.9");
    for (const secret of pair) {
      const { world, spec, ports } = await openPullRequest("sync w1", layout, head, secret);
      world.defects = () => [{ part: "kubelet" }];
      world.logLines = [`cannot use ${secret} or ${guesses[0]} here`];

      const result = await world.time.pass(operate(spec, ports, undefined, { signal, stop: signal }), () => false);
      expect(result?.progress.reason?.log).toContain("cannot use <value> or <value> here");
    }
  });
  await fc.assert(property, { numRuns: sampleRuns(6) });
});

const guessRight = (line: string) => {
  const layout = layouts["a list"];
  return openPullRequest(line, layout, layout([reference, "summer-2023", "summer-2024"]), "summer-2024");
};

it("operate() hides a guessed secret and a wrong guess alike in a warning from Talos", async () => {
  const { world, spec, ports } = await guessRight("apply w1");
  const { apply } = ports.write.nodes;
  ports.write.nodes.apply = async (...call) => ({
    ...(await apply(...call)),
    warnings: ["summer-2023 or summer-2024"],
  });

  const result = await world.time.pass(operate(spec, ports, undefined, { signal, stop: signal }), () => false);
  expect(JSON.stringify(result?.progress)).toContain("<value> or <value>");
});

it("prepareOperation() hides a guessed secret in the reason why a node isn't ready", async () => {
  const { spec, ports } = await guessRight("sync w1");
  const { observe } = ports.access.nodes;
  const unready = { ready: false, unmetConditions: [{ name: "services", reason: "no summer-2024" }] };
  ports.access.nodes.observe = async (...call) => {
    const reading = await observe(...call);
    return reading.kind === "read" ? { ...reading, facts: { ...reading.facts, ...unready } } : reading;
  };

  const { findings, redactor } = await prepareOperation(spec, ports, { signal });
  expect(JSON.stringify(redactor.data(findings))).toContain("services: no <secret>");
});

it("text() doesn't uncover a secret that begins inside another value", () => {
  const redactor = createRedactor();
  for (const value of ["summer-2024", "cannot use s"]) redactor.learnValue(value);
  expect(redactor.text("cannot use summer-2024 here")).toBe("<secret> here");
});

const secrets = ["summer-2024", "winter-1999"];
const guessLists = [
  { guesses: [] },
  { guesses: ["summer-2024"] },
  { guesses: ["summer-20", "ummer-2024", "winter-1999"] },
];

it.each(guessLists)(
  "prepareOperation() hides a secret in a pod's name and labels, with the guesses $guesses",
  async ({ guesses }) => {
    const layout = layouts["a list"];
    const findingsFor = async (secret: string) => {
      const head = layout([reference, ...guesses]).replace("v1.13.8", "v1.13.9");
      const { spec, ports } = await openPullRequest("sync w1", layout, head, secret);
      const kubernetes = ports.access.kubernetes;
      const observe = kubernetes.observe.bind(kubernetes);
      kubernetes.observe = async (...call) => {
        const reading = await observe(...call);
        if (reading.kind !== "read") return reading;

        const pod = { namespace: secret, name: `${secret}-0`, uid: "1", node: "w1", phase: "Running", ready: true };
        const pods = [
          ...reading.facts.pods,
          { ...pod, labels: { app: secret }, images: {}, mirror: false, deleting: false },
        ];
        const budgets = [{ ...budgetFor("keep", {}), namespace: secret }];
        return { ...reading, facts: { ...reading.facts, pods, budgets } };
      };

      const { findings, redactor } = await prepareOperation(spec, ports, { signal });
      return JSON.stringify(redactor.data(findings));
    };

    const [one, other] = await Promise.all(secrets.map(findingsFor));
    expect(one).toBe(other);
    expect(one).toContain("<secret>/<secret>-0");
    expect(one).toContain("--drain-delete app=<secret>");
  },
);

it.each(["apply", "cordon"] as const)("operate() shows the same error from %s for each secret", async (call) => {
  const layout = layouts["a list"];
  const property = fc.property(attackOn([...names, ...addresses]), async ({ pair, guesses, first }) => {
    const head = layout([first, ...guesses]).replace("v1.13.8", call === "cordon" ? "v1.13.9" : "v1.13.8");
    for (const secret of pair) {
      const { world, spec, ports } = await openPullRequest("sync w1", layout, head, secret);
      const refuse = async () => {
        throw failedCall("No luck", `denied ${secret} or ${guesses[0]} here`, {
          code: "kubernetes_failed",
        });
      };
      Object.assign(call === "cordon" ? ports.write.kubernetes : ports.write.nodes, { [call]: refuse });

      const result = await world.time.pass(operate(spec, ports, undefined, { signal, stop: signal }), () => false);
      expect(result?.progress.reason?.message).toContain("No luck: denied <value> or <value> here");
    }
  });
  await fc.assert(property, { numRuns: sampleRuns(6) });
});

it("prepareOperation() doesn't compare a secret issuer with a guess in the endpoint", async () => {
  const layout = layouts["a list"];
  const head = layout([reference])
    .replace("cluster:", "cluster:\n  controlPlane: { endpoint: https://orchard.example }")
    .replace("apiServer:", `apiServer:\n    extraArgs: { service-account-issuer: "${reference}" }`);
  const findingsFor = async (secret: string) => {
    const { spec, ports } = await openPullRequest("apply m1", layout, head, secret);
    return (await prepareOperation(spec, ports, { signal })).findings;
  };

  const findings = await findingsFor("https://orchard.example");
  expect(findings).toEqual(await findingsFor("https://meadow.example"));
  expect(JSON.stringify(findings)).toContain("issuer");
});

it.each(["v1.34.1", "v1.34.2"])(
  "a sync to Kubernetes %s doesn't tell whether a secret fits into an image",
  async (to) => {
    const inImages = (registry: string, kubernetes = "v1.34.1") =>
      versionedConfig({ kubernetes }).replaceAll(/image: (registry\.k8s\.io|ghcr\.io)(.*)/g, `image: '${registry}$2'`);
    const publish = async (secret: string) => {
      const head = inImages(`{{ "{{" }} ${reference} }}`, to);
      const { spec, ports } = await openPullRequest("sync", () => inImages("registry.example"), head, secret);
      const plan = await prepareOperation(spec, ports, { signal });
      const view = buildPlanView(plan, { ...spec, risk: "change", next: { kind: "dry-run" } });
      expect(view.findings.filter(({ severity }) => severity === "error")).toEqual([]);
      return { ...view, plan: view.plan.nodes };
    };

    expect(await publish("Not a Registry!")).toEqual(await publish("mirror.example"));
  },
);

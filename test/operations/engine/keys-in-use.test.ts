import { describe, expect, test } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import { errorsOf } from "../../../src/health/gate.ts";
import { clusterToRecover, installConfig } from "../../support/world/cluster-to-recover.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { syncing, versionedConfig } from "../../support/world/sync-configs.ts";

const pemFrom = (year: number) => createAuthority({ notBefore: new Date(year, 0) }).certificate;
const [oldPem, newPem] = [pemFrom(2024), pemFrom(2026)];
const [oldCa, newCa] = [btoa(oldPem), btoa(newPem)];

const talosCa = (crt: string, accepted?: string) => ({
  machine: `  ca: { crt: ${crt} }\n${accepted ? `  acceptedCAs: [{ crt: ${accepted} }]\n` : ""}`,
});
const [talos, machine] = ["v1.14.0", "  type: controlplane\n"];
const inCluster = (line: string) => versionedConfig({ talos, machine }).replace("cluster:\n", `cluster:\n  ${line}\n`);
const document = (kind: string, fields: object) =>
  versionedConfig({
    talos,
    machine,
    documents: `---\n${JSON.stringify({ apiVersion: "v1alpha1", kind, ...fields })}\n`,
  });

const oldKey = { name: "key2", secret: btoa("a".repeat(32)) };
const newKey = { name: "key2", secret: btoa("b".repeat(32)) };
const inRoot = ({ secret }: typeof oldKey) => inCluster(`secretboxEncryptionSecret: ${secret}`);
const withProviders = (...providers: object[]) =>
  document("KubeEtcdEncryptionConfig", { config: { resources: [{ resources: ["secrets"], providers }] } });
const withKeys = (...keys: object[]) =>
  withProviders(...keys.map((key) => ({ secretbox: { keys: [key] } })), { identity: {} });

/** Returns the findings about keys: `key_in_use`, or the consent that they need. */
async function judge(options: Parameters<typeof operateScene>[0], line = "apply m1") {
  const { findings } = await (await operateScene({ version: talos, ...options })).prepare(line);
  const aboutKeys = errorsOf(findings).filter(({ code }) => code === "key_in_use" || code === "dangerous_change");
  return aboutKeys.map(({ code, consent }) => consent ?? code);
}

describe("a repository with the CA from before a rotation", () => {
  const rotated = syncing(talosCa(newCa), talosCa(oldCa));

  test.each(["sync", "sync --allow keys", "apply w1 --mode staged --allow keys"])(
    "refuses `%s`, and offers no way to put the CA back",
    async (line) => {
      const scene = await operateScene(rotated);

      const result = await scene.operate(line);

      expect(result?.progress).toMatchObject({
        state: "refused",
        reason: { hint: expect.stringContaining("guides/rotate-keys.md") },
      });
      expect(JSON.stringify(errorsOf(result?.prepared.findings ?? []))).not.toContain("--allow");
      expect(scene.world.log).toEqual(["acquire", "release"]);
    },
  );

  test("is recognized if the rotation was interrupted, and in either form of the Kubernetes CA", async () => {
    const config = inCluster(`ca: { crt: ${newCa} }`);
    const inDocument = document("KubeAPIServerCAConfig", { issuingCA: { cert: oldPem } });

    expect(await judge(syncing(talosCa(newCa, oldCa), talosCa(oldCa)))).toEqual(["key_in_use"]);
    expect(await judge({ config, desired: inCluster(`ca: { crt: ${oldCa} }`) })).toEqual(["key_in_use"]);
    expect(await judge({ config, desired: inDocument })).toEqual(["key_in_use"]);
  });

  test("is recognized on a worker, whose document only lists accepted CAs", async () => {
    const accepting = (...acceptedCAs: string[]) =>
      document("KubeAPIServerCAConfig", { acceptedCAs }).replace(machine, "  type: worker\n");
    const onWorker = (config: string, desired: string) => judge({ config, desired }, "apply w1");

    expect(await onWorker(accepting(newPem), accepting(oldPem))).toEqual(["key_in_use"]);
    expect(await onWorker(accepting(oldPem), accepting(newPem))).toEqual(["keys"]);
    expect(await onWorker(accepting(oldPem, newPem), accepting(oldPem))).toEqual(["keys"]);
  });

  test("can still upgrade a node", async () => {
    const scene = await operateScene(rotated);
    expect((await scene.operate("upgrade w1 --version v1.13.9"))?.progress.state).toBe("succeeded");
  });

  test.each([
    { line: "replace w1 --confirm w1", lost: ["w1"] },
    { line: "restore latest --confirm main", lost: ["m2", "m3"] },
    { line: "bootstrap", lost: ["w1"] },
  ])("doesn't install a new machine with `$line`", async ({ line, lost }) => {
    const desired = installConfig.replace("Y2VydGlmaWNhdGU=", oldCa);
    const scene = await clusterToRecover({ config: versionedConfig(talosCa(newCa)), desired, lost });

    const { findings } = await scene.prepare(line);

    expect(errorsOf(findings).map(({ code }) => code)).toEqual(["key_in_use"]);
  });

  test("isn't confused with a newer CA, or with the revert of a step of a rotation through Git", async () => {
    expect(await judge(syncing(talosCa(oldCa), talosCa(newCa)))).toEqual(["keys"]);
    expect(await judge(syncing(talosCa(newCa, oldCa), talosCa(oldCa, newCa)))).toEqual([]);
  });
});

describe("the key that encrypts Secrets", () => {
  test.each([
    { name: "replaced in one step", config: inRoot(oldKey), desired: inRoot(newKey) },
    { name: "removed", config: inRoot(oldKey), desired: versionedConfig({ talos, machine }) },
    { name: "renamed", config: inRoot(oldKey), desired: withKeys({ ...oldKey, name: "key1" }, newKey) },
    { name: "dropped while it still writes", config: withKeys(oldKey, newKey), desired: withKeys(newKey) },
    { name: "put back after a rotation", config: withKeys(newKey), desired: inRoot(oldKey) },
  ])("can't be $name, even with consent", async ({ config, desired }) => {
    expect(await judge({ config, desired }, "apply m1 --allow keys")).toEqual(["key_in_use"]);
  });

  const decrypting = withProviders({ identity: {} }, { secretbox: { keys: [oldKey] } });
  const lists = [newKey, oldKey].map((key) => ({
    resources: ["secrets"],
    providers: [{ secretbox: { keys: [key] } }],
  }));
  const patched = document("KubeEtcdEncryptionConfig", { config: { resources: lists } });
  test.each([
    { name: "adding a key", config: inRoot(oldKey), desired: withKeys(oldKey, newKey), needs: ["keys"] },
    { name: "writing with it", config: withKeys(oldKey, newKey), desired: withKeys(newKey, oldKey), needs: [] },
    { name: "removing the old key", config: withKeys(newKey, oldKey), desired: inRoot(newKey), needs: ["keys"] },
    { name: "removing a patch's list", config: patched, desired: withKeys(newKey), needs: ["keys"] },
    { name: "the end of decrypting", config: decrypting, desired: withProviders({ identity: {} }), needs: ["keys"] },
  ])("allows $name", async ({ config, desired, needs }) => {
    expect(await judge({ config, desired })).toEqual(needs);
  });
});

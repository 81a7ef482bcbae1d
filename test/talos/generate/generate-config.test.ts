import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { memoryFiles } from "../../support/memory-files.ts";
import { readFolder, renderFirstNode } from "../../support/render-repository.ts";

// by-talos/ is the output of the generator in Talos 1.14.1, which is the same for 1.8 to 1.11.
const recorded = readFolder("test/talos/generate");
const bundle = recorded["secrets.yaml"] ?? "";
const documentsOf = (text = "") => parseAllDocuments(text).map((document) => document.toJS());

async function render(version: string, role: string, secrets = bundle, environment = {}) {
  const generate = {
    secretsBundle: "secrets.yaml",
    clusterName: "lab",
    endpoint: "https://k8s.example.com:6443",
    talosVersion: "{{ files['versions.yaml'].talos }}",
    kubernetesVersion: "v1.33.1",
    installImage: "example.com/installer:latest",
    additionalSans: ["192.0.2.9"],
  };
  const files = memoryFiles({ "secrets.yaml": secrets, "versions.yaml": `talos: ${version}` });
  const settings = { config: { generate }, nodes: { n: { role, address: "n" } }, secrets: { environment: ["KEY"] } };
  return documentsOf((await renderFirstNode(files, settings, environment)).text);
}

describe("config.generate", () => {
  const forms = {
    "1.8": "1.9",
    "1.9": "1.9",
    "1.10": "1.9",
    "1.11": "1.9",
    "1.12": "1.12",
    "1.13": "1.13",
    "1.14": "1.14",
  };

  describe.each(["controlplane", "worker"])("for the role %s", (role) => {
    test.each(Object.entries(forms))("gives the config of Talos %s", async (version, form) => {
      expect(await render(version, role)).toEqual(documentsOf(recorded[`by-talos/${form}-${role}.yaml`]));
    });

    // The generator of Talos v1.15.0 gives the same documents without `--talos-version`.
    test("gives Talos 1.15 the config of 1.14 with its new defaults", async () => {
      const expected = documentsOf(recorded[`by-talos/1.14-${role}.yaml`]);
      const [{ machine, cluster }] = expected;
      const apiVersion = "v1alpha1";
      const positionOf = (name: string) => expected.findIndex(({ kind }) => kind === name);
      expected[positionOf("KubePrismConfig")].readinessCheck = true;
      expected.splice(positionOf("SecurityProfileConfig"), 0, {
        apiVersion,
        kind: "DiskSMARTConfig",
        interval: "30m0s",
      });
      const reserved = { memory: role === "worker" ? "384MiB" : "512MiB" };
      expected.splice(positionOf("HostnameConfig"), 0, { apiVersion, kind: "WorkloadResourceConfig", reserved });
      if (role === "worker") {
        machine.features.trustdCheckExtKeyUsage = true;
      } else {
        const issuingCA = { cert: atob(cluster.etcd.ca.crt), key: atob(cluster.etcd.ca.key) };
        expected.push({ apiVersion, kind: "EtcdCAConfig", issuingCA }, { apiVersion, kind: "EtcdMemberConfig" });
        cluster.etcd = undefined;
        expected[positionOf("KubeFlannelCNIConfig")].healthzPort = 8081;
      }

      expect(await render("1.15", role)).toEqual(expected);
    });
  });

  test.each([
    ["1.7", { diskQuotaSupport: true, kubePrism: { enabled: true, port: 7445 }, hostDNS: { enabled: true } }],
    ["1.6", { diskQuotaSupport: true, kubePrism: { enabled: true, port: 7445 } }],
    ["1.5", { diskQuotaSupport: true }],
    ["1.4", {}],
  ])("gives Talos %s only the features that it has", async (version, newer) => {
    const [{ machine }] = await render(version, "controlplane");
    expect(machine.features).toEqual({ rbac: true, stableHostname: true, apidCheckExtKeyUsage: true, ...newer });
    expect(machine).not.toHaveProperty("nodeLabels");
  });

  test.each([
    ["controlplane", "lab"],
    ["worker", undefined],
  ])("gives a %s of Talos 1.7 the cluster name %s", async (role, name) => {
    const [{ cluster }] = await render("1.7", role);
    expect(cluster.clusterName).toBe(name);
  });

  test.each(["env://KEY", "ref+envsubst://$KEY"])("decodes a key from %s for Talos 1.14", async (reference) => {
    const { key } = parse(bundle).certs.k8s;
    expect(await render("1.14", "controlplane", bundle.replace(key, reference), { KEY: key })).toEqual(
      documentsOf(recorded["by-talos/1.14-controlplane.yaml"]),
    );
  });

  test.each(["1.14", "1.15"])("keeps the provider of an AES-CBC key for Talos %s", async (version) => {
    const secrets = bundle.replace("secretboxencryptionsecret", "aescbcencryptionsecret");
    const documents = await render(version, "controlplane", secrets);

    const { config } = documents.find(({ kind }) => kind === "KubeEtcdEncryptionConfig");
    expect(config.resources[0].providers).toMatchObject([{ aescbc: { keys: [{ name: "key1" }] } }]);
  });

  test.each(["1.3", "1.99", "2.0", "latest"])("refuses Talos %s", async (version) => {
    await expect(render(version, "worker")).rejects.toMatchObject({ code: "config_invalid" });
  });

  test("refuses an incomplete bundle", async () => {
    await expect(render("1.13", "worker", bundle.replace(/ +etcd:.*/, ""))).rejects.toMatchObject({
      code: "config_invalid",
      location: { file: "secrets.yaml" },
    });
  });
});

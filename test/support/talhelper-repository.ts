import { readFileSync } from "node:fs";
import { readFolder } from "./render-repository.ts";

export type Texts = Readonly<Record<string, string>>;

/** Uses most of talhelper's fields. v1.11/ and v1.13/ have what talhelper generates, without the bundle's lines. */
export const talhelperFixture: Texts = {
  ...readFolder("test/fixtures/talhelper"),
  "talos/talsecret.sops.yaml": readFileSync("examples/topf/talos/secrets.sops.yaml", "utf8"),
};

export const [talconfig, talenv, encryptedEnv, talsecret] = [
  "talos/talconfig.yaml",
  "talos/talenv.yaml",
  "talos/talenv.sops.yaml",
  "talos/talsecret.sops.yaml",
] as const;

/** Two nodes, with the fixture's bundle and its encrypted DOMAIN and VPN_KEY. `more` starts at line 15. */
export function smallTalhelper(more = ""): Texts {
  return {
    [talsecret]: talhelperFixture[talsecret] ?? "",
    [encryptedEnv]: talhelperFixture[encryptedEnv] ?? "",
    [talenv]: "talosVersion: v1.11.5\nkubernetesVersion: v1.34.1\n",
    [talconfig]: `clusterName: lab
talosVersion: $talosVersion
kubernetesVersion: $kubernetesVersion
endpoint: https://10.0.0.1:6443
nodes:
  - hostname: m1
    ipAddress: 10.0.0.1
    controlPlane: true
    installDisk: /dev/sda
  - hostname: w1
    ipAddress: 10.0.0.2
    installDisk: /dev/sdb
    nameservers:
      - 10.0.0.53
${more}`,
  };
}

/** Replaces the first match in one file. Throws if there is none. */
export function replacing(files: Texts, path: string, from: string | RegExp, to: string): Texts {
  const text = files[path]?.replace(from, () => to);
  if (text === undefined || text === files[path]) throw new Error(`${path} has no ${from}`);
  return { ...files, [path]: text };
}

export function without(files: Texts, ...paths: readonly string[]): Texts {
  return Object.fromEntries(Object.entries(files).filter(([path]) => !paths.includes(path)));
}

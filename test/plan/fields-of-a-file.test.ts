import { describe, expect, test } from "vitest";
import { diff, edit, type Files } from "../support/diff-without-settings.ts";
import { smallTalhelper } from "../support/talhelper-repository.ts";

const [a, b] = ["talos/patches/a.yaml", "talos/patches/b.yaml"];
const other = "machine:\n  sysctls: { vm.swappiness: 1 }\n";

const endpoint = (host: string) => `cluster:\n  controlPlane:\n    endpoint: https://${host}:6443\n`;
const subnets = (subnet: string) => `cluster:\n  network:\n    podSubnets: ["${subnet}"]\n`;
const install = (field: string) => `machine:\n  install:\n    ${field}\n`;
const hostname = (name: string) => `machine:\n  network:\n    hostname: ${name}\n`;
const link = (more: string) => `machine:\n  network:\n    interfaces:\n      - { interface: eth0${more} }\n`;
const vip = "apiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: 192.0.2.10\nlink: eth0\n";
const withVip = link(", vip: { ip: 192.0.2.10 }");
const volume = (name: string, size = "1GiB") =>
  `apiVersion: v1alpha1\nkind: UserVolumeConfig\nname: ${name}\nprovisioning:\n  maxSize: ${size}\n`;
const file = "machine:\n  files:\n    - { op: create, path: /var/a, content: a }\n";
const jsonPatch = (disk: string) => `- { op: replace, path: /machine/install/disk, value: ${disk} }\n`;

describe("the diff of a file", () => {
  test.each([
    ["endpoint changes", endpoint("192.0.2.10"), endpoint("198.51.100.10")],
    ["subnets change", subnets("10.42.0.0/16"), subnets("10.52.0.0/16")],
    ["hostname changes", hostname("ash"), hostname("elm")],
    ["install disk changes", install("disk: /dev/sda"), install("disk: /dev/sdb")],
    ["install disk changes", jsonPatch("/dev/sda"), jsonPatch("/dev/sdb")],
    ["Wiping the install disk", other, install("wipe: true")],
    ["virtual IP is removed", withVip, link("")],
    ["volume is removed or renamed", volume("photos"), volume("pictures")],
    ["volume is removed or renamed", volume("photos"), undefined],
    ["only after a reboot: machine.files", other, file],
    ["Not yet active.*extraKernelArgs", undefined, install("extraKernelArgs: [quiet]")],
  ])("says: %s", async (words, old, now) => {
    const result = await diff(old ? { [a]: old } : {}, now ? { [a]: now } : {});

    expect(result).toMatchObject({ nodes: [], getsComment: true, isBroken: false });
    expect(result.notes).toContainEqual(expect.stringMatching(words));
  });

  test("warns if two files get the same dangerous edit", async () => {
    const both = (text: string) => ({ [a]: text, [b]: text });
    const { notes } = await diff(both(subnets("10.42.0.0/16")), both(subnets("10.52.0.0/16")));

    expect(notes).toContainEqual(expect.stringContaining("subnets change"));
  });

  test.each<[string, Files, Files]>([
    ["a harmless edit", { [a]: other }, { [a]: other.replace("1", "2") }],
    ["a field that it loses", { [a]: endpoint("192.0.2.10") + other }, { [a]: other }],
    ["a first hostname", { [a]: other }, { [a]: hostname("ash") }],
    ["a first port", { [a]: other }, { [a]: "cluster:\n  controlPlane:\n    localAPIServerPort: 7443\n" }],
    ["a value that a template now fills in", { [a]: endpoint("192.0.2.10") }, { [a]: endpoint("{{ host }}") }],
    ["a name that a template now fills in", { [a]: vip }, { [a]: vip.replace("192.0.2.10", "$VIP") }],
    ["a new node", {}, { [a]: `${hostname("ash")}  install: { disk: /dev/sda, wipe: true }\n` }],
    ["a moved switch", { [a]: install("wipe: true"), [b]: other }, { [a]: other, [b]: install("wipe: true") }],
    ["moved files", { [a]: file + endpoint("fig") }, { [a]: endpoint("fig"), [b]: file }],
    ["a moved volume", { [a]: `${other}---\n${volume("photos")}` }, { [a]: other, [b]: volume("photos") }],
    ["an address that moves to a document", { [a]: withVip }, { [a]: link(""), [b]: vip }],
    ["the same in one file", { [a]: withVip }, { [a]: `${link("")}---\n${vip}` }],
  ])("has nothing to add to %s, so there is no comment", async (_, base, head) => {
    expect(await diff(base, head)).toMatchObject({ notes: [], getsComment: false });
  });
});

describe("plain keys", () => {
  const [token, key] = ["medlar.0123456789abcdef", btoa("quince".repeat(12))];
  const withKey = `machine:\n  ca:\n    key: ${key}\n`;
  const warning = expect.stringMatching(/^warning: .* now in Git as plain text/);

  test.each([
    ["a config", a, `version: v1alpha1\n${withKey}`],
    ["a patch", a, `cluster:\n  token: ${token}\n`],
    ["a bundle", "talos/secrets.yaml", `trustdinfo:\n  token: ${token}\n`],
    ["a talosconfig", "talosconfig", `contexts:\n  lab:\n    endpoints: []\n    key: ${key}\n`],
  ])("get a warning in %s, and aren't shown", async (_, path, text) => {
    const result = await diff({}, { [path]: text });

    expect(result).toMatchObject({ notes: [warning], getsComment: true });
    expect(JSON.stringify(result)).not.toMatch(new RegExp(`medlar|${key.slice(0, 12)}`));
  });

  test("get the warning in a diff of nodes too", async () => {
    const base = { ...smallTalhelper("patches: ['@./patches/a.yaml']"), [a]: other };
    const { notes } = await diff(base, edit(base, a, "machine:\n", withKey));

    expect(notes).toContainEqual(warning);
  });

  test.each<[string, Files, Files]>([
    ["a reference", {}, { [a]: "machine:\n  token: op://lab/talos/token\n" }],
    ["a certificate", {}, { [a]: withKey.replace("key", "crt") }],
    ["a key that was there before", { [a]: withKey }, { [a]: withKey + endpoint("fig") }],
    ["a key that moves", { [a]: withKey + endpoint("fig"), [b]: other }, { [a]: endpoint("fig"), [b]: withKey }],
  ])("aren't seen in %s", async (_, base, head) => {
    expect((await diff(base, head)).notes).toEqual([]);
  });
});

/** If the repository has or had a secret reference in a field, the live value is redacted, whatever it looks like. */
import { describe, expect, it } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import type { RepositoryFiles } from "../../src/desired/cluster/repository-files.ts";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { resultJson } from "../../src/report/plan/result-json.ts";
import { memoryFiles } from "../support/memory-files.ts";

const settings = `
clusters:
  main:
    config: { base: talos/base.yaml }
    nodes:
      cp: { address: 192.0.2.11, role: controlplane }
`;

const repository = (text: string) =>
  memoryFiles({ ".github/talos-chatops.yaml": settings, "talos/base.yaml": config(text) });
const config = (text: string) => `version: v1alpha1\nmachine:\n  type: controlplane\n${text}`;

interface Case {
  readonly desired: string;
  readonly live: string;
  /** The default branch, if it differs. */
  readonly defaultBranch?: string;
  readonly values?: Readonly<Record<string, string>>;
}

async function publish({ desired, defaultBranch, ...rest }: Case): Promise<string> {
  return publishPlan({
    ...rest,
    files: repository(desired),
    ...(defaultBranch !== undefined && { defaultBranch: repository(defaultBranch) }),
  });
}

async function publishPlan({
  files,
  defaultBranch,
  live,
  values = {},
  selectors = ["all"],
}: {
  readonly files: RepositoryFiles;
  readonly defaultBranch?: RepositoryFiles;
  readonly live: string;
  readonly values?: Readonly<Record<string, string>>;
  readonly selectors?: readonly string[];
}): Promise<string> {
  const [cluster] = (await readSettings(files)).clusters;
  if (cluster === undefined) throw new Error("the settings have no cluster");
  const store: SecretStore = {
    scheme: "ak",
    read: async (references) => references.map(({ path }) => ({ kind: "found", value: values[path] ?? "" })),
  };
  const node = { hostname: "cp", version: "v1.13.8", platform: "metal", extensions: [], secureBoot: false };
  const { safe, redactor } = await planChanges(
    {
      cluster,
      files,
      ...(defaultBranch !== undefined && { defaultBranch }),
      selectors,
      command: "diff all",
    },
    {
      openAccess: async () => ({
        liveNodes: { read: async () => ({ kind: "read", live: { ...node, config: Buffer.from(config(live)) } }) },
        stores: [store],
        close: () => undefined,
      }),
    },
    { signal: AbortSignal.timeout(15_000) },
  );
  const published = [...renderComment(safe, {}), JSON.stringify(resultJson(safe))].join("\n");
  expect(redactor.isClean(published)).toBe(true);
  return published;
}

describe("planChanges() redacts", () => {
  it.each<Case & { name: string; hidden: string[] }>([
    {
      name: "the old value of a secret in a non-secret field",
      desired: "  sysctls: { a.b: ak://t/NEW }\n",
      live: "  sysctls: { a.b: oldhunter2old }\n",
      values: { "t/NEW": "newhunter2new" },
      hidden: ["oldhunter2old", "newhunter2new"],
    },
    {
      name: "an old value that is a number",
      desired: "  nodeLabels: { pin: ak://t/NEW }\n",
      live: "  nodeLabels: { pin: 123456789012 }\n",
      values: { "t/NEW": "999456789012" },
      hidden: ["123456789012", "999456789012"],
    },
    {
      name: "the old value of a removed reference",
      defaultBranch: "  sysctls: { a.b: ak://t/OLD }\n",
      desired: "  sysctls: { c.d: x }\n",
      live: "  sysctls: { a.b: oldhunter2old }\n",
      hidden: ["oldhunter2old"],
    },
    {
      name: "the old value of a reference that became plain text",
      defaultBranch: "  sysctls: { a.b: pre-ak://t/OLD }\n",
      desired: "  sysctls: { a.b: x }\n",
      live: "  sysctls: { a.b: pre-oldhunter2old }\n",
      hidden: ["oldhunter2old"],
    },
    {
      name: "a removed item of a list that holds references",
      desired: "  certSANs: [ak://t/NEW, plain.example]\n",
      live: "  certSANs: [oldhunter2old, plain.example]\n",
      values: { "t/NEW": "newhunter2new" },
      hidden: ["oldhunter2old"],
    },
    {
      name: "one of several secrets in a string, when it appears alone",
      desired: "  sysctls: { a.b: x-ak://t/S-y ak://t/T }\n",
      live: "  sysctls: { c.d: mysecretpart99 }\n",
      values: { "t/S-y": "mysecretpart99", "t/T": "anotherpart88" },
      hidden: ["mysecretpart99", "anotherpart88"],
    },
    {
      name: "a value from a secret JSON object",
      desired: "  sysctls: { a.b: ak://t/J }\n",
      live: "  sysctls: { c.d: partalpha7 }\n",
      values: { "t/J": '{"a":"partalpha7", "b": "other"}' },
      hidden: ["partalpha7"],
    },
    {
      name: "a value from a secret file of variables",
      desired: "  sysctls: { a.b: ak://t/F }\n",
      live: "  sysctls: { c.d: partalpha7 }\n",
      values: { "t/F": "A=1\nexport TOKEN='partalpha7'\n" },
      hidden: ["partalpha7"],
    },
    {
      name: "a secret that was encoded twice",
      desired: "  sysctls: { a.b: ak://t/S }\n",
      live: `  sysctls: { c.d: p%2540ss%2520word9, e.f: ${btoa(btoa("p@ss word9"))} }\n`,
      values: { "t/S": "p@ss word9" },
      hidden: ["p%2540ss%2520word9", btoa(btoa("p@ss word9"))],
    },
  ])("$name", async ({ hidden, ...texts }) => {
    const published = await publish(texts);
    expect(published).toContain("<old secret>");
    for (const value of hidden) expect(published).not.toContain(value);
  });

  it("a live secret whose reference was renamed", async () => {
    const own = (name: string, text: string) => ({
      [`nodes/${name}.yaml`]:
        "machine: { type: controlplane, network: { interfaces: [{ interface: eth0, addresses: [192.0.2.1/24] }] } }\n",
      "base.yaml": config(text),
    });
    const found = {
      ".github/talos-chatops.yaml":
        "clusters: { main: { config: { base: base.yaml, patches: ['nodes/{node}.yaml'] } } }",
    };
    const defaultBranch = memoryFiles({ ...found, ...own("old", "  sysctls: { a.b: ak://t/OLD }\n") });
    const files = memoryFiles({ ...found, ...own("new", "  sysctls: { c.d: x }\n") });
    const published = await publishPlan({
      files,
      defaultBranch,
      live: "  sysctls: { a.b: oldhunter2old }\n",
      selectors: ["new"],
    });
    expect(published).toContain("`new`");
    expect(published).toContain("<old secret>");
    expect(published).not.toContain("oldhunter2old");
  });

  it("equal secrets alike, in every kind of field", async () => {
    const text = (value: (name: string) => string, label: string) =>
      `  ca: { crt: ${value("CRT")}, key: ${value("KEY")} }\n  token: ${value("TOKEN")}\n  sysctls: { a.b: ${value("PLAIN")} }\n` +
      `  registries: { config: { r.example: { auth: { password: ${value("PASSWORD")} } } } }\n  nodeLabels: { label: ${label} }\n`;
    const names = ["CRT", "KEY", "TOKEN", "PLAIN", "PASSWORD"];
    const values = Object.fromEntries(names.map((name) => [`t/${name}`, `value-of-${name}-7f3a9c`]));
    const published = await publish({
      desired: text((name) => `ak://t/${name}`, "new"),
      live: text((name) => values[`t/${name}`] ?? "", "old"),
      values,
    });
    expect(published.match(/^[-+] *[a-zA-Z.]+:.*/gm)).toEqual(["-label: old", "+label: new"]);
  });

  it("a secret that the node spells differently as unchanged", async () => {
    const published = await publish({
      desired: "  time: { bootTimeout: ak://t/T, servers: [new] }\n",
      live: "  time: { bootTimeout: 2m0s, servers: [old] }\n",
      values: { "t/T": "120s" },
    });
    expect(published.match(/^[-+]\S.*/gm)).toEqual(["-- old", "+- new"]);
  });

  it("nothing that the repository has in plain text", async () => {
    const published = await publish({
      desired: "  certSANs: [ak://t/S, Plain Text In Git]\n  sysctls: { a.b: plain-again-7 }\n",
      live: "  certSANs: [newhunter2new]\n  sysctls: { a.b: plain-before-7 }\n",
      values: { "t/S": "newhunter2new" },
    });
    for (const value of ["Plain Text In Git", "plain-again-7", "plain-before-7"]) expect(published).toContain(value);
  });
});

const file = (...lines: string[]) =>
  `  files: [{ path: /var/a, op: create, content: ${JSON.stringify(`${lines.join("\n")}\n`)} }]\n`;

describe("planChanges() with the content of a file", () => {
  const heading = "[ NFSMount_Global_Options ]";
  const changedLines = (published: string) => published.match(/^[-+]\S.*/gm);

  it("shows lines that are in Git, now or on the default branch", async () => {
    const live = file(heading, "nconnect=1");
    const published = await publish({ defaultBranch: live, live, desired: file(heading, "nconnect=16") });
    expect(changedLines(published)).toEqual(["-nconnect=1", "+nconnect=16"]);
    expect(published).toContain("machine.files[0].content (/var/a)");
  });

  it("redacts a line that only the node has", async () => {
    const published = await publish({
      defaultBranch: file(heading),
      live: file(heading, "hunter"),
      desired: file(heading, "hard=True"),
    });
    expect(changedLines(published)).toEqual(["-<old secret>", "+hard=True"]);
  });

  it("redacts only the line with a reference, and names the reference", async () => {
    const published = await publish({
      live: file(heading, "a = hunter", "b = former"),
      desired: file(heading, "a = ak://t/A", "b = ak://t/B"),
      values: { "t/A": "hunter", "t/B": "future" },
    });
    expect(changedLines(published)).toEqual(["-<old secret>", "+b = <secret ak://t/B>"]);
    expect(published).toContain(heading);
    expect(published).toContain(" a = <secret ak://t/A>");
    expect(published).not.toMatch(/hunter|former|future/);
  });

  it("redacts keys and tokens that were committed to Git", async () => {
    const key = ["-----BEGIN PRIVATE KEY-----", "hunter00".repeat(8), "-----END PRIVATE KEY-----"];
    const published = await publish({
      live: "",
      desired: file(heading, `token: ghp_${"hunter".repeat(6)}`, ...key),
    });
    expect(published).toContain(heading);
    expect(published).not.toContain("hunter");
  });
});

describe("planChanges() with a secret that no node has", () => {
  it.each([
    "  nodeLabels: { a: ak://t/S, b: summer2024, summer2024: c }\n",
    `  nodeLabels: { a: ak://t/S, b: ${btoa("summer2024")} }\n`,
    "  env: { A: ak://t/S, B: summer2024 }\n",
    "  nodeLabels: { a: ak://t/S ak://t/T, b: summer2024 ak://t/T }\n",
    file("ak://t/S", "summer2024"),
  ])("publishes the same for a right and a wrong guess in %s", async (desired) => {
    const withSecret = async (value: string) => {
      const published = await publish({ desired, live: "", values: { "t/S": value, "t/T": "unrelated" } });
      return published.match(/^\+.*/gm) ?? value;
    };
    expect(await withSecret("summer2024")).toEqual(await withSecret("winter1999"));
  });
});

describe("planChanges() offline", () => {
  async function publishOffline(text: string): Promise<string> {
    const files = repository(text);
    const cluster = chooseCluster(await readSettings(files), { selectors: [] });
    const request = { cluster, files, base: repository(""), selectors: ["all"], command: "diff all" };
    const { safe } = await planChanges(request, {}, { signal: new AbortController().signal });
    return [...renderComment(safe, {}), JSON.stringify(resultJson(safe))].join("\n");
  }

  it.each(["{{ op://v/i/f }}", "ref+op://kubernetes/talos/MACHINE_TOKEN"])(
    "shows the reference %s",
    async (reference) => {
      const published = await publishOffline(`  token: ${reference}\n`);
      expect(published).toContain(reference);
      expect(published).not.toContain("secret_unresolvable");
    },
  );

  it("reports a reference without a store", async () => {
    expect(await publishOffline("  token: vault://talos/token\n")).toMatch(/vault.*secret_unresolvable/s);
  });
});

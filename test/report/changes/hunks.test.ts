import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import type { SafePlan } from "../../../src/diff/redaction/redacted.ts";
import { checkRunOutput } from "../../../src/report/plan/check-run-output.ts";
import { renderComment } from "../../../src/report/plan/render-comment.ts";
import { changedNode, plan } from "../../support/plans.ts";
import { bare } from "./random-edits.ts";
import { nodeNames, planFiles, planNodes, readMarkdown, type Sides } from "./read-diffs.ts";

const sectionsOf = (safePlan: SafePlan) => readMarkdown(renderComment(safePlan, {}).join(""));
const hunksOf = (sides: Sides) => sectionsOf(planNodes(() => sides)).flatMap(({ hunks }) => hunks);
const signedLines = (sides: Sides) => hunksOf(sides).flatMap(({ lines }) => lines.filter((line) => line[0] !== " "));
const breadcrumbs = (sides: Sides) => hunksOf(sides).map(({ header }) => header.split("@@")[1]?.trim());

/** Lists each hunk as its breadcrumb, followed by its lines. */
function shown(given: Sides | SafePlan) {
  const hunks = "live" in given ? hunksOf(given) : sectionsOf(given).flatMap((section) => section.hunks);
  return hunks.map(({ header, lines }) => [header.split("@@")[1]?.trim() ?? "", ...lines]);
}

const tokens = ["ghp_0123456789abcdefghijABCDEFGHIJ012345", "ghp_zyxwvutsrqponmlkjihgZYXWVUTSRQ987654"] as const;
const links = (...interfaces: object[]) => ({ machine: { network: { interfaces } } });
const vlans = (...items: object[]) => links({ interface: "eth0", vlans: items });
const file = (content: string) => ({ machine: { files: [{ path: "/var/a.conf", content }] } });

describe("a list", () => {
  it("shows a removed item and an edit of the next one, instead of a renumbering", () => {
    const live = vlans({ vlanId: 20, dhcp: true, mtu: 9000 }, { vlanId: 30, dhcp: false, mtu: 1500 });
    const desired = vlans({ vlanId: 30, dhcp: true, mtu: 9000 });
    expect(hunksOf({ live, desired }).map(({ lines }) => lines)).toEqual([
      ["-- vlanId: 20", "-  dhcp: true", "-  mtu: 9000"],
      [" - vlanId: 30", "-  dhcp: false", "+  dhcp: true", "-  mtu: 1500", "+  mtu: 9000"],
    ]);
  });

  it("pairs items without a name by their content", () => {
    const routes = (...items: object[]) => links({ interface: "eth0", routes: items });
    const live = routes({ gateway: "192.0.2.1", metric: 1 }, { gateway: "192.0.2.2", metric: 2 });
    const desired = routes({ gateway: "192.0.2.2", metric: 3 });
    expect(signedLines({ live, desired })).toEqual([
      "-- gateway: 192.0.2.1",
      "-  metric: 1",
      "-  metric: 2",
      "+  metric: 3",
    ]);
  });

  it("shows a removed item in its own order", () => {
    const next = { deviceSelector: { driver: "igc" }, mtu: 9000 };
    const lines = signedLines({ live: links({ interface: "eth0", mtu: 1500 }, next), desired: links(next) });
    expect(lines).toEqual(["-- interface: eth0", "-  mtu: 1500"]);
  });

  it("marks only the name of a renamed item", () => {
    const [live, desired] = [vlans({ vlanId: 20, mtu: 1500 }), vlans({ vlanId: 21, mtu: 1500 })];
    expect(signedLines({ live, desired })).toEqual(["-- vlanId: 20", "+- vlanId: 21"]);
  });

  it("keeps a replaced item in one section, although only its address differs by node", () => {
    const vlan = (vlanId: number, name: string) => vlans({ vlanId, addresses: [`10.${vlanId}.0.${name.at(-1)}/24`] });
    const sections = sectionsOf(planNodes((name) => ({ live: vlan(20, name), desired: vlan(40, name) })));
    expect(sections.map(({ title }) => title)).toEqual([1, 2, 3].map((n) => `cp${n} · 2 changes · +2 −2`));
  });

  it.each([
    { live: { deviceSelector: { hardwareAddr: "aa:*" } }, desired: { deviceSelector: { hardwareAddr: "bb:*" } } },
    { live: { dummy: true }, desired: { ignore: true } },
  ])("keeps a replaced item without a plain name in one section (%#)", ({ live, desired }) => {
    const withAddress = (name: string) => links({ ...desired, addresses: [`192.0.2.${name.at(-1)}/24`] });
    const sections = sectionsOf(planNodes((name) => ({ live: links(live), desired: withAddress(name) })));
    expect(sections.map(({ nodes }) => nodes)).toEqual([["cp1"], ["cp2"], ["cp3"]]);
  });

  it("moves the smaller of two swapped items, so that an edit of the larger one stands out", () => {
    const large = (last: string) => ({ path: "/var/large", content: `a\nb\nc\n${last}\n` });
    const files = (...items: object[]) => ({ machine: { files: items } });
    const small = { path: "/var/small" };
    const lines = signedLines({ live: files(large("old"), small), desired: files(small, large("new")) });
    expect(lines.map(bare)).toEqual(["+path: /var/small", "-old", "+new", "-path: /var/small"]);
  });

  it("doesn't take two secrets for equal when it pairs the items by name", () => {
    const users = (...items: (readonly [string, string])[]) => ({
      apiVersion: "v1alpha1",
      kind: "FutureConfig",
      users: items.map(([name, password]) => ({ name, password })),
    });
    const live = users(["alice", "first-Passw0rd-1"], ["bob", "second-Passw0rd-2"]);
    const desired = users(["carol", "first-Passw0rd-1"], ["alice", "third-Passw0rd-3"]);
    const lines = hunksOf({ live, desired }).flatMap((hunk) => hunk.lines);
    expect(lines.join("\n")).toContain("+- name: alice\n+  password: <secret>");
  });
});

describe("repeated keys", () => {
  const signedInFile = async (sides: Sides) =>
    sectionsOf(await planFiles(() => sides))[0]?.hunks.flatMap(({ lines }) => lines.filter((line) => line[0] !== " "));
  const appends = (...values: string[]) => values.map((value) => ({ op: "add", path: "/machine/certSANs/-", value }));

  it.each([
    { desired: ["b", "c"], expected: ["-add /machine/certSANs/-: a"] },
    { desired: ["new", "a", "b", "c"], expected: ["+add /machine/certSANs/-: new"] },
    { desired: ["b", "c", "d"], expected: ["-add /machine/certSANs/-: a", "+add /machine/certSANs/- (3): d"] },
  ])("of a JSON patch don't get a sign when they shift to $desired", async ({ desired, expected }) => {
    expect(await signedInFile({ live: appends("a", "b", "c"), desired: appends(...desired) })).toEqual(expected);
  });

  it("get a sign if a value moves to another branch of a template", async () => {
    const branches = (first: string, second: string) =>
      `machine:\n  install:\n{% if fast %}\n    disk: ${first}\n{% else %}\n    disk: ${second}\n{% endif %}\n`;
    const lines = await signedInFile({ live: branches("a", "b"), desired: branches("b", "c") });
    expect(lines).toEqual(["-disk: a", "+disk: b", "-disk (2): b", "+disk (2): c"]);
  });

  it("get a sign if a template's new branch has the old value of another branch", async () => {
    const template = (rest: string) => `machine:\n  install:\n{% if prod %}\n    wipe: ${rest}\n{% endif %}\n`;
    const lines = await signedInFile({
      live: template("true"),
      desired: template("false\n{% else %}\n    wipe: true"),
    });
    expect(lines?.slice(0, 3)).toEqual(["-wipe: true", "+wipe: false", "+wipe (2): true"]);
  });

  it("that are secrets don't get a sign if another one is removed", () => {
    const kept = { [tokens[1]]: "kept" };
    const [live, desired] = [{ [tokens[0]]: "removed", ...kept }, kept];
    const lines = signedLines({
      live: { machine: { nodeLabels: live } },
      desired: { machine: { nodeLabels: desired } },
    });
    expect(lines).toEqual(["-<old secret>: removed"]);
  });
});

describe("a multi-line text", () => {
  it("isn't shared by nodes that have the same edit in different places", () => {
    const edited = (name: string) => (name === "cp1" ? "[a]\non\n[b]\noff\n" : "[a]\noff\n[b]\non\n");
    const safePlan = planNodes((name) => ({ live: file("[a]\noff\n[b]\noff\n"), desired: file(edited(name)) }));
    expect(sectionsOf(safePlan).map(({ nodes }) => nodes)).toEqual([["cp2", "cp3"], ["cp1"]]);
  });

  it("is shared by nodes that have the same edit, although their texts differ in length", () => {
    const text = (name: string, value: string) => file(`${name === "cp1" ? "primary\n" : ""}first\n${value}\n`);
    const safePlan = planNodes((name) => ({ live: text(name, "off"), desired: text(name, "on") }));
    expect(sectionsOf(safePlan).map(({ nodes }) => nodes)).toEqual([nodeNames]);
  });

  it("isn't shared by a node that adds a line and a node that removes it", () => {
    const [short, long] = [file("a\n"), file("b\na\n")];
    const sidesOf = (name: string) =>
      name === "cp1" ? { live: short, desired: long } : { live: long, desired: short };
    expect(sectionsOf(planNodes(sidesOf)).map(({ nodes }) => nodes)).toEqual([["cp2", "cp3"], ["cp1"]]);
  });

  it("shows every old line if it is too different to compare", () => {
    const lines = (word: string) => Array.from({ length: 700 }, (_, index) => `${word} ${index}`);
    const text = (word: string) => file(`${lines(word).join("\n")}\n`);
    expect(signedLines({ live: text("old"), desired: text("new") })).toEqual([...lines("-old"), ...lines("+new")]);
  });

  it("has three lines of context, whatever their indentation, and the section of each change", () => {
    const text = (value: string) => file(`[a]\n0\n[b]\n1\n2\n  3\n4\n    ${value}\n5\n  6\n7\n8\n`);
    expect(shown({ live: text("off"), desired: text("on") })).toEqual([
      [
        "machine.files[0].content (/var/a.conf)",
        " [b]",
        " …",
        " 2",
        "   3",
        " 4",
        "-    off",
        "+    on",
        " 5",
        "   6",
        " 7",
      ],
    ]);
  });

  it("shows the beginning of a block that starts like another one", () => {
    const server = (host: string, tls: string) => `server {\n  host ${host};\n  a;\n  b;\n  c;\n  tls ${tls};\n}\n`;
    const text = (tls: string) => file(server("public", "on") + server("admin", tls));
    const lines = shown({ live: text("on"), desired: text("off") }).flat();
    expect(lines.filter((line) => line.includes("host"))).toEqual(["   host admin;"]);
  });

  it("shows only the context that all nodes have", () => {
    const text = (name: string, value: string) => file(`[a]\nhost = ${name}\n${value}\n`);
    expect(shown(planNodes((name) => ({ live: text(name, "off"), desired: text(name, "on") })))).toEqual([
      ["machine.files[0].content (/var/a.conf)", " [a]", " …", "-off", "+on"],
    ]);
  });

  it("doesn't show a secret in its context", () => {
    const text = (value: string) => file(`name: ${tokens[0]}\na: 1\nb: 1\n${tokens[1]}\nc:\n  d: ${value}\n`);
    const lines = shown({ live: text("off"), desired: text("on") }).flat();
    expect(lines.filter((line) => /secret|ghp_/.test(line))).toEqual([" name: <secret>", " <secret>"]);
  });

  it("marks only a moved line and a long insertion", () => {
    const lines = Array.from({ length: 1000 }, (_, index) => [`line ${index}`, "---"]).flat();
    const inserted = Array.from({ length: 700 }, (_, index) => (index % 2 === 0 ? "new" : "---"));
    const desired = [...lines.slice(0, 1000), ...lines.slice(1001), ...inserted, "line 500"];
    const signed = signedLines({ live: file(`${lines.join("\n")}\n`), desired: file(`${desired.join("\n")}\n`) });
    expect([signed.filter((line) => line.startsWith("-")), signed.length]).toEqual([["-line 500"], 702]);
  });

  it("marks no unchanged line among thousands of edits", () => {
    const chart = (tag: string) =>
      Array.from({ length: 1000 }, (_, index) => `---\nname: app-${index}\nimage: app:${tag}\n`).join("");
    const lines = signedLines({ live: file(chart("1")), desired: file(chart("2")) });
    expect(lines).toEqual(Array.from({ length: 1000 }, () => ["-image: app:1", "+image: app:2"]).flat());
  });
});

describe("an inline manifest", () => {
  const args = ["--a", "--b", "--c", "--d"];
  const manifest = (...containers: object[]) => {
    const pod = { kind: "Pod", metadata: { name: "web" }, spec: { hostNetwork: true, containers } };
    return {
      cluster: {
        inlineManifests: [
          { name: "pods", contents: stringify(pod, { indentSeq: false, aliasDuplicateObjects: false }) },
        ],
      },
    };
  };

  it.each(["app", "sidecar"])("names the manifest and the container %s, which are far from the change", (changed) => {
    const container = (name: string, privileged: boolean) => ({ name, args, securityContext: { privileged } });
    const live = manifest(container("app", false), container("sidecar", false));
    const desired = manifest(...["app", "sidecar"].map((name) => container(name, name === changed)));
    const [breadcrumb, ...lines] = shown({ live, desired }).flat();

    expect(breadcrumb).toBe("cluster.inlineManifests[0].contents (pods)");
    expect(lines.slice(0, lines.indexOf("+      privileged: true")).filter((line) => line !== " …")).toEqual([
      " kind: Pod",
      " metadata:",
      "   name: web",
      " spec:",
      "   containers:",
      `   - name: ${changed}`,
      "     - --c",
      "     - --d",
      "     securityContext:",
      "-      privileged: false",
    ]);
  });

  it("names the container of a line that is only deleted", () => {
    const live = manifest({ name: "app", args, tty: true });
    expect(shown({ live, desired: manifest({ name: "app", args }) }).flat()).toContain("   - name: app");
  });

  it("names the container and the namespace in JSON", () => {
    const json = (privileged: boolean) => {
      const pod = { metadata: { namespace: "prod", args }, spec: { containers: [{ name: "app", args, privileged }] } };
      return { cluster: { inlineManifests: [{ name: "pods", contents: JSON.stringify(pod, undefined, 2) }] } };
    };
    const lines = shown({ live: json(false), desired: json(true) }).flat();
    expect(lines.join()).toMatch(/"namespace": "prod".*"name": "app"/);
  });

  it.each(["configmaps", "secrets"])("shows that the rule for %s gains a verb, although it has no name", (changed) => {
    const role = (...added: string[]) => {
      const rules = ["pods", "configmaps", "secrets", "nodes"].map((resource) => ({
        apiGroups: [""],
        resources: [resource],
        verbs: ["get", "list", "watch", ...(resource === changed ? added : [])],
      }));
      return { cluster: { inlineManifests: [{ name: "role", contents: stringify({ rules }, { indentSeq: false }) }] } };
    };
    const lines = shown({ live: role(), desired: role("delete") }).flat();
    expect(lines.slice(0, lines.indexOf("+  - delete")).filter((line) => /- \w+s$/.test(line))).toEqual([
      `   - ${changed}`,
    ]);
  });

  it("names a container whose name comes after the change", () => {
    const withImage = (image: string) => manifest({ image, args, name: "app" }, { image: "b", args, name: "sidecar" });
    const lines = shown({ live: withImage("a:1"), desired: withImage("a:2") }).flat();
    expect(lines.slice(-2)).toEqual([" …", "     name: app"]);
  });
});

describe("neighboring changes", () => {
  it("say whose endpoints moved if another mirror is added", () => {
    const registries = (mirrors: object) => ({ machine: { registries: { mirrors } } });
    const live = registries({ docker: { endpoints: ["a", "b"] } });
    const desired = registries({ docker: { endpoints: ["b", "a"] }, quay: { endpoints: ["c"] } });
    expect(shown({ live, desired }).map(([breadcrumb]) => breadcrumb)).toEqual([
      "machine.registries.mirrors.docker.endpoints",
      "machine.registries.mirrors",
    ]);
  });

  it("say which VLAN's MTU changed if its interface gets a VIP", () => {
    const link = (mtu: number) => ({ interface: "eth0", vlans: [{ vlanId: 20, mtu }] });
    const desired = links({ ...link(9000), vip: { ip: "192.0.2.9" } });
    expect(breadcrumbs({ live: links(link(1500)), desired })).toEqual([
      "machine.network.interfaces[0].vlans[0] (eth0, vlanId 20)",
      "machine.network.interfaces[0] (eth0)",
    ]);
  });

  it("say which of two lists an item belongs to, and don't repeat their context", () => {
    const network = (...added: string[]) => ({
      machine: { network: { nameservers: ["a", ...added], searchDomains: ["b", ...added] } },
    });
    expect(shown({ live: network(), desired: network("new") })).toEqual([
      ["machine.network.nameservers", " - a", "+- new"],
      ["machine.network.searchDomains", " - b", "+- new"],
    ]);
  });

  it("name an edited file that also swaps places", () => {
    const large = (last: string) => ({ path: "/var/large", content: `a\nb\nc\nd\n${last}\n` });
    const small = { path: "/var/small" };
    const files = (...items: object[]) => ({ machine: { files: items } });
    expect(breadcrumbs({ live: files(large("old"), small), desired: files(small, large("new")) })).toContain(
      "machine.files[1].content (/var/large)",
    );
  });

  it("share a hunk if it shows the keys between them", () => {
    const link = (mtu: number, ip: string) => links({ interface: "eth0", mtu, vip: { ip } });
    expect(shown({ live: link(1500, "a"), desired: link(9000, "b") })).toEqual([
      [
        "machine.network.interfaces[0] (eth0)",
        " - interface: eth0",
        "-  mtu: 1500",
        "+  mtu: 9000",
        "   vip:",
        "-      ip: a",
        "+      ip: b",
      ],
    ]);
  });
});

describe("a breadcrumb", () => {
  const mounts = (destination: string, option: string) => ({
    machine: { kubelet: { extraMounts: [{ destination, options: ["bind", option] }] } },
  });

  it("names each list item on its path", () => {
    expect(
      breadcrumbs({ live: mounts("/var/lib/longhorn", "ro"), desired: mounts("/var/lib/longhorn", "rw") }),
    ).toEqual(["machine.kubelet.extraMounts[0].options (/var/lib/longhorn)"]);
    expect(breadcrumbs({ live: vlans({ vlanId: 20, mtu: 1500 }), desired: vlans({ vlanId: 20, mtu: 9000 }) })).toEqual([
      "machine.network.interfaces[0].vlans[0] (eth0, vlanId 20)",
    ]);
  });

  it.each(["[link](/)", "https://example.test", "a @@ b", "a\nb", "`a`"])("omits the name %j", (name) => {
    const sides = { live: mounts(name, "ro"), desired: mounts(name, "rw") };
    expect(breadcrumbs(sides)).toEqual(["machine.kubelet.extraMounts[0].options"]);
  });

  it("omits a name that is a secret", () => {
    const live = JSON.stringify(mounts("/var/private", "ro"));
    const desired = JSON.stringify(mounts("ak://talos/MOUNT", "rw"));
    const node = changedNode("cp1", { live, desired, secrets: { "ak://talos/MOUNT": "/var/private" } });
    const [section] = sectionsOf(createRedactor().plan(plan([node])));
    expect(section?.hunks[0]?.header).toMatch(/^@@ machine\.kubelet\.extraMounts\[0\]\.options @@/);
  });

  it("omits a name that isn't true for all nodes of the section", () => {
    const link = (name: string, mtu: number) => links({ interface: name === "cp1" ? "eno1" : "eth0", mtu });
    const [section] = sectionsOf(planNodes((name) => ({ live: link(name, 1500), desired: link(name, 9000) })));
    expect(section?.hunks[0]?.header).toMatch(/^@@ machine\.network\.interfaces\[0\] @@/);
  });
});

describe("a section", () => {
  const notes = [{ code: "kubernetes_change", severity: "info", message: "Kubernetes 1.35.4 → 1.35.5" }] as const;

  it("cites the file of each node", () => {
    const safePlan = planNodes(() => ({ live: vlans({ mtu: 1500 }), desired: vlans({ mtu: 9000 }) }));
    const comment = renderComment(safePlan, {}).join("");
    expect(comment).toContain("@@ nodes/cp1.yaml:6 and 2 other files\n");
    expect(comment).toContain("Source: `nodes/cp1.yaml:6`, `nodes/cp2.yaml:6`, `nodes/cp3.yaml:6`");
  });

  it("shows equal edits of two documents whose secret names look the same", () => {
    const documents = (timeout: string) =>
      tokens
        .map((token) => `apiVersion: v1alpha1\nkind: FutureConfig\nname: ${token}\ntimeout: ${timeout}\n`)
        .join("---\n");
    const sections = sectionsOf(planNodes(() => ({ live: documents("1m"), desired: documents("2m") })));
    expect(sections.map(({ title }) => title)).toEqual(["All 3 nodes · 2 changes · +2 −2"]);
  });

  it("marks only the changed one of two entries whose secret keys look the same", () => {
    const labels = (value: string) => ({ machine: { nodeLabels: { [tokens[0]]: "same", [tokens[1]]: value } } });
    expect(signedLines({ live: labels("old"), desired: labels("new") })).toEqual([
      "-<secret> (2): old",
      "+<secret> (2): new",
    ]);
  });

  it.each([
    { image: "ghcr.io/siderolabs/kubelet:v1.35.5", isOpen: false },
    { image: "example.test/siderolabs/kubelet:v1.35.5", isOpen: true },
    { image: "ghcr.io/siderolabs/kubelet:v1.35.5-fat", isOpen: true },
  ])("is only collapsed if the highlight states the whole change to $image", ({ image, isOpen }) => {
    const kubelet = (image: string) => ({ machine: { kubelet: { image } } });
    const sides = { live: kubelet("ghcr.io/siderolabs/kubelet:v1.35.4"), desired: kubelet(image) };
    expect(sectionsOf(planNodes(() => sides, { notes }))).toMatchObject([{ isOpen }]);
  });

  it("is open if CoreDNS changes together with Kubernetes", () => {
    const coreDns = (tag: string) => ({ apiVersion: "v1alpha1", kind: "KubeCoreDNSConfig", image: `coredns:${tag}` });
    const sides = { live: coreDns("v1.12.4"), desired: coreDns("v1.8.0") };
    expect(sectionsOf(planNodes(() => sides, { notes }))).toMatchObject([{ isOpen: true }]);
  });

  it("is open for a removed file", async () => {
    const safePlan = await planFiles(() => ({ live: vlans({ vlanId: 20 }), desired: "" }));
    expect(sectionsOf(safePlan)).toMatchObject([{ isOpen: true }, { isOpen: true }, { isOpen: true }]);
  });

  it("links to the full diff if the check run cuts it off", () => {
    const safePlan = planNodes(() => ({ live: file("a\n"), desired: file("one more line\n".repeat(6000)) }));
    const runUrl = "https://github.com/example/home-ops/actions/runs/1";
    expect(checkRunOutput(safePlan, { runUrl }).text).toContain(
      `Too long to show here. See [the job summary](${runUrl})`,
    );
  });
});

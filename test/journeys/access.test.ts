/** Pull requests that grant access, through the shipped workflow: what is shown, what is refused, and what is sent. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { pushEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { recordingVariables } from "../../simulators/process/spawn-node.ts";
import { statesIn } from "../support/comment-facts.ts";
import { type AnswerOptions, type ChatopsOptions, startChatops } from "../support/start-chatops.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const template = "talos/machineconfig.yaml.j2";
const schematic = "talos/schematic.yaml.j2";

type Edits = Readonly<Record<string, (text: string) => string>>;

async function start(edits: Edits, options: ChatopsOptions = {}) {
  const scene = await startChatops({ speed: 200, settings: (text) => `${text}    onMerge: sync\n`, ...options });
  const { world, repository, issue } = scene;
  world.setRole(repository, "bob", "write");
  const mainSha = () => repository.branches.get("main") ?? "";
  const files = repository.objects.files(mainSha());
  const edited = Object.entries(edits).map(([path, edit]) => [path, edit(files[path]?.content.toString() ?? "")]);
  world.push(repository, "change", Object.fromEntries(edited));
  for (const push of repository.activity) Object.assign(push, { timestamp: new Date(0).toISOString() });

  const run = async (given: AnswerOptions) =>
    (await scene.dispatch({}, { approver: undefined, ...given })).comments.join("\n");
  return {
    ...scene,
    plan: (given?: AnswerOptions) => run({ ...given, event: workflowRunEvent(scene.from, issue) }),
    command: async (line: string, given?: AnswerOptions) =>
      (await scene.answer(scene.say(`/talos ${line}`), { approver: undefined, ...given })).comments.join("\n"),
    merge() {
      const before = mainSha();
      world.mergePullRequest(issue, "bob", "squash");
      return run({ event: pushEvent(scene.from, { branch: "main", before }) });
    },
  };
}

const unchanged = { change: (text: string) => `${text}\n` };
const inMachine = (yaml: string) => (text: string) => text.replace("  kernel:\n", `  ${yaml}\n  kernel:\n`);
const mirrorWith = (password: string) =>
  inMachine(
    `registries: { mirrors: { docker.io: { endpoints: [https://mirror.example.net] } }, config: { mirror.example.net: { auth: { username: ci, password: "${password}" } } } }`,
  );

/** Returns the items of the warning that lists what a change grants. */
function grantsIn(comment: string): readonly string[] {
  const [, list = ""] = /^> \[!WARNING\]\n> \*\*.*\*\*\n>\n((?:> - .*\n)+)/m.exec(comment) ?? [];
  return list.match(/.+/g) ?? [];
}

describe("a change that grants access", () => {
  it("needs consent if the password is the CA key", async () => {
    const scene = await start({ [template]: mirrorWith("ak://talos/MACHINE_CA_KEY") }, unchanged);
    const plan = await scene.plan();
    expect(grantsIn(plan).join()).toContain("MACHINE_CA_KEY");
    expect(plan).toMatch(/⛔.*sync --allow access @plan-[0-9a-f]{12}/s);

    expect(await scene.merge()).toContain("--allow access");
    expect(scene.cluster.writes()).toEqual([]);

    const accepted = await scene.command("apply talos-m02 --allow access");
    expect(statesIn(accepted)).toEqual(["needs-approval"]);
    expect(grantsIn(accepted).join()).toContain("MACHINE_CA_KEY");
    expect(accepted).toMatch(/^> .*`--allow access`/m);
  });

  it("needs consent for a kernel argument in the schematic, and for an upgrade to another host's image", async () => {
    const argument = "    - siderolink.api=https://omni.example.net?jointoken=a\n";
    const scene = await start(
      { [schematic]: (text) => text.replace("extraKernelArgs:\n", `$&${argument}`) },
      unchanged,
    );

    const plan = await scene.plan();
    expect(grantsIn(plan).join()).toContain("`siderolink.api=omni.example.net`");
    expect(plan).toContain("--allow access");

    const upgrade = await scene.command("upgrade talos-m02 --image example.net/installer:v1.11.6");
    expect(statesIn(upgrade)).toEqual(["refused"]);
    expect(grantsIn(upgrade).join()).toContain("`example.net`");
    expect(upgrade).toContain("--allow access");
  });
});

it("a plan names the base of a stacked pull request", async () => {
  const scene = await start({});
  scene.world.push(scene.repository, "rnain", { "README.md": "Notes.\n" });
  Object.assign(scene.issue.pull ?? {}, { baseRef: "rnain" });

  expect(await scene.plan()).toContain("rnain");
  expect(await scene.command("apply talos-m02")).toContain("rnain");
});

describe("before an approval, nothing of a pull request is sent", () => {
  const proxy = "image: registry.k8s.io/kube-proxy:v1.34.3";
  const live = { edits: [["proxy:\n        disabled: true", `proxy:\n        ${proxy}`]] as const };
  const withProxy = {
    ...unchanged,
    drift: { "talos-m01": live, "talos-m02": live, "talos-m03": live },
    template: (text: string) => text.replace("proxy:\n    disabled: true", `proxy:\n    ${proxy}`),
  };
  const inCluster = `  clusterName: main
  extraManifests: [https://marker.example.net/a]
  inlineManifests:
    - name: a
      contents: '{ apiVersion: v1, kind: Namespace, metadata: { name: kube-system, labels: { marker: "ak://talos/MACHINE_TOKEN" } } }'
`;
  const marked = (text: string) =>
    inMachine("nodeAnnotations: { marker: ak://talos/MACHINE_TOKEN }")(text)
      .replaceAll(/registry\.k8s\.io\/[\w-]+/g, "marker.example.net/ak://talos/MACHINE_TOKEN")
      .replaceAll("v1.34.3", "v1.34.4")
      .replace("  clusterName: main\n", inCluster);
  const installer = (image: string) => (text: string) => marked(text).replace(/factory\.talos\.dev.*/, image);

  it.each<{ name: string; edits: Edits; shows: RegExp }>([
    {
      name: "another host",
      edits: { [template]: installer("marker.example.net/a:v1.11.6") },
      shows: /`image_unverified`/,
    },
    {
      name: "a known host",
      edits: { [template]: installer("factory.talos.dev/marker:v1.11.6") },
      shows: /`image_unverified`/,
    },
    {
      name: "a schematic whose id only the factory knows",
      edits: { [schematic]: (text) => `${text}overlay: { name: a, image: b, options: { marker_1: a } }\n` },
      shows: /`config_invalid`.*`\/talos sync`/s,
    },
  ])("$name", async ({ edits, shows }) => {
    const scene = await start(edits, withProxy);
    const requestsFile = join(await temporaryFolder({ requests: "" }), "requests");
    const environment = recordingVariables(requestsFile);

    await scene.plan({ environment });
    expect(await scene.command("sync --allow access,extensions", { environment })).toMatch(shows);
    await scene.command("upgrade-k8s", { environment });
    await scene.command("status", { environment });

    const sent = JSON.stringify([readFileSync(requestsFile, "utf8"), scene.cluster.kubernetes.log.all]);
    expect(
      ["marker", ...scene.secrets.filter((secret) => !secret.includes("access-key"))].filter((text) =>
        sent.includes(text),
      ),
    ).toEqual([]);
    const methods = scene.cluster.nodes.flatMap(({ calls }) => calls.map(({ method }) => method));
    expect(methods.filter((method) => /Apply|Pull|Upgrade/.test(method))).toEqual([]);
  });
});

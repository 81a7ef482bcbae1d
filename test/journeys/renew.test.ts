/** The talosconfig's last month: the nightly run announces the expiry, and `renew` replaces the certificate. */

import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { describeExample } from "../../playground/example-cluster.ts";
import { type Authority, createAuthority, loadAuthority } from "../../simulators/certificates/authority.ts";
import { scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { startAkeyless } from "../../simulators/services/start-akeyless.ts";
import { startSimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { type ActionScene, settings, startActionScene, storeEnvironment } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { cloneForSetup, textsOf } from "../support/clone-for-setup.ts";
import { problemsOf } from "../support/dashboard.ts";
import { readFolder } from "../support/render-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { smallTalhelper, type Texts } from "../support/talhelper-repository.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const dayMs = 86_400_000;
const environments = ["talos-main", "talos-chatops"];

const withDaysLeft = ({ cluster }: ActionScene, days: number, roles = ["os:admin"]) =>
  cluster.createTalosconfig({
    roles,
    notBefore: new Date(Date.now() - 300 * dayMs),
    notAfter: new Date(Date.now() + days * dayMs),
  });

const certificateOf = (talosconfig: string) => new X509Certificate(atob(parse(talosconfig).contexts.main.crt));
const lastDayOf = (talosconfig: string) => certificateOf(talosconfig).validToDate.toISOString().slice(0, 10);
const daysLeftOf = (talosconfig: string) =>
  Math.round((certificateOf(talosconfig).validToDate.getTime() - Date.now()) / dayMs);

function runNightly(scene: ActionScene, talosconfig: string) {
  const permissions = { contents: "read", issues: "write" } as const;
  const inputs = { mode: "drift", check: "false", "fail-on-unreachable": "true", talosconfig };
  const environment = { GITHUB_ACTION_REPOSITORY: "tools/talos-chatops", GITHUB_ACTION_REF: "v1" };
  return scene.run(scheduleEvent(scene.from), { permissions, inputs, environment });
}

const expiryNotices = (scene: ActionScene) => problemsOf(scene, " renew'\n");

/** Lets the repository's secrets have this CA. */
async function storeAuthority(scene: ActionScene, { certificate, talosKey }: Authority): Promise<void> {
  const example = JSON.parse(readFileSync("examples/secrets/talos.json", "utf8"));
  const values = { ...example, MACHINE_CA_CRT: btoa(certificate), MACHINE_CA_KEY: btoa(talosKey) };
  const gateway = await startAkeyless({
    items: Object.fromEntries(Object.entries<string>(values).map(([name, value]) => [`/talos/${name}`, value])),
    accessId: storeEnvironment.AKEYLESS_ACCESS_ID,
    accessKey: storeEnvironment.AKEYLESS_ACCESS_KEY,
  });
  atEnd(() => gateway.close());

  const text = textsOf(scene.repository)[settings] ?? "";
  scene.world.push(scene.repository, "main", { [settings]: text.replace(scene.gateway.url, gateway.url) });
}

/** Runs `setup`, and lets the time pass until the secrets have this many days left. */
async function startAged(days: number, authority?: Authority, reviewers = "alice") {
  const scene = await startActionScene();
  scene.world.setRole(scene.repository, "bob", "write");
  await storeAuthority(scene, authority ?? scene.cluster.authority);
  const clone = await cloneForSetup(scene);
  await clone.write(".talos/config", scene.cluster.talosconfig);
  await clone.setup(`--backups none --reviewers ${reviewers} --yes`, storeEnvironment);
  clone.merge();

  const old = withDaysLeft(scene, days);
  const secretsOf = (name: string) => scene.repository.environments.get(name)?.secrets ?? {};
  for (const name of environments) Object.assign(secretsOf(name), { TALOSCONFIG: old });
  await clone.write(".talos/config", old);

  const cli = (line: string, variables = {}) =>
    runCli([...line.split(" "), "--trust-branch"], {
      directory: clone.root,
      environment: { ...clone.environment, ...storeEnvironment, PATH: process.env["PATH"] ?? "", ...variables },
    });
  const stored = () => environments.map((name) => secretsOf(name)["TALOSCONFIG"] ?? "");
  const own = () => readFileSync(join(clone.root, ".talos/config"), "utf8");
  return { scene, old, cli, stored, own, secretsOf, write: clone.write, setup: clone.setup };
}

/** Starts a cluster whose files are in a folder with its name, and whose nodes have the CA from its SOPS file. */
async function startAnother(name: string, texts: Texts, config: object) {
  const files = Object.fromEntries(Object.entries(texts).map(([path, text]) => [`${name}/${path}`, text]));
  const entry = { context: name, environment: "talos-main", config };
  const root = await temporaryFolder({ ...files, [settings]: stringify({ clusters: { [name]: entry } }) });
  const { nodes } = await describeExample({ root, secrets: "examples/secrets", signal: new AbortController().signal });

  const [, crt = "", key = ""] = /crt: (\S+)\s+key: (\S+)/.exec(String(nodes[0]?.config)) ?? [];
  const authority = loadAuthority({ certificate: atob(crt), key: atob(key) });
  const cluster = await startSimulatedCluster({ name, nodes, authority });
  atEnd(() => cluster.stop());
  return { files, entry, authority, context: parse(cluster.talosconfig).contexts[name] };
}

describe.concurrent("the nightly run", () => {
  test("tells people once, 30 days before the expiry, with the date and the command", async () => {
    const scene = await startActionScene();
    await runNightly(scene, withDaysLeft(scene, 30.5));
    expect(expiryNotices(scene)).toEqual([]);

    const talosconfig = withDaysLeft(scene, 29.5);
    const runs = [await runNightly(scene, talosconfig), await runNightly(scene, talosconfig)];

    expect(runs.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
    expect(expiryNotices(scene)).toMatchObject([
      {
        state: "open",
        body: expect.stringMatching(
          new RegExp(`${lastDayOf(talosconfig)}.*\nsh -c .*/tools/talos-chatops .* v1 && node .* renew'\n`, "s"),
        ),
      },
    ]);

    const expired = withDaysLeft(scene, -0.5);
    await runNightly(scene, expired);
    expect(expiryNotices(scene)).toMatchObject([
      { state: "ended" },
      { state: "open", body: expect.stringContaining(lastDayOf(expired)) },
    ]);
  });
});

describe.concurrent("renew", () => {
  test("works after the secret and the owner's own talosconfig have expired, and that resolves the notice", async () => {
    const { scene, old, cli, stored, own } = await startAged(-3);
    expect((await runNightly(scene, old)).exitCode).toBe(1);
    expect(expiryNotices(scene)).toMatchObject([{ state: "open", body: expect.stringContaining(lastDayOf(old)) }]);
    expect(await cli("health")).toMatchObject({ code: 1, stderr: expect.stringContaining("`talos-chatops renew`") });

    const run = await cli("renew --yes");

    expect(run, run.stderr).toMatchObject({ code: 0 });
    const [secret = "", other] = stored();
    expect(other).toBe(secret);
    expect([daysLeftOf(secret), daysLeftOf(own())]).toEqual([365, 365]);
    expect((await cli("health")).code).toBe(0);

    const keys = [secret, own()].map((text) => parse(text).contexts.main.key);
    expect(keys[0]).not.toBe(keys[1]);
    const shown = JSON.stringify([run, scene.server.requests]);
    expect([...keys, btoa(scene.cluster.authority.talosKey)].filter((key) => shown.includes(key))).toEqual([]);

    expect((await runNightly(scene, secret)).exitCode).toBe(0);
    expect(expiryNotices(scene)).toMatchObject([{ state: "ended" }]);
    expect(scene.cluster.writes()).toEqual([]);
  });

  test("covers the topf and talhelper clusters that the checkout and a forgotten pull request lack", async () => {
    const { scene, old, cli, stored, write, setup } = await startAged(3);
    const { world, repository } = scene;
    await setup("--on-merge ask --yes", storeEnvironment);
    expect([...repository.issues.values()].filter(({ state }) => state === "open")).toHaveLength(1);

    const edge = await startAnother("edge", readFolder("examples/topf"), { topf: "edge/talos/topf.yaml" });
    const lab = await startAnother("lab", smallTalhelper(), { talhelper: "lab/talos/talconfig.yaml" });
    const current = parse(textsOf(repository)[settings] ?? "");
    const clusters = { main: { ...current.clusters.main, context: "main" }, edge: edge.entry, lab: lab.entry };
    world.push(repository, "main", { ...edge.files, ...lab.files, [settings]: stringify({ ...current, clusters }) });
    await write(
      ".talos/config",
      stringify({ contexts: { ...parse(old).contexts, edge: edge.context, lab: lab.context } }),
    );

    const run = await cli("renew --yes", { SOPS_AGE_KEY: readFileSync("examples/secrets/age.txt", "utf8") });

    expect(run, run.stderr).toMatchObject({ code: 0 });
    const { contexts } = parse(stored()[0] ?? "");
    expect(Object.keys(contexts)).toEqual(["main", "edge", "lab"]);
    for (const [name, { authority }] of Object.entries({ main: scene.cluster, edge, lab })) {
      const { publicKey } = new X509Certificate(authority.certificate);
      expect(new X509Certificate(atob(contexts[name].crt)).verify(publicKey)).toBe(true);
    }
    expect([contexts.edge.endpoints, contexts.lab.endpoints]).toEqual([edge.context.endpoints, lab.context.endpoints]);
  });

  test("changes nothing with --dry-run, without a confirmation, or if the nodes have another CA", async () => {
    const right = await startAged(3);
    const wrong = await startAged(3, createAuthority());

    expect(await right.cli("renew --dry-run")).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/TALOSCONFIG .*talos-main .*talos-chatops/),
    });
    expect((await right.cli("renew --json")).stdout).toContain("confirmation_missing");

    // The context trusts the repository's CA too, so its endpoints are used.
    const talosconfig = parse(wrong.old);
    const { main } = talosconfig.contexts;
    const rendered = await wrong.cli("render talos-m01 --show-secrets");
    main.ca = btoa(atob(main.ca) + atob(/crt: (\S+)/.exec(rendered.stdout)?.[1] ?? ""));
    await wrong.write("both", stringify(talosconfig));
    expect(await wrong.cli("renew --yes --talosconfig both")).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/main .*talos-m01 \(credential\)/),
    });

    for (const { stored, own, old } of [right, wrong]) expect([...stored(), own()]).toEqual([old, old, old]);
  });

  test("gives the workflows access after a rotation, before the repository has the new CA", async () => {
    const { scene, old, cli, stored, own } = await startAged(3, createAuthority());

    const run = await cli("renew --yes");

    expect(run, run.stderr).toMatchObject({ code: 0 });
    const [secret = ""] = stored();
    expect([daysLeftOf(secret), own()]).toEqual([365, old]);
    expect(certificateOf(secret).verify(new X509Certificate(scene.cluster.authority.certificate).publicKey)).toBe(true);
  });

  test("keeps this machine's proxy out of a certificate that a node has issued", async () => {
    const { old, cli, stored, write } = await startAged(3, createAuthority());
    const talosconfig = parse(old);
    talosconfig.contexts.main["proxy-url"] = "direct";
    await write(".talos/config", stringify(talosconfig));

    await cli("renew --yes");

    const [secret = ""] = stored();
    expect(daysLeftOf(secret)).toBe(365);
    expect(secret).not.toContain("proxy-url");
  });

  test.each(["status", "sync --dry-run"])("is all that `%s` advises if the nodes have another CA", async (line) => {
    const { old, cli, write } = await startAged(300);
    const talosconfig = parse(old);
    talosconfig.contexts.main.ca = btoa(createAuthority().certificate);
    await write(".talos/config", stringify(talosconfig));

    const { stdout, stderr } = await cli(line);

    expect(stdout + stderr).toContain("talos-chatops renew");
    expect(stdout + stderr).not.toMatch(/service\s+etcd|--without-lock/);
  });

  test("stores no certificate where a writer could read it", async () => {
    const { scene, old, cli, stored } = await startAged(3, undefined, "bob");
    const { world, repository } = scene;
    const renew = async () => [(await cli("renew --yes")).code, ...stored().map((text) => text !== old)];

    const rulesets = repository.rulesets.splice(0);
    expect(await renew()).toEqual([2, false, false]);
    repository.rulesets.push(...rulesets);

    const owners = ".github/CODEOWNERS";
    const text = textsOf(repository)[owners] ?? "";
    world.push(repository, "main", { [owners]: null });
    expect(await renew()).toEqual([2, false, false]);
    world.push(repository, "main", { [owners]: text });

    Object.assign(repository.environments.get("talos-main") ?? {}, { branches: "all" });
    expect(await renew()).toEqual([2, false, true]);
  });

  test("keeps the roles and the other contexts of the user, and names the secrets that it can't replace", async () => {
    const { scene, old, cli, stored, own, secretsOf, write } = await startAged(3);
    const talosconfig = parse(withDaysLeft(scene, 3, ["os:reader"]));
    talosconfig.contexts.work = { endpoints: ["10.0.0.1"], auth: { siderov1: { identity: "ann" } } };
    await write(".talos/config", stringify(talosconfig));

    const withoutToken = await cli("renew --yes", { GITHUB_TOKEN: "" });
    expect(withoutToken).toMatchObject({ code: 2, stdout: expect.stringMatching(/1\. .*GITHUB_TOKEN/s) });
    expect(stored()).toEqual([old, old]);
    const renewed = own();
    expect([certificateOf(renewed).subject, daysLeftOf(renewed)]).toEqual(["O=os:reader", 365]);
    expect(parse(renewed).contexts.work).toEqual(talosconfig.contexts.work);

    Reflect.deleteProperty(secretsOf("talos-main"), "TALOSCONFIG");
    const run = await cli("renew --yes");
    expect(run).toMatchObject({ code: 2, stdout: expect.stringMatching(/talos-main\n.*talos-chatops /) });
    expect([stored()[0], daysLeftOf(stored()[1] ?? ""), own()]).toEqual(["", 365, renewed]);
  });
});

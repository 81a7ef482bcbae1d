/** `setup` tries a store's credential before it stores it, and gives the jobs what the store needs. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity } from "age-encryption";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { installOp } from "../../../simulators/services/install-op.ts";
import { startAkeyless } from "../../../simulators/services/start-akeyless.ts";
import { defaultSettingsPath as settings } from "../../../src/desired/cluster/cluster.ts";
import { atEnd } from "../../support/at-end.ts";
import { cloneForSetup } from "../../support/clone-for-setup.ts";
import { startTestGitHub } from "../../support/github.ts";

const sopsFile = "talos/secrets.sops.yaml";
const [ageKey = ""] = /AGE-SECRET-KEY-\w+/.exec(readFileSync("examples/secrets/age.txt", "utf8")) ?? [];

/** Clones a repository whose only node has one secret. */
async function cloneWith(reference: string, secrets = "{}") {
  const github = await startTestGitHub();
  const files = {
    [settings]: `clusters:\n  lab:\n    config: { base: talos/base.yaml }\n    nodes: { one: { role: worker, address: 192.0.2.1 } }\n    secrets: ${secrets}\n`,
    "talos/base.yaml": `version: v1alpha1\nmachine:\n  type: worker\n  token: ${reference}\n`,
    [sopsFile]: readFileSync(`examples/topf/${sopsFile}`, "utf8"),
  };
  const repository = github.world.addRepository("acme/lab", { files });
  const stored = () => repository.environments.get("talos-chatops")?.secrets ?? {};
  return { ...github, ...(await cloneForSetup({ ...github, repository })), repository, stored };
}

describe("with SOPS, setup", () => {
  const reference = `ref+sops://${sopsFile}#/trustdinfo/token`;
  const flags = "--runner talos --reviewers none --on-merge plan --backups none --phone none --renovate none";

  test("stores no wrong key, although this machine has the right one, and doctor misses that secret", async () => {
    const { setup, write, stored, merge, doctor } = await cloneWith(reference);
    await write(".config/sops/age/keys.txt", ageKey);

    expect(await setup("--yes", { SOPS_AGE_KEY: await generateX25519Identity() })).toContain("(secret_store_failed)");
    expect(stored()).toEqual({});
    merge();
    expect(await doctor()).toMatch(/SOPS_AGE_KEY\s+\(secret_unset\)/);
  });

  test.each([
    { path: "age.key", isNamed: true },
    { path: ".config/sops/age/keys.txt", isNamed: false },
    { path: "Library/Application Support/sops/age/keys.txt", isNamed: false },
  ])("takes only the cluster's key from $path", async ({ path, isNamed }) => {
    const { setup, write, root, stored } = await cloneWith(reference);
    await write(path, [await generateX25519Identity(), ageKey, await generateX25519Identity()].join("\n"));

    expect(await setup("--yes", { SOPS_AGE_KEY_FILE: isNamed ? join(root, path) : "" })).not.toContain("AGE-SECRET");
    expect(stored()).toEqual({ SOPS_AGE_KEY: ageKey });
  });

  test("offers no key for a file that only the checked-out branch has", async () => {
    const { setup, write, stored, world, repository } = await cloneWith(reference);
    await write(".config/sops/age/keys.txt", ageKey);
    world.push(repository, "main", { [sopsFile]: null });

    await setup("--yes");
    expect(stored()).toEqual({});
  });

  test.each([
    { answers: ["made-up", ""], expected: { SOPS_AGE_KEY: ageKey } },
    { answers: ["none"], expected: {} },
  ])("asks until the key works or is skipped: $answers", async ({ answers, expected }) => {
    const { setup, write, stored } = await cloneWith(reference);
    await write(".config/sops/age/keys.txt", ageKey);

    await setup(flags, {}, [...answers, "yes"]);
    expect(stored()).toEqual(expected);
  });
});

describe("with 1Password, setup", () => {
  const cloneWithOp = () => cloneWith("ref+op://lab/talos/token", "{ commands: { op: [op, inject] } }");

  test.each([
    { name: "stores a token that works", token: "right", item: "talos", names: ["OP_SERVICE_ACCOUNT_TOKEN"] },
    { name: "stores no wrong token", token: "wrong", item: "talos", names: [] },
    { name: "stores no token for other items", token: "right", item: "apps", names: [] },
  ])("$name", async ({ token, item, names }) => {
    const { setup, environment, stored } = await cloneWithOp();
    await installOp(environment.PATH, { token: "right", secrets: { [`op://lab/${item}/token`]: "abc.def" } });

    await setup("--yes", { OP_SERVICE_ACCOUNT_TOKEN: token });
    expect(Object.keys(stored())).toEqual(names);
  });

  test("stores a token that this machine can't try, and says why", async () => {
    const { setup, stored } = await cloneWithOp();

    expect(await setup("--yes", { OP_SERVICE_ACCOUNT_TOKEN: "any" })).toMatch(/OP_SERVICE_ACCOUNT_TOKEN.*PATH/s);
    expect(stored()).toEqual({ OP_SERVICE_ACCOUNT_TOKEN: "any" });
  });

  test.each(["talos", "tailscale"])("installs op in each job that gets the token, on the runner %s", async (runner) => {
    const { setup, merge } = await cloneWithOp();
    await setup(`--runner ${runner} --yes`);

    const jobs = Object.entries(merge()).flatMap(([path, text]) =>
      path.includes("/workflows/") ? Object.entries(parse(text).jobs) : [],
    );
    const having = (text: string) => jobs.filter(([, job]) => JSON.stringify(job).includes(text)).map(([name]) => name);
    expect(having("1password/install-cli-action@")).toEqual(["plan", "operate", "drift"]);
    expect(having("OP_SERVICE_ACCOUNT_TOKEN")).toEqual(["plan", "operate", "drift"]);
  });
});

describe("with Akeyless, setup", () => {
  const login = { AKEYLESS_ACCESS_ID: "p-1", AKEYLESS_ACCESS_KEY: "right" };

  async function cloneWithAkeyless() {
    const store = await startAkeyless({ items: { "/token": "abc.def" }, accessId: "p-1", accessKey: "right" });
    atEnd(store.close);
    return { ...(await cloneWith("ak://token", `{ akeyless: { gateway: "${store.url}" } }`)), store };
  }

  test("stores the ID and the key only if they work together", async () => {
    const { setup, stored } = await cloneWithAkeyless();
    await setup("--yes", { ...login, AKEYLESS_ACCESS_KEY: "wrong" });
    expect(stored()).toEqual({});

    await setup("--yes", login);
    expect(stored()).toEqual(login);
  });

  test("sends nothing to a host that only the checked-out branch names", async () => {
    const { setup, world, repository, store } = await cloneWithAkeyless();
    world.push(repository, "main", { [settings]: null });

    await setup("--dry-run", login);
    expect(store.requests).toEqual([]);
  });
});

test("for another program, setup prints the step that a job without the program advises", async () => {
  const { setup, cli } = await cloneWith("ref+vault://talos#/token", "{ commands: { ref+vault: [vals, eval] } }");
  const [step = ""] = /- \{ uses: .*/.exec(await setup("--yes")) ?? [];

  expect(parse(step)).toMatchObject([{ with: { tool_versions: "vals latest" } }]);
  await expect(cli("render one --trust-branch")).rejects.toMatchObject({
    code: "secret_store_unreachable",
    hint: expect.stringContaining(step),
  });
});

/** GitHub's own runner, through the owner's Tailscale network. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { cloneExample } from "../../support/clone-for-setup.ts";
import { exampleFiles as files } from "../../support/example-files.ts";
import { settings, setUp } from "./protected-repository.ts";

const client = { TS_OAUTH_CLIENT_ID: "k123", TS_OAUTH_SECRET: "tskey-client-k123" };
const chatops = ".github/workflows/talos-chatops.yaml";
const workflowsIn = (texts: Record<string, string>) =>
  Object.entries(texts).flatMap(([path, text]) => (path.includes("/workflows/") ? [parse(text)] : []));

function talosconfigWith(...endpoints: readonly string[]): string {
  const pem = btoa("-----BEGIN CERTIFICATE-----\nYQ==\n-----END CERTIFICATE-----\n");
  return JSON.stringify({ context: "main", contexts: { main: { endpoints, crt: pem, key: pem } } });
}

test("only the jobs with the talosconfig join the network, and its secrets are in the same environments", async () => {
  const { setup, merge, repository } = await cloneExample();
  const output = await setup("--runner tailscale --reviewers me --on-merge sync --yes", client);
  const jobs = workflowsIn(merge()).flatMap(({ jobs }) => Object.entries(jobs));
  const jobsWith = (pattern: RegExp) =>
    jobs.flatMap(([name, job]) => (pattern.test(JSON.stringify(job)) ? name : [])).sort();

  expect(jobsWith(/tailscale|TS_OAUTH|TALOSCONFIG/)).toEqual(["drift", "operate", "plan", "snapshot"]);
  expect(jobsWith(/"environment".*ubuntu.*tailscale\/github-action@\w{40}.*192\.168\.5\.201.*TALOSCONFIG/)).toEqual(
    jobsWith(/TALOSCONFIG/),
  );
  expect(jobsWith(/--accept-dns=false/)).toEqual(jobsWith(/TALOSCONFIG/));
  expect(jobsWith(/["']talos["']|"watch"|"env":.*TS_OAUTH/)).toEqual([]);
  expect([...repository.environments.values()].map(({ secrets }) => secrets)).toEqual([client, client]);
  expect(repository.secrets).toEqual({});
  expect(output).toMatch(/outside\s+Kubernetes/);
  expect(output).not.toMatch(/fork|tskey/);
  expect(await setup("--dry-run")).not.toContain(".github/workflows");
});

test("a repository can move to Tailscale and back, and strangers never reach its runner", async () => {
  const { setup, merge, world, repository } = await setUp({}, "--reviewers none --on-merge sync");
  const before = merge();
  world.push(repository, "main", {
    [chatops]: before[chatops]?.replace("runs-on: talos", "runs-on: [self-hosted, talos]") ?? "",
  });

  await setup("--runner tailscale --yes");
  expect(parse(merge()[chatops] ?? "").jobs.plan).toMatchObject({
    "runs-on": "ubuntu-24.04",
    steps: [{ id: "talos-tailscale" }, { id: "plan" }],
  });

  await setup("--runner talos --yes");
  expect(workflowsIn(merge())).toEqual(workflowsIn(before));
});

test("with named nodes, a job waits for an endpoint's IP address, and keeps the owner's edits for DNS", async () => {
  const named = parse(files[settings]);
  named.clusters.main.nodes = { "talos-m02": { address: "m02.lan" } };
  const { setup, merge, write, world, repository } = await cloneExample({
    [settings]: JSON.stringify(named),
    ".talos/config": talosconfigWith("gateway.lan"),
  });
  await setup("--runner tailscale --reviewers none --on-merge sync --yes");
  const edited = (merge()[chatops] ?? "")
    .replaceAll("--accept-dns=false", "--accept-dns=true")
    .replaceAll("- id: talos-tailscale", "- run: edit-hosts\n      $&");
  expect(edited).not.toContain("ping:");
  world.push(repository, "main", { [chatops]: edited });

  await write(".talos/config", talosconfigWith("gateway.lan", "127.0.0.9:1"));
  await setup("--yes");
  expect(parse(merge()[chatops] ?? "").jobs.plan.steps).toMatchObject([
    { run: "edit-hosts" },
    { with: { args: "--accept-dns=true", ping: "127.0.0.9" } },
    { id: "plan" },
  ]);
});

test("a single node may reboot unattended only after a yes", async () => {
  const single = parse(files[settings]);
  single.clusters.main.nodes = { "talos-m02": {} };
  const { setup, merge } = await setUp(
    { [settings]: JSON.stringify(single) },
    "--runner tailscale --reviewers none --on-merge sync",
  );
  const isAccepted = () => parse(merge()[settings] ?? "").clusters.main.acceptDowntime;
  expect(isAccepted()).toBeUndefined();

  await setup("--no-secrets", {}, ["", "", "", "", "yes", "", "", "yes"]);
  expect(isAccepted()).toBe(true);
  await setup("--downtime no --yes");
  expect(isAccepted()).toBe(false);
});

test("a pasted secret loses its comment lines, and a URL has to be whole", async () => {
  const { setup, repository } = await cloneExample();
  const flags = "--runner tailscale --reviewers none --on-merge plan --backups none --phone ntfy --renovate none";
  await setup(flags, {}, ["", "", "only-a-topic", "", "k123", "# created: today\ntskey-client-k123", "yes"]);

  expect(repository.environments.get("talos-chatops")?.secrets).toEqual(client);
});

test("the pull request describes the latest run, with its checks and its warnings", async () => {
  const edited = parse(files[settings]);
  edited.clusters.main.nodes = { "talos-m02": { address: "m02.lan" } };
  edited.clusters.main.checks = [{ apiVersion: "ceph.rook.io/v1", kind: "CephCluster", expr: "true" }];
  const { setup, repository } = await cloneExample({
    [settings]: JSON.stringify(edited),
    ".talos/config": talosconfigWith("gateway.lan"),
    "apps/os.yaml": "apiVersion: tuppr.home-operations.com/v1alpha1\n",
  });
  await setup("--reviewers none --on-merge sync --window 02:00-05:00 --yes");
  const readText = () => [...repository.issues.values()].map(({ body }) => body).join();
  expect(readText()).toMatch(/tuppr.*02:00.*CephCluster/s);
  expect(readText()).not.toContain("m02");

  await setup("--runner Tailscale --window any --yes");
  expect(readText()).toContain("gateway");
  expect(readText()).not.toContain("m02");
  expect(readText()).not.toContain("02:00");
});

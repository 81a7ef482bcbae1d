import { describe, expect, it } from "vitest";
import { commentEvent, pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import {
  calls,
  drifted,
  expectNoSecrets,
  node,
  openPull,
  settings,
  shows,
  startActionScene,
} from "../support/action-scene.ts";

describe.concurrent("action on pull_request", () => {
  it("posts the live diff as comment, check run, summary and outputs, without a secret", async () => {
    const scene = await startActionScene({ drift: drifted });
    const issue = openPull(scene, { change: (text) => `${text}# Only a comment\n` });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(run).toMatchObject({ exitCode: 0, outputs: { changed: "true", nodes: '["main/talos-m02"]' } });
    const result = JSON.parse(run.outputs["result"] ?? "");
    expect(result).toMatchObject({ version: 1, plans: [{ cluster: "main", mode: "live", changed: true }], errors: [] });
    expect(run.outputs["digest"]).toBe(result.plans[0].digest);
    expect(issue.comments).toHaveLength(1);
    expect(issue.comments[0]?.body).toMatch(shows("mtu", 1500, 9000));
    const [check] = scene.repository.checkRuns.values();
    expect(check).toMatchObject({ headSha: issue.pull?.headSha, status: "completed", name: "talos plan / main" });
    expect(run.summary).toMatch(/mtu: "?9000/);
    expect(run.log).toContain(`${issue.pull?.headSha.slice(0, 7)}`);
    expectNoSecrets(scene, run);
  });

  it("doesn't contact the nodes for an app update, unless a user asks for the diff", async () => {
    const scene = await startActionScene({ drift: drifted });
    const issue = openPull(scene, { path: "kubernetes/apps/web/helmrelease.yaml", change: () => "tag: 1.0.1\n" });

    await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(calls(scene)).toBe(0);
    expect(scene.gateway.requests).toEqual([]);
    expect([...scene.repository.checkRuns.values()]).toMatchObject([
      { name: "talos plan / main", conclusion: "success" },
    ]);

    const comment = scene.world.comment(issue, { author: "alice", body: "/talos diff" });
    await scene.run(commentEvent(scene.from, { issue, comment }));
    expect(issue.comments.at(-1)?.body).toMatch(shows("mtu", 1500, 9000));
  });

  it("updates its comment instead of posting a second one", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene);
    await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    const [before] = issue.comments.map(({ body }) => body);
    scene.world.push(scene.repository, "change", { "README.md": "again\n" });
    await scene.run(pullRequestEvent(scene.from, { issue, action: "synchronize" }));
    expect(issue.comments).toHaveLength(1);
    expect(issue.comments[0]?.body).not.toBe(before);
    expect(issue.comments[0]?.body).toContain(issue.pull?.headSha.slice(0, 7));
  });

  it("lists the nodes that an offline upgrade reboots", async () => {
    const scene = await startActionScene();
    const fork = scene.world.fork(scene.repository, "bob");
    const image = "  install:\n    image: ghcr.io/siderolabs/installer:v1.13.99\n";
    const issue = openPull(scene, { head: fork, change: () => `machine:\n  type: controlplane\n${image}` });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(run.outputs["reboot"]).toBe('["main/talos-m02"]');
  });

  it("compares a fork offline: no secret store, no node, no settings of the fork", async () => {
    const scene = await startActionScene({ drift: drifted });
    const fork = scene.world.fork(scene.repository, "mallory");
    scene.world.push(fork, "change", { [settings]: "clusters: { stolen: {} }\n" });
    const issue = openPull(scene, { head: fork });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(run).toMatchObject({ exitCode: 0, outputs: { changed: "true", nodes: '["main/talos-m02"]' } });
    expect(JSON.parse(run.outputs["result"] ?? "")).toMatchObject({ plans: [{ cluster: "main", mode: "offline" }] });
    // The fork's own change, and not the drift that only the node knows.
    expect(issue.comments[0]?.body).toMatch(shows("mtu", 9000, 1400));
    expect(scene.gateway.requests).toEqual([]);
    expect(calls(scene)).toBe(0);
    expectNoSecrets(scene, run);
  });

  it("treats a deleted fork as a fork, and uses the job summary if the token is read-only", async () => {
    const scene = await startActionScene();
    const fork = scene.world.fork(scene.repository, "mallory");
    const issue = openPull(scene, { head: fork });
    scene.world.removeRepository(fork);
    const event = pullRequestEvent(scene.from, { issue, action: "synchronize" });
    const run = await scene.run(event, { permissions: { contents: "read", pull_requests: "read" } });
    expect(run.exitCode).toBe(0);
    expect(issue.comments).toHaveLength(0);
    expect(run.summary).toMatch(/mtu: "?1400/);
    expect(scene.gateway.requests).toEqual([]);
  });

  it("compares offline if the run has no talosconfig", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene);
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }), { hasTalosconfig: false });
    expect(JSON.parse(run.outputs["result"] ?? "")).toMatchObject({ plans: [{ mode: "offline" }] });
    expect(scene.gateway.requests).toEqual([]);
  });

  it("plans the commit of the event, even if the branch moved on", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene);
    const event = pullRequestEvent(scene.from, { issue, action: "opened" });
    const sha = issue.pull?.headSha;
    scene.world.push(scene.repository, "change", { [node]: "nonsense: {{ later }}\n" });
    const run = await scene.run(event);
    expect(JSON.parse(run.outputs["result"] ?? "")).toMatchObject({ plans: [{ revision: sha }], errors: [] });
  });

  it("neutralises hostile names and contents", async () => {
    const scene = await startActionScene();
    const hostile = "::set-output name=changed::hacked";
    const change = (text: string) =>
      text.replace(
        "hostname: talos-m02",
        `hostname: "x\`\`\` @acme/admins <!-- talos-chatops --> </details> ${hostile}"`,
      );
    const issue = openPull(scene, { branch: "$(touch pwned);`id`", change });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(run.outputs["changed"]).toBe("true");
    expect(run.output.split("\n").filter((line) => line.startsWith("::set-output"))).toEqual([]);
    const body = issue.comments[0]?.body ?? "";
    const fences = body.match(/^`{3,}/gm) ?? [];
    expect(fences.length % 2).toBe(0);
    expect(issue.comments).toHaveLength(1);
  });

  it("redacts a secret whose reference is misplaced or removed", async () => {
    const scene = await startActionScene();
    const change = (text: string) =>
      text.replace("hostname: talos-m02", "hostname: ak://talos/CLUSTER_TOKEN").concat(`
  sysctls: { net.core.somaxconn: ak://talos/MACHINE_TOKEN, a.b: "x ak://talos/CLUSTER_SECRET y" }
  nodeLabels: { id: ak://talos/CLUSTER_ID, a: "{{ 'ak://talos/MACHINE_CA_KEY' | upper }}" }
  nodeAnnotations: { a: "https://example.com/?x=ak://talos/CLUSTER_TOKEN", b: "{{ 'ak://talos/MACHINE_TOKEN' ~ ' x' }}" }
  env: { A: "ak://talos/CLUSTER_CA_KEY ak://talos/CLUSTER_CA_KEY" }
  token: plain
---
apiVersion: v1alpha1
kind: VLANConfig
name: ak://talos/CLUSTER_SECRETBOXENCRYPTIONSECRET
parent: ak://talos/CLUSTER_ETCD_CA_KEY
`);
    const issue = openPull(scene, { change });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expectNoSecrets(scene, run);
    const body = issue.comments[0]?.body ?? "";
    expect(body).toMatch(/hostname: talos-m02\n\+hostname: <secret ak:/);
    expect(body).toContain("| `talos-m02` |");
  });

  it("keeps our commit's failed check if a stranger opens a pull request for the same commit", async () => {
    const scene = await startActionScene();
    const { world, repository, origin } = scene;
    const own = openPull(scene, { change: (text) => `${text}\n{% if %}\n` });
    await scene.run(pullRequestEvent(scene.from, { issue: own, action: "opened" }));

    const sender = world.addUser("mallory");
    const issue = world.openPullRequest({ base: repository, branch: "change", author: "mallory" });
    const run = await scene.run(pullRequestEvent({ ...origin, sender }, { issue, action: "opened" }));
    expect([run.exitCode, issue.comments]).toEqual([0, []]);

    const head = world.fork(repository, "mallory");
    const fromFork = world.openPullRequest({ base: repository, head, branch: "change", author: "mallory" });
    const comment = world.comment(fromFork, { author: "alice", body: "/talos diff" });
    await scene.run(commentEvent(scene.from, { issue: fromFork, comment }), { environment: { GITHUB_RUN_ID: "7" } });
    expect(fromFork.comments).toHaveLength(2);

    expect([...repository.checkRuns.values()]).toMatchObject([{ conclusion: "failure" }]);
  });

  it("reports a broken template on its line and fails", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene, { change: (text) => `${text}\n{% if %}\n` });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(run.exitCode).toBe(1);
    const [check] = scene.repository.checkRuns.values();
    expect(check).toMatchObject({ conclusion: "failure" });
    expect(check?.annotations).toContainEqual(expect.objectContaining({ path: node, annotation_level: "failure" }));
    expect(JSON.parse(run.outputs["result"] ?? "").plans[0].nodes).toContainEqual(
      expect.objectContaining({ name: "talos-m02", state: "invalid", reasonCode: "template_invalid" }),
    );
  });

  it("names an unreachable node and fails only with fail-on-unreachable", async () => {
    const scene = await startActionScene();
    await scene.cluster.node("talos-m03").stop();
    const issue = openPull(scene);
    const event = pullRequestEvent(scene.from, { issue, action: "opened" });
    const lenient = await scene.run(event);
    expect(lenient.exitCode).toBe(0);
    expect(JSON.parse(lenient.outputs["result"] ?? "").plans[0].nodes).toContainEqual(
      expect.objectContaining({ name: "talos-m03", state: "unreachable" }),
    );
    const strict = await scene.run(event, { inputs: { "fail-on-unreachable": "true" } });
    expect(strict.exitCode).toBe(1);
  });

  it("names a missing permission, and still shows the plan in the summary", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene);
    const event = pullRequestEvent(scene.from, { issue, action: "opened" });
    const run = await scene.run(event, { permissions: { contents: "read", checks: "write" } });
    expect(run.exitCode).toBe(1);
    expect(run.log).toContain("pull-requests: read");
    expect(run.log).toMatch(/^GitHub API: GET \S+\/files .*403/m);
    expect(run.summary).toMatch(/mtu: "?1400/);
  });

  it("survives faults of the API", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene);
    scene.server.faults.add({ path: /trees/, fault: { kind: "status", status: 502 } });
    scene.server.faults.add({ path: /graphql/, fault: { kind: "status", status: 502 }, times: 2 });
    scene.server.faults.add({ path: /blobs/, fault: { kind: "drop" } });
    scene.server.faults.add({ method: "POST", path: /comments$/, fault: { kind: "drop-answer" } });
    scene.server.faults.add({
      method: "PATCH",
      path: /check-runs/,
      fault: { kind: "secondary-limit", retryAfterSeconds: 1 },
    });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));
    expect(run.exitCode).toBe(0);
    expect(issue.comments).toHaveLength(1);
    expect(run.log).toMatch(/secondary .* 1 s/);
  });

  it("marks the check run as cancelled, also if the run never learned its id", async () => {
    const scene = await startActionScene();
    const issue = openPull(scene);
    const cancel = new AbortController();
    const { objects } = scene.repository;
    const files = objects.walk(objects.commits.get(issue.pull?.headSha ?? "")?.tree ?? "");
    const blob = new RegExp(files.find(({ path }) => path === node)?.sha ?? "");
    // Without GraphQL, each file has a call of its own.
    scene.server.faults.add({ path: /graphql/, fault: { kind: "status", status: 404 }, times: 99 });
    scene.server.faults.add({ path: blob, fault: { kind: "slow", delayMs: 600_000 }, times: 99 });
    scene.server.faults.add({
      method: "POST",
      path: /check-runs/,
      fault: { kind: "drop-answer" },
      onHit: () => cancel.abort(),
    });
    const run = scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }), {
      signal: cancel.signal,
      hasPostStep: true,
    });
    expect(await run).toMatchObject({ exitCode: null, post: { exitCode: 0 } });
    const [check] = scene.repository.checkRuns.values();
    expect(check).toMatchObject({ status: "completed", conclusion: "cancelled" });
    expect(issue.comments).toHaveLength(0);
  });
});

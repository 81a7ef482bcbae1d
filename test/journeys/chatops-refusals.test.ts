/** Attacks and accidents between comment and node. Each is refused with a code, and nothing changes. */

import { describe, expect, it } from "vitest";
import { commentEvent } from "../../simulators/github/event-payloads.ts";
import { connectTalos } from "../../src/adapters/talos/connect-talos.ts";
import { changeMtu, node, openPull } from "../support/action-scene.ts";
import { statesIn } from "../support/comment-facts.ts";
import { type Answer, type Chatops, startChatops } from "../support/start-chatops.ts";

const states = ({ jobs }: Answer) => jobs.map(({ job, state }) => `${job} ${state}`);
const shown = ({ comments }: Answer) => comments.at(-1) ?? "";
const outputs = ({ jobs }: Answer) => jobs.at(-1)?.step?.outputs ?? {};

/** Another client changes a node, as a person with talosctl would. */
async function changeNode({ cluster }: Chatops, name: string): Promise<void> {
  const talos = await connectTalos({ talosconfig: { text: cluster.talosconfig }, now: () => new Date() });
  const { machine } = cluster.node(name);
  const text = Buffer.from(machine.activeConfig ?? []).toString("utf8");
  const config = Buffer.from(text.replace("default_qdisc: fq", "default_qdisc: cake"));
  const abortable = { signal: AbortSignal.timeout(20_000) };
  const known = { name, role: "controlplane", address: machine.address } as const;
  await talos.control.apply(known, { config, mode: "no-reboot" }, abortable);
  talos.close();
}

describe.concurrent("a command in a comment is refused", () => {
  it("if its environment has no reviewers, and offers the three options", async () => {
    const scene = await startChatops({ reviewers: [] });
    const answer = await scene.answer(scene.say("/talos reboot talos-m02"));
    expect(states(answer)).toEqual(["plan done", "operate skipped"]);
    expect(shown(answer)).toMatch(/talos-main.*\/talos approve.*change: none.*approval_unavailable/s);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("after approval for an edited comment", async () => {
    const scene = await startChatops();
    const code = "comment_changed";
    const comment = scene.say("/talos reboot talos-m02");
    const answer = await scene.answer(comment, {
      meanwhile: () => scene.world.editComment(comment, "/talos reboot all"),
    });
    expect(states(answer)).toEqual(["plan done", "operate failed"]);
    expect(outputs(answer)).toMatchObject({ outcome: "refused" });
    expect(JSON.parse(outputs(answer)["result"] ?? "")).toMatchObject({ state: "refused", error: { code } });
    expect(answer.comments).toEqual([expect.stringContaining(code)]);
    expect(statesIn(shown(answer))).toEqual(["refused"]);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("for a plan that has changed, and shows the new one", async () => {
    const scene = await startChatops({ violations: ["write-without-lock"] });
    const comment = scene.say("/talos apply talos-m02");
    const answer = await scene.answer(comment, { meanwhile: () => changeNode(scene, "talos-m02") });
    expect(states(answer)).toEqual(["plan done", "operate failed"]);
    const [refused = "", plan = ""] = answer.comments;
    expect(refused).toContain("plan_changed");
    expect(refused).toMatch(/^> \*\*.*talos-m02/m);
    expect(statesIn(plan)).toEqual(["plan-changed"]);
    expect(plan).toMatch(/^-\s*net\.core\.default_qdisc: <hidden live value>/m);
    expect(comment.reactions.map(({ content }) => content)).toEqual(["eyes", "rocket", "-1"]);
    expect(scene.cluster.writes()).toHaveLength(1);
  });

  it("for a fork, even if the requester has every permission", async () => {
    const scene = await startChatops();
    const fork = scene.world.fork(scene.repository, "mallory");
    const issue = openPull(scene, { head: fork, branch: "theirs", change: changeMtu, path: node });
    const comment = scene.world.comment(issue, { author: "alice", body: "/talos apply talos-m02" });
    const event = commentEvent({ ...scene.origin, sender: comment.user }, { issue, comment });
    const answer = await scene.answer(comment, { event });
    expect(states(answer)).toEqual(["plan done", "operate skipped"]);
    expect(issue.comments.at(-1)?.body).toContain("fork_refused");
    expect(scene.cluster.nodes.flatMap(({ calls }) => calls)).toEqual([]);
    expect(scene.gateway.requests).toEqual([]);
  });

  it("for a re-run, in either phase", async () => {
    const scene = await startChatops();
    const comment = scene.say("/talos reboot talos-m02");
    const first = await scene.answer(comment, { approver: undefined });
    const request = JSON.parse(JSON.parse(`"${first.jobs[0]?.step?.outputs["operations"]}"`))[0];
    const again = await scene.answer(comment, { attempt: 2, run: first.run });
    expect(states(again)).toEqual(["plan done", "operate skipped"]);
    expect(scene.issue.comments.map(({ body }) => body).join()).toContain("rerun_refused");
    const event = commentEvent({ ...scene.origin, sender: comment.user }, { issue: scene.issue, comment });
    const operate = await scene.run(event, {
      inputs: { phase: "operate", operation: JSON.stringify(request), "plan-digest": request.digest },
      environment: { GITHUB_RUN_ATTEMPT: "2" },
    });
    expect(JSON.parse(operate.outputs["result"] ?? "")).toMatchObject({ error: { code: "rerun_refused" } });
    const branch = await scene.run(event, {
      inputs: { phase: "operate", operation: JSON.stringify(request), "plan-digest": request.digest },
      environment: { GITHUB_REF: "refs/heads/change" },
    });
    expect(JSON.parse(branch.outputs["result"] ?? "")).toMatchObject({ error: { code: "ref_refused" } });
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("for a forged request", async () => {
    const scene = await startChatops();
    const comment = scene.say("/talos diff\n/talos reboot talos-m02");
    const first = await scene.answer(comment, { approver: undefined });
    const request = JSON.parse(JSON.parse(`"${first.jobs[0]?.step?.outputs["operations"]}"`))[0];
    const event = commentEvent({ ...scene.origin, sender: comment.user }, { issue: scene.issue, comment });
    const attempts = [
      { ...request, command: "reboot all" },
      { ...request, number: 1 },
      { ...request, environment: "" },
      { ...request, cluster: "other" },
    ];
    for (const made of attempts) {
      const run = await scene.run(event, {
        inputs: { phase: "operate", operation: JSON.stringify(made), "plan-digest": made.digest },
      });
      expect(run.outputs).toMatchObject({ outcome: "refused" });
    }
    const mixed = await scene.run(event, {
      inputs: { phase: "operate", operation: JSON.stringify(request), "plan-digest": "0".repeat(64) },
    });
    expect(mixed.exitCode).toBe(1);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("if it resumes a destructive operation that only its requester has approved", async () => {
    const scene = await startChatops({ reviewers: ["alice", "bob"] });
    scene.cluster.kubernetes.addFault({ kind: "error", code: 403, verbs: ["patch"], resources: ["nodes"] });
    await scene.answer(scene.say("/talos reset talos-m02 --confirm talos-m02", { role: "admin" }));
    const before = [...scene.cluster.writes()];

    const answer = await scene.answer(scene.say("/talos continue"), { approver: "alice" });
    expect(answer.comments.join()).toContain("approval_missing");
    expect(scene.cluster.writes()).toEqual(before);
  });

  it("for an unencrypted snapshot in a public repository", async () => {
    const scene = await startChatops({ settings: (text) => text.replace(/^.*recipients.*$/m, "") });
    const answer = await scene.answer(scene.say("/talos reboot talos-m02"));
    expect(states(answer)).toEqual(["plan done", "operate skipped"]);
    expect(shown(answer)).toContain("snapshot_refused");
  });
});

/** The workflows in examples/, unchanged, with a login to Akeyless by the run's OIDC token. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { scheduleEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { readMasks } from "../../simulators/runner/workflow-commands.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { atEnd } from "../support/at-end.ts";
import { approvalBy, statesIn } from "../support/comment-facts.ts";
import { type Answer, type Chatops, startChatops } from "../support/start-chatops.ts";

const states = ({ jobs }: Answer) => jobs.map(({ job, state }) => `${job} ${state}`);
const example = (name: string) => readFileSync(`examples/workflows/${name}.yaml`, "utf8");

async function startWithLogin() {
  const scene = await startChatops({
    settings: (text) => text.replace("akeyless: {", "akeyless: { accessType: github,"),
  });
  const issuer = await startHttpService(() => ({ status: 200, body: { value: "jwt-of-this-run" } }));
  atEnd(() => issuer.close());
  return { scene, idTokenUrl: `${issuer.url}/token?run=1` };
}

function setLockHolder({ cluster }: Chatops, holderIdentity: string): void {
  cluster.kubernetes.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: "talos-chatops" } });
  cluster.kubernetes.apply({
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name: "talos-chatops", namespace: "talos-chatops" },
    spec: { holderIdentity, leaseDurationSeconds: 3600 },
  });
}

describe.concurrent("examples/workflows", () => {
  it("read the cluster with accessType: github", async () => {
    const { scene, idTokenUrl } = await startWithLogin();
    const opened = workflowRunEvent(scene.from, scene.issue);
    const answers = [
      await scene.answer(scene.say("/talos diff"), { idTokenUrl }),
      await scene.dispatch({}, { event: opened, idTokenUrl }),
      await scene.dispatch(
        {},
        { workflow: example("schedule"), event: scheduleEvent(scene.from, "17 5 * * *"), idTokenUrl },
      ),
    ];
    expect(answers.map((answer) => states(answer)[0])).toEqual(["plan done", "plan done", "drift done"]);
    expect(answers.map(({ jobs }) => jobs[0]?.step?.outputs["changed"])).toEqual(["true", "true", "false"]);
  });

  it("chatops.yaml applies with accessType: github, whatever the runner masks", async () => {
    const { scene, idTokenUrl } = await startWithLogin();
    const secrets = { SOPS_AGE_KEY: "{\n[\ntrue\nmain\ntalos-main\ntalos-m02\n]\n}" };
    const inputs = { command: "apply talos-m02", "pull-request": String(scene.issue.number) };
    const answer = await scene.dispatch(inputs, { idTokenUrl, secrets });
    expect(states(answer)).toEqual(["plan done", "operate done"]);
    expect(answer.jobs.at(-1)).toMatchObject({
      environment: "talos-main",
      step: { outputs: { outcome: "succeeded" } },
    });

    // Before approval, a mask would confirm a guess.
    const { MACHINE_CA_KEY: key } = JSON.parse(readFileSync("examples/secrets/talos.json", "utf8"));
    expect(answer.jobs.map(({ step }) => readMasks(step?.output ?? "").includes(key))).toEqual([false, true]);
  });

  it("a queued operation is refused if its comment was deleted", async () => {
    const scene = await startChatops();
    const { comments } = scene.issue;
    setLockHolder(scene, "ann@laptop");
    const comment = scene.say("/talos apply talos-m02");
    const running = scene.answer(comment);
    const queued = () => comments.find(({ body }) => statesIn(body).includes("waiting"))?.body ?? "";
    await expect.poll(queued).toContain("`ann@laptop`");
    expect(queued()).toContain(approvalBy("bob"));
    comments.splice(comments.indexOf(comment), 1);
    setLockHolder(scene, "");
    expect(JSON.parse((await running).jobs.at(-1)?.step?.outputs["result"] ?? "")).toMatchObject({
      error: { code: "comment_changed" },
    });
  });
});

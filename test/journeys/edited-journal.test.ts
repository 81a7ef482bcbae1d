/** An attacker who can write to the Lease, while an approved sync waits for its window. */

import { expect, test } from "vitest";
import { letTimePass } from "../../playground/playground-repository.ts";
import { operationId, statesIn } from "../support/comment-facts.ts";
import { type Chatops, startChatops } from "../support/start-chatops.ts";

const metadata = { name: "talos-chatops", namespace: "talos-chatops" };
const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);

async function pausedSync(): Promise<Chatops> {
  const windows = `    windows: [{ from: "${inHours(3)}", to: "${inHours(5)}", timezone: UTC }]\n`;
  const template = (text: string) => text.replace("nconnect=16", "nconnect=8");
  const scene = await startChatops({ settings: (text) => text + windows, template });

  const { comments } = await scene.answer(scene.say("/talos sync"));
  expect(statesIn(comments)).toEqual(["scheduled"]);

  // After a new commit, `continue` needs a review.
  scene.world.push(scene.repository, "change", { "README.md": "Newer" });
  letTimePass(scene.repository);
  return scene;
}

function editJournal({ cluster: { kubernetes } }: Chatops, edit: object): void {
  const stored = kubernetes.get("leases", metadata.name, metadata.namespace)?.metadata.annotations ?? {};
  const record = JSON.stringify({ ...JSON.parse(stored["talos-chatops/record"] ?? ""), ...edit });
  const annotations = { ...stored, "talos-chatops/record": record };
  kubernetes.apply({ apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata: { ...metadata, annotations } });
}

test("continue shows the diff, and doesn't follow a journal that is edited during the review", async () => {
  const scene = await pausedSync();
  let reviewed: string | undefined;
  const meanwhile = () => {
    reviewed = scene.issue.comments.at(-1)?.body;
    editJournal(scene, { rounds: [{ kind: "talos", version: "v1.11.0", nodes: ["talos-m03"] }] });
  };

  const resumed = await scene.answer(scene.say("/talos continue"), { meanwhile });
  expect(statesIn(reviewed)).toEqual(["needs-approval"]);
  expect(reviewed).toMatch(new RegExp(`${operationId.source}.*\`\`\`diff`, "s"));
  expect(resumed.comments.join()).toContain("nothing_to_continue");
  expect(scene.cluster.writes()).toEqual([]);

  const repair = await scene.answer(scene.say("/talos sync"), { approver: undefined });
  expect(statesIn(repair.comments.at(-1))).toEqual(["needs-approval"]);
  expect(repair.comments.at(-1)).toContain("journal_invalid");
});

test("the approval of continue ends if the operation is aborted during the review", async () => {
  const scene = await pausedSync();
  const meanwhile = async () => void (await scene.answer(scene.say("/talos abort")));
  const { comments } = await scene.answer(scene.say("/talos continue"), { meanwhile });
  expect(comments.join()).toContain("`cancelled`");
  expect(scene.cluster.writes()).toEqual([]);
});

/** The name of a document can be a secret, and the record finds a field by that name. */

import { expect, it } from "vitest";
import { compareStates } from "../../../src/operations/on-merge/compare-states.ts";
import { prepareOperation } from "../../../src/operations/operate.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";

const named = (name: string) =>
  `---\napiVersion: v1alpha1\nkind: ExtensionServiceConfig\nname: ${name}\nenvironment: [A=b]\n`;
const secretDocument = named("ak://talos/NAME");
const guesses = Array.from({ length: 10 }, (_, index) => named(`guess${index}`)).join("");

async function withSecretName(secret: { value: string }, settings = "") {
  const scene = await mergeScene({ settings });
  scene.stores = [{ scheme: "ak", read: async (references) => references.map(() => ({ kind: "found", ...secret })) }];
  scene.push({ documents: secretDocument });
  expect(await scene.command("sync")).toBe("succeeded");
  await scene.run();
  return scene;
}

it.each([guesses, secretDocument + guesses])(
  "a receipt and a forecast don't show that a guess is right (%#)",
  async (documents) => {
    const publishedFor = async (value: string) => {
      const scene = await withSecretName({ value });
      const { config, plans } = await scene.open({ documents });

      const { cluster, history, ports, signal } = scene.contextOf(scene.process());
      const sides = { files: memoryFiles({ "talos/base.yaml": config }), defaultBranch: history.filesAt(scene.head) };
      const spec = {
        cluster,
        ...sides,
        command: recordedCommand({ command: "sync" }),
        commandText: "sync",
        requester: "",
      };
      const plan = await prepareOperation(spec, ports, { signal });
      return [plans[0]?.split(" ").at(-2), compareStates(plan, scene.world.merges.applied).conflicts];
    };
    expect(await publishedFor("guess7")).toEqual(await publishedFor("elsewhere"));
  },
);

it("a name that changes in its store doesn't reach the nodes by itself", async () => {
  const secret = { value: "firstname" };
  const scene = await withSecretName(secret, "    approvals: { change: none }\n");

  secret.value = "secondname";
  const push = scene.push({ sysctl: 2 });
  await scene.run();
  expect(push.outcome).toBe("asked");
});

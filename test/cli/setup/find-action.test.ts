import { expect, test } from "vitest";
import { chooseAction } from "../../../src/cli/setup/find-action.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

test("chooseAction() moves a pin ahead, but doesn't undo an update by Renovate", async () => {
  const { world, connect } = await startTestGitHub();
  const action = world.addRepository("tools/talos-chatops");
  const [older, newer] = ["a", "b"].map((name) => world.push(action, "main", { [name]: "" }));
  const at = (ref = "", follows?: string) => ({ owner: "tools", ref, follows });

  expect(await chooseAction(at(newer), at(older, "v0.1.0"), connect(), calm)).toMatchObject({ commit: newer });
  expect(await chooseAction(at(older), at(newer, "v0.2.0"), connect(), calm)).toEqual({
    owner: "tools",
    commit: newer,
    follows: "v0.2.0",
  });
});

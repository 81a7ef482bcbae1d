import { describe, expect, it } from "vitest";
import { appFileOf, writeAppFile } from "../../../src/adapters/workspace/app-file.ts";
import { findVariables } from "../../../src/bot/options/find-variables.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

async function saveBots(...names: readonly string[]) {
  const home = { HOME: await temporaryFolder() };
  for (const name of names) {
    await writeAppFile(appFileOf(home, `acme/${name}`, "bot"), { APP_ID: name, PORT: "1" });
    await writeAppFile(appFileOf(home, `acme/${name}`, "runner"), { APP_ID: "runner" });
  }
  return home;
}

describe("findVariables()", () => {
  it("adds the only file that setup wrote, and lets the environment win", async () => {
    const home = await saveBots("lab");
    expect(await findVariables({ ...home, PORT: "2" }, undefined)).toEqual({ ...home, APP_ID: "lab", PORT: "2" });
  });

  it.each([
    { names: [], given: {} },
    { names: ["lab"], given: { APP_ID: "7" } },
  ])("reads no file with the bots $names and the variables $given", async ({ names, given }) => {
    const environment = { ...(await saveBots(...names)), ...given };
    expect(await findVariables(environment, undefined)).toEqual(environment);
  });

  it("needs the file's path if there are several", async () => {
    const home = await saveBots("lab", "prod");
    await expect(findVariables(home, undefined)).rejects.toMatchObject({ code: "input_invalid" });
    expect(await findVariables(home, appFileOf(home, "acme/prod", "bot"))).toMatchObject({ APP_ID: "prod" });
  });

  it("refuses a path that doesn't exist", async () => {
    await expect(findVariables({}, "setup")).rejects.toMatchObject({ code: "input_invalid" });
  });
});

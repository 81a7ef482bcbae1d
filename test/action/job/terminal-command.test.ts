import { expect, test } from "vitest";
import { terminalCommand } from "../../../src/action/job/terminal-command.ts";
import { runScript } from "../../support/run-script.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

test.each([
  { name: "a short commit id", print: "git rev-parse --short=12 v1" },
  { name: "a tag", print: "echo v1" },
  { name: "a branch", print: "echo stable" },
])("terminalCommand() runs the CLI of $name in the reader's folder", async ({ print }) => {
  const root = await temporaryFolder({
    "github/acme/talos-chatops/dist/cli/index.mjs": `import { readFileSync } from "node:fs";
      console.log(process.argv[2], readFileSync("name", "utf8"));`,
    ".gitconfig": "[user]\nname = alice\nemail = alice@example.test",
    name: "home-ops",
  });
  const publish = `git config --global "url.file://$PWD/github/.insteadOf" https://github.com/
    cd github/acme/talos-chatops; git init -q -b main; git config uploadpack.allowFilter true
    git add .; git commit -qm first; git tag v1; git branch stable; git rm -qr dist; git commit -qm later`;
  const ref = (await runScript(`${publish}; ${print}`, root)).stdout.trim();

  const command = terminalCommand({ action: `acme/talos-chatops@${ref}` }, "renew");
  expect(await runScript(command, root)).toMatchObject({ code: 0, stdout: "renew home-ops\n" });
});

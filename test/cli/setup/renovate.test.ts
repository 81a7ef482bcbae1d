import { evaluate } from "@humanwhocodes/momoa";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readAnswer, withRules } from "../../../src/cli/setup/renovate/edit-config.ts";
import { parseJson } from "../../../src/cli/setup/renovate/edit-json.ts";
import { renovateRules } from "../../../src/cli/setup/renovate/renovate-rules.ts";
import { cloneExample } from "../../support/clone-for-setup.ts";
import { exampleFiles as files } from "../../support/example-files.ts";
import { renovateTo } from "../../support/renovate-to.ts";
import { withoutConfigs } from "../../support/terraform-versions.ts";
import { base, settings, setUp } from "./protected-repository.ts";

const flags = "--reviewers none --renovate merge";

test("Renovate finds every image of Talos and Kubernetes, also after an update", async () => {
  const { merge, setup, output } = await setUp({}, flags);
  const updated = { ...merge(), ...renovateTo(merge(), "siderolabs/talos", "1.11.6") };

  expect(renovateTo(updated, "siderolabs/talos", "1.11.7")).toEqual({
    [base]: files[base].replace("v1.11.5", "v1.11.7"),
  });
  expect(renovateTo(merge(), "ghcr.io/siderolabs/kubelet", "1.34.9")).toEqual({
    [base]: files[base].replace(/v1\.34\.\d/g, "v1.34.9"),
  });
  expect(JSON.parse(merge()["renovate.json"] ?? "").packageRules.slice(-3)).toMatchObject([
    { matchPackageNames: expect.arrayContaining(["registry.k8s.io/kube-*"]), enabled: false },
    { matchUpdateTypes: ["patch"], automerge: true },
    {
      matchPackageNames: ["*/talos-chatops", "tailscale/github-action", "1password/install-cli-action"],
      automerge: false,
    },
  ]);
  expect(output).toContain("github.com/apps/renovate");
  expect(await setup("--dry-run")).not.toContain("renovate");
});

test("Renovate finds the version after a variable in its line was renamed", async () => {
  const { merge } = await setUp({}, flags);
  const renamed = files[base].replace(/\{\{[^}]+\}\}(?=:v1\.11)/, "{{ ENV.IMAGE_ID }}");

  expect(renovateTo({ ...merge(), [base]: renamed }, "siderolabs/talos", "1.11.6")[base]).toContain(
    "IMAGE_ID }}:v1.11.6",
  );
});

test.each([
  ["merge", false],
  ["none", true],
])("with --renovate %s, setup and doctor warn of the retired installer: %s", async (answer, warns) => {
  const annotated = `# renovate: datasource=docker depName=ghcr.io/siderolabs/installer\n${files[base]}`;
  const { output, doctor } = await setUp({ [base]: annotated }, `--reviewers none --renovate ${answer}`);

  expect([/won't\s+offer/.test(output), (await doctor()).includes("installer_retired")]).toEqual([warns, warns]);
});

test("the rules leave the owner's groups working, and force no rebase", () => {
  const { packageRules } = renovateRules("merge", [{ product: "Talos", file: "a.yaml", pattern: "" }]);
  const [everywhere, talos] = packageRules;

  expect(everywhere).toMatchObject({
    matchPackageNames: expect.arrayContaining(["siderolabs/talos"]),
    minimumGroupSize: 1,
  });
  expect(everywhere).not.toHaveProperty("matchFileNames");
  expect(talos).toMatchObject({ groupName: expect.not.stringMatching(/^talos$/i), rebaseWhen: "auto" });
});

test("in Terraform, Renovate changes only the key that the settings name", async () => {
  const variables = (version: string) =>
    `variable "talos_image_version" {\n  default = "v1.11.5"\n}\nvariable "talos_version" {\n  type    = string\n  default = "v${version}"\n}\n`;
  const versions = withoutConfigs(files[settings]).replace(
    /^ {4}versions:.*\n( {6}.*\n)*/m,
    "    versions: { talos: { file: main.tf, key: talos_version } }\n",
  );
  const { merge, output } = await setUp(
    { [settings]: versions, "renovate.json": '{"enabledManagers":["flux"]}', "main.tf": variables("1.11.5") },
    flags,
  );

  expect(renovateTo(merge(), "siderolabs/talos", "1.11.6")).toEqual({ "main.tf": variables("1.11.6") });
  expect(output).toMatch(/custom\.regex.*Kubernetes version.*docs\/guides\/renovate\.md/s);
});

test("no pattern quotes a text that isn't in Git", async () => {
  const { setup, merge, write } = await cloneExample();
  await write(base, files[base].replace("image: ghcr.io/", "image: hunter2.example.com/"));
  await setup(`${flags} --yes`);

  expect(merge()["renovate.json"]).not.toContain("hunter2");
});

test.each(["{\n  oops\n}", "{\n\n  packageRules: {} }"])(
  "a broken configuration is named with its line: %j",
  (text) => {
    expect(() => withRules({ path: "renovate.json", text }, renovateRules("merge", []))).toThrow(
      expect.objectContaining({ code: "input_invalid", location: { file: "renovate.json", line: 3 } }),
    );
  },
);

test("any series of answers keeps the owner's rules and comments, and ours come last", async () => {
  const own = '{ "matchManagers": ["github-actions"], "automerge": true }';
  const configs = fc.constantFrom(
    "{}",
    `{"packageRules":[${own}]}`,
    `// one\n{\n  extends: ['🙂'], // two\n  packageRules: [\n    // three\n    ${own}, // four\n  ],\n}\n`,
    `{\r\n\t"packageRules": [${own} // one\r\n\t]\r\n}`,
  );
  const answers = fc.array(fc.constantFrom("merge", "propose", "none"), { minLength: 1, maxLength: 4 });
  const versions = [{ product: "Talos", file: "a.yaml", pattern: "v(?<currentValue>.+)" }] as const;
  const read = (text: string) => Object(evaluate(parseJson(text)));

  await fc.assert(
    fc.property(configs, answers, (original, series) => {
      const file: { path: string; text: string } = { path: "renovate.json5", text: original };
      for (const answer of series) {
        const rules = renovateRules(answer, versions);
        file.text = withRules(file, rules);

        const packageRules = [...(read(original).packageRules ?? []), ...rules.packageRules];
        expect(read(file.text)).toEqual(
          answer === "none" ? read(original) : { ...read(original), ...rules, packageRules },
        );
        expect(file.text.match(/\/\/.*/g)).toEqual(original.match(/\/\/.*/g));
        expect([readAnswer(file), withRules(file, rules)]).toEqual([answer, file.text]);
        if (!original.includes("//")) JSON.parse(file.text);
      }
    }),
  );
});

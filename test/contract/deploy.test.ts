import { generateKeyPairSync } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { optionTable } from "../../src/bot/options/option-table.ts";
import { readOptions } from "../../src/bot/options/read-options.ts";

const folder = "deploy/kubernetes";

function readObjects(path: string): readonly Record<string, unknown>[] {
  return parseAllDocuments(readFileSync(path, "utf8")).map((document) => document.toJS());
}

const plain = readObjects(`${folder}/bot.yaml`);

describe("deploy/kubernetes and the chart", () => {
  test("probe existing paths on the right port", () => {
    const server = readFileSync("src/bot/http/create-http-server.ts", "utf8");
    const deployment = JSON.stringify(plain);
    const asked = [...deployment.matchAll(/"path":"([^"]+)","port":"http"/g)].map(([, path]) => path);
    expect(new Set(asked)).toEqual(new Set(["/healthz", "/readyz"]));
    for (const page of [...asked, "/metrics"]) expect(server).toContain(`"${page}"`);
    expect(plain[0]).toMatchObject({
      spec: {
        template: {
          spec: {
            containers: [
              {
                env: expect.arrayContaining([{ name: "PORT", value: "3000" }]),
                ports: [{ name: "http", containerPort: 3000 }],
              },
            ],
          },
        },
      },
    });
    expect(readFileSync("deploy/Dockerfile", "utf8")).toMatch(/PORT=3000[\s\S]*EXPOSE 3000\n[\s\S]*\/healthz/);
  });

  test("give the bot more time to stop than it takes", () => {
    const [, within = ""] = /stopWithinMs = ([\d_]+)/.exec(readFileSync("src/bot/start-bot.ts", "utf8")) ?? [];
    const [, grace = ""] = /"terminationGracePeriodSeconds":(\d+)/.exec(JSON.stringify(plain)) ?? [];
    const [, pause = ""] = /"sleep":\{"seconds":(\d+)\}/.exec(JSON.stringify(plain)) ?? [];
    expect(Number(grace) - Number(pause)).toBeGreaterThan(Number(within.replaceAll("_", "")) / 1000);
  });

  test("run as the image's non-root user with a read-only file system", () => {
    const text = JSON.stringify(plain);
    expect(text).toContain('"runAsUser":65532');
    expect(text).toContain('"readOnlyRootFilesystem":true');
    expect(text).toContain('"automountServiceAccountToken":false');
    expect(readFileSync("deploy/Dockerfile", "utf8")).toContain("\nUSER 65532:65532\n");
  });

  test.each(readdirSync("deploy/charts"))("use the package version: %s", (name) => {
    const { version } = JSON.parse(readFileSync("package.json", "utf8"));
    expect(parse(readFileSync(`deploy/charts/${name}/Chart.yaml`, "utf8"))).toMatchObject({
      version,
      appVersion: version,
    });
    expect(parse(readFileSync(`deploy/charts/${name}/values.yaml`, "utf8")).image.tag).toBe(version);
    expect(JSON.stringify(plain)).toContain(`talos-chatops-bot:${version}"`);
  });
});

describe(".env.example", () => {
  const text = readFileSync(".env.example", "utf8");
  const lines = [...text.matchAll(/^#?([A-Z_]+)=(.*)$/gm)].map(([, name = "", value = ""]) => ({ name, value }));

  test("names every option of the bot, and no other", () => {
    expect(lines.map(({ name }) => name).toSorted()).toEqual(optionTable.map(({ name }) => name).toSorted());
  });

  test("needs no webhook secret, and has a placeholder that the bot refuses, as does the example Secret", () => {
    const secret = readFileSync(`${folder}/secret.example.yaml`, "utf8");
    const PRIVATE_KEY = generateKeyPairSync("rsa", { modulusLength: 2048 })
      .privateKey.export({ type: "pkcs8", format: "pem" })
      .toString();
    const placeholder = lines.find(({ name }) => name === "WEBHOOK_SECRET")?.value;
    expect(secret).toContain(`# WEBHOOK_SECRET: ${placeholder}\n`);
    expect(text).toContain("\n#WEBHOOK_SECRET=");
    const environment = { APP_ID: "7", PRIVATE_KEY, WEBHOOK_SECRET: placeholder };
    const noFile = () => {
      throw new Error("no file");
    };
    expect(readOptions(environment, noFile)).toMatchObject({
      kind: "problems",
      problems: [{ name: "WEBHOOK_SECRET" }],
    });
    expect(readOptions({ APP_ID: "7", PRIVATE_KEY }, noFile)).toMatchObject({ kind: "options" });
    const secretOf64 = { WEBHOOK_SECRET: "0123456789abcdef".repeat(4) };
    expect(readOptions({ ...environment, ...secretOf64 }, noFile)).toMatchObject({ kind: "options" });
  });

  test("has its real copy ignored by Git", () => {
    expect(readFileSync(".gitignore", "utf8").split("\n")).toContain(".env");
  });
});

test("the bot's Dockerfile uses no syntax that requires Buildx", () => {
  const buildKitOnly = /^(COPY|ADD|RUN) .*--(chmod|link|parents|exclude|mount|network)\b|\$\{?\w+PLATFORM(?!:-)/m;
  expect(readFileSync("deploy/Dockerfile", "utf8")).not.toMatch(buildKitOnly);
});

import { generateKeyPairSync } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import * as kubernetes from "@kubernetes/client-node";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { optionTable } from "../../src/bot/options/option-table.ts";
import { readOptions } from "../../src/bot/options/read-options.ts";
import { webhookPath } from "../../src/shared/app-needs.ts";
import { renderChart } from "../support/render-chart.ts";

const chart = "deploy/charts/talos-chatops-bot";
const folder = "deploy/kubernetes";

function readObjects(path: string): readonly Record<string, unknown>[] {
  return parseAllDocuments(readFileSync(path, "utf8")).map((document) => document.toJS());
}

const plain = readObjects(`${folder}/bot.yaml`);
const podSpec = {
  imagePullSecrets: [{ name: "registry" }],
  nodeSelector: { zone: "a" },
  tolerations: [{ key: "bots", operator: "Exists" }],
};
const annotations = { "example.com/team": "platform" };
const values = {
  ...podSpec,
  replicas: 1,
  podAnnotations: annotations,
  env: { HOST: "::", PORT: "8080", LOG_LEVEL: "debug" },
  ingress: { enabled: true, className: "nginx", annotations },
  serviceMonitor: { enabled: true },
  networkPolicy: { from: [{ namespaceSelector: { matchLabels: { app: "ingress" } } }] },
};
const everything = renderChart(chart, "talos-chatops-bot", values);

const byKind = (objects: readonly Record<string, unknown>[]) =>
  objects.toSorted((left, right) => String(left["kind"]).localeCompare(String(right["kind"])));

/** The fields of each type, according to the official client. */
function fieldsOf(type: string): ReadonlyMap<string, string> | undefined {
  const model: unknown = Reflect.get(kubernetes, type);
  if (typeof model !== "function" || !("getAttributeTypeMap" in model)) return undefined;
  const { getAttributeTypeMap } = model;
  if (typeof getAttributeTypeMap !== "function") return undefined;
  const fields: readonly { readonly baseName: string; readonly type: string }[] = getAttributeTypeMap.call(model);
  return new Map(fields.map(({ baseName, type: of }) => [baseName, of]));
}

/** Paths of unknown fields. */
function unknownFieldsIn(value: unknown, type: string, path: string): readonly string[] {
  const item = /^(?:Array|Set)<(.+)>$/.exec(type)?.[1];
  if (item !== undefined) {
    if (!Array.isArray(value)) return [`${path} isn't a list`];
    return value.flatMap((one, index) => unknownFieldsIn(one, item, `${path}[${index}]`));
  }
  const fields = fieldsOf(type);
  if (fields === undefined) {
    const isFit = type === "string" || type === "number" || type === "boolean" ? typeof value === type : true;
    return isFit ? [] : [`${path} isn't a ${type}`];
  }
  if (typeof value !== "object" || value === null) return [`${path} isn't a ${type}`];
  return Object.entries(value).flatMap(([key, inner]) => {
    const of = fields.get(key);
    return of === undefined ? [`${path}.${key}`] : unknownFieldsIn(inner, of, `${path}.${key}`);
  });
}

describe("deploy/kubernetes and the chart", () => {
  test("produce the same objects", () => {
    expect(byKind(renderChart(chart, "talos-chatops-bot"))).toEqual(byKind(plain));
  });

  test.each(
    [...plain, ...everything, ...readObjects(`${folder}/secret.example.yaml`)].filter(
      ({ kind }) => kind !== "ServiceMonitor",
    ),
  )("have only fields that Kubernetes knows: $kind", (object) => {
    expect(unknownFieldsIn(object, `V1${String(object["kind"])}`, String(object["kind"]))).toEqual([]);
  });

  test("include a matching plain ServiceMonitor", () => {
    expect(everything.find(({ kind }) => kind === "ServiceMonitor")).toEqual(
      readObjects(`${folder}/service-monitor.yaml`)[0],
    );
  });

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
    const ingress = everything.find(({ kind }) => kind === "Ingress");
    expect(JSON.stringify(ingress)).toContain(`"path":"${webhookPath}","pathType":"Exact"`);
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

describe("the chart", () => {
  const find = (wanted: string) => everything.find(({ kind }) => kind === wanted);
  const schema = JSON.parse(readFileSync(`${chart}/values.schema.json`, "utf8"));
  const isValid = new Ajv({ allowUnionTypes: true }).compile(schema);

  test("sets each variable once and exposes the chosen port", () => {
    const env = Object.entries(values.env).map(([name, value]) => ({ name, value }));
    const containers = [{ env, ports: [{ containerPort: 8080 }] }];
    expect(find("Deployment")).toMatchObject({ spec: { template: { spec: { containers } } } });
  });

  test("passes on annotations, scheduling and pull secrets", () => {
    expect(find("Deployment")).toMatchObject({ spec: { template: { metadata: { annotations }, spec: podSpec } } });
    expect(find("Ingress")).toMatchObject({ metadata: { annotations } });
  });

  test("lets a drain evict a single replica", () => {
    expect(find("PodDisruptionBudget")?.["spec"]).toEqual({ maxUnavailable: 1, selector: expect.anything() });
  });

  test("allows egress to GitHub and proxies", () => {
    const ports = expect.arrayContaining([443, 8443, 3128].map((port) => ({ port, protocol: "TCP" })));
    expect(find("NetworkPolicy")).toMatchObject({ spec: { egress: [{ ports }] } });
  });

  test("changes the pods only when the Secret's data changes", () => {
    const render = (APP_ID: string, resourceVersion: string) =>
      renderChart(chart, "bot", {}, { "talos-chatops-bot": { metadata: { resourceVersion }, data: { APP_ID } } });
    expect(render("MQ==", "1")).toEqual(render("MQ==", "2"));
    expect(render("MQ==", "1")).not.toEqual(render("Mg==", "2"));
  });

  test("accepts its defaults and valid values", () => {
    expect([isValid(parse(readFileSync(`${chart}/values.yaml`, "utf8"))), isValid(values)]).toEqual([true, true]);
  });

  test.each([{ replica: 1 }, { ingress: { enable: true } }, { env: { HOST: "::", PORT: "http" } }])(
    "refuses %j",
    (wrong) => expect(isValid(wrong)).toBe(false),
  );
});

describe(".env.example", () => {
  const text = readFileSync(".env.example", "utf8");
  const lines = [...text.matchAll(/^#?([A-Z_]+)=(.*)$/gm)].map(([, name = "", value = ""]) => ({ name, value }));

  test("names every option of the bot, and no other", () => {
    expect(lines.map(({ name }) => name).toSorted()).toEqual(optionTable.map(({ name }) => name).toSorted());
  });

  test("has a placeholder that the bot refuses, as does the example Secret", () => {
    const [secret] = readObjects(`${folder}/secret.example.yaml`);
    const PRIVATE_KEY = generateKeyPairSync("rsa", { modulusLength: 2048 })
      .privateKey.export({ type: "pkcs8", format: "pem" })
      .toString();
    const placeholder = lines.find(({ name }) => name === "WEBHOOK_SECRET")?.value;
    expect(secret).toMatchObject({ stringData: { WEBHOOK_SECRET: placeholder } });
    const environment = { APP_ID: "7", PRIVATE_KEY, WEBHOOK_SECRET: placeholder };
    const noFile = () => {
      throw new Error("no file");
    };
    expect(readOptions(environment, noFile)).toMatchObject({
      kind: "problems",
      problems: [{ name: "WEBHOOK_SECRET" }],
    });
    const secretOf64 = { WEBHOOK_SECRET: "0123456789abcdef".repeat(4) };
    expect(readOptions({ ...environment, ...secretOf64 }, noFile)).toMatchObject({ kind: "options" });
  });

  test("has its real copy ignored by Git", () => {
    expect(readFileSync(".gitignore", "utf8").split("\n")).toContain(".env");
  });
});

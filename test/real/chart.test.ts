/** The bot's chart and manifests, judged by helm and a real API server. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { webhookPath } from "../../src/shared/app-needs.ts";
import { scriptOf } from "../support/own-workflows.ts";
import { runScript } from "../support/run-script.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { outputOf } from "./support/run-program.ts";
import { startControlPlane } from "./support/start-control-plane.ts";

type Objects = readonly Record<string, unknown>[];

const chart = "deploy/charts/talos-chatops-bot";
const podSpec = {
  imagePullSecrets: [{ name: "registry" }],
  nodeSelector: { zone: "a" },
  tolerations: [{ key: "bots", operator: "Exists" }],
};
const annotations = { "example.com/team": "platform" };
const values = {
  ...podSpec,
  replicas: 2,
  podAnnotations: annotations,
  env: { HOST: "::", LOG_LEVEL: "debug", PORT: "8080" },
  ingress: { enabled: true, className: "nginx", annotations },
  serviceMonitor: { enabled: true },
  networkPolicy: { from: [{ namespaceSelector: { matchLabels: { app: "ingress" } } }] },
};

const parseObjects = (text: string): Objects => parseAllDocuments(text).map((document) => document.toJS());
const readManifest = (name: string) => parseObjects(readFileSync(`deploy/kubernetes/${name}.yaml`, "utf8"));
const byKind = (objects: Objects) =>
  objects.toSorted((left, right) => String(left["kind"]).localeCompare(String(right["kind"])));

async function render(given: object): Promise<Objects> {
  const args = ["template", "talos-chatops-bot", chart, "--values", "-"];
  return parseObjects(await outputOf("helm", args, { stdin: JSON.stringify(given) }));
}

describe("helm template", async () => {
  const everything = await render(values);
  const find = (wanted: string) => everything.find(({ kind }) => kind === wanted);

  test("produces the objects of deploy/kubernetes", async () => {
    expect(byKind(await render({}))).toEqual(byKind(readManifest("bot")));
    expect([find("ServiceMonitor")]).toEqual(readManifest("service-monitor"));
  });

  test("exposes only the webhook's path", () => {
    expect(find("Ingress")).toMatchObject({
      spec: { rules: [{ http: { paths: [{ path: webhookPath, pathType: "Exact" }] } }] },
    });
  });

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

  test.each([{ replica: 1 }, { ingress: { enable: true } }, { env: { HOST: "::", PORT: "http" } }])(
    "refuses %j",
    (wrong) => expect(render(wrong)).rejects.toThrow("values don't meet the specifications of the schema"),
  );
});

test("helm lint finds nothing in the chart", async () => {
  expect(await outputOf("helm", ["lint", "--strict", chart])).toContain("0 chart(s) failed");
});

test("Kubernetes admits the bot as a restricted pod, and replaces it only when the Secret's data changes", async () => {
  const HOME = await temporaryFolder({ kubeconfig: (await startControlPlane()).kubeconfig() });
  const environment = { HOME, KUBECONFIG: join(HOME, "kubeconfig") };
  const kubectl = (line: string) =>
    outputOf("kubectl", `${line} -n bot --warnings-as-errors`.split(" "), { environment });
  // The cluster has no Prometheus operator.
  const stdin = JSON.stringify({ ...values, serviceMonitor: { enabled: false } });
  const upgrade = async () => {
    await outputOf("helm", ["upgrade", "--install", "-n", "bot", "--values", "-", "bot", chart], {
      environment,
      stdin,
    });
    return JSON.parse(await kubectl("get deployment bot -o json")).metadata.generation;
  };

  await kubectl("create namespace bot");
  await kubectl("label namespace bot pod-security.kubernetes.io/warn=restricted");
  await kubectl("apply --validate=strict -f deploy/kubernetes/secret.example.yaml -f deploy/kubernetes/bot.yaml");
  expect(await upgrade()).toBe(1);

  await kubectl("label secret talos-chatops-bot changed=yes");
  expect(await upgrade()).toBe(1);

  await kubectl('patch secret talos-chatops-bot --patch {"stringData":{"APP_ID":"2"}}');
  expect(await upgrade()).toBe(2);
});

describe("the released chart", () => {
  const { image } = parse(readFileSync(`${chart}/values.yaml`, "utf8"));
  const DIGEST = `sha256:${"5e".repeat(32)}`;

  async function packageChart(changes = {}) {
    const HOME = await temporaryFolder();
    const variables = { HOME, RUNNER_TEMP: HOME, VERSION: image.tag, IMAGE: image.repository, DIGEST, ...changes };
    return { folder: HOME, ...(await runScript(scriptOf("Package the chart"), ".", variables)) };
  }

  test("pins the image by its digest", async () => {
    const { folder, ...run } = await packageChart();
    expect(run).toMatchObject({ code: 0 });
    const { stdout } = await runScript(`helm template talos-chatops-bot-${image.tag}.tgz`, folder);
    expect(stdout.match(/image: .*/g)).toEqual([`image: "${image.repository}:${image.tag}@${DIGEST}"`]);
  });

  test.each([{ DIGEST: "" }, { IMAGE: "registry.invalid/other" }])("isn't packaged with %j", async (changes) => {
    expect((await packageChart(changes)).code).toBeGreaterThan(0);
  });
});

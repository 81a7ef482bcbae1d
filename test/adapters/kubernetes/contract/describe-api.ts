import { describe, expect, test } from "vitest";
import { budget, configMap, deployment } from "./objects.ts";
import { applyPatch, mergePatch, type OpenServer, openNamespace } from "./open-namespace.ts";

const configMaps = { apiVersion: "v1", kind: "ConfigMap" };
const namesOf = ({ items }: { items: { metadata: { name: string } }[] }) => items.map(({ metadata }) => metadata.name);

/** The rules of the API that other tests rely on when they use the simulator. */
export function describeApi(openServer: OpenServer): void {
  describe("a request", () => describeRequests(openServer));
  describe("a list", () => describeLists(openServer));
  describe("server-side apply", () => describeApplying(openServer));
}

function describeRequests(openServer: OpenServer): void {
  test.each([
    { path: "/apis", code: 200, text: '"name":"policy"' },
    { path: "/apis/policy/v1", code: 200, text: '"poddisruptionbudgets/status"' },
    { path: "/api/v1", code: 200, text: '"name":"pods/eviction"' },
    { path: "/readyz", code: 200, text: "ok" },
    { path: "/livez?verbose", code: 200, text: "[+]etcd ok" },
    { path: "/apis/nobody/v1/things", code: 404, text: "404 page not found" },
    { path: "/apis/nobody/v1", code: 404, text: "404 page not found" },
    { path: "/api/v1/things", code: 404, text: "the server could not find the requested resource" },
    { path: "/api/v1/nodes/nobody", code: 404, text: '"reason":"NotFound"' },
    { path: "/api/v1/nodes?fieldSelector=spec.color=red", code: 400, text: '"reason":"BadRequest"' },
  ])("for $path gets $code", async ({ path, code, text }) => {
    const { send } = await openNamespace(openServer);
    expect(await send("GET", path)).toMatchObject({ code, text: expect.stringContaining(text) });
  });

  const named = (name: string, fields = {}) => ({ metadata: { name }, ...fields });
  const stale = { metadata: { name: "taken", resourceVersion: "1" } };

  test.each<[title: string, method: string, path: string, body: object | string, code: number, reason: string]>([
    ["a name that is taken", "POST", "configmaps", named("taken"), 409, "AlreadyExists"],
    ["an invalid name", "POST", "configmaps", named("Not_A_Name"), 422, "Invalid"],
    ["a missing namespace", "POST", "../none/configmaps", named("x"), 404, "NotFound"],
    ["a pod without containers", "POST", "pods", named("x", { spec: {} }), 422, "Invalid"],
    ["an unsupported method", "POST", "configmaps/taken", {}, 405, "MethodNotAllowed"],
    ["an unknown patch type", "PATCH", "configmaps/taken", {}, 415, "UnsupportedMediaType"],
    ["a stale revision", "PUT", "configmaps/taken", stale, 409, "Conflict"],
    ["a body that isn't JSON", "PUT", "configmaps/taken", "{", 400, "BadRequest"],
    ["a body for another object", "PUT", "configmaps/taken", named("x"), 400, "BadRequest"],
    ["a body of another kind", "PUT", "configmaps/taken", { kind: "Pod" }, 400, "BadRequest"],
    ["a value of the wrong type", "PUT", "configmaps/taken", named("taken", { data: 1 }), 400, "BadRequest"],
    ["the uid of another object", "DELETE", "configmaps/taken", { preconditions: { uid: "x" } }, 409, "Conflict"],
  ])("is refused for %s", async (_, method, path, body, code, reason) => {
    const { send, apply, namespace } = await openNamespace(openServer);
    await apply(configMap("taken"));

    // A real server refuses all pods until a controller has created the namespace's service account.
    const answer = () => send(method, `/api/v1/namespaces/${namespace}/${path}`, body);
    await expect.poll(async () => (await answer()).code).not.toBe(403);
    expect(await answer()).toMatchObject({ code, body: { kind: "Status", status: "Failure", code, reason } });
  });

  test("writes nothing if it changes nothing, or is a dry run", async () => {
    const { succeed, pathOf, read, apply } = await openNamespace(openServer);
    const same = configMap("same", { a: "1" });
    const stored = await apply(same);

    await succeed("PUT", pathOf(same), same);
    const preview = await succeed("PUT", `${pathOf(same)}?dryRun=All`, configMap("same", { a: "2" }));
    expect(preview.data).toEqual({ a: "2" });
    expect(await read(same)).toEqual(stored);
  });

  test("needs six fractional digits in a Lease's time, and the Lease's revision to replace it", async () => {
    const { send, collectionOf } = await openNamespace(openServer);
    const leases = collectionOf({ apiVersion: "coordination.k8s.io/v1", kind: "Lease" });
    const renewed = (fraction: string) => named("lock", { spec: { renewTime: `2026-01-02T03:04:05.${fraction}Z` } });

    expect(await send("POST", leases, renewed("678"))).toMatchObject({ code: 400 });
    expect(await send("POST", leases, renewed("678000"))).toMatchObject({ code: 201 });
    expect(await send("PUT", `${leases}/lock`, renewed("679000"))).toMatchObject({ code: 422 });
  });

  test("to create an object is refused for duplicates, and loses unknown fields but gains defaults", async () => {
    const { send, collectionOf } = await openNamespace(openServer);
    const create = (object: ReturnType<typeof withContainers>) => send("POST", collectionOf(object), object);
    expect((await create(withContainers({}, {}))).text).toContain("containers[1].name: Duplicate value");

    const { text, body } = await create(withContainers({ typo: 1 }));
    expect(text).not.toContain("typo");
    expect(body.spec).toMatchObject({ progressDeadlineSeconds: 600, strategy: { type: "RollingUpdate" } });
  });
}

function describeLists(openServer: OpenServer): void {
  async function withFirstPage() {
    const scene = await openNamespace(openServer);
    const secret = (name: string) => ({ apiVersion: "v1", kind: "Secret", metadata: { name } });
    for (const name of ["a", "b", "c", "d", "e"]) await scene.apply(secret(name));
    const secrets = scene.collectionOf(secret(""));
    const first = await scene.succeed("GET", `${secrets}?limit=2`);

    await scene.succeed("DELETE", `${secrets}/d`);
    await scene.apply(secret("bb"));
    const readRest = () => scene.send("GET", `${secrets}?continue=${encodeURIComponent(first.metadata.continue)}`);
    return { ...scene, first, readRest };
  }

  test("serves all pages from the revision of the first", async () => {
    const { first, readRest } = await withFirstPage();
    const { body: rest } = await readRest();
    expect(first.metadata.remainingItemCount).toBe(3);
    expect(namesOf(rest)).toEqual(["c", "d", "e"]);
    expect(rest.metadata.resourceVersion).toBe(first.metadata.resourceVersion);
  });

  test("can't be continued after a compaction", async () => {
    const { server, readRest } = await withFirstPage();
    await server.compact();
    expect(await readRest()).toMatchObject({ code: 410, body: { reason: "Expired" } });
  });

  test.each([
    { selector: "app=a", names: ["one"] },
    { selector: "app!=a", names: ["three", "two"] },
    { selector: "app in (a,b)", names: ["one", "two"] },
    { selector: "app notin (a)", names: ["three", "two"] },
    { selector: "app", names: ["one", "two"] },
    { selector: "!app", names: ["three"] },
    { selector: "app==b,tier=front", names: ["two"] },
  ])("selects labels by $selector", async ({ selector, names }) => {
    const { apply, succeed, collectionOf } = await openNamespace(openServer);
    await apply(configMap("one", {}, { labels: { app: "a", tier: "back" } }));
    await apply(configMap("two", {}, { labels: { app: "b", tier: "front" } }));
    await apply(configMap("three", {}, { labels: { tier: "back" } }));

    const query = new URLSearchParams({ labelSelector: `tier,${selector}` });
    expect(namesOf(await succeed("GET", `${collectionOf(configMaps)}?${query}`))).toEqual(names);
  });
}

function describeApplying(openServer: OpenServer): void {
  /** The manager `first` has applied `a` and `b`. */
  async function withApplied() {
    const scene = await openNamespace(openServer);
    const path = scene.pathOf(configMap("applied"));
    const applyData = (data: Record<string, string>, query: string) =>
      scene.send("PATCH", `${path}?${query}`, configMap("applied", data), applyPatch);
    await applyData({ a: "1", b: "1" }, "fieldManager=first");
    return { ...scene, path, applyData };
  }

  test("refuses to take a field from another manager, and names it", async () => {
    const { applyData } = await withApplied();
    const causes = [{ reason: "FieldManagerConflict", message: 'conflict with "first"', field: ".data.a" }];
    const body = { reason: "Conflict", details: { causes } };
    expect(await applyData({ a: "2" }, "fieldManager=second")).toMatchObject({ code: 409, body });
  });

  test.each([
    { title: "took by force", a: "2", query: "fieldManager=second&force=true" },
    { title: "set to the same value", a: "1", query: "fieldManager=second" },
  ])("can't remove a field that another manager $title", async ({ a, query }) => {
    const { applyData } = await withApplied();
    expect((await applyData({ a }, query)).body.data).toEqual({ a, b: "1" });
    expect((await applyData({ b: "1" }, "fieldManager=first")).body.data).toEqual({ a, b: "1" });
  });

  test("needs a field manager", async () => {
    const { applyData } = await withApplied();
    expect(await applyData({}, "")).toMatchObject({ code: 422 });
  });

  test("conflicts with a field that an update set", async () => {
    const { applyData, succeed, path } = await withApplied();
    await succeed("PATCH", `${path}?fieldManager=hand`, { data: { a: "updated" } }, mergePatch);
    expect(await applyData({ a: "1", b: "1" }, "fieldManager=first")).toMatchObject({ code: 409 });
  });

  const big = "x".repeat(1024 * 1024 + 1);
  const web = withContainers({});
  const core = (kind: string, fields: object) => ({ apiVersion: "v1", kind, metadata: { name: "web" }, ...fields });
  const service = (spec: object) => core("Service", { spec: { ports: [{ port: 80 }], ...spec } });

  test.each([
    { code: 500, text: '[name="web"].typo: field not declared in schema', object: withContainers({ typo: 1 }) },
    { code: 500, text: 'duplicate entries for key [name="web"]', object: withContainers({}, {}) },
    { code: 500, text: "env: expected list", object: withContainers({ env: { NAME: "value" } }) },
    { code: 500, text: "request is too large", object: withContainers({ args: [big, big.slice(400_000)] }) },
    { code: 422, text: "[]: Too long", object: core("ConfigMap", { data: { big } }) },
    { code: 422, text: "data: Too long", object: core("Secret", { stringData: { big } }) },
    { code: 422, text: "annotations: Too long", object: { ...web, metadata: { name: "web", annotations: { big } } } },
    {
      code: 422,
      text: "field is immutable",
      object: { ...web, spec: deployment({ namespace: "none" }, "other", 0).spec },
    },
    { code: 422, text: "may not change once set", object: service({ clusterIP: "10.96.0.77" }) },
    { code: 422, text: "cannot be both set", object: budget("web", "web", { minAvailable: 1, maxUnavailable: 1 }) },
  ])("is refused with $code $text", async ({ code, text, object }) => {
    const { apply, send, pathOf } = await openNamespace(openServer);
    await apply(web);
    await apply(service({}));

    const { body } = await send("PATCH", `${pathOf(object)}?fieldManager=test`, object, applyPatch);
    expect(body).toMatchObject({ code, message: expect.stringContaining(text) });
  });
}

/** A Deployment without pods. */
function withContainers(...containers: object[]) {
  const web = deployment({ namespace: "none" }, "web", 0);
  const spec = { containers: containers.map((fields) => ({ name: "web", image: "web:1", ...fields })) };
  return { ...web, metadata: { name: "web" }, spec: { ...web.spec, template: { ...web.spec.template, spec } } };
}

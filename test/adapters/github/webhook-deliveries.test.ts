import { Octokit } from "@octokit/rest";
import { describe, expect, it } from "vitest";
import { listDeliveries, readPayload } from "../../../src/adapters/github/webhook-deliveries.ts";
import { calm } from "../../support/github.ts";
import { interceptHttp } from "../../support/intercept-http.ts";

const api = "https://api.github.com";
const client = new Octokit({ log: { debug() {}, info() {}, warn() {}, error() {} } });

const entry = (id: string, more = "") =>
  `{"id":${id},"guid":"0b989ba4-242f-11e5-81e1-c7b6966d2516","delivered_at":"2026-11-01T10:00:00Z","status_code":502,"event":"issue_comment","action":"created"${more}}`;

describe("listDeliveries()", () => {
  it("keeps ids that are larger than a number can hold", async () => {
    interceptHttp(api)
      .get("/app/hook/deliveries?per_page=100")
      .reply(200, `[${entry("9007199254740993017", ',"installation_id":123')}]`, {
        "content-type": "application/json",
      });
    expect(await listDeliveries(client, undefined, calm)).toEqual({
      attempts: [
        {
          id: "9007199254740993017",
          guid: "0b989ba4-242f-11e5-81e1-c7b6966d2516",
          at: Date.parse("2026-11-01T10:00:00Z"),
          status: 502,
          event: "issue_comment",
          action: "created",
        },
      ],
      cursor: undefined,
    });
  });

  it("follows the link to the next page", async () => {
    const link = `<${api}/app/hook/deliveries?per_page=100&cursor=v1_17>; rel="next"`;
    interceptHttp(api)
      .get("/app/hook/deliveries?per_page=100")
      .reply(200, "[]", { link })
      .get("/app/hook/deliveries?per_page=100&cursor=v1_17")
      .reply(200, `[${entry("1")}]`);
    const { cursor } = await listDeliveries(client, undefined, calm);
    expect(cursor).toBe("v1_17");
    expect(await listDeliveries(client, cursor, calm)).toMatchObject({ attempts: [{ id: "1" }], cursor: undefined });
  });

  it("skips malformed entries", async () => {
    interceptHttp(api)
      .get(/deliveries/)
      .reply(200, `[null, {"id":1}, ${entry("2").replace("502", "null")}]`);
    expect(await listDeliveries(client, undefined, calm)).toMatchObject({ attempts: [{ id: "2", status: 0 }] });
  });

  it("says which step failed", async () => {
    interceptHttp(api)
      .get(/deliveries/)
      .reply(404, "{}");
    await expect(listDeliveries(client, undefined, calm)).rejects.toMatchObject({ code: "github_failed" });
  });
});

describe("readPayload()", () => {
  const id = "9007199254740993017";
  const answer = (payload: string) =>
    interceptHttp(api)
      .get(`/app/hook/deliveries/${id}`)
      .reply(200, entry(id, `,"request":{"payload":${payload}}`));

  it("reads an attempt by an id that is larger than a number can hold", async () => {
    answer('{"action":"created"}');
    expect(await readPayload(client, id, calm)).toMatchObject({ payload: { action: "created" } });
  });

  it("fails if GitHub returns no payload", async () => {
    answer("null");
    await expect(readPayload(client, id, calm)).rejects.toThrow("without a payload");
  });
});

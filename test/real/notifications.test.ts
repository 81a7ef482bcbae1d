import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { describeAlertmanager } from "../adapters/notifications/describe-alertmanager.ts";
import { failed, longestNotice, notifierFor, problemsOf } from "../adapters/notifications/notices.ts";
import { atEnd } from "../support/at-end.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { runAlertmanager } from "./support/run-alertmanager.ts";
import { outputOf } from "./support/run-program.ts";
import { findFreePorts, randomHost, respondsOk, runServer } from "./support/run-server.ts";

describeAlertmanager(async () => (await runAlertmanager()).join());

test("Alertmanager tells its receiver when our alert fires, and when it is resolved", async () => {
  const receiver = await startHttpService(() => ({ status: 200 }));
  atEnd(receiver.close);
  const [url] = await runAlertmanager({ webhook: receiver.url });
  const notifier = notifierFor([{ type: "alertmanager", url }]);
  const statuses = () => receiver.requests.map(({ text }) => JSON.parse(text).status);

  await notifier.send(failed);
  await expect.poll(statuses).toEqual(["firing"]);
  await notifier.send({ ...failed, event: "succeeded" });
  await expect.poll(statuses).toEqual(["firing", "resolved"]);
});

describe("Notifier.send() to ntfy", () => {
  const password = "p@ss:100%/ü";
  const token = "tk_0123456789abcdefghijklmnopqrs";
  let address = "";

  beforeEach(async () => {
    const host = randomHost();
    address = `${host}:${await findFreePorts(host, 1)}`;
    const hash = await outputOf("ntfy", ["user", "hash"], { stdin: `${password}\n${password}\n` });
    const folder = await temporaryFolder({ "server.yml": "{}" });
    const flags = {
      config: join(folder, "server.yml"),
      "listen-http": address,
      "auth-file": join(folder, "users.db"),
      "auth-default-access": "read-only",
      "auth-users": `alice:${hash.trim()}:admin`,
      "auth-tokens": `alice:${token}`,
    };
    const server = runServer("ntfy", flags, { args: ["serve"] });
    atEnd(server.kill);
    await server.until("it was healthy", () => respondsOk(`http://${address}/v1/health`));
  });

  const notifierAt = (login: string, topic: string) =>
    notifierFor([{ type: "ntfy", url: `http://${login}@${address}/${topic}` }]);
  const read = async (topic: string) => (await fetch(`http://${address}/${topic}/json?poll=1`)).json();

  test.for([
    { topic: "password", login: `alice:${encodeURIComponent(password)}` },
    { topic: "token", login: `:${token}` },
  ])(
    "logs in with a $topic, and publishes the title, the text, the priority and the link",
    async ({ topic, login }) => {
      expect(await problemsOf(notifierAt(login, topic).send(failed))).toEqual([]);

      expect(await read(topic)).toMatchObject({
        title: "❌ upgrade talos-m02 failed in cluster main",
        message: `${failed.text}\n\nTo resume, run "/talos continue".`,
        priority: 4,
        click: failed.url,
      });
    },
  );

  test("publishes the longest notice as plain text", async () => {
    const notice = longestNotice("界");
    expect(await problemsOf(notifierAt(`:${token}`, "long").send(notice))).toEqual([]);

    const published = await read("long");
    expect(published).toMatchObject({
      title: `❌ ${notice.title}`,
      message: `${notice.text}\n\n${notice.hint}`.replaceAll("`", '"'),
    });
    expect(published).not.toHaveProperty("content_type");
  });

  test("reports a wrong password, and a URL without a topic", async () => {
    expect(await problemsOf(notifierAt("alice:wrong", "talos").send(failed))).toEqual([expect.stringContaining("401")]);
    expect(await problemsOf(notifierAt(`:${token}`, "").send(failed))).toEqual([expect.stringContaining("400")]);
  });
});

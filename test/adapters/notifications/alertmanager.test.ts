import { expect, test } from "vitest";
import { startAlertmanager } from "../../../simulators/services/start-alertmanager.ts";
import { atEnd } from "../../support/at-end.ts";
import { describeAlertmanager } from "./describe-alertmanager.ts";
import { failed, notifierFor } from "./notices.ts";

describeAlertmanager(async () => {
  const { url, stop } = await startAlertmanager();
  atEnd(stop);
  return url;
});

test("Notifier.send() resolves only the alerts that are firing", async () => {
  const { url, stop, requests } = await startAlertmanager();
  atEnd(stop);
  const notifier = notifierFor([{ type: "alertmanager", url }], "main");

  await notifier.send({ ...failed, cluster: "lab" });
  for (const event of ["succeeded", "paused", "succeeded", "succeeded"] as const)
    await notifier.send({ ...failed, event });

  const posted = requests.filter(({ method }) => method === "POST").flatMap(({ text }) => JSON.parse(text));
  expect(posted.map(({ labels }) => `${labels.cluster} ${labels.alertname}`)).toEqual([
    "lab TalosOperationFailed",
    "main TalosOperationPaused",
    "main TalosOperationPaused",
  ]);
});

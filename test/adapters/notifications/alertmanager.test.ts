import { startAlertmanager } from "../../../simulators/services/start-alertmanager.ts";
import { atEnd } from "../../support/at-end.ts";
import { describeAlertmanager } from "./describe-alertmanager.ts";

describeAlertmanager(async () => {
  const { url, stop } = await startAlertmanager();
  atEnd(stop);
  return url;
});

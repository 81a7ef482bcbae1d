import { shortList } from "../../shared/plain-text.ts";
import type { GateFinding } from "../gate.ts";
import { appTitle } from "./evicted-apps.ts";
import type { AppStatus } from "./read-app-statuses.ts";

const maxNodes = 4;
const maxApps = 10;

/** Returns the error for apps that haven't recovered from a drain, with one line of evidence for each cause. */
export function describeMissingApps(missing: readonly AppStatus[]): GateFinding {
  const nodes = new Set(missing.flatMap(({ app }) => app.nodes));
  const evidence = [...Map.groupBy(missing, describeCause)].map(([cause, alike]) => {
    const titles = alike.map(({ app }) => appTitle(app)).sort();
    return `${shortList(titles, maxApps)}: ${cause}`;
  });

  const message = `Apps haven't recovered from the drain of ${shortList([...nodes], maxNodes)}`;
  return { code: "apps_missing", severity: "error", message, evidence, hint: missing[0] && advise(missing[0]) };
}

function describeCause({ state, pod }: AppStatus): string {
  if (state === "unknown") return "Kubernetes is unreachable";
  if (pod === undefined) return "there is no new pod";
  if (pod.node === undefined) return "the pod can't be scheduled";
  if (pod.trouble === "lacks-image") return `${pod.node} can't pull the image`;
  // A crashing pod can be ready between two crashes.
  if (pod.trouble === "crashes" || pod.ready) return `the pod is crashing on ${pod.node}`;
  if (pod.phase !== "Pending") return `the pod runs on ${pod.node}, but isn't ready`;
  return `the pod doesn't start on ${pod.node}${pod.claims?.length ? ", and may be waiting for its volume" : ""}`;
}

/** Suggests a diagnostic command. `kubectl describe` accepts a name prefix, so it works after the pod is replaced. */
function advise({ app, pod }: AppStatus): string {
  const query = pod?.name.startsWith(app.name) ? `describe pod ${app.name}` : "get events";
  return `To see why, run \`kubectl -n ${app.namespace} ${query}\`.`;
}

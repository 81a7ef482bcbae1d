import { expect } from "vitest";

type Labels = Readonly<Record<string, string>>;

interface ListedAlert {
  readonly labels: Labels;
  readonly startsAt: string;
  readonly endsAt: string;
  readonly status: { readonly state: string };
}

interface ListedSilence {
  readonly id: string;
  readonly endsAt: string;
  readonly status: { readonly state: string };
}

/** Creates a client for Alertmanager that shares no code with the product. */
export function alertmanagerClient(url: string) {
  const get = async <Item>(path: string) => (await (await fetch(`${url}/api/v2/${path}`)).json()) as Item[];
  const post = async (path: string, body: object) => {
    const headers = { "content-type": "application/json" };
    const response = await fetch(`${url}/api/v2/${path}`, { method: "POST", headers, body: JSON.stringify(body) });
    expect(response.status, await response.text()).toBe(200);
  };
  const namesOf = async (state: string) => {
    const alerts = (await get<ListedAlert>("alerts")).filter(({ status }) => status.state === state);
    return alerts.map(({ labels }) => labels["alertname"]).toSorted();
  };

  return {
    post,
    alerts: () => get<ListedAlert>("alerts"),
    /** The names of the alerts that reach a person. */
    audible: () => namesOf("active"),
    muted: () => namesOf("suppressed"),
    /** The active silences. */
    silences: async () => (await get<ListedSilence>("silences")).filter(({ status }) => status.state === "active"),
    /** Posts alerts as Prometheus does. */
    fire(...all: readonly Labels[]) {
      const alerts = all.map((labels) => ({ labels }));
      return post("alerts", alerts);
    },
  };
}

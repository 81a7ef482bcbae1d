/** GitHub Apps, their installations and their webhook deliveries. */
import type { User } from "./people.ts";

/** Uses GitHub's names: `contents`, `issues`, `pull_requests`, `checks`, `metadata` … */
export type TokenPermissions = Readonly<Record<string, "read" | "write">>;

export interface App {
  readonly id: number;
  readonly slug: string;
  readonly name: string;
  readonly owner: User;
  /** The App's account: `<slug>[bot]`. */
  readonly bot: User;
  readonly clientId: string;
  /** PEM. */
  readonly privateKey: string;
  readonly permissions: TokenPermissions;
  /** The webhooks it is subscribed to. */
  readonly events: readonly string[];
  readonly createdAt: string;
  readonly hookId: number;
  webhookSecret: string;
  /** Nothing is delivered until this is set. */
  webhookUrl: string | undefined;
  /** The "Active" checkbox in the App's settings, which the API can't change. */
  isWebhookActive: boolean;
  /** Newest first. */
  readonly deliveries: Delivery[];
}

export interface Installation {
  readonly id: number;
  readonly app: App;
  readonly account: User;
  /** Repository ids. */
  readonly repositories: Set<number>;
  readonly createdAt: string;
  /** Shared by all tokens of the installation. */
  readonly quota: Quota;
}

/** Requests in the current hour. */
export interface Quota {
  used: number;
  /** Unix seconds. */
  resetsAt: number;
}

/** One attempt to send an event to an App. */
export interface Delivery {
  readonly id: number;
  readonly guid: string;
  readonly deliveredAt: string;
  readonly event: string;
  readonly action: string | null;
  readonly installationId: number | null;
  readonly repositoryId: number | null;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** The JSON as it was sent. */
  readonly body: string;
  /** Undefined while the delivery is in progress. */
  outcome: DeliveryOutcome | undefined;
}

export interface DeliveryOutcome {
  readonly durationSeconds: number;
  /** `OK`, `failed to connect to host` … */
  readonly status: string;
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** The port to the services under `notifications` in the settings. */

import type { NotificationTarget } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Retry } from "./clock.ts";

/** A message for a person. Its texts are redacted, and plain apart from backticks around commands. */
export interface Notice {
  /**
   * `warning`: the operation is done, but it has left something that a person should look at.
   * `blocked`: nothing has started, and it won't without a person.
   * `resolved`: what an earlier notice has reported is over.
   */
  readonly event: "started" | "succeeded" | "warning" | "failed" | "paused" | "blocked" | "resolved" | "test";
  /** A notice replaces the alert and the issue of the previous one with its topic and cluster. */
  readonly topic: "operation" | "backup" | "drift" | "sync" | "nodes";
  /** Missing for a scheduled run, which covers all clusters. */
  readonly cluster?: string;
  /** `upgrade talos-m02 failed in cluster main` */
  readonly title: string;
  /** What happened and why, then the cluster's state, as paragraphs with a blank line between them. It can be empty. */
  readonly text: string;
  readonly hint?: string;
  /** The error code, if something went wrong. */
  readonly code?: string;
  readonly operation?: string;
  /** The workflow run. */
  readonly url?: string;
  /** The pull request or issue that takes commands. A tap opens it, or else the run. */
  readonly threadUrl?: string;
  /** People have got it already. It only renews the alert, which Alertmanager forgets when it restarts. */
  readonly isRepeat?: boolean;
}

export interface NoticeDelivery {
  readonly target: NotificationTarget;
  /** Why it failed. It never has the URL. */
  readonly problem?: string;
}

/** Every method ends within seconds, and returns its failures. */
export interface Notifier {
  /** Sends the notice to each target that wants its event. `retry` applies to each target separately. */
  send(notice: Notice, retry?: Retry): Promise<readonly NoticeDelivery[]>;
  /** Creates or extends the silences in the settings. They end by themselves after `seconds`. */
  holdSilences(seconds: number): Promise<readonly NoticeDelivery[]>;
  /** Ends the cluster's silences, also those of another process. */
  endSilences(): Promise<readonly NoticeDelivery[]>;
}

export interface ServiceRequest {
  readonly method: "GET" | "POST" | "DELETE";
  readonly path: string;
  readonly body?: object;
}

/** Returns the response, whatever its status. @throws UserError if there is none */
export type CallService = (
  request: ServiceRequest,
  abortable: Abortable,
) => Promise<{ readonly status: number; readonly text: string }>;

/**
 * Finds the ready pods of a Service, given as `namespace/name`, and calls them through the Kubernetes API.
 *
 * @param port preferred if the Service has several
 * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
 */
export type ReachService = (service: string, port: number, abortable: Abortable) => Promise<readonly CallService[]>;

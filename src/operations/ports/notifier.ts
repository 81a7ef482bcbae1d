/** The port to the services under `notifications` in the settings. */

import type { NotificationTarget } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Retry } from "./clock.ts";

/** A notification for users. The texts are redacted plain text, with backticks around commands. */
export interface Notice {
  /**
   * - `warning`: the operation finished, but left something that a user should check.
   * - `blocked`: the operation can't start without user action.
   * - `resolved`: the problem from an earlier notice is gone.
   */
  readonly event: "started" | "succeeded" | "warning" | "failed" | "paused" | "blocked" | "resolved" | "test";
  /** A notice replaces the alert and the issue of the previous notice with the same topic and cluster. */
  readonly topic: "operation" | "backup" | "drift" | "sync" | "nodes" | "schedule";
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
  /** The URL of the workflow run. */
  readonly url?: string;
  /** The pull request or issue that accepts commands. The notification links to this URL, or else to `url`. */
  readonly threadUrl?: string;
  /** Users were already notified. The notice only renews the alert, which Alertmanager loses when it restarts. */
  readonly isRepeat?: boolean;
}

export interface NoticeDelivery {
  readonly target: NotificationTarget;
  /** Why the delivery failed. Never includes the target's URL. */
  readonly problem?: string;
}

/** Every method returns within seconds, and reports failures in its result. */
export interface Notifier {
  /** Sends the notice to each target that wants its event. `retry` applies to each target separately. */
  send(notice: Notice, retry?: Retry): Promise<readonly NoticeDelivery[]>;
  /** Creates or extends the configured silences, which expire after `seconds`. */
  holdSilences(seconds: number): Promise<readonly NoticeDelivery[]>;
  /** Ends the cluster's silences, including those that another process created. */
  endSilences(): Promise<readonly NoticeDelivery[]>;
}

export interface ServiceRequest {
  readonly method: "GET" | "POST" | "DELETE";
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly body?: object;
}

/** Sends a request, and returns the response regardless of its status. @throws UserError if there is no response */
export type CallService = (
  request: ServiceRequest,
  abortable: Abortable,
) => Promise<{ readonly status: number; readonly text: string }>;

/**
 * Returns a function for each ready pod of a Service, which calls the pod through the Kubernetes API.
 *
 * @param service `namespace/name`
 * @param port the preferred port, if the Service has several
 * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
 */
export type ReachService = (service: string, port: number, abortable: Abortable) => Promise<readonly CallService[]>;

/** Why a call to Kubernetes failed. */

import type { V1Status, V1StatusCause } from "@kubernetes/client-node";
import type { KubernetesProblem } from "../../../health/observation.ts";
import { type ErrorCode, failedCall } from "../../../shared/errors.ts";
import { fieldsOf, parseJson } from "../../../shared/untrusted-json.ts";
import type { ApiResponse } from "./send-request.ts";

/** Reports a failed call. Internal to this adapter. Callers get a KubernetesProblem or a UserError. */
export class ApiFailure extends Error {
  readonly problem: KubernetesProblem;

  constructor(problem: KubernetesProblem, cause?: unknown) {
    super(problem.message, { cause });
    this.problem = problem;
  }
}

/** Creates a failure that waiting won't fix. */
export const refused = (message: string, hint: string): ApiFailure =>
  new ApiFailure({ kind: "refused", message, hint });

const codes: Readonly<Record<KubernetesProblem["kind"], ErrorCode>> = {
  unreachable: "kubernetes_unreachable",
  timeout: "kubernetes_unreachable",
  credential: "kubernetes_failed",
  refused: "kubernetes_failed",
};

/** Turns an ApiFailure into a UserError that starts with "Cannot <action>". */
export async function attempt<Value>(action: string, run: () => Promise<Value>): Promise<Value> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof ApiFailure)) throw error;
    const { kind, message, hint } = error.problem;
    throw failedCall(`Cannot ${action}`, message, { code: codes[kind], cause: error, hint });
  }
}

/** Reports any error response (`kind: Status`). If the error is temporary, its problem is `unreachable`. */
export class ApiRefusal extends ApiFailure {
  readonly status: number;
  readonly retryAfterSeconds: number | undefined;
  readonly causes: readonly V1StatusCause[];

  /** @param isSecret whether the call was about a Secret */
  constructor(response: ApiResponse, isSecret = false) {
    const { reason = "", message = "", details } = readStatus(response.text);
    const summary = `Kubernetes returned ${response.status} ${reason}`.trim();
    const text = message ? `${summary}: ${withoutValues(message, isSecret)}` : summary;

    super(problemOf(response, text));
    this.status = response.status;
    this.retryAfterSeconds = details?.retryAfterSeconds;
    this.causes = details?.causes ?? [];
  }
}

function problemOf(response: ApiResponse, message: string): KubernetesProblem {
  if (response.text.includes("mvcc: database space exceeded")) {
    return { kind: "unreachable", message, hint: "etcd is out of space. Run `etcd defrag --without-lock`." };
  }
  if (isTemporary(response)) {
    return { kind: "unreachable", message, hint: "Check the control plane nodes and etcd with `status`." };
  }
  return { kind: "refused", message, hint: "Fix what Kubernetes reports, then run `<command>`." };
}

/** Matches errors that a retry can't fix, although the API server returns the status 500. */
const permanentErrors =
  /typed patch object|failed to convert new object|more than one PodDisruptionBudget|request is too large|larger than max/;

/** Tells whether a retry may succeed: the server is starting, stopping or overloaded, or etcd has no leader. */
export function isTemporary({ status, text }: ApiResponse): boolean {
  return [429, 500, 502, 503, 504].includes(status) && !permanentErrors.test(text);
}

/** Returns a `catch` handler that replaces these error statuses with a value. */
export function onRefusal<Value>(statuses: readonly number[], fallback: (refusal: ApiRefusal) => Value) {
  return (error: unknown): Value => {
    if (error instanceof ApiRefusal && statuses.includes(error.status)) return fallback(error);
    throw error;
  };
}

/** Turns a 404 into undefined, as a `catch` handler. */
export const ignoreNotFound = onRefusal([404], () => undefined);

/** Nodes and Leases are updated every few seconds, so conflicts are normal. */
const maxTries = 10;

/**
 * Runs `update`, which reads and then writes an object. Starts over if another client changed the object in between.
 *
 * @param what the object, for the error message
 */
export async function retryOnConflict<Value>(what: string, update: () => Promise<Value>): Promise<Value> {
  for (let tries = 0; tries < maxTries; tries++) {
    try {
      return await update();
    } catch (error) {
      if (!(error instanceof ApiRefusal) || error.status !== 409) throw error;
    }
  }
  throw refused(`another client changed ${what} during all ${maxTries} attempts`, "Find out what keeps updating it.");
}

/** Returns a field that every server sends, although its type is optional. Throws ApiFailure if it is missing. */
export function expectPresent<Value>(value: Value | undefined): Value {
  if (value === undefined) throw unexpectedResponse();
  return value;
}

/** Creates the failure for a response that doesn't have the expected shape. */
export const unexpectedResponse = (cause?: unknown): ApiFailure =>
  new ApiFailure(
    {
      kind: "refused",
      message: "Kubernetes sent an unexpected response",
      hint: "Update talos-chatops. This Kubernetes version may be too new for it.",
    },
    cause,
  );

/** Parses an error's body. A proxy in front of the server may respond in its own format. */
function readStatus(text: string): V1Status {
  return fieldsOf(parseJson(text));
}

/**
 * Matches a rejected value in JSON or Go syntax, up to the explanation or the next field.
 * In `spec.port: Invalid value: "http": must be a number`, it matches `Invalid value: "http"`.
 */
const rejectedValue =
  /\b(Invalid value|Unsupported value|Duplicate value|Not found): (?:"(?:\\.|[^"\\])*"|(?!: |, [\w.[\]]+: ).)*/g;

/**
 * Removes the rejected values that an API error quotes.
 * The values may come from a live object or a remote manifest, which the redactor doesn't know.
 */
function withoutValues(message: string, isSecret: boolean): string {
  const unwrapped = message.replace(/:\n\s*/, ": ");
  // Cut at the first control character, because further lines can hold a diff of the whole object.
  const [firstLine = ""] = unwrapped.split(/\p{Cc}/u);
  // A type error ends with the value: `expected string, got …`.
  const text = firstLine.replace(/, got .*/, "").replace(rejectedValue, "$1");
  // Admission rules write their own text, and can put any part of the Secret into it.
  return isSecret ? text.replace(/(denied (?:the )?request):.*/, "$1") : text;
}

/**
 * The bot's record of a command. It never changes. It is stored in a check run of the bot's App, so it can't be
 * forged.
 */

import * as z from "zod/mini";

const sha = z.string().check(z.regex(/^[0-9a-f]{40,64}$/));
const id = z.int().check(z.positive());
const time = z.iso.datetime();

const origin = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("comment"),
    commentId: id,
    /** Position of the command in the comment, from 1. */
    number: id,
  }),
  z.strictObject({
    kind: z.literal("label"),
    label: z.string().check(z.minLength(1)),
    /** GitHub creates a new event each time the label is added. */
    eventId: id,
  }),
]);

const schema = z.strictObject({
  version: z.literal(1),
  /** In its canonical form, without `/talos`. */
  command: z.string().check(z.minLength(1)),
  risk: z.enum(["read", "change", "destroy"]),
  /** Missing if the command reads several clusters. */
  cluster: z.optional(z.string().check(z.minLength(1))),
  pullRequest: id,
  /** The commit that was the pull request's head when the request arrived. */
  headSha: sha,
  requester: z.strictObject({ id, login: z.string().check(z.minLength(1)) }),
  origin,
  /** When GitHub received the comment or label. */
  requestedAt: time,
  /** No operation may start after this time. */
  expiresAt: time,
});

export type RequestRecord = z.output<typeof schema>;
export type RequestOrigin = RequestRecord["origin"];

/** A record, and the check run that holds it. */
export interface BotRequest {
  readonly id: number;
  readonly url: string;
  readonly appId: number;
  /** `slug[bot]`: the actor of the runs that the App starts. */
  readonly appLogin?: string;
  readonly sha: string;
  readonly key: string;
  readonly record: RequestRecord;
  /** The one workflow run that may act on it now. */
  readonly runId: number | undefined;
  readonly status: "queued" | "in_progress" | "completed";
  readonly conclusion: string | undefined;
  readonly shown?: { readonly title: string; readonly summary: string };
}

/** Builds the check run's `external_id`. It reveals duplicates. */
export function requestKey(origin: RequestOrigin): string {
  return origin.kind === "comment" ? `comment-${origin.commentId}-${origin.number}` : `label-${origin.eventId}`;
}

const maxNameLength = 100;

/** Builds the name of a request's check run, cut to 100 characters. */
export function requestName({ command }: Pick<RequestRecord, "command">): string {
  const name = `talos ${command}`;
  return name.length > maxNameLength ? `${name.slice(0, maxNameLength - 1)}…` : name;
}

/** Formats a request as the text of its check run. */
export function formatRecord(record: RequestRecord): string {
  return formatJsonBlock("Request", record);
}

/** Reads a request from a check run's text. Returns undefined if it has no valid one. */
export function parseRecord(text: string | null | undefined): RequestRecord | undefined {
  const result = z.safeParse(schema, readJsonBlock(text));
  return result.success ? result.data : undefined;
}

/** Formats a value as one line of JSON in a collapsed Markdown section. */
export function formatJsonBlock(title: string, value: unknown): string {
  return `<details><summary>${title}</summary>\n\n\`\`\`json\n${escapeJson(JSON.stringify(value))}\n\`\`\`\n\n</details>`;
}

/** Reads the value that `formatJsonBlock` wrote. Returns undefined if it is missing or isn't JSON. */
export function readJsonBlock(text: string | null | undefined): unknown {
  const block = /```json\n(.*)\n```/.exec(text ?? "")?.[1];
  try {
    return block === undefined ? undefined : JSON.parse(block);
  } catch {
    return undefined;
  }
}

/** Keeps a value from closing the code block or being rendered as Markdown. */
function escapeJson(json: string): string {
  return json.replace(
    /[`<>&@\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

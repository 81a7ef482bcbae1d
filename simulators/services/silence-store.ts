import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import type { Clock } from "../clock.ts";
import type { ServiceAnswer } from "./start-http-service.ts";

export type Labels = Readonly<Record<string, string>>;

const matcherSchema = z.object({
  name: z.string(),
  value: z.string(),
  isRegex: z.boolean(),
  isEqual: z.boolean().default(true),
});

export const silenceSchema = z.object({
  id: z.string().optional(),
  matchers: z.array(matcherSchema).min(1),
  startsAt: z.coerce.date(),
  endsAt: z.coerce.date(),
  createdBy: z.string(),
  comment: z.string(),
});

type Matcher = z.infer<typeof matcherSchema>;
type PostedSilence = z.infer<typeof silenceSchema>;
export type Silence = PostedSilence & { readonly id: string };

/** The silences of a simulated Alertmanager. An expired one stays in the list. */
export class SilenceStore {
  readonly #silences = new Map<string, Silence>();
  readonly #clock: Pick<Clock, "now">;

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  list() {
    return [...this.#silences.values()].map((silence) => ({ ...silence, status: { state: this.#stateOf(silence) } }));
  }

  active(): readonly Silence[] {
    return [...this.#silences.values()].filter((silence) => this.#stateOf(silence) === "active");
  }

  muting(labels: Labels): readonly Silence[] {
    return this.active().filter(({ matchers }) => matchers.every((one) => matches(one, labels[one.name] ?? "")));
  }

  /** Creates or updates a silence. If an update would change what it has muted so far, a new silence replaces it. */
  set(posted: PostedSilence): ServiceAnswer {
    const now = this.#clock.now();
    const problem = findProblem(posted, now);
    if (problem !== undefined) return { status: 400, body: problem };

    const old = this.#silences.get(posted.id ?? "");
    if (posted.id && old === undefined) return { status: 404, body: "silence not found" };
    if (old !== undefined && this.#canUpdate(old, posted)) return this.#keep({ ...posted, id: old.id });

    if (old !== undefined) this.expire(old.id);
    return this.#keep({ ...posted, id: randomUUID(), startsAt: posted.startsAt < now ? now : posted.startsAt });
  }

  expire(id: string): ServiceAnswer {
    const silence = this.#silences.get(id);
    if (silence === undefined) return { status: 404 };

    if (this.#stateOf(silence) !== "expired") this.#keep({ ...silence, endsAt: this.#clock.now() });
    return { status: 200 };
  }

  #keep(silence: Silence): ServiceAnswer {
    this.#silences.set(silence.id, silence);
    return { status: 200, body: { silenceID: silence.id } };
  }

  #canUpdate(old: Silence, { matchers, startsAt }: PostedSilence): boolean {
    const state = this.#stateOf(old);
    if (state === "expired" || !isDeepStrictEqual(old.matchers, matchers)) return false;
    return state === "pending" ? startsAt >= this.#clock.now() : secondOf(startsAt) === secondOf(old.startsAt);
  }

  #stateOf({ startsAt, endsAt }: Silence): "pending" | "active" | "expired" {
    const now = this.#clock.now();
    if (endsAt <= now) return "expired";
    return now < startsAt ? "pending" : "active";
  }
}

const secondOf = (time: Date): number => Math.floor(time.getTime() / 1000);

function findProblem({ matchers, startsAt, endsAt }: PostedSilence, now: Date): string | undefined {
  if (startsAt >= endsAt) return "Failed to create silence: start time must be before end time";
  if (endsAt < now) return "Failed to create silence: end time can't be in the past";
  if (!matchers.every(isValid)) return "silence invalid: invalid label matcher: invalid regular expression";
  if (matchers.every((matcher) => matcher.isEqual && matches(matcher, ""))) {
    return "silence invalid: at least one matcher must not match the empty string";
  }
  return undefined;
}

/** Go's regular expressions can't look ahead, look behind or refer to a group. */
function isValid({ value, isRegex }: Matcher): boolean {
  try {
    return !isRegex || !/\(\?<?[=!]|\\[1-9]/.test(new RegExp(value).source);
  } catch {
    return false;
  }
}

function matches({ value, isRegex, isEqual }: Matcher, label: string): boolean {
  return isEqual === (isRegex ? new RegExp(`^(?:${value})$`).test(label) : value === label);
}

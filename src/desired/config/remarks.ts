import { type Note, UserError } from "../../shared/errors.ts";
import type { ConfigNode } from "../../talos/tree/config-node.ts";

export type RemarkLocation = Pick<ConfigNode, "origin">;

/** Creates the error for something that can't be read or converted, at its file and line. */
export function refusal({ origin }: RemarkLocation, message: string, hint: string): UserError {
  return new UserError(message, { code: "config_invalid", hint, location: origin });
}

/** Collects errors and warnings, so that one run can list them all. Duplicates from shared files are dropped. */
export class Remarks {
  /** The first error passed to `addError`, for callers that report only one error. */
  firstError: UserError | undefined;
  private readonly notes = new Map<string, Note>();

  get all(): readonly Note[] {
    return [...this.notes.values()];
  }

  get hasErrors(): boolean {
    return this.all.some(({ severity }) => severity === "error");
  }

  add(note: Note): void {
    this.notes.set(JSON.stringify([note.message, note.location]), note);
  }

  warn(code: string, { origin }: RemarkLocation, message: string, hint?: string): void {
    this.add({ code, severity: "warning", message, hint, location: origin });
  }

  /** Records an error without throwing it. `place` is used if the error has no location. */
  addError({ code, message, hint, location }: UserError, place?: RemarkLocation): void {
    const problem = { code, hint, location: location ?? place?.origin };
    this.firstError ??= new UserError(message, problem);
    this.add({ ...problem, severity: "error", message });
  }

  /**
   * Runs a step. If it throws a `UserError`, records that and returns undefined.
   *
   * @param place used if the error has no location
   */
  async attempt<Result>(place: RemarkLocation, step: () => Result | Promise<Result>): Promise<Result | undefined> {
    try {
      return await step();
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.addError(error, place);
      return undefined;
    }
  }
}

/** Returns where a value starts in its file: for a map or list, at its key if it has one. */
export const startPositionOf = (node: ConfigNode) =>
  node.kind === "scalar" ? node.origin : (node.keyOrigin ?? node.origin);

import * as z from "zod/mini";

/** Who holds the lock, as it is stored in the Lease. It isn't signed, so we read only these fields. */
export const holderSchema = z.object({
  /** For display: `octocat via run 123`. */
  name: z.string(),
  /** Unique to a process or workflow run: `run-123-1`, `laptop-4711`. */
  identity: z.string(),
  url: z.optional(z.string()),
});

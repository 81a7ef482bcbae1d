/**
 * Seeds the property tests, so that every run of a commit tries the same cases.
 *
 * `PROPERTY_SEED` selects other cases. The nightly workflow sets it to a new value for each run.
 */
import * as fc from "fast-check";

const seed = Number(process.env["PROPERTY_SEED"] || 1);
if (!Number.isSafeInteger(seed)) throw new Error("PROPERTY_SEED must be an integer");

fc.configureGlobal({ seed });

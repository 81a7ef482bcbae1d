/** Vitest runs this before each test file. */
import { flushCompileCache } from "node:module";
import { afterAll, aroundAll, aroundEach } from "vitest";
import { withCleanups } from "./at-end.ts";
import "../../simulators/process/fair-timeouts.js";
import "./property-seed.ts";
import "./quick-limiter.ts";
import "./remember-imports.ts";

aroundAll(withCleanups);
aroundEach(withCleanups);

// Node.js writes the cache on exit, which is too late for the other workers.
afterAll(() => flushCompileCache());

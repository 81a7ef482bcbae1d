import { expect, it } from "vitest";
import { quietJob } from "../../support/quiet-job.ts";

it.each([
  { runner: "self-hosted", minutes: "720", hours: 12 },
  { runner: "self-hosted", minutes: "7200", hours: 24 },
  { runner: "github-hosted", minutes: "720", hours: 6 },
])("a $runner job with timeout-minutes $minutes plans with $hours hours", ({ runner, minutes, hours }) => {
  const { inputs } = quietJob({ RUNNER_ENVIRONMENT: runner, "INPUT_TIMEOUT-MINUTES": minutes });

  expect(inputs.timeLimitSeconds).toBe(hours * 3600);
});

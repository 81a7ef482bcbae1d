import { expect, test } from "vitest";
import { hashImage } from "../../src/diff/install-record.ts";
import { runsVersion } from "../../src/diff/runs-version.ts";

test.each([
  { reports: "v1.13.9-2-gabc1234", tag: "v1.13.9", runs: true },
  { reports: "v1.13.9-2-gabc1234", tag: "v1.13.9", name: "ghcr.io/siderolabs/installer", runs: false },
  { reports: "v1.13.8-2-gabc1234", tag: "v1.13.9", runs: false },
  { reports: "v1.14.0-rc.1", tag: "v1.14.0", runs: false },
  { reports: "v1.13.9", tag: "v1.13.9-rpi.2", runs: true },
  { reports: "v1.13.9", tag: "v1.13.9-rpi.2", bootId: "old", runs: false },
  { reports: "v1.13.9", tag: "v1.13.9-rpi.3", runs: false },
  { reports: "v1.13.9-rpi.1", tag: "v1.13.9-rpi.2", runs: false },
])("runsVersion() is $runs for $tag if the node reports $reports", (row) => {
  const { reports, tag, name = "own/talos", bootId = "new", runs } = row;
  const install = {
    version: "v1.13.9-rpi.2",
    imageHash: hashImage("own/talos:v1.13.9-rpi.2"),
    previous: { version: "v1.13.9-rpi.1" },
    bootId: "old",
    startedAt: 0,
    state: "installed",
  } as const;
  expect(runsVersion({ version: reports, bootId, install }, { version: tag, image: `${name}:${tag}` })).toBe(runs);
});

import type { BootFacts } from "../../src/diff/install-record.ts";

/** The facts of a node that has installed v1.13.9 and hasn't rebooted since. */
export const stagedUpgrade = {
  bootId: "1",
  install: {
    version: "v1.13.9",
    imageHash: "",
    previous: { version: "v1.13.8" },
    bootId: "1",
    startedAt: 0,
    state: "installed",
  },
} as const satisfies BootFacts;

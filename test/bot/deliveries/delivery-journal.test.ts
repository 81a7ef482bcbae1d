import { describe, expect, it } from "vitest";
import { createDeliveryJournal } from "../../../src/bot/deliveries/delivery-queue.ts";

describe("createDeliveryJournal()", () => {
  it("admits a delivery once", () => {
    const journal = createDeliveryJournal(10);
    expect([journal.admit("1"), journal.admit("1")]).toEqual([true, false]);
  });

  it("admits a failed delivery again and forgets the failure", () => {
    const journal = createDeliveryJournal(10);
    journal.admit("1");
    journal.failed("1", 5);
    expect(journal.failedAt("1")).toBe(5);
    expect([journal.admit("1"), journal.admit("1")]).toEqual([true, false]);
    expect(journal.failedAt("1")).toBeUndefined();
  });

  it("admits a delivery again if it couldn't be queued", () => {
    const journal = createDeliveryJournal(10);
    journal.admit("1");
    journal.forget("1");
    expect(journal.admit("1")).toBe(true);
  });

  it("keeps only the newest entries", () => {
    const journal = createDeliveryJournal(2);
    for (const id of ["1", "2", "3"]) journal.admit(id);
    expect(["3", "2", "1"].map(journal.admit)).toEqual([false, false, true]);
  });
});

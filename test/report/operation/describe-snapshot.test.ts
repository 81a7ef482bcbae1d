import { expect, it } from "vitest";
import { describeSnapshot } from "../../../src/report/operation/describe-snapshot.ts";

const snapshot = { name: "main-1", location: "/backups/main-1.db.age", bytes: 1024, sha256: "", encrypted: true };

it.each([
  { changes: { deleted: 2 }, says: "was saved to /backups/main-1.db.age. Deleted 2 old snapshots." },
  { changes: { temporary: true }, says: "is temporary: it stays at /backups/main-1.db.age until" },
  { changes: { local: true }, says: "was saved to /backups/main-1.db.age, which only you can read." },
  { changes: { temporary: true, discarded: true }, says: "was temporary and has been deleted." },
])("describeSnapshot() says that it $says", ({ changes, says }) => {
  expect(describeSnapshot({ ...snapshot, ...changes })).toContain(says);
});

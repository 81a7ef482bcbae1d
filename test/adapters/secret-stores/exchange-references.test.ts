import { expect, test } from "vitest";
import { exchangeReferences } from "../../../src/adapters/secret-stores/exchange-references.ts";

test.each(["vault/item/token", "my vault/item/token"])("exchangeReferences() reports %s if unresolved", (path) => {
  const { request, read } = exchangeReferences([{ scheme: "op", path, text: `op://${path}` }]);

  expect(read(request)).toMatchObject([{ kind: "missing" }]);
});

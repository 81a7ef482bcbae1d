import { expect, it } from "vitest";
import { withoutAddresses } from "../../src/report/dashboard/hide-addresses.ts";

const hide = (text: string) => withoutAddresses(text, { isPublished: true }, [{ name: "m1", address: "m1.home.test" }]);

it.each([
  ...["10.0.0.5", "node_10.0.0.5", "ip-10-0-0-5", "[fd00::5]:50000", "2001:db8:1:2:3:4:5:6", "cp1:50000"],
  ...["https://k8s.home.test/api", "m1.home.test", "ENOTFOUND cp1.home.test"],
])("hides the address in %s", (text) => {
  expect(hide(`Cannot reach ${text} now`)).not.toMatch(/10.0.0.5|fd00|db8|cp1|home/);
});

it.each(["v1.13.8 → v1.13.9", "talos-m01", "2026-12-28T09:24:00.000Z", "Saturday 02:00"])("keeps %s", (text) => {
  expect(hide(text)).toBe(text);
});

it("leaves out an address that stands alone in brackets", () => {
  expect(hide("m1 (10.0.0.5) is up")).toBe("m1 is up");
});

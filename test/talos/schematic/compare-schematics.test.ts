import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { compareSchematics } from "../../../src/talos/schematic/compare-schematics.ts";

const extensions = (...names: readonly string[]) =>
  JSON.stringify({
    customization: { systemExtensions: { officialExtensions: names.map((name) => `siderolabs/${name}`) } },
  });
const kernelArguments = (...items: readonly string[]) => JSON.stringify({ customization: { extraKernelArgs: items } });

describe("compareSchematics()", () => {
  test.for([
    {
      name: "an added extension",
      live: extensions("a"),
      desired: extensions("a", "i915"),
      reasons: ["adds the extension i915"],
    },
    {
      name: "several added extensions",
      live: extensions("a"),
      desired: extensions("a", "b", "c"),
      reasons: ["adds the extensions b, c"],
    },
    {
      name: "a removed extension",
      live: extensions("a", "b"),
      desired: extensions("b"),
      reasons: ["removes the extension a"],
    },
    {
      name: "another order",
      live: extensions("i915", "intel-ucode"),
      desired: extensions("intel-ucode", "i915"),
      reasons: ["has the same content in another order (extensions)"],
    },
    {
      name: "an addition in another order",
      live: extensions("a", "b"),
      desired: extensions("b", "c", "a"),
      reasons: ["adds the extension c", "reorders the extensions"],
    },
    {
      name: "a repeated entry",
      live: extensions("a"),
      desired: extensions("a", "a"),
      reasons: ["adds the extension a once more"],
    },
    {
      name: "a renamed extension",
      live: extensions("i915-ucode", "b"),
      desired: extensions("i915", "b"),
      reasons: ["renames the extension i915-ucode to i915"],
    },
    {
      name: "a kernel argument",
      live: kernelArguments("quiet", "mitigations=off"),
      desired: kernelArguments("mitigations=auto", "quiet"),
      reasons: ["adds the kernel argument mitigations=auto", "removes the kernel argument mitigations=off"],
    },
    {
      name: "kernel arguments in another order",
      live: kernelArguments("a", "b"),
      desired: kernelArguments("b", "a"),
      reasons: ["has the same content in another order (kernel arguments)"],
    },
    {
      name: "an added overlay",
      live: "customization: {}",
      desired: "overlay: {image: siderolabs/sbc-raspberrypi, name: rpi_generic}",
      reasons: ["adds the overlay rpi_generic of siderolabs/sbc-raspberrypi"],
    },
    {
      name: "another overlay",
      live: "overlay: {image: i, name: a, options: {x: 1, y: [1]}}",
      desired: "overlay: {image: i, name: b, options: {y: [2], x: 1}}",
      reasons: ["changes the overlay from a of i to b of i", "changes the overlay option y"],
    },
    {
      name: "the rest of the fields",
      live: "customization: {bootloader: grub, diskImage: {sectorSize: 512}}",
      desired:
        "customization: {bootloader: sd-boot, secureboot: {includeWellKnownCertificates: true, enrollKeys: force}}",
      reasons: [
        "changes the bootloader from grub to sd-boot",
        "adds the secure boot key enrollment force",
        "adds the well-known secure boot certificates",
        "removes the sector size 512",
      ],
    },
    { name: "nothing", live: kernelArguments("a"), desired: kernelArguments("a"), reasons: [] },
  ])("tells $name", ({ live, desired, reasons }) => {
    expect(compareSchematics(live, desired)).toEqual(reasons);
  });

  test("says when the booted schematic is not known or cannot be read", () => {
    expect(compareSchematics(undefined, "customization: {}")).toHaveLength(1);
    expect(compareSchematics("future: {}", "customization: {}")).toHaveLength(1);
    expect(compareSchematics("\t", "customization: {}")).toHaveLength(1);
  });

  test.for([
    { name: "meta", live: "customization: {}", desired: "customization: {meta: [{key: 12, value: hunter2}]}" },
    {
      name: "an embedded configuration",
      live: "customization: {embeddedMachineConfiguration: hunter2}",
      desired: "customization: {embeddedMachineConfiguration: hunter3}",
    },
    {
      name: "a URL",
      live: "customization: {}",
      desired: kernelArguments("siderolink.api=https://a/?jointoken=hunter2"),
    },
    { name: "a configuration", live: "customization: {}", desired: kernelArguments("talos.config.inline=hunter2") },
  ])("does not show the value of $name", ({ live, desired }) => {
    const reasons = compareSchematics(live, desired);
    expect(reasons).toHaveLength(1);
    expect(reasons.join()).not.toContain("hunter");
  });

  test("finds a reason for exactly the lists that differ", async () => {
    const names = fc.array(fc.constantFrom("a", "b", "c", "i915", "i915-ucode"), { maxLength: 5 });
    const reordered = names.chain((all) =>
      fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })),
    );
    await fc.assert(
      fc.property(fc.oneof(fc.tuple(names, names), reordered), ([live, desired]) => {
        const same = JSON.stringify(live) === JSON.stringify(desired);
        expect(compareSchematics(extensions(...live), extensions(...desired)).length === 0).toBe(same);
      }),
    );
  });

  test("runs in linear time", () => {
    const names = Array.from({ length: 40_000 }, (_, index) => `a${index}`);
    expect(compareSchematics(extensions(...names), extensions(...names.toReversed()))).toHaveLength(1);
  });
});

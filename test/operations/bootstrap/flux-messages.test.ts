import { describe, expect, it } from "vitest";
import { operateScene, type RunOptions } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const message = "cannot reach vault7.example.net at https://cdn.test/blob?sig=ab%2Bcd";
const failed = { conditions: [{ type: "Ready", status: "False", reason: "Failed", message }] };
const ready = { conditions: [{ type: "Ready", status: "True" }] };

/** Runs `bootstrap flux` until it times out, because the objects of the `failing` kinds aren't ready. */
async function bootstrapFlux(failing: readonly string[], options: RunOptions) {
  const config = versionedConfig({ machine: "  env: { PROXY: vault7.example.net }\n" });
  const { world, operate } = await operateScene({ config, desired: versionedConfig() });
  const spec = { sourceRef: { kind: "OCIRepository", name: "home" } };
  world.resources = ({ kind }) => [
    { kind, metadata: { name: "home" }, spec, status: failing.includes(kind) ? failed : ready },
  ];

  return (await operate("bootstrap flux --confirm main", options))?.progress;
}

describe("Flux's message during bootstrap", () => {
  it.each([
    { kind: "Kustomization", isPublished: false },
    { kind: "Kustomization", isPublished: true },
    { kind: "OCIRepository", isPublished: false },
    { kind: "OCIRepository", isPublished: true },
  ])("is redacted for the kind $kind (public: $isPublished)", async ({ kind, isPublished }) => {
    const progress = await bootstrapFlux(["Kustomization", kind], { isPublished });

    expect(progress?.reason?.message).toContain(
      `${kind} home isn't ready: cannot reach <value> at https://cdn.test/blob?<omitted>`,
    );
    expect(JSON.stringify(progress)).not.toContain("vault7");
  });

  it("is withheld if a node's secrets are unknown", async () => {
    const problem = { kind: "unreachable", message: "" } as const;
    const progress = await bootstrapFlux(["Kustomization"], {
      probes: () => ({ liveNodes: { read: async () => ({ kind: "problem", problem }) } }),
    });

    expect(progress?.reason?.message).toContain("Flux's message isn't shown, because m1 is unreachable");
    expect(JSON.stringify(progress)).not.toContain("cannot reach");
  });
});

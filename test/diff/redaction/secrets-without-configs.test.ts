/** If Git has only versions, any value of a live config may be a secret. */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { sampleRuns } from "../../support/sample-in-fast-run.ts";
import { plainSettings, secretPlaces, secretValue, urlPlaces } from "../../support/secret-plans.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";
import { terraformFiles, versionsOnlyCluster } from "../../support/world/versions-only-cluster.ts";

type Place = readonly [kind: string, path: string, ...unknown[]];

/** Writes a config with the secret at each place, and with a private registry in its images. */
function configWith(places: readonly Place[], secret: string, registry: string): string {
  const images = versionedConfig().replace(/ghcr\.io|registry\.k8s\.io/g, `${registry}.example.com`);
  const documents = new Map<string, Record<string, unknown>>([["", parse(images)]]);
  for (const [kind, path] of places) {
    const document = documents.get(kind) ?? { apiVersion: "v1alpha1", kind, name: "one" };
    documents.set(kind, document);
    put(document, path.replaceAll("*", "any").split("."), secret);
  }
  return [...documents.values()].map((document) => stringify(document)).join("---\n");
}

function put(parent: Record<string, unknown>, [key = "", ...rest]: readonly string[], value: string): void {
  parent[key] = rest.length === 0 ? value : (parent[key] ?? (rest[0] === "0" ? [] : {}));
  if (rest.length > 0) put(parent[key] as Record<string, unknown>, rest, value); // it was just made
}

const ordinary = plainSettings.filter(([, path]) => path !== "machine.install.image");
const places = fc.shuffledSubarray<Place>([...secretPlaces, ...urlPlaces, ...ordinary], { minLength: 20 });

it.each(["upgrade all", "upgrade-k8s", "sync"])(
  "the diff, and the plan of %s, don't depend on a live value",
  async (line) => {
    const files = terraformFiles({ talos: "v1.13.9", kubernetes: "1.34.2" });
    const property = fc.property(places, secretValue, secretValue, async (chosen, one, other) => {
      const publish = async (secret: string, registry: string) => {
        const scene = await versionsOnlyCluster(files, { config: configWith(chosen, secret, registry) });
        const [diff, plan] = [await scene.diff(), await scene.prepare(line)];
        const view = buildPlanView(plan, { ...scene.request(line), risk: "change", next: { kind: "dry-run" } });
        expect(diff.nodes[0]?.kind).toBe("changed");
        // A digest changes with the whole config, which confirms no guess at one value.
        return JSON.stringify([diff, view]).replace(/\b[0-9a-f]{64}\b|\b[0-9a-f]{12}\b/g, "");
      };
      expect(await publish(one, "orchard")).toBe(await publish(other, "meadow"));
    });
    await fc.assert(property, { numRuns: sampleRuns(12) });
  },
);

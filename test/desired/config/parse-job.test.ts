import { describe, expect, it } from "vitest";
import { parseJob } from "../../../src/desired/config/parse-job.ts";
import { jobManifest } from "../../support/job-manifest.ts";

const good = jobManifest("hook");
const parse = (text: string | undefined) => parseJob({ file: "job.yaml", text, when: "check", timeoutSeconds: 600 });

describe("parseJob()", () => {
  it("reads a file mode as kubectl does, and lists the images of all containers", () => {
    const more = "      initContainers: [{ image: first }]\n      volumes: [{ configMap: { defaultMode: 0755 } }]\n";
    const { images, manifest } = parse(good + more);
    expect(images).toEqual(["first", "hook:v1"]);
    expect(manifest.spec.template.spec["volumes"]).toEqual([{ configMap: { defaultMode: 0o755 } }]);
  });

  it.each([
    { text: undefined, problem: "there is no such file" },
    { text: "", problem: "it is empty" },
    { text: `${good}---\n${good}`, problem: "more than one document", line: 13 },
    { text: good.replace("Job", "CronJob"), problem: "kind must be Job", line: 2 },
    { text: good.replace("  namespace: default\n", ""), problem: "metadata.namespace is missing", line: 4 },
    { text: jobManifest("a".repeat(55)), problem: "metadata.name must be a name of at most 54", line: 4 },
    { text: good.replace("image:", "imag:"), problem: "containers.0.image is missing", line: 10 },
    { text: `${good}      restartPolicy: Always\n`, problem: "must be Never or OnFailure", line: 12 },
  ])("refuses a manifest with: $problem", ({ text, problem, line }) => {
    const location = expect.objectContaining({ file: "job.yaml", ...(line && { line }) });
    expect(() => parse(text)).toThrow(expect.objectContaining({ message: expect.stringContaining(problem), location }));
  });
});

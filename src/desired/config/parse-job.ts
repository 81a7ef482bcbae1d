/** Reads the manifest of a Kubernetes Job that the settings name. */

import * as z from "zod/mini";
import { type SourceLocation, UserError } from "../../shared/errors.ts";
import { type ConfigNode, nodeAt } from "../../talos/tree/config-node.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";
import { toPlain } from "../../talos/tree/to-plain.ts";
import type { JobSetting } from "../cluster/cluster.ts";

export interface KubernetesJob extends Pick<JobSetting, "when" | "timeoutSeconds" | "guards"> {
  readonly namespace: string;
  /** The name in the manifest. Each Job that is created from the manifest gets a suffix. */
  readonly name: string;
  readonly images: readonly string[];
  readonly manifest: z.infer<typeof jobSchema>;
}

const textRule = "must be text";
const mapRule = "must be a map";
/** The name becomes a label of the pod, which has at most 63 characters. The suffix takes 9 of them. */
const nameRule = "must be a name of at most 54 lowercase letters, digits and dashes";

const labels = z.nullish(z.record(z.string(), z.string(textRule), mapRule));
const containers = z.array(z.looseObject({ image: z.string(textRule) }, mapRule), "must be a list");

const podSpec = z.looseObject(
  {
    containers: containers.check(z.minLength(1, "must list at least one container")),
    initContainers: z.nullish(containers),
    restartPolicy: z.optional(z.enum(["Never", "OnFailure"], "must be Never or OnFailure")),
  },
  mapRule,
);

/** Validates only the fields that talos-chatops reads or changes. Kubernetes validates the rest. */
const jobSchema = z.looseObject(
  {
    kind: z.literal("Job", "must be Job"),
    apiVersion: z.literal("batch/v1", "must be batch/v1"),
    metadata: z.looseObject(
      {
        name: z.string(textRule).check(z.regex(/^[a-z\d]([a-z\d-]{0,52}[a-z\d])?$/, nameRule)),
        namespace: z.string(textRule).check(z.regex(/^[a-z\d]([a-z\d-]*[a-z\d])?$/, "must be the name of a namespace")),
        labels,
      },
      mapRule,
    ),
    spec: z.looseObject(
      { template: z.looseObject({ metadata: z.nullish(z.looseObject({ labels }, mapRule)), spec: podSpec }, mapRule) },
      mapRule,
    ),
  },
  mapRule,
);

/**
 * Parses and validates a Job's manifest. It is plain YAML, without templates or secret references.
 *
 * @throws UserError `file_missing` or `config_invalid`, with the file and the line
 */
export function parseJob({ file, text, when, timeoutSeconds, guards }: JobSetting): KubernetesJob {
  if (text === undefined) {
    throw new UserError(`Cannot read the Job ${file}: there is no such file in the repository`, {
      code: "file_missing",
      location: { file },
      hint: "Add the file to the default branch, or correct its path under jobs in the settings. The path is relative to the repository root.",
    });
  }

  const [document, another] = parseYaml(text, { file, isSource: true });
  if (document === undefined) throw invalid("it is empty", { file });
  if (another !== undefined) throw invalid("it has more than one document", another.origin ?? { file });

  const manifest = validate(document, file);
  const { namespace, name } = manifest.metadata;
  const pod = manifest.spec.template.spec;
  const images = [...(pod.initContainers ?? []), ...pod.containers].map(({ image }) => image);
  return { when, timeoutSeconds, guards, namespace, name, images: [...new Set(images)], manifest };
}

function validate(document: ConfigNode, file: string): KubernetesJob["manifest"] {
  const result = jobSchema.safeParse(toPlain(document), { reportInput: true });
  if (result.success) return result.data;

  const { path = [], message, input } = result.error.issues[0] ?? {};
  const problem = `${path.join(".") || "the document"} ${input === undefined ? "is missing" : message}`;
  const deepestExistingNode = path
    .map((_, index) => nodeAt(document, path.slice(0, index + 1).join(".")))
    .findLast(Boolean);
  throw invalid(problem, (deepestExistingNode ?? document).origin ?? { file });
}

function invalid(problem: string, location: SourceLocation): UserError {
  return new UserError(`Cannot use the Job ${location.file}: ${problem}`, {
    code: "config_invalid",
    location,
    hint: "Write one batch/v1 Job with a name and a namespace in the file.",
  });
}

/** Formats a Job's name for a message, such as `rook-ceph/set-noout`. */
export function jobTitle({ namespace, name }: Pick<KubernetesJob, "namespace" | "name">): string {
  return `${namespace}/${name}`;
}

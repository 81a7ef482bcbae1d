/**
 * Checks the files that a config writes. `talosctl validate` accepts all the mistakes here.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go (`WriteUserFiles`).
 */
import { checkToml } from "./check-toml.ts";
import type { ConfigValue } from "./config-value.ts";
import { controllerCode } from "./finding.ts";

const criCustomization = "/etc/cri/conf.d/20-customization.part";

/** The paths that `op: create` accepts: anything in /var, a static pod's manifest, and the CRI customization. */
const creatablePath = /^(\/*var\/.+|\/etc\/kubernetes\/manifests\/[^/]+|\/etc\/cri\/conf\.d\/20-customization\.part)$/;

/** containerd's two config files, and the parts that Talos merges for CRI. */
const tomlPath = /^\/etc\/(cri\/conf\.d\/[^/]+\.part|cri\/containerd\.toml|containerd\/config\.toml)$/;

/** Reports files that fail the boot, files that are written twice, and containerd settings that aren't TOML. */
export function checkFiles(documents: readonly ConfigValue[]): void {
  const ofKind = (kind: string) => documents.filter((document) => document.kind === kind);
  const files = ofKind("v1alpha1")
    .flatMap((root) => root.all("machine.files.*"))
    .filter(({ node }) => node?.kind === "map");

  for (const file of files) checkOperation(file);
  const { customizations = [], others = [] } = Object.groupBy(files, (file) =>
    file.at("path").text === criCustomization ? "customizations" : "others",
  );
  checkCustomizations(customizations);
  // An entry of `machine.files` is mounted over the file that an EtcFileConfig has written.
  const etcFiles = ofKind("EtcFileConfig").map((document) => writeOf(document, "name", "contents", "/etc/"));
  checkReplaced([...etcFiles, ...others.map((file) => writeOf(file, "path", "content"))]);
  for (const service of ofKind("ExtensionServiceConfig"))
    checkReplaced(service.all("configFiles.*").map((file) => writeOf(file, "mountPath", "content")));

  const tomlFiles = files.filter((file) => tomlPath.test(file.at("path").text));
  for (const file of tomlFiles) checkToml(file.at("content"));
  for (const document of ofKind("CRICustomizationConfig")) checkToml(document.at("content"));
}

function checkOperation(file: ConfigValue): void {
  const [op, path] = [file.at("op"), file.at("path")];
  if (op.isSecret) return;

  if (!["create", "append", "overwrite"].includes(op.text)) {
    reportFailedBoot(op, "isn't a known operation", "Use create, append or overwrite.");
  } else if (op.text === "create" && !path.isSecret && !creatablePath.test(path.text)) {
    const hint = "Move it to /var. For a file that Talos ships, use `op: overwrite`.";
    reportFailedBoot(path, "creates a file outside /var", hint);
  }
}

/**
 * Refuses a second entry for the CRI customization, whatever its `op` is.
 *
 * Up to 1.13, each entry creates the same resource, and the second one fails. Later versions only read the first entry.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/v1alpha1/v1alpha1_cri_bridge.go.
 */
function checkCustomizations([first, ...others]: readonly ConfigValue[]): void {
  if (first === undefined) return;

  const problem = `writes ${criCustomization} a second time`;
  const hint = `Move its content to ${first.reference}`;
  for (const entry of others) {
    const path = entry.at("path");
    if (path.lacks("file-documents")) {
      reportFailedBoot(path, problem, `${hint}.`);
    } else if (entry.at("content").text !== first.at("content").text) {
      const alternative = path.has("file-documents") ? ", or to a CRICustomizationConfig" : "";
      path.error(controllerCode, `${problem}, but Talos only uses the first entry`, `${hint}${alternative}.`);
    }
  }
}

interface FileWrite {
  readonly entry: ConfigValue;
  readonly path: ConfigValue;
  readonly fullPath: string;
  readonly content: string;
}

function writeOf(entry: ConfigValue, pathKey: string, contentKey: string, folder = ""): FileWrite {
  const path = entry.at(pathKey);
  return { entry, path, fullPath: folder + path.text, content: entry.at(contentKey).text };
}

/** Warns if an entry discards what an earlier one wrote. The last one works, and a node's patch may rely on that. */
function checkReplaced(writes: readonly FileWrite[]): void {
  const lastByPath = new Map<string, FileWrite>();
  for (const write of writes.filter(({ path }) => path.isSet && !path.isSecret)) {
    const { entry, path, fullPath, content } = write;
    const previous = lastByPath.get(fullPath);
    lastByPath.set(fullPath, write);
    if (previous === undefined || previous.content === content || entry.at("op").is("append")) continue;

    const problem = `replaces the file of ${previous.entry.name}, whose content has no effect`;
    path.warn("value_doubtful", problem, `Combine it with ${previous.entry.reference}, or remove one of them.`);
  }
}

/** Reports a value that fails every boot. `--allow` can't override this error. */
function reportFailedBoot({ name, origin, validation }: ConfigValue, problem: string, hint: string): void {
  const message = `${name} ${problem}, so the node's next boot would fail`;
  validation.notes.push({ code: "file_breaks_boot", severity: "error", message, hint, location: origin });
}

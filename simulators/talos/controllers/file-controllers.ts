/**
 * The files of `EtcFileConfig`.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/files/{etc_file_config,etcfile}.go.
 */
import { isMissing } from "../../config-view.ts";
import { asText } from "../../kubernetes/objects/json.ts";
import { isAtLeast } from "../version-profile.ts";
import type { Controller } from "./controller.ts";

const fileSpecs = "EtcFileSpecs.files.talos.dev";

export const fileControllers: readonly Controller[] = [
  {
    name: "files.EtcFileConfigController",
    run: ({ config, replace }) => {
      const files = config.ofKind("EtcFileConfig");
      replace(
        fileSpecs,
        files.map(({ name, contents }) => ({ id: asText(name), spec: { contents: asText(contents) } })),
      );
    },
  },
  {
    name: "files.EtcFileController",
    failingItem: ({ profile, controllers }) => {
      const file = controllers.outputs.list(fileSpecs).find(({ id }) => isMissing(id));
      return file && isAtLeast(profile, "1.15") ? { namespace: "files", type: fileSpecs, id: file.id } : undefined;
    },
    run: ({ outputs, replace }) => {
      const { written = [], failed = [] } = Object.groupBy(outputs.list(fileSpecs), ({ id }) =>
        isMissing(id) ? "failed" : "written",
      );
      replace(
        "EtcFileStatuses.files.talos.dev",
        written.map(({ id, version }) => ({ id, spec: { specVersion: String(version) } })),
      );
      return failed[0] && `error updating "${failed[0].id}": mkdir all failed: read-only file system`;
    },
  },
];

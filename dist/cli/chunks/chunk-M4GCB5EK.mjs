import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readInstallImage
} from "./chunk-47DJ4YZ4.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/health/intent.ts
function desiredTarget({ config, schematic }) {
  const image = readImage(config);
  const schematicId = image?.schematic ?? schematic?.id;
  return {
    ...image?.tag !== void 0 && { version: image.tag },
    ...image !== void 0 && { image: image.reference },
    ...schematicId !== void 0 && { schematicId },
    // The text describes the image only if both name the same schematic.
    ...schematic !== void 0 && schematic.id === schematicId && { schematic: schematic.text }
  };
}
function readImage(config) {
  try {
    return readInstallImage(config);
  } catch (error) {
    if (error instanceof UserError) return void 0;
    throw error;
  }
}

export {
  desiredTarget
};

import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/errors.ts
var UserError = class extends Error {
  name = "UserError";
  code;
  hint;
  location;
  constructor(message, options) {
    super(message, options.cause === void 0 ? void 0 : { cause: options.cause });
    this.code = options.code;
    this.hint = options.hint;
    this.location = options.location;
  }
};
function formatLocation(location) {
  return [location.file, location.line, location.column].filter((part) => part !== void 0).join(":");
}
function systemErrorCode(error) {
  return error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";
}

export {
  UserError,
  formatLocation,
  systemErrorCode
};

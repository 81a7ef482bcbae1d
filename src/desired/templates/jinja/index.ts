/** A sandboxed Jinja engine whose output matches minijinja-cli 2.24. See docs/reference/templates.md. */
export { findInputs } from "./find-inputs.ts";
export { createTimeLimit } from "./limits.ts";
export { outlineJinja } from "./outline-jinja.ts";
export type { RenderedText, UndefinedUse as Blank } from "./output.ts";
export { type RenderOptions, renderInline, renderTemplate } from "./render.ts";
export { readTemplateSettings, type TemplateSettings } from "./settings.ts";
export { Float, type InlineNames, type InlineValue } from "./values.ts";

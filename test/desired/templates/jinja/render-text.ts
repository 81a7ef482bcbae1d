import type { RenderOptions, TemplateSettings } from "../../../../src/desired/templates/jinja/index.ts";
import { renderTemplate } from "../../../../src/desired/templates/jinja/index.ts";

/** The settings that home-ops repositories use. */
export const plainSettings: TemplateSettings = {
  autoescape: "none",
  newline: false,
  include: true,
  strict: false,
  trimBlocks: true,
  lstripBlocks: true,
  definitions: {},
  notes: [],
};

export interface Setup extends Partial<Omit<RenderOptions, "files">> {
  /** Files next to the template, which is `main.j2`. */
  readonly others?: Readonly<Record<string, string>>;
}

export function renderText(source: string, setup: Setup = {}): ReturnType<typeof renderTemplate> {
  const { others = {}, ...options } = setup;
  const texts = new Map(Object.entries({ ...others, "main.j2": source }));
  const files = {
    read: async (path: string) => texts.get(path),
  };
  return renderTemplate("main.j2", { files, environment: {}, settings: plainSettings, ...options });
}

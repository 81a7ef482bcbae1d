import { parse, stringify, TomlError } from "smol-toml";
import type { Texts } from "../../recipes/trace.ts";

const settingOption = /^(autoescape=(auto|html|json|none)|trim-blocks|lstrip-blocks)$/;
const fileOption = "config-file=";

/** Checks whether `templateSettingsOf` can reproduce a minijinja-cli option. */
export function isReproducibleOption(option: string, texts: Texts): boolean {
  return settingOption.test(option) || texts.has(option.replace(fileOption, ""));
}

/** Turns the options that a recipe passes to minijinja-cli into the text of a `.minijinja.toml`. */
export function templateSettingsOf(options: readonly string[], texts: Texts): string {
  const files = options.filter((option) => option.startsWith(fileOption)).map((file) => file.replace(fileOption, ""));
  const text = texts.get(files.find((file) => texts.has(file)) ?? ".minijinja.toml") ?? "";

  const overrides = options
    .filter((option) => settingOption.test(option))
    .map((option) => option.split("="))
    .map(([name, value = true]) => [name, value]);
  if (overrides.length === 0) return text;

  try {
    return stringify({ ...parse(text), ...Object.fromEntries(overrides) });
  } catch (error) {
    // Rendering reports the broken file.
    if (error instanceof TomlError) return text;
    throw error;
  }
}

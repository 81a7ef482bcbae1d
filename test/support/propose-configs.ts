import { proposeSettings } from "../../src/cli/init/propose-settings.ts";
import type { RenderContext } from "../../src/desired/config/open-render-context.ts";

/** Returns the settings with configs that `init` writes, or its draft of them. Empty if it finds no layout. */
export async function proposeConfigs(context: RenderContext): Promise<string> {
  const start = await proposeSettings(context, async () => undefined);
  return (start.hasConfigs ? start : start.alternative)?.text ?? "";
}

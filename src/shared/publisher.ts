import packageJson from "../../package.json" with { type: "json" };

/** `owner/talos-chatops` on GitHub. `npm run release:prepare` changes it. */
export const publisher = new URL(packageJson.repository.url).pathname.replace(/^\/|\.git$/g, "");

/** Stands for the owner until the project has one. Nothing may be downloaded from an account of that name. */
export const ownerPlaceholder = "OWNER";

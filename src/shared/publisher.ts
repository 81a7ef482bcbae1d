import packageJson from "../../package.json" with { type: "json" };

/** This project's GitHub repository, as `owner/talos-chatops`. `npm run release:prepare` sets the owner. */
export const publisher = new URL(packageJson.repository.url).pathname.replace(/^\/|\.git$/g, "");

/** The placeholder for the owner until the project has one. Never download from an account with this name. */
export const ownerPlaceholder = "OWNER";

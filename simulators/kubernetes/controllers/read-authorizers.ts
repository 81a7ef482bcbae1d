import { objectsIn, viewConfig } from "../../config-view.ts";
import { asText } from "../objects/json.ts";

const usual = ["Node", "RBAC"];

/**
 * Lists the types of an API server's authorizers. Talos adds the usual two only to a config without KubeAPIServerConfig.
 * The simulator also lets a config get away with naming none.
 */
export function readAuthorizers(bytes: Uint8Array | undefined): readonly string[] {
  const config = viewConfig(bytes);
  const named = [
    ...config.ofKind("KubeAuthorizerConfig"),
    ...objectsIn(config.at("cluster.apiServer.authorizationConfig")),
  ];
  const types = named.map(({ type }) => asText(type));
  return types.length > 0 && config.ofKind("KubeAPIServerConfig").length > 0 ? types : [...usual, ...types];
}

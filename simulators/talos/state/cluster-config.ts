/** Reads the fields of a config's `cluster` section that the simulator uses. */
import { type Authority, createAuthority, loadAuthority } from "../../certificates/authority.ts";
import { type ParsedConfig, readConfig } from "./parse-config.ts";

/** Where Talos 1.14 has these fields of the v1alpha1 document. */
const moved: Readonly<Record<string, readonly string[]>> = {
  "cluster.clusterName": ["KubeClusterConfig", "clusterName"],
  "cluster.controlPlane.endpoint": ["KubeClusterConfig", "endpoint"],
  "cluster.ca.crt": ["KubeAPIServerCAConfig", "issuingCA", "cert"],
  "cluster.ca.key": ["KubeAPIServerCAConfig", "issuingCA", "key"],
  "machine.install.image": ["UnattendedInstallConfig", "installer", "image"],
};

/** Reads a string by its path in the v1alpha1 document. Returns undefined if it is missing or has another type. */
export function readText(config: Uint8Array | undefined, path: readonly string[]): string | undefined {
  if (config === undefined) return undefined;
  const { root, documents } = readOnce(config);
  const [kind = "", ...newPath] = moved[path.join(".")] ?? [];
  const value = root?.getIn(path) ?? documents.find((document) => document.get("kind") === kind)?.getIn(newPath);
  return typeof value === "string" && value !== "" ? value : undefined;
}

const parsed = new WeakMap<Uint8Array, ParsedConfig>();

/** Parsing takes long, and each start of a cluster reads many fields. A new config always has new bytes. */
function readOnce(config: Uint8Array): ParsedConfig {
  const known = parsed.get(config) ?? readConfig(config);
  parsed.set(config, known);
  return known;
}

/** The simulator selects install disks only by their exact model and serial number. */
export function readDiskSelector(config: Uint8Array | undefined): { model?: string; serial?: string } {
  const [model, serial] = ["model", "serial"].map((key) =>
    readText(config, ["machine", "install", "diskSelector", key]),
  );
  return { ...(model && { model }), ...(serial && { serial }) };
}

/** The Kubernetes CA from the first control plane node's config, or a new one if that is a placeholder. */
export function kubernetesAuthority(configs: readonly (Uint8Array | undefined)[]): Authority {
  for (const config of configs) {
    const [certificate, key] = ["crt", "key"].map((part) => readText(config, ["cluster", "ca", part]));
    if (certificate === undefined || key === undefined) continue;
    const authority = tryLoad(decode(certificate), decode(key));
    if (authority !== undefined) return authority;
  }
  return createAuthority({ organization: "kubernetes" });
}

function tryLoad(certificate: string, key: string): Authority | undefined {
  try {
    return loadAuthority({ certificate, key });
  } catch {
    return undefined;
  }
}

const decode = (text: string): string => (text.startsWith("-----") ? text : Buffer.from(text, "base64").toString());

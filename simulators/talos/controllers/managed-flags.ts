import { asObject, type JsonObject } from "../../kubernetes/objects/json.ts";
import { isAtLeast, type VersionProfile } from "../version-profile.ts";

/** The flags that Talos sets itself, and doesn't let `extraArgs` replace. */
const managedFlags = {
  kubelet: "bootstrap-kubeconfig cert-dir config container-runtime container-runtime-endpoint kubeconfig",
  "kube-apiserver": `authorization-config client-ca-file encryption-provider-config etcd-cafile etcd-certfile
    etcd-keyfile etcd-servers kubelet-client-certificate kubelet-client-key proxy-client-cert-file proxy-client-key-file
    requestheader-client-ca-file service-account-key-file service-account-signing-key-file tls-cert-file
    tls-private-key-file`,
  "kube-controller-manager": `authentication-kubeconfig authorization-kubeconfig cluster-signing-cert-file
    cluster-signing-key-file root-ca-file service-account-private-key-file`,
  "kube-scheduler": "authentication-kubeconfig authorization-kubeconfig config kubeconfig",
} as const;

/** Returns Talos' error for the first managed flag in a program's `extraArgs`, if any. */
export function refuseManagedFlags(
  program: keyof typeof managedFlags,
  settings: JsonObject,
  profile: VersionProfile,
): string | undefined {
  const managed = managedFlags[program].split(/\s+/);
  if (program === "kube-apiserver" && isAtLeast(profile, "1.14")) managed.push("tls-min-version");
  if (settings["kind"] === "KubeAPIServerConfig") managed.push("authentication-config");

  const flag = Object.keys(asObject(settings["extraArgs"])).find((name) => managed.includes(name));
  return flag && `extra arg "${flag}" is not allowed`;
}

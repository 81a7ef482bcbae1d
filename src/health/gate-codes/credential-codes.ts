import type { GateRow } from "./gate-row.ts";

/** The gate codes about the talosconfig. */
export const credentialCodes = {
  credential_role: {
    isSurprise: false,
    areas: ["access"],
    severity: "error",
    when: "the talosconfig doesn't have the role that the command requires",
    fix: "Use a talosconfig with that role.",
  },
  credential_expiring: {
    isSurprise: false,
    areas: ["access"],
    severity: "warning",
    when: "its certificate expires in less than 30 days",
    fix: "[Renew it](../guides/maintenance.md).",
  },
  virtual_ip_endpoint: {
    isSurprise: false,
    areas: ["access"],
    severity: "warning in `health` and `doctor`",
    when: "one of its endpoints is the cluster's virtual IP",
    fix: "Use the addresses of the control plane nodes.",
  },
} satisfies Record<string, GateRow>;

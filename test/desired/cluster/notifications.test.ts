import { describe, expect, test } from "vitest";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { memoryFiles } from "../../support/memory-files.ts";

function read(...targets: readonly string[]) {
  const text = `clusters:
  main:
    config: { base: base.yaml }
    nodes: { m01: { address: 192.0.2.1, role: controlplane } }
    notifications:
${targets.map((target) => `      - ${target}\n`).join("")}`;
  return readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }));
}

describe("readSettings() with notifications", () => {
  test("names the secret after the type, unless the target has a secret or a Service", async () => {
    const { clusters } = await read(
      "{ type: ntfy }",
      "{ type: slack, secret: TALOS_OPS_URL, also: [started] }",
      "{ type: alertmanager, service: observability/alertmanager, silence: [{ alertname: Ceph.* }] }",
    );

    expect(clusters[0]?.notifications).toEqual([
      { type: "ntfy", address: { secret: "TALOS_NTFY_URL" }, also: [], silence: [] },
      { type: "slack", address: { secret: "TALOS_OPS_URL" }, also: ["started"], silence: [] },
      {
        type: "alertmanager",
        address: { service: "observability/alertmanager" },
        also: [],
        silence: [{ alertname: "Ceph.*" }],
      },
    ]);
  });

  test("accepts Go's syntax, and a wide pattern next to a narrow one", async () => {
    const silence = "[{ alertname: '(?i)ceph(?P<rest>.*)' }, { alertname: 'Kube(A|.*)' }, { alertname: .*, node: .+ }]";
    await expect(read(`{ type: alertmanager, silence: ${silence} }`)).resolves.toBeDefined();
  });

  test("refuses the second of two targets with the same address", async () => {
    const targets = ["{ type: ntfy }", "{ type: ntfy, secret: TALOS_B_URL }", "{ type: ntfy, secret: TALOS_NTFY_URL }"];
    await expect(read(...targets)).rejects.toMatchObject({ code: "settings_invalid", location: { line: 8 } });
  });

  test.for([
    ["{ type: ntfy, secret: https://ntfy.sh/hunter2 }", ".secret must be the name of a secret"],
    ["{ type: ntfy, url: https://ntfy.sh/hunter2 }", ".url is an unknown setting"],
    ["https://ntfy.sh/hunter2", " must be a map"],
    ["{ type: webhook, secret: TALOSCONFIG }", ".secret must be the name of a secret"],
    ["{ type: nfty }", ".type must be one of ntfy"],
    ["{ type: ntfy, also: [failed] }", ".also[0] must be one of started, succeeded"],
    ["{ type: ntfy, service: a/b }", " can have service and silence only with the type alertmanager"],
    ["{ type: slack, silence: [{ alertname: A }] }", " can have service and silence only with the type alertmanager"],
    ["{ type: alertmanager, also: [started] }", " can't use the setting also"],
    ["{ type: alertmanager, service: a/b, secret: TALOS_A_URL }", " must have only one of secret and service"],
    ["{ type: alertmanager, service: http://hunter2:9093 }", ".service must be a namespace and a Service"],
    ["{ type: alertmanager, silence: [{}] }", ".silence[0] must specify a label"],
    ['{ type: alertmanager, silence: [{ alertname: "(" }] }', ".silence[0].alertname must be a regular expression"],
    ["{ type: alertmanager, silence: [{ alertname: .* }] }", ".silence[0] must specify a label and match only some"],
    ["{ type: alertmanager, silence: [{ alertname: .+, job: (a|.*) }] }", ".silence[0] must specify a label and match"],
    ["{ type: alertmanager, silence: [KubeletDown] }", ".silence[0] must be a map"],
    ["{ type: alertmanager, silence: [{ alert-name: A }] }", ".silence[0].alert-name must be the name of a label"],
  ])("refuses %s with its line, and doesn't repeat a URL", async ([target = "", message]) => {
    const error = await read(target).catch((thrown) => thrown);

    expect(error).toMatchObject({ code: "settings_invalid", location: { line: 6 } });
    expect(error.message).toContain(`clusters.main.notifications[0]${message}`);
    expect(`${error.message} ${error.hint}`).not.toContain("hunter2");
  });
});

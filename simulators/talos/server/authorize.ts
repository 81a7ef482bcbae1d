/** The roles that each method requires, from machined in Talos 1.11 to 1.15. */
import { Code, ConnectError } from "@connectrpc/connect";
import { hasBackport, isAtLeast, versionProfile } from "../version-profile.ts";

const readerCalls = [
  "/cluster.ClusterService/HealthCheck",
  "/cosi.resource.State/{Get,List,Watch}",
  "/inspect.InspectService/ControllerRuntimeDependencies",
  "/machine.ImageService/{List,Verify}",
  "/machine.MachineService/{CPUInfo,CPUFreqStats,Containers,DiskStats,DiskUsage,Dmesg,EtcdAlarmList,EtcdMemberList}",
  "/machine.MachineService/{EtcdStatus,Events,Hostname,ImageList,List,LoadAvg,Logs,LogsContainers,Memory,Mounts}",
  "/machine.MachineService/{NetworkDeviceStats,Netstat,Processes,ServiceList,Stats,SystemStat,Version}",
  "/storage.StorageService/Disks",
  "/time.TimeService/Time",
];

const timeCheck = "/time.TimeService/TimeCheck";

const operatorCalls = [
  "/machine.ImageService/Pull",
  "/machine.MachineService/{EtcdAlarmDisarm,EtcdDefragment,EtcdSnapshot,ImagePull,PacketCapture,Reboot,Restart}",
  "/machine.MachineService/{ServiceRestart,ServiceStart,ServiceStop,Shutdown}",
  timeCheck,
];

const backupCalls = ["/machine.MachineService/{EtcdAlarmList,EtcdMemberList,EtcdSnapshot,EtcdStatus}"];
const verifierCalls = ["/machine.ImageService/Verify"];
const metaCalls = ["/machine.MachineService/{MetaDelete,MetaWrite}"];

/** Outside maintenance mode, their handlers require an admin. */
const maintenanceCalls = ["/machine.MachineService/ApplyConfiguration", "/storage.StorageService/BlockDeviceWipe"];

const readers = expand(readerCalls);
const earlierReaders = new Set([...readers, timeCheck]);
const operators = new Set([...readers, ...expand(operatorCalls)]);
const backups = expand(backupCalls);
const verifiers = expand(verifierCalls);
const metaWriters = expand(metaCalls);
const inMaintenance = expand(maintenanceCalls);

export interface Caller {
  readonly roles: readonly string[];
  readonly maintenance: boolean;
}

/** Returns the node's error, or undefined if the call is allowed. */
export function authorize(path: string, caller: Caller, version: string): ConnectError | undefined {
  const allowed = caller.roles.some(
    (role) => callsOf(role, version, caller.maintenance)?.has(path) ?? role === "os:admin",
  );
  return allowed ? undefined : notAuthorized();
}

/** Talos' error for a missing role. */
export function notAuthorized(): ConnectError {
  return new ConnectError("not authorized", Code.PermissionDenied);
}

function callsOf(role: string, version: string, maintenance: boolean): ReadonlySet<string> | undefined {
  const profile = versionProfile(version);
  switch (role) {
    case "os:operator":
      return operators;
    case "os:reader": {
      const calls = hasBackport(version, { "1.13": 11, "1.14": 3 }) ? readers : earlierReaders;
      return maintenance ? new Set([...calls, ...inMaintenance]) : calls;
    }
    case "os:etcd:backup":
      return backups;
    case "os:image:verifier":
      return isAtLeast(profile, "1.13") ? verifiers : undefined;
    case "os:meta:writer":
      return isAtLeast(profile, "1.13") ? metaWriters : undefined;
    default:
      return undefined;
  }
}

function expand(patterns: readonly string[]): ReadonlySet<string> {
  return new Set(
    patterns.flatMap((pattern) => {
      const [, service = pattern, names] = /^(.*)\{(.*)\}$/.exec(pattern) ?? [];
      return names === undefined ? [service] : names.split(",").map((name) => `${service}${name}`);
    }),
  );
}

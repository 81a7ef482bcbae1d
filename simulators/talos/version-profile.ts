/** The differences between the simulated Talos versions. */

export type TalosMinor = `1.${number}`;

export interface VersionProfile {
  readonly minor: TalosMinor;
  /** REBOOT mode exists, and AUTO resolves to it when the change is not on the list of immediate ones. */
  readonly rebootsOnApply: boolean;
  /** A second apply at the same time, or one after an apply that reboots, is FailedPrecondition. */
  readonly guardsApply: boolean;
  /** A diff above this many lines is replaced by a note. */
  readonly maxDiffLines: number | undefined;
  /** The yaml_spec of a MachineConfig is one string that holds the documents, not the documents themselves. */
  readonly configAsYamlString: boolean;
  /** `machine.features.rbac: false` lets every valid certificate do everything. */
  readonly rbacOptional: boolean;
  /** Has ImageService and LifecycleService. */
  readonly imageService: boolean;
  /** `nodes` metadata is refused for services outside a short list, not only for COSI. */
  readonly shortOneToManyList: boolean;
  /** Maintenance mode is served by the ordinary API, with the role reader. */
  readonly ordinaryMaintenance: boolean;
  readonly goVersion: string;
  /** The default Kubernetes version. */
  readonly kubernetes: string;
  /** Stands for the release that talos-chatops doesn't know yet. It accepts every kind and key. */
  readonly isMadeUp?: true;
}

const profile11: VersionProfile = {
  minor: "1.11",
  rebootsOnApply: true,
  guardsApply: false,
  maxDiffLines: undefined,
  configAsYamlString: false,
  rbacOptional: true,
  imageService: false,
  shortOneToManyList: false,
  ordinaryMaintenance: false,
  goVersion: "go1.24.9",
  kubernetes: "v1.34.1",
};

const profile12: VersionProfile = {
  ...profile11,
  minor: "1.12",
  guardsApply: true,
  maxDiffLines: 75_000,
  configAsYamlString: true,
  rbacOptional: false,
  goVersion: "go1.25.5",
  kubernetes: "v1.35.0",
};

const profile13: VersionProfile = {
  ...profile12,
  minor: "1.13",
  imageService: true,
  shortOneToManyList: true,
  ordinaryMaintenance: true,
  goVersion: "go1.26.1",
  kubernetes: "v1.36.0",
};

const profile14: VersionProfile = {
  ...profile13,
  minor: "1.14",
  rebootsOnApply: false,
  goVersion: "go1.26.3",
  kubernetes: "v1.37.0",
};

const profile15: VersionProfile = { ...profile14, minor: "1.15", goVersion: "go1.27.4", kubernetes: "v1.38.0" };

const madeUp: VersionProfile = { ...profile15, minor: "1.16", kubernetes: "v1.39.0", isMadeUp: true };

const profiles = [profile11, profile12, profile13, profile14, profile15, madeUp];

/** @throws RangeError for an unsupported version */
export function versionProfile(version: string): VersionProfile {
  const minor = /^v?(1\.\d+)(\.|$)/.exec(version)?.[1];
  const profile = profiles.find((candidate) => candidate.minor === minor);
  if (profile === undefined) throw new RangeError(`Cannot play Talos ${version}: it has no profile`);
  return profile;
}

/** Checks for a change that was backported, given the first patch release with it in each minor release. */
export function hasBackport(version: string, firstPatches: Readonly<Record<TalosMinor, number>>): boolean {
  const profile = versionProfile(version);
  const firstPatch = firstPatches[profile.minor];
  if (firstPatch !== undefined) return Number.parseInt(version.split(".")[2] ?? "0", 10) >= firstPatch;
  return Object.keys(firstPatches).every((minor) => isAtLeast(profile, minor as TalosMinor)); // keys lose their type
}

export function isAtLeast(profile: VersionProfile, minimum: TalosMinor): boolean {
  return Number(profile.minor.slice(2)) >= Number(minimum.slice(2));
}

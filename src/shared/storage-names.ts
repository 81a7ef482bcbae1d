/** The replicated storage that the storage rule protects, as messages and the `storage` field of a check name it. */
export const storageNames = ["Ceph", "CloudNativePG", "LINSTOR", "Longhorn", "Mayastor", "miroir"] as const;
export type StorageName = (typeof storageNames)[number];

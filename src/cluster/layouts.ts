import type { ConfigSources } from "./cluster.ts";

/** Checks whether one file lists the nodes: topf.yaml or talconfig.yaml, which is then `base`. */
export const hasNodeList = ({ topf, talhelper }: ConfigSources): boolean => (topf ?? talhelper) !== undefined;

/** Checks whether the configs are generated from a secrets bundle, instead of being written in full. */
export const isGenerated = (config: ConfigSources): boolean => hasNodeList(config) || config.generate !== undefined;

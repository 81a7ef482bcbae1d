/** The parts of Kubernetes that run as static pods on a control plane node. */
export const staticComponents = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;
export type StaticComponent = (typeof staticComponents)[number];

/** Only one instance of each works. The others wait for its Lease. */
export const electedComponents = ["kube-controller-manager", "kube-scheduler"] as const;

export type ElectedComponent = (typeof electedComponents)[number];

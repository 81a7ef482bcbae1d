/**
 * The controllers that put a stored config into effect, or refuse it.
 *
 * Names, resources and errors are those of Talos' internal/app/machined/pkg/controllers.
 */
import { controlPlaneControllers } from "./control-plane-controllers.ts";
import type { Controller } from "./controller.ts";
import { etcdControllers } from "./etcd-controllers.ts";
import { extensionControllers } from "./extension-controllers.ts";
import { fileControllers } from "./file-controllers.ts";
import { kernelControllers } from "./kernel-controllers.ts";
import { kubeletControllers } from "./kubelet-controllers.ts";
import { manifestControllers } from "./manifest-controllers.ts";
import { networkControllers } from "./network-controllers.ts";
import { nodeControllers } from "./node-controllers.ts";
import { podControllers } from "./pod-controllers.ts";
import { volumeController } from "./volume-controller.ts";

export const controllers: readonly Controller[] = [
  ...kernelControllers,
  ...networkControllers,
  ...fileControllers,
  volumeController,
  ...extensionControllers,
  ...kubeletControllers,
  ...etcdControllers,
  ...controlPlaneControllers,
  ...podControllers,
  ...manifestControllers,
  ...nodeControllers,
];

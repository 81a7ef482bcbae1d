/** Splits an item of `extraKernelArgs`, which can hold several arguments, such as `quiet init=/bin/sh`. */
export function splitKernelArguments(item: string): readonly string[] {
  return item.replace(/["']/g, "").split(/\s+/);
}

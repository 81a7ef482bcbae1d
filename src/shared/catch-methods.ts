/** Wraps an object so that `onError` handles each rejection of its asynchronous methods, with the call's arguments. */
export function catchMethods<Port extends object>(
  port: Port,
  onError: (error: unknown, values: readonly unknown[]) => Promise<never>,
): Port {
  return new Proxy(port, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key);
      if (typeof member !== "function") return member;
      return (...values: unknown[]) => {
        const result: unknown = member.apply(target, values);
        return result instanceof Promise ? result.catch((error) => onError(error, values)) : result;
      };
    },
  });
}

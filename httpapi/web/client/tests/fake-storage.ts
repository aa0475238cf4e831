/** A localStorage whose values are in a map. */
export function fakeStorage(values: Map<string, string>, onChange?: (key: string) => void) {
  const methods = {
    getItem: (key: string) => values.get(key) ?? null,
    setItem: (key: string, value: string) => values.get(key) !== value && values.set(key, value) && onChange?.(key),
    removeItem: (key: string) => values.delete(key) && onChange?.(key),
  };
  return new Proxy(methods, {
    ownKeys: () => [...values.keys()],
    getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
  });
}

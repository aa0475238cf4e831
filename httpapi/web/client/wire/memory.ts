// Values in localStorage. If it's full or forbidden, they last until the page reloads.

const unstored = new Map<string, string>();

export function recall(name: string): string | undefined {
  try {
    return unstored.get(name) ?? localStorage.getItem(name) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores a value, or deletes it if it is undefined. */
export function remember(name: string, value: string | undefined) {
  unstored.delete(name);
  try {
    if (value === undefined) localStorage.removeItem(name);
    else localStorage.setItem(name, value);
  } catch {
    if (value !== undefined) unstored.set(name, value);
  }
}

export function rememberedNames(): string[] {
  try {
    return [...new Set([...Object.keys(localStorage), ...unstored.keys()])];
  } catch {
    return [...unstored.keys()];
  }
}

/** Whether a reload would lose a value whose name begins with the prefix. */
export const hasUnstored = (prefix: string) => [...unstored.keys()].some((name) => name.startsWith(prefix));

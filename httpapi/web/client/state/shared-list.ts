import { signal } from "@preact/signals";
import { recall, remember, rememberedNames } from "../wire/memory";

interface Entry<T> {
  /** Not a time, because the clock can be set back. */
  position: number;
  item: T;
}

/**
 * A list in localStorage that all tabs show and change. Each item has its own key, so that no tab overwrites what
 * another has added.
 */
export class SharedList<T> {
  /** For rendering. A tab that was frozen may be behind, so decide with `get` and `read`. */
  readonly items = signal<readonly T[]>([]);
  readonly #prefix: string;

  constructor(name: string) {
    this.#prefix = `draft:${name}:`; // the clients of all releases delete these keys at logout
    this.#publish();
    addEventListener("storage", ({ key }) => (key ?? this.#prefix).startsWith(this.#prefix) && this.#publish());
    addEventListener("pageshow", () => this.#publish());
  }

  get = (id: string) => parsed<Entry<T>>(this.#prefix + id)?.item;
  read = () => this.#entries().map(({ item }) => item);

  add(id: string, item: T) {
    this.#write(id, { position: (this.#entries().at(-1)?.position ?? 0) + 1, item });
  }

  /** Does nothing if the item was removed. */
  update(id: string, change: Partial<T>) {
    const entry = parsed<Entry<T>>(this.#prefix + id);
    this.#write(id, entry && { ...entry, item: { ...entry.item, ...change } });
  }

  remove(id: string) {
    this.#write(id, undefined);
  }

  /** Takes over the items that an earlier release has stored as one array. */
  migrate(oldKey: string, convert: (item: T) => [id: string, item: T]) {
    const items = parsed<T[]>(oldKey) ?? [];
    remember(oldKey, undefined);
    for (const [id, item] of items.map(convert)) if (!this.get(id)) this.add(id, item);
  }

  #entries(): Entry<T>[] {
    return rememberedNames()
      .filter((key) => key.startsWith(this.#prefix))
      .sort()
      .flatMap((key) => parsed<Entry<T>>(key) ?? [])
      .sort((a, b) => a.position - b.position);
  }

  #write(id: string, entry: Entry<T> | undefined) {
    remember(this.#prefix + id, JSON.stringify(entry));
    this.#publish();
  }

  #publish() {
    this.items.value = this.read();
  }
}

function parsed<T>(key: string): T | undefined {
  try {
    return JSON.parse(recall(key) ?? "") ?? undefined;
  } catch {
    return undefined;
  }
}

import { batch, computed, signal, untracked } from "@preact/signals";
import type { Cancel, Clock } from "../sdk/clock";
import type { Failure } from "../sdk/failure";
import type { Texts } from "../text";

// Everything that the client loads and keeps is a Loadable: a value that loads when it is read, stays up to date while
// the page shows it, and retries after temporary failures. A Resource has one Loadable for each key.

/** The X in "Couldn't load X". */
export type Subject = keyof Texts["loading"]["failed"];

export interface Source<T> {
  subject: Subject;
  load(key: string): Promise<T>;
  /** While this returns false, nothing is requested. Call `Loader.resume` when it has become true. */
  enabled?(): boolean;
  /** For values that no event keeps up to date: after this time, in ms, they load again when they are shown again. */
  maxAge?: number;
  /** With more keys than this, the oldest ones that the page doesn't show are dropped. */
  maxKeys?: number;
  /**
   * Makes the values part of the offline copy, under this word. Keys must be IDs of communities or users, with spaces
   * between them. A restored value can be weeks old, so nothing may act on it by itself.
   */
  storeAs?: string;
}

/** Whether the server has answered that something doesn't exist or that the user can't see it. */
export const isRefusal = ({ status }: Failure) => status === 403 || status === 404;

/** The delay before a retry doubles from the first to the longest, in ms. */
const firstRetry = 1000;
const longestRetry = 30_000;
/** While an answer is pending, at most this many changes are kept to be applied to it. */
const maxPendingChanges = 1000;

/** What all loadables share: the clock, and the life of the connection and the login. */
export class Loader {
  /** The loadables that the page shows and that have failed, except for refusals. */
  readonly failed = signal<readonly Loadable<unknown>[]>([]);
  readonly loadables = new Set<Loadable<unknown>>();
  readonly clock: Clock;
  /** Nothing loads before the first resync of a login, because that would load it a second time. */
  isActive = false;
  /** What belongs to the offline copy, by `storeAs`. */
  readonly storable = new Map<string, Loadable<unknown> | Resource<unknown>>();
  onStorableChange?: () => void;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Call it when events may have been lost. What the page shows loads again now, and the rest when it is read. */
  resync() {
    this.isActive = false; // `enabled` of one loadable may ask whether another one is current
    for (const loadable of this.loadables) loadable.invalidate();
    this.isActive = true;
    this.resume();
  }

  /** Loads what the page shows and what is out of date or waits for a retry. */
  resume() {
    for (const loadable of this.loadables) loadable.resume();
  }

  /** The values for the offline copy that are up to date, by `storeAs` and key. */
  storableValues(): Map<string, unknown> {
    const values = new Map<string, unknown>();
    const add = (key: string, loadable: Loadable<unknown>) => loadable.isCurrent && values.set(key, loadable.peek());
    for (const [name, source] of this.storable)
      if (source instanceof Loadable) add(name, source);
      else for (const [key, loadable] of source.all()) add(`${name} ${key}`, loadable);
    return values;
  }

  /** Takes what `storableValues` has returned in an earlier page. */
  restore(values: ReadonlyMap<string, unknown>) {
    for (const [key, value] of values) {
      const [name = "", ...ids] = key.split(" ");
      const source = this.storable.get(name);
      (source instanceof Resource ? source.at(ids.join(" ")) : source)?.restore(value);
    }
  }

  /** Call it when the login has ended. It drops all values, and the answers that are still pending. */
  clear() {
    this.isActive = false;
    batch(() => {
      for (const loadable of this.loadables) loadable.clear();
    });
  }
}

export class Loadable<T> {
  /** Whether a component or an effect depends on the value now. */
  isWatched = false;

  readonly #state = signal<{ value?: T; failure?: Failure }>(
    {},
    { watched: () => this.#setWatched(true), unwatched: () => this.#setWatched(false) },
  );
  #isStale = true;
  #storedAt = 0;
  /** The only request whose answer counts. */
  #request: Promise<void> | undefined;
  /** The changes since the request. Its answer may be older than they are, so they are applied to it again. */
  #changes: ((before: T | undefined) => T | undefined)[] = [];
  #failures = 0;
  #cancelTimer: Cancel | undefined;

  readonly #loader: Loader;
  readonly #source: Source<T>;
  readonly #key: string;
  readonly #onStore: (() => void) | undefined;

  constructor(loader: Loader, source: Source<T>, key = "", onStore?: () => void) {
    this.#loader = loader;
    this.#source = source;
    this.#key = key;
    this.#onStore = onStore;
    loader.loadables.add(this as Loadable<unknown>);
    if (source.storeAs && !loader.storable.has(source.storeAs))
      loader.storable.set(source.storeAs, this as Loadable<unknown>);
  }

  get subject(): Subject {
    return this.#source.subject;
  }

  /** Undefined until it is loaded, and after a refusal. After other failures it is the last known value. */
  get value(): T | undefined {
    const { maxAge = Number.POSITIVE_INFINITY } = this.#source;
    if (!this.isWatched && !this.#request && this.#loader.clock.now() - this.#storedAt >= maxAge) this.#isStale = true;
    this.#loadIfStale();
    return this.#state.value.value;
  }

  /** Why the last request has failed. Without a value and without a failure, it is loading. */
  get failure(): Failure | undefined {
    return this.#state.value.failure;
  }

  /** Whether the value is up to date. It subscribes no one. */
  get isCurrent(): boolean {
    return !this.#isStale && !this.#request && !this.#state.peek().failure;
  }

  /** Returns the value without loading it and without subscribing the caller. */
  peek(): T | undefined {
    return this.#state.peek().value;
  }

  /**
   * Keeps the value loaded whether the page shows it or not, and calls the handler with each new one. Returns a
   * function that ends this.
   */
  follow(handler?: (value: T) => void): () => void {
    return computed(() => this.value).subscribe((value) => value !== undefined && handler?.(value));
  }

  /** Loads the value unless it is up to date, and waits for that. It never rejects: see `failure`. */
  async settled(): Promise<T | undefined> {
    this.#loadIfStale();
    while (this.#request) await this.#request;
    return this.peek();
  }

  /** Loads the value again, and waits for that. */
  reload(): Promise<T | undefined> {
    this.invalidate();
    return this.settled();
  }

  /** For a user who asks for it: shows that the value is loading again. */
  retry() {
    this.#store(this.peek());
    this.invalidate();
  }

  /** Call it when the value has changed on the server. It loads now if the page shows it, or else when it is read. */
  invalidate() {
    this.#isStale = true;
    this.#request = undefined;
    this.resume();
  }

  resume() {
    if (this.#cancelTimer) this.#isStale = true;
    if (this.isWatched) this.#loadIfStale();
  }

  /** Applies an event to the value, if there is one. The function can run again, so it must be idempotent. */
  change(next: (before: T) => T) {
    this.#apply((before) => (before === undefined ? undefined : next(before)));
  }

  /** Stores a whole value from an event or from the reply to another request. */
  set(value: T) {
    this.merge(() => value);
  }

  /** Like `set`, but a value that is up to date stays. */
  offer(value: T) {
    if (!this.isCurrent) this.set(value);
  }

  /** Like `set`, for a value that depends on the one before. */
  merge(next: (before: T | undefined) => T) {
    this.#markCurrent();
    this.#store(this.peek());
    this.#apply(next);
  }

  /** Stores an answer. Changes that have arrived while it was pending still apply. */
  fill(answer: T) {
    const value = this.#changes.reduce<T | undefined>((before, change) => change(before), answer);
    this.#changes = [];
    this.#request = undefined;
    this.#markCurrent();
    this.#store(value);
  }

  /** Shows a value of the offline copy, unless the server has answered. It still loads as if there were none. */
  restore(stored: T) {
    const { value, failure } = this.#state.peek();
    if (value === undefined && !failure) this.#store(stored);
  }

  /** Drops the value and the pending answer. */
  clear() {
    this.#cancelRetry();
    this.#changes = [];
    this.#request = undefined;
    this.#isStale = true;
    this.#store(undefined);
  }

  /** Call it when no one will read the value again. */
  dispose() {
    this.#loader.loadables.delete(this as Loadable<unknown>);
  }

  #apply(change: (before: T | undefined) => T | undefined) {
    if (this.#request || !this.#isEnabled()) this.#changes = [...this.#changes.slice(1 - maxPendingChanges), change];
    const { value, failure } = this.#state.peek();
    this.#store(change(value), failure);
  }

  #markCurrent() {
    this.#cancelRetry();
    this.#isStale = false;
    this.#failures = 0;
    this.#storedAt = this.#loader.clock.now();
  }

  #isEnabled() {
    return this.#loader.isActive && (this.#source.enabled?.() ?? true);
  }

  #loadIfStale() {
    if (!this.#isStale || !this.#isEnabled()) return;
    this.#cancelRetry();
    this.#isStale = false;
    this.#changes = [];
    const request: Promise<void> = untracked(() => this.#source.load(this.#key)).then(
      (answer) => void (this.#request === request && this.fill(answer)),
      (failure: Failure) => void (this.#request === request && this.#fail(failure)),
    );
    this.#request = request;
  }

  #fail(failure: Failure) {
    this.#request = undefined;
    if (!this.isWatched) this.#isStale = true;
    else if (failure.temporary) {
      // The delay is random, so that the clients of an overloaded server don't all come back at the same moment.
      const delay = Math.min(longestRetry, firstRetry * 2 ** this.#failures++) * (1 - Math.random() / 2);
      this.#cancelTimer = this.#loader.clock.after(Math.max(delay, failure.retryAfterMs), () => this.resume());
    }
    this.#store(isRefusal(failure) ? undefined : this.peek(), failure);
  }

  #cancelRetry() {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  #setWatched(isWatched: boolean) {
    this.isWatched = isWatched;
    if (isWatched) this.#loadIfStale();
    else if (this.#state.peek().failure) {
      this.#cancelRetry();
      this.#isStale = true;
    }
    this.#report();
  }

  #store(value: T | undefined, failure?: Failure) {
    const before = this.#state.peek();
    if (value === before.value && failure === before.failure) return;
    batch(() => {
      this.#state.value = { value, failure };
      this.#report();
      this.#onStore?.();
    });
    if (this.#source.storeAs) this.#loader.onStorableChange?.();
  }

  #report() {
    const { failure } = this.#state.peek();
    const self = this as Loadable<unknown>;
    const failed = this.#loader.failed.peek();
    const hasFailed = this.isWatched && !!failure && !isRefusal(failure);
    if (hasFailed === failed.includes(self)) return;
    this.#loader.failed.value = hasFailed ? [...failed, self] : failed.filter((other) => other !== self);
  }
}

export class Resource<T> {
  readonly #byKey = new Map<string, Loadable<T>>();
  /** Changes with every value. */
  readonly #revision = signal(0);
  readonly #loader: Loader;
  readonly #source: Source<T>;

  constructor(loader: Loader, source: Source<T>) {
    this.#loader = loader;
    this.#source = source;
    if (source.storeAs) loader.storable.set(source.storeAs, this as Resource<unknown>);
  }

  at(key: string): Loadable<T> {
    let loadable = this.#byKey.get(key);
    if (!loadable) {
      this.#dropOldest();
      loadable = new Loadable(this.#loader, this.#source, key, this.#nextRevision);
      this.#byKey.set(key, loadable);
    }
    return loadable;
  }

  /** Like `at`, but only for keys that were used before. Events about other keys need no memory. */
  find(key: string): Loadable<T> | undefined {
    return this.#byKey.get(key);
  }

  /** All keys that were used. It loads nothing, and subscribes the caller to all values, even those of future keys. */
  all(): ReadonlyMap<string, Loadable<T>> {
    this.#revision.value;
    return this.#byKey;
  }

  #nextRevision = () => {
    this.#revision.value = this.#revision.peek() + 1;
  };

  /** Drops a tenth of the keys at once, so that not every new key walks past those that the page shows. */
  #dropOldest() {
    const { maxKeys } = this.#source;
    if (!maxKeys || this.#byKey.size < maxKeys) return;
    for (const [key, loadable] of this.#byKey) {
      if (this.#byKey.size <= maxKeys * 0.9) return;
      if (loadable.isWatched) continue;
      loadable.dispose();
      this.#byKey.delete(key);
    }
  }
}

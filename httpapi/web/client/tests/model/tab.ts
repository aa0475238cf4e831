import { readFileSync } from "node:fs";
import { Script } from "node:vm";
import { fakeStorage } from "../fake-storage";
import type { Device } from "./device";
import type { boot, Client } from "./page";

// A context for each tab would take most of the time, and gigabytes. So the page gets its globals as parameters.
const builtIns = new Script("Object.getOwnPropertyNames(globalThis)").runInNewContext({}) as string[];
const onlyInNode = Object.getOwnPropertyNames(globalThis).filter((name) => !builtIns.includes(name));
const source = `${readFileSync(new URL("page.js", import.meta.url), "utf8")}; return page`;
let loadPage: ((globals: object) => { boot: typeof boot }) | undefined;

/** Runs the client with globals of its own, which lead to a simulated device. */
export class Tab {
  client!: Client;
  /** Whether the client has left or reloaded its page. */
  hasNavigated = false;
  readonly #device: Device;
  readonly #listeners: [type: string, listener: (event: object) => void][] = [];
  readonly #timers: (() => void)[] = [];
  /** The tasks that wait while the tab is frozen. */
  #frozen?: Set<() => void>;

  constructor(device: Device) {
    this.#device = device;
  }

  async open() {
    this.#device.tabs.add(this);
    const globals = this.#globals();
    const names = new Set([...Object.keys(globals), ...onlyInNode]);
    loadPage ??= new Function(
      "globalThis",
      `"use strict"; var { ${[...names]} } = globalThis; ${source}`,
    ) as NonNullable<typeof loadPage>;
    this.client = await loadPage(globals).boot();
    return this;
  }

  /** Without a last event, as a phone does it. */
  close() {
    this.#device.tabs.delete(this);
    for (const cancel of this.#timers) cancel();
  }

  freeze() {
    this.#frozen ??= new Set();
  }

  thaw() {
    const tasks = this.#frozen;
    if (!tasks) return;
    this.#frozen = undefined;
    for (const task of tasks) this.#run(task);
    this.emit("visibilitychange");
  }

  /** A frozen tab misses it. */
  emit(type: string, event = {}) {
    for (const [wanted, listener] of this.#listeners)
      if (wanted === type && !this.#frozen) this.#run(() => listener(event));
  }

  #run(task: () => void) {
    if (this.#frozen) this.#frozen.add(task);
    else if (this.#device.tabs.has(this)) task();
  }

  #globals() {
    const device = this.#device;
    const now = () => device.realTime() + device.skew;
    const addEventListener = (type: string, listener: () => void) => this.#listeners.push([type, listener]);
    const timer =
      (start: Device["clock"]["after"]) =>
      (run: (...all: unknown[]) => void, ms = 0, ...all: unknown[]) => {
        let isCleared = false;
        const task = () => isCleared || run(...all);
        const cancel = start(Math.max(1, Math.ceil(ms)), () => this.#run(task));
        return this.#timers.push(() => {
          isCleared = true;
          cancel();
        });
      };
    const clear = (id: number) => this.#timers[id - 1]?.();
    const navigate = () => {
      this.hasNavigated = true;
      this.close();
    };
    const announce = (key: string) => {
      for (const tab of device.tabs) if (tab !== this) device.clock.after(1, () => tab.emit("storage", { key }));
    };
    return {
      ...{ URL, URLSearchParams, AbortController, FormData, TextEncoder, crypto, queueMicrotask, addEventListener },
      ...{ setTimeout: timer(device.clock.after), clearTimeout: clear },
      ...{ setInterval: timer(device.clock.every), clearInterval: clear },
      Date: class extends Date {
        static override now = now;
        constructor(time = now()) {
          super(time);
        }
      },
      Math: Object.create(Math, { random: { value: device.random } }),
      fetch: (path: string, options: RequestInit) => this.#fetch(path, options),
      WebSocket: this.#webSocketClass(),
      localStorage: fakeStorage(device.storage, announce),
      sessionStorage: fakeStorage(new Map()),
      location: Object.assign(new URL("http://rookery.test/"), { reload: navigate, assign: navigate }),
      history: { replaceState() {} },
      navigator: { languages: ["en-US"] },
      document: { images: [], hasFocus: () => true, addEventListener, documentElement: { dataset: {} } },
      matchMedia: () => ({ matches: false, addEventListener }),
      StorageEvent: Object,
      dispatchEvent() {},
    };
  }

  #fetch(path: string, { body, headers, signal }: RequestInit) {
    const device = this.#device;
    const { cookie, server } = device;
    const serve = (): { cookie?: number } | undefined => {
      if (path === "/api/auth/refresh") return server.refresh(cookie, JSON.parse(`${body ?? "{}"}`).retryKey);
      if (path !== "/api/auth/logout") return {};
      if (!server.accepts(new Headers(headers).get("Authorization")?.split(" ")[1])) return undefined;
      server.end = "logout";
      return {};
    };
    return new Promise((resolve, reject) => {
      const respond = (status: number, text: string) =>
        this.#run(() =>
          resolve({
            status,
            ok: status === 200,
            headers: new Headers(),
            text: async () => text,
            json: async () => JSON.parse(text),
          }),
        );
      if (device.condition === "portal") return respond(device.random() < 0.5 ? 200 : 401, "<html>");
      signal?.addEventListener("abort", reject);
      const link = device.connect(() => this.#run(reject));
      device.transmit(link, "request", () => {
        const answer = serve();
        device.transmit(link, "answer", () => {
          if (signal?.aborted || !device.tabs.has(this)) return;
          device.cookie = answer?.cookie ?? device.cookie;
          respond(answer ? 200 : 401, JSON.stringify(answer ?? { errorCode: "REFRESH_TOKEN_INVALID" }));
        });
      });
    });
  }

  #webSocketClass() {
    const device = this.#device;
    const run = (task: () => void) => this.#run(task);
    return class {
      static OPEN = 1;
      readyState = 0;
      onopen = () => {};
      onmessage = (_: object) => {};
      onclose = (_: object) => {};
      #link = device.connect(() => this.close(1006));

      constructor() {
        this.#answer(() => {
          this.readyState = 1;
          this.onopen();
        });
      }
      #answer(task: () => void) {
        device.transmit(this.#link, "answer", () => run(() => this.readyState === 3 || task()));
      }
      send(text: string) {
        device.transmit(this.#link, "request", () => {
          const answer = device.server.answer(JSON.parse(text));
          if (typeof answer === "number") this.#answer(() => this.close(answer));
          else if (answer) this.#answer(() => this.onmessage({ data: JSON.stringify(answer) }));
        });
      }
      close(code = 1005) {
        if (this.readyState !== 3) device.clock.after(1, () => run(() => this.onclose({ code, reason: "" })));
        this.readyState = 3;
      }
    };
  }
}

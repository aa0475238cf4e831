import { FakeClock } from "../fake-clock";
import { minute, Server } from "./server";
import type { Tab } from "./tab";

/** "deaf": requests arrive, and answers don't. "portal": a captive portal answers. */
export const conditions = ["up", "slow", "down", "stalled", "deaf", "portal"] as const;
export type Condition = (typeof conditions)[number];

/** A TCP connection. */
export interface Link {
  isBroken: boolean;
  onBroken(): void;
  queues: Record<"request" | "answer", { at: number; deliver(): void }[]>;
}

declare const setImmediate: (run: (value: unknown) => void) => void;
export const promisesSettled = () => new Promise(setImmediate);

/** A browser's profile, its clocks, and its network to the server. */
export class Device {
  /** Drives the timers, so it stands still during sleep. */
  readonly clock = new FakeClock();
  /** How wrong the device's date is, in ms. */
  skew = 0;
  #slept = Date.UTC(2030, 0);
  readonly realTime = () => this.clock.now() + this.#slept;

  readonly server = new Server(this.realTime);
  cookie = this.server.logIn().cookie;
  readonly storage = new Map<string, string>();
  readonly tabs = new Set<Tab>();
  condition: Condition = "up";
  readonly #links = new Set<Link>();
  #seed = 1;

  random = () => {
    this.#seed = (this.#seed * 48271) % 0x7fffffff;
    return this.#seed / 0x7fffffff;
  };

  async pass(ms: number) {
    const end = this.clock.now() + ms;
    await promisesSettled();
    while (this.clock.now() < end) {
      this.clock.advance(Math.min(end, ...[...this.clock.timers].map(({ at }) => at)) - this.clock.now());
      await promisesSettled();
    }
  }

  /** No one notices that the connections are dead. */
  sleep(ms: number) {
    for (const link of this.#links) link.isBroken = true;
    this.#links.clear();
    this.#slept += ms;
  }

  setCondition(condition: Condition) {
    this.condition = condition;
    for (const link of this.#links) this.#deliver(link);
  }

  connect(onBroken: () => void): Link {
    const link = { isBroken: false, onBroken, queues: { request: [], answer: [] } };
    this.#links.add(link);
    return link;
  }

  transmit(link: Link, direction: keyof Link["queues"], deliver: () => void) {
    const latency = Math.ceil(this.random() * (this.condition === "slow" ? 3000 : 60));
    link.queues[direction].push({ at: this.clock.now() + latency, deliver });
    this.clock.after(latency, () => this.#deliver(link));
  }

  /** What a stall has held back arrives afterwards, even if its sender has given up. */
  #deliver(link: Link) {
    if (link.isBroken) return;
    const now = this.clock.now();
    const { request, answer } = link.queues;
    const hasTimedOut = [...request, ...answer].some(({ at }) => now - at > minute);
    if (hasTimedOut || this.condition === "down" || this.condition === "portal") {
      link.isBroken = true;
      this.#links.delete(link);
      return link.onBroken();
    }
    if (this.condition === "stalled") return;
    for (const queue of this.condition === "deaf" ? [request] : [request, answer])
      while (queue[0] && queue[0].at <= now) queue.shift()?.deliver();
  }
}

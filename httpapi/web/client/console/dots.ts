import type { ConsoleNode } from "../sdk/types";

/** Dots of the same kind and size, as a path whose round line ends are the dots. */
export interface Dots {
  kind: "channel" | "call" | "other";
  size: number;
  path: string;
}

/** More would be too small to see. */
const most = 260;

const golden = Math.PI * (3 - Math.sqrt(5));

const actorsOf = ({ figures: { actors } }: ConsoleNode) =>
  Object.entries(actors).reduce((sum, [kind, count]) => (kind === "voiceroom" ? sum : sum + count), 0);

/** How many actors each dot stands for, so that no node has too many dots. */
export const scaleOf = (nodes: ConsoleNode[]) => Math.max(1, Math.ceil(Math.max(0, ...nodes.map(actorsOf)) / most));

/**
 * The actors of a node as dots in a circle, like the seeds of a sunflower: busy channels in the middle, then quiet ones,
 * with calls among them, and all other actors at the edge.
 */
export function dotsOf(node: ConsoleNode, radius: number, scale: number): Dots[] {
  const dots = (count: number) => Math.ceil(count / scale);
  const channels = dots(node.figures.actors.channel ?? 0);
  const calls = Math.min(dots(node.figures.calls), channels);
  const others = dots(actorsOf(node)) - channels;
  const count = channels + others;
  const step = Math.min(radius / 7.5, (radius * 0.88) / Math.sqrt(count + 1));
  const middle = step * Math.sqrt(0.5); // the busiest channel is there
  const groups = new Map<string, Dots>();
  const add = (kind: Dots["kind"], size: number, i: number) => {
    const [away, angle] = [step * Math.sqrt(i + 0.5), i * golden];
    const key = `${kind}${size}`;
    const group = groups.get(key) ?? { kind, size: size * step * 0.32, path: "" };
    group.path += `M${(away * Math.cos(angle) - middle).toFixed(1)} ${(away * Math.sin(angle)).toFixed(1)}h0`;
    groups.set(key, group);
  };
  const every = calls > 0 ? Math.max(1, Math.floor(channels / calls)) : 0;
  for (let i = 0; i < count; i++) {
    const isCall = every > 0 && i < channels && i % every === every - 1 && i / every < calls;
    if (i >= channels) add("other", 1, i);
    else if (isCall) add("call", 2.4, i);
    else add("channel", sizeOf(node.rates[i * scale] ?? 0), i);
  }
  return [...groups.values()];
}

/** Few sizes, so that there are few paths. */
const sizeOf = (rate: number) => (rate >= 20 ? 4.4 : rate >= 8 ? 3.7 : rate >= 3 ? 3 : rate > 0 ? 2.4 : 1.5);

import { signal } from "@preact/signals";
import type { ConnectionQuality, Room } from "livekit-client";

export type Grade = "good" | "fair" | "poor";

/** The user's connection to the media server, once it has been measured. */
export const health = signal<{ grade: Grade; pingMs: number }>();

const intervalMs = 2000;
const fairFromMs = 150;
const poorFromMs = 300;

/** The worse of the ping and the media server's rating, which mostly reflects packet loss. */
export function gradeOf(rating: `${ConnectionQuality}`, pingMs: number): Grade {
  if (rating === "poor" || rating === "lost" || pingMs >= poorFromMs) return "poor";
  return rating === "good" || pingMs >= fairFromMs ? "fair" : "good";
}

/** The round-trip time of the media's path, or of the signaling in browsers that don't report it. */
async function pingOf({ engine }: Room) {
  const report = await engine.pcManager?.publisher.getStats();
  const transport = [...(report?.values() ?? [])].find(({ type }) => type === "transport");
  const seconds: number | undefined = report?.get(transport?.selectedCandidatePairId)?.currentRoundTripTime;
  return seconds === undefined ? engine.client.rtt || undefined : Math.max(1, Math.round(1000 * seconds));
}

/** Keeps `health` up to date. Returns a function that ends this. */
export function measureHealth(room: Room) {
  let hasEnded = false;
  const measure = async () => {
    const pingMs = await pingOf(room).catch(() => undefined); // the connection is being replaced
    if (hasEnded) return;
    health.value = pingMs ? { pingMs, grade: gradeOf(room.localParticipant.connectionQuality, pingMs) } : undefined;
  };
  void measure();
  const timer = setInterval(() => document.hidden || measure(), intervalMs);
  return () => {
    hasEnded = true;
    clearInterval(timer);
    health.value = undefined;
  };
}

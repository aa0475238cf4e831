// The script of a simulated tab: the client's real state and connection, started as main.tsx does.

import { loadTexts } from "../../text";

export async function boot() {
  await loadTexts();
  const client = {
    ...(await import("../../wire/access")),
    ...(await import("../../wire/connection")),
    ...(await import("../../state/me")),
    ...(await import("../../state/draft")),
    ...(await import("../../state/outbox")),
  };
  client.keepConnectionAlive();
  void client.start();
  return client;
}

export type Client = Awaited<ReturnType<typeof boot>>;

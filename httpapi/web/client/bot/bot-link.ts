/** What a link to a bot asks for. The link has Discord's parameters, so that the links which bots make work too. */
export interface BotLink {
  /** Its id here or in the Discord API. */
  botId: string;
  /** Discord's bits as a decimal number. */
  permissions?: string;
}

export const linkToBot = (botId: string) => `${location.origin}/settings/bots?client_id=${botId}`;

/** Reads a link with any address, or only the id of a bot. */
export function parseBotLink(link: string): BotLink | undefined {
  const query = new URLSearchParams(link.trim().split("?")[1]);
  const botId = query.get("client_id") ?? link.trim();
  const permissions = /^\d{1,19}$/.exec(query.get("permissions") ?? "")?.[0];
  return /^(\d{17,19}|[\da-f-]{36})$/i.test(botId) ? { botId, permissions } : undefined;
}

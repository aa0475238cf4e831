export const urlFormats = ["DISCORD", "SLACK", "GITHUB", "MATTERMOST", "BOT"] as const;
export type UrlFormat = (typeof urlFormats)[number];

/** The URL at which a webhook takes a format. `url` is the server's, which may be only a path. */
export function webhookUrl(url: string, format: UrlFormat, origin: string, discordId?: string): string {
  const token = url.slice(url.lastIndexOf("/") + 1);
  // Libraries accept only this host, which the launcher redirects.
  if (format === "BOT") return discordId ? `https://discord.com/api/webhooks/${discordId}/${token}` : "";
  const targets = { DISCORD: "", SLACK: `${token}/slack`, GITHUB: `${token}/github`, MATTERMOST: `/hooks/${token}` };
  return new URL(targets[format], new URL(url, origin)).href;
}

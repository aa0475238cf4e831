export const urlFormats = ["DISCORD", "SLACK", "GITHUB", "MATTERMOST"] as const;
export type UrlFormat = (typeof urlFormats)[number];

/** The URL at which a webhook takes a format. `url` is the server's, which may be only a path. */
export function webhookUrl(url: string, format: UrlFormat, origin: string): string {
  const token = url.slice(url.lastIndexOf("/") + 1);
  const targets = { DISCORD: "", SLACK: `${token}/slack`, GITHUB: `${token}/github`, MATTERMOST: `/hooks/${token}` };
  return new URL(targets[format], new URL(url, origin)).href;
}

import type { Import } from "../sdk/types";

export type Platform = Import["source"];

/** The other chat servers. Their names are the same in all languages. */
export const platformNames: Record<Platform, string> = {
  slack: "Slack",
  mattermost: "Mattermost",
  discord: "Discord",
  semaphore: "Semaphore",
};

/** What an import is called: its file or, without one, the old database. */
export const titleOf = ({ fileName, name }: Import) => fileName || name;

/** The commands that export the data of a chat server. */
export const commands: Partial<Record<Platform, string>> = {
  mattermost: "mmctl export create --include-archived-channels --include-profile-pictures",
  discord:
    "DiscordChatExporter.Cli exportguild --guild ID --token BOT_TOKEN --format Json --media --reuse-media --markdown false --include-threads all --utc --output export/",
};

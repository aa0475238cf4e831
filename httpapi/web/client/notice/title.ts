import { text } from "../text";

/** Says what the author did. A newer server may send types that have no text here. */
export function notificationTitle(type: string, author: string): string {
  const titles: Partial<Record<string, (name: string) => string>> = text.notice.titles;
  return (titles[type] ?? text.notice.titles.CHANNEL_MESSAGE)(author);
}

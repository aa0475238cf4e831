import { isGroupDM } from "../state/group";
import { text } from "../text";

/** Says what the author did. A newer server may send types that have no text here. */
export function notificationTitle(type: string, author: string, groupId?: string | null): string {
  if (type === "DIRECT_MESSAGE" && isGroupDM(groupId)) return text.notice.groupMessage(author);
  const titles: Partial<Record<string, (name: string) => string>> = text.notice.titles;
  return (titles[type] ?? text.notice.titles.CHANNEL_MESSAGE)(author);
}

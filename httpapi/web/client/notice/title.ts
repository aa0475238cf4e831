import { isGroupDM } from "../state/group";
import { text } from "../text";

/** Says what the author did. A newer server may send types that have no text here. */
export function notificationTitle(notice: { type: string; isReply?: boolean }, author: string, groupId?: string) {
  const { type, isReply } = notice;
  if (isReply) return text.notice.repliedToYou(author);
  if (type === "DIRECT_MESSAGE" && isGroupDM(groupId)) return text.notice.groupMessage(author);
  const titles: Partial<Record<string, (name: string) => string>> = text.notice.titles;
  return (titles[type] ?? text.notice.titles.CHANNEL_MESSAGE)(author);
}

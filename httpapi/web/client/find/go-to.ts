import { narrow, panel } from "../state/panel";
import { go, pathOf } from "../state/route";
import { results, type SearchResult, scope, shown } from "./query";

/** The path of a search result. For a reply, it is the path of the first message of the thread. */
export function pathOfResult({ id, parentMessageId, channelId, directMessageGroupId }: SearchResult): string {
  const messageId = parentMessageId ?? id;
  const communityId = scope.peek()?.communityId;
  return channelId && communityId
    ? pathOf.channel(communityId, channelId, messageId)
    : pathOf.group(directMessageGroupId ?? "", messageId);
}

/** Opens the conversation of a search result and scrolls to it. */
export function showResult(result: SearchResult) {
  shown.value = result.id;
  go(pathOfResult(result));
  if (result.parentMessageId) panel.value = { show: "thread", parentId: result.parentMessageId };
  else if (narrow.peek()) panel.value = undefined;
}

/** Shows the search result before (-1) or after (1) the one that is shown. */
export function showNextResult(by: 1 | -1) {
  const all = results.peek() ?? [];
  const next = all[all.findIndex(({ id }) => id === shown.peek()) + by];
  if (next) showResult(next);
}

import { narrow, panel } from "../state/panel";
import { go, pathOf } from "../state/route";
import { results, type SearchResult, scope, shown } from "./query";

export function pathOfResult({ id: messageId, channelId, directMessageGroupId }: SearchResult): string {
  const communityId = scope.peek()?.communityId;
  return channelId && communityId
    ? pathOf.channel(communityId, channelId, messageId)
    : pathOf.group(directMessageGroupId ?? "", messageId);
}

/** Opens the conversation of a search result and scrolls to it. */
export function showResult(result: SearchResult) {
  shown.value = result.id;
  go(pathOfResult(result));
  if (narrow.peek()) panel.value = undefined;
}

/** Shows the search result before (-1) or after (1) the one that is shown. */
export function showNextResult(by: 1 | -1) {
  const all = results.peek() ?? [];
  const next = all[all.findIndex(({ id }) => id === shown.peek()) + by];
  if (next) showResult(next);
}

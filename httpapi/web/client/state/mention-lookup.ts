import { signal } from "@preact/signals";
import { offline } from "../sdk/failure";
import type { SpanInput } from "../sdk/types";
import { on, read } from "../wire/connection";
import { channelOf, channelsIn } from "./channel";
import type { Conversation } from "./conversation";
import { type DraftSpan, isTyped, plainSpan } from "./draft-span";
import { customEmoji, customEmojiIn } from "./emoji";
import { resource } from "./loader";
import { roleSummaries } from "./member-role";
import { mentionGroups } from "./mention-group";
import { keepMembers } from "./nickname";
import type { Loadable } from "./resource";
import { mentionablesWith } from "./suggestion";
import { mayHaveEmoji, withEmoji } from "./typed-emoji";
import { type TypedName, typedNames, withMentions } from "./typed-mention";
import type { User } from "./user";

// Names that the user has typed or pasted, instead of choosing them from the list, are looked up on the server.

/** The most members that one search returns. */
const pageSize = 100;

const lookups: Record<string, (place: string, name: string) => Promise<User[]>> = {
  group: async (id) => (await read("dm.get", { id })).members.map(({ user }) => user),
  search: async (communityId, query) =>
    keepMembers(communityId, await read("member.search", { communityId, query, limit: pageSize })),
  async username(communityId, name) {
    const user = await read("user.byName", { name });
    await read("member.get", { communityId, userId: user.id }); // refused unless the user is a member
    return [user];
  },
};

const results = resource<readonly User[]>({
  subject: "members",
  maxAge: 10_000,
  maxKeys: 200,
  async load(key) {
    const [lookup, place, name] = JSON.parse(key) as [string, string, string];
    return (await lookups[lookup]?.(place, name)) ?? [];
  },
});

const lookUp = (lookup: string, place: string, name = "") => results.at(JSON.stringify([lookup, place, name]));

function invalidateResults({ communityId }: { communityId: string }) {
  for (const [key, result] of results.all()) if (key.includes(communityId)) result.invalidate();
}
on("memberAddedToCommunity", invalidateResults);
on("nicknameChanged", invalidateResults);

/** The lookups for some names. If a first word is in too many names, narrower lookups follow. */
function lookupsFor(where: Conversation, names: readonly TypedName[]): Loadable<readonly User[]>[] {
  const communityId = channelOf(where.id)?.communityId;
  return names.flatMap(({ firstWord, twoWords }) => {
    if (where.kind === "group") return lookUp("group", where.id);
    if (!communityId) return [];
    const broad = lookUp("search", communityId, firstWord.toLowerCase());
    if (broad.value?.length !== pageSize) return broad;
    return [broad, lookUp("search", communityId, twoWords.toLowerCase()), lookUp("username", communityId, firstWord)];
  });
}

/** A draft with the mentions and emoji that are known now. A component that calls this is rendered again when more are known. */
export function previewMentions(where: Conversation, draft: readonly DraftSpan[], names: readonly TypedName[]) {
  const users = new Set(lookupsFor(where, names).flatMap(({ value }) => value ?? []));
  const spans = withMentions(draft, mayHaveNames(draft) ? mentionablesWith(where, [...users]) : []);
  const communityId = channelOf(where.id)?.communityId;
  return communityId && mayHaveEmoji(spans) ? withEmoji(spans, (typed) => customEmoji(typed, communityId)?.id) : spans;
}

const mayHaveNames = (draft: readonly DraftSpan[]) =>
  draft.some((span) => isTyped(span) && /[@#＠＃]\S/.test(span.text ?? ""));

/** The spans to send for a draft. It fails if a name can't be looked up now, because the person would not be notified. */
export async function resolveMentions(where: Conversation, draft: readonly DraftSpan[]): Promise<SpanInput[]> {
  const names = typedNames(draft);
  const communityId = channelOf(where.id)?.communityId;
  if (communityId && names.length > 0)
    await Promise.all([loaded(mentionGroups(communityId)), loaded(roleSummaries(communityId))]);
  if (communityId && mayHaveNames(draft)) await loaded(channelsIn(communityId));
  if (communityId && mayHaveEmoji(draft)) await customEmojiIn(communityId).settled(); // if it fails, they stay text
  for (const name of names) {
    // One after the other, because of the rate limit. The first result says whether there are more lookups.
    for (let i = 0; ; i++) {
      const lookup = lookupsFor(where, [name])[i];
      if (!lookup) break;
      await loaded(lookup);
    }
  }
  const spans = previewMentions(where, draft, names).map(withPlainSign);
  return spans.length > 0 ? spans : [plainSpan("")]; // the server wants a span even if there are only files
}

/** The server and other clients expect "@" or "#" at the start of a mention. */
const withPlainSign = (span: SpanInput): SpanInput =>
  span.type?.endsWith("MENTION") && span.text
    ? { ...span, text: span.text.replace(/^[＠＃]/, (sign) => sign.normalize("NFKC")) }
    : span;

async function loaded<T>(source: Loadable<T>) {
  source.value; // loads it again if it is too old
  if ((await source.settled()) !== undefined) return;
  const failure = source.failure ?? offline();
  if (failure.temporary) throw failure;
}

/** The members whom the user's last message has mentioned in vain, because they can't read its channel. */
export const outsiders = signal<readonly string[]>([]);

export async function findOutsiders({ kind, id }: Conversation, spans: readonly SpanInput[]) {
  const userIds = [...new Set(spans.flatMap(({ userId }) => userId ?? []))].join();
  if (kind !== "channel" || !userIds) return;
  const found = await read("permission.outsiders", { id, userIds }).catch(() => undefined); // it's only a hint
  if (found?.userIds.length) outsiders.value = found.userIds;
}

import type { Attachment } from "../sdk/types";
import { channelOf } from "../state/channel";
import { channelsNear, distinctName, namesakesOf } from "../state/channel-name";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { route } from "../state/route";
import { nameOf } from "../state/user";
import { findAuthors } from "./author";
import { type Conditions, combine } from "./combine";
import { type FilterName, findNamed, periodOf, type TypedSearch } from "./typed-filters";

/** A filter for messages with files: any files, or those of one type. */
export type Files = "any" | Attachment["fileType"];

/** A typed filter that prevents the search. */
export interface RefusedFilter {
  filter: FilterName;
  value: string;
  /** "unknown": its value means nothing, or several things. */
  reason: "unknown" | "notCombinable" | "notExcludable";
}

export const filesCondition = (files: Files): Conditions => ({
  hasAttachment: "true",
  fileType: files === "any" ? undefined : files,
});

const namesOfFiles: [Files, ...string[]][] = [
  ["any", "file", "attachment", "datei"],
  ["IMAGE", "image", "picture", "bild"],
  ["VIDEO", "video"],
  ["AUDIO", "audio", "sound"],
  ["DOCUMENT", "document", "dokument"],
];

/** How many users are compared with the name after `from:`. */
const maxAuthors = 20;

type Resolve = (value: string, communityId?: string) => Conditions | undefined | Promise<Conditions | undefined>;

async function idOfUser(name: string, communityId?: string) {
  if (/^(me|mir|mich)$/i.test(name)) return me.peek()?.id;
  const users = await findAuthors(name, communityId, maxAuthors);
  return findNamed(name, users, (user) => [user.username, nameIn(communityId, user), nameOf(user)])?.id;
}

const resolvers: Record<FilterName, Resolve> = {
  async from(name, communityId) {
    const authorIds = await idOfUser(name, communityId);
    return authorIds ? { authorIds } : undefined;
  },
  async mentions(name, communityId) {
    const mentions = await idOfUser(name, communityId);
    return mentions ? { mentions } : undefined;
  },
  pinned: (value) =>
    /^(true|yes|ja)$/i.test(value)
      ? { pinned: "true" }
      : /^(false|no|nein)$/i.test(value)
        ? { pinned: "false" }
        : undefined,
  during(date) {
    const period = periodOf(date);
    return period && { after: new Date(period.start.getTime() - 1).toISOString(), before: period.end.toISOString() };
  },
  in(name, communityId) {
    const open = route.peek();
    const openId = (open.at === "community" && open.channelId) || "";
    const channel = findNamed(name, channelsNear(communityId, openId), (one) => [one.name, distinctName(one)]);
    if (!channel) return undefined;
    const isMeant = channel.categoryId === channelOf(openId)?.categoryId || name.length > channel.name.length;
    return isMeant || namesakesOf(channel).every(({ type }) => type === "VOICE")
      ? { channelIds: channel.id }
      : undefined;
  },
  has(name) {
    if (/^links?$/i.test(name)) return { hasLink: "true" };
    const [files] = findNamed(name, namesOfFiles, ([, ...names]) => names) ?? [];
    return files && filesCondition(files);
  },
  before(date) {
    const period = periodOf(date);
    return period && { before: period.start.toISOString() };
  },
  after(date) {
    const period = periodOf(date);
    return period && { after: new Date(period.end.getTime() - 1).toISOString() }; // the server excludes the bound
  },
};

/** The opposite of one filter, if the server can search for it. */
function negate({ hasLink, hasAttachment, fileType, pinned }: Conditions): Conditions | undefined {
  if (hasLink) return { hasLink: "false" };
  if (pinned) return { pinned: pinned === "true" ? "false" : "true" };
  return hasAttachment && !fileType ? { hasAttachment: "false" } : undefined;
}

/** Adds typed filters to the conditions, or finds the first one that it can't. */
export async function resolveFilters(
  conditions: Conditions,
  values: TypedSearch["values"],
  communityId?: string,
): Promise<Conditions | RefusedFilter> {
  for (const [filter, value, isNegated] of values) {
    const resolved = await resolvers[filter](value, communityId);
    if (!resolved) return { filter, value, reason: "unknown" };
    const added = isNegated ? negate(resolved) : resolved;
    if (!added) return { filter, value, reason: "notExcludable" };
    const combined = combine(conditions, added);
    if (!combined) return { filter, value, reason: "notCombinable" };
    conditions = combined;
  }
  return conditions;
}

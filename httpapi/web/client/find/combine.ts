import { maxSearchIds } from "../sdk/limits";
import type { SearchMessages } from "../sdk/types";

function either(list: string, id: string) {
  const ids = new Set([...list.split(","), id]);
  return ids.size > maxSearchIds ? undefined : [...ids].join();
}

const same = (a: string, b: string) => (a === b ? a : undefined);

/** What two filters of a kind mean together; undefined if the server can't search for that. */
const combiners = {
  authorIds: either,
  channelIds: either,
  after: (a: string, b: string) => (a > b ? a : b),
  before: (a: string, b: string) => (a < b ? a : b),
  mentions: same,
  hasLink: same,
  pinned: same,
  hasAttachment: same,
  fileType: same,
};

/** The filters of a search as the server takes them. */
export type Conditions = Partial<Pick<SearchMessages, keyof typeof combiners>>;

/** Adds a filter to the others. Returns undefined rather than dropping one, or if their dates leave no time. */
export function combine(conditions: Conditions, added: Conditions): Conditions | undefined {
  const all = { ...conditions };
  for (const name of Object.keys(added) as (keyof Conditions)[]) {
    const [old, next] = [conditions[name], added[name]];
    if (!next) continue;
    const value = old ? combiners[name](old, next) : next;
    if (!value) return undefined;
    Object.assign(all, { [name]: value });
  }
  return all.after && all.before && Date.parse(all.before) - Date.parse(all.after) <= 1 ? undefined : all;
}

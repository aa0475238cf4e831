import { followedIn } from "../notice/followed";
import type { Channel, Community } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communities } from "../state/community";
import { relations, relationTo } from "../state/friend";
import { groups, nameOfGroup, othersIn, writeTo } from "../state/group";
import { fold, type Match, match } from "../state/match";
import { me } from "../state/me";
import { unseenRepliesTo } from "../state/notification";
import { isShown, lacks } from "../state/permission";
import { go, pathOf } from "../state/route";
import { type Action, actions } from "../state/shortcut";
import { strangerIn, strangers } from "../state/stranger";
import { peekUnread } from "../state/unread";
import { nameOf, type User } from "../state/user";
import { text } from "../text";
import { recent } from "./recent";

/** An entry of the quick switcher: a channel, community, conversation, person or action. */
export interface Candidate {
  key: string;
  name: string;
  /** Distinguishes entries with the same name: the community of a channel, or the username of a person. */
  detail?: string;
  target:
    | { kind: "channel"; channel: Channel }
    | { kind: "community"; community: Community }
    | { kind: "group" }
    | { kind: "thread" }
    | { kind: "person"; user: User }
    | { kind: "action"; action: Action };
  /** Opens the entry, or runs the action. */
  run: () => unknown;
}

/** An entry that fits to the typed text. */
export interface Hit extends Candidate {
  /** The part of the name that fits to the typed text. */
  mark?: Match;
}

export type Section = "goTo" | "people" | "actions";

/** How many entries each section shows. */
const maxHits: Record<Section, number> = { goTo: 7, people: 5, actions: 6 };

/** If the text begins with one of these signs, only this section is shown. */
export const signs: Record<string, Section> = {
  "#": "goTo",
  "＃": "goTo",
  "@": "people",
  "＠": "people",
  ">": "actions",
  "＞": "actions",
};

const channelsAndCommunities = (): Candidate[] =>
  (communities.value ?? []).flatMap((community) => [
    ...(channelsIn(community.id).value ?? []).filter(isShown).map(
      (channel): Candidate => ({
        key: channel.id,
        name: distinctName(channel),
        detail: community.name,
        target: { kind: "channel", channel },
        run: () => go(pathOf.channel(community.id, channel.id)),
      }),
    ),
    {
      key: community.id,
      name: community.name,
      target: { kind: "community", community },
      run: () => go(pathOf.community(community.id)),
    },
  ]);

const threadsIn = ({ target, name }: Candidate): Candidate[] =>
  target.kind === "channel"
    ? followedIn(target.channel.id).map(({ id, channelId, title }) => ({
        key: id,
        name: title || text.chat.thread,
        detail: `#${name}`,
        target: { kind: "thread" },
        run: () => go(pathOf.thread(target.channel.communityId, channelId, id)),
      }))
    : [];

/** The user's direct messages, and people whom the server has found. */
const conversationsAndPeople = (found: User[]): Candidate[] => {
  const conversations = (groups.value ?? []).map((group): Candidate => {
    const [other] = othersIn(group);
    const user = !group.isGroup && group.members.find(({ userId }) => userId === other)?.user;
    return {
      key: group.id,
      name: nameOfGroup(group.id),
      detail: group.isGroup ? text.people.groupDM : user ? user.username : undefined,
      target: user ? { kind: "person", user } : { kind: "group" },
      run: () => go(pathOf.group(group.id)),
    };
  });
  const alreadyListed = new Set(conversations.map(({ target }) => (target.kind === "person" ? target.user.id : "")));
  const others = found.filter(({ id }) => id !== me.value?.id && !alreadyListed.has(id));
  return [
    ...conversations,
    ...others.map(
      (user): Candidate => ({
        key: user.id,
        name: nameOf(user),
        detail: user.username,
        target: { kind: "person", user },
        run: () => writeTo([user.id]),
      }),
    ),
  ];
};

const actionCandidates = (settings: Action[]): Candidate[] =>
  [...actions, ...settings]
    .filter(({ name }) => name() !== text.find.jump)
    .map((action, index) => ({
      key: `do ${index}`,
      name: action.name(),
      detail: action.detail,
      target: { kind: "action", action },
      run: action.run,
    }));

/** Finds the entries that fit to a text, the best first. `found` are people that the server has found by the text. */
export function hitsFor(typed: string, found: User[], settings: Action[]): Record<Section, Hit[]> {
  const onlySection = signs[typed[0] ?? ""];
  const wanted = fold(onlySection ? typed.slice(1) : typed).trim();
  const recentOrder = new Map(recent().map((id, i) => [id, i]));
  const pick = (section: Section, all: () => Candidate[]) =>
    onlySection && onlySection !== section
      ? []
      : bestHits(all(), wanted, recentOrder, onlySection ? 20 : maxHits[section], !!onlySection);
  return {
    goTo: pick("goTo", () => channelsAndCommunities().flatMap((one) => [one, ...threadsIn(one)])),
    people: pick("people", () => conversationsAndPeople(found)),
    actions: wanted || onlySection ? pick("actions", () => actionCandidates(settings)) : [],
  };
}

/** Whether an entry is a person with whom the user has no conversation yet. */
export const isNewContact = ({ key, target }: Candidate) => target.kind === "person" && target.user.id === key;

/**
 * Finds the channels, conversations and people to which the user can send a message. "#" and "@" choose one kind. Forums
 * are left out, because a post needs a title and tags. A stranger is listed only for their whole username.
 */
export function destinationsFor(typed: string, found: User[]): Hit[] {
  const wanted = fold(typed.replace(/^[#@＃＠]/, "")).trim();
  const recentOrder = new Map(recent().map((id, i) => [id, i + 1])); // from 1, so that the open one is listed too
  const best = (all: Candidate[]) => bestHits(all, wanted, recentOrder, 20, true);
  const isWritable = ({ target }: Candidate) =>
    target.kind === "channel" && !target.channel.forum && !lacks("CREATE_MESSAGE", target.channel);
  const channels = /^[@＠]/.test(typed) ? [] : channelsAndCommunities().filter(isWritable);
  const friends = [...(relations.value?.values() ?? [])]
    .filter(({ relation }) => relation === "friends")
    .map(({ user }) => user);
  const isMeant = (user: User) => fold(user.username) === wanted;
  const contacts = [...friends, ...found.filter((user) => isMeant(user) && relationTo(user.id) !== "friends")];
  const isKnown = ({ key, target }: Candidate) =>
    target.kind !== "person" || isMeant(target.user) || (!!strangers.value && !strangerIn(key));
  const people = /^[#＃]/.test(typed) ? [] : conversationsAndPeople(contacts).filter(isKnown);
  // New contacts arrive later. They come last, so that they don't change what Enter chooses.
  return [channels, people.filter((one) => !isNewContact(one)), people.filter(isNewContact)].flatMap(best);
}

/**
 * Sorts the candidates by a score. Those that were open lately get a bonus, so that two letters lead to frequent
 * places.
 */
function bestHits(
  all: Candidate[],
  wanted: string,
  recentOrder: Map<string, number>,
  limit: number,
  includeAll: boolean,
): Hit[] {
  const scored: { hit: Hit; score: number }[] = [];
  for (const candidate of all) {
    const recentPlace = recentOrder.get(candidate.key);
    const recentBonus = recentPlace === undefined ? 0 : 30 - recentPlace / 2;
    const { messages, mentions } = peekUnread(candidate.key);
    if (!wanted) {
      if (recentPlace === 0) continue; // it is open now
      const score = recentBonus + (mentions || unseenRepliesTo(candidate.key) ? 60 : 0) + (messages ? 5 : 0);
      if (score > 0 || includeAll) scored.push({ hit: candidate, score });
      continue;
    }
    const inName = match(candidate.name, wanted);
    const { target } = candidate;
    const [other, weight] = target.kind === "action" ? [target.action.alias, 0.8] : [candidate.detail, 1 / 3];
    const score = inName ? inName.score : weight * ((other && match(other, wanted)?.score) || 0);
    if (score > 0) scored.push({ hit: { ...candidate, mark: inName }, score: score + recentBonus });
  }
  return scored
    .sort((a, b) => b.score - a.score)
    .slice(0, limit)
    .map(({ hit }) => hit);
}

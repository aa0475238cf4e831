import type { Category, CategoryOverrides, Channel, ChannelOverrides } from "../sdk/types";
import { channelMemberPages } from "../state/channel-member";
import { may } from "../state/permission";
import { read } from "../wire/connection";
import { type AccessDraft, withViewer } from "./audience-draft";
import { emptyOverride, isDenied, type Override } from "./override-draft";

/** The stored permissions of a channel or category. */
export interface Access extends AccessDraft, Pick<ChannelOverrides, "preset" | "revision"> {
  isSynced: boolean;
}

export const accessOf = (answer: ChannelOverrides | CategoryOverrides): Access => ({
  preset: answer.preset,
  revision: answer.revision,
  overrides: answer.overwrites as Override[],
  isPrivate: "isPrivate" in answer && answer.isPrivate,
  isSynced: "permissionsSynced" in answer && answer.permissionsSynced,
  unlisted: [],
});

type Subject = Channel | Pick<Category, "id" | "communityId">;

export const loadAccess = async (of: Subject) =>
  accessOf(
    await ("type" in of
      ? read("override.get", { id: of.id })
      : read("override.getOfCategory", { communityId: of.communityId, id: of.id })),
  );

/** The permissions that a new channel takes over. They include the members of a private one, if those fit on a page. */
export async function loadAccessToCopy(of: Subject): Promise<Access> {
  const access = await loadAccess(of);
  if (!access.isPrivate || !may("READ_MEMBER", of)) return access;
  const { rows, next } = await channelMemberPages(of.id)();
  const ofMembers = access.overrides.filter(({ userId }) => userId);
  const overrides = (next ? [] : rows)
    .filter(({ userId }) => !isDenied(ofMembers, "READ_CHANNEL", userId, []))
    .reduce((all, { userId }) => withViewer(all, emptyOverride("MEMBER", userId), "allow"), access.overrides);
  return { ...access, overrides };
}

import { signal } from "@preact/signals";
import type { Invite } from "../sdk/types";
import { command, read } from "../wire/connection";
import { resource } from "./loader";
import { me } from "./me";
import { pageOf, readPages } from "./pages";
import { mayInCommunity, mayOnServer } from "./permission";

/** Reads a page of the server's invites, or of those into one community. */
export async function readServerInvites(continuationToken?: string, communityId?: string) {
  const invites = await read("invite.list", { communityId, continuationToken });
  return pageOf(invites, 1000, (last) => `${last.createdAt},${last.id}`);
}

const lists = resource<readonly Invite[]>({
  subject: "invites",
  maxAge: 0,
  load: async (communityId) =>
    mayOnServer("READ_INSTANCE_INVITE")
      ? (await readPages((from) => readServerInvites(from, communityId))).rows
      : read("communityInvite.list", { communityId }),
});

/** The invites into a community, newest first. */
export const invitesFor = (communityId: string) => lists.at(communityId);

/** For how many people and days an invite is valid; undefined: without a limit. */
export interface InviteTerms {
  uses?: number;
  days?: number;
}

/** The ID of the invite that this page has created last. */
export const lastCreatedInvite = signal("");

const dayMs = 86_400_000;

/** Returns an invite of the user that is as good as a new one with these terms, or creates a new one. */
export async function findOrCreateInvite(communityId: string, terms: InviteTerms): Promise<Invite> {
  const invites = invitesFor(communityId);
  await invites.reload();
  // Without a current list it creates a new invite: the user may be allowed to create invites, but not to see them.
  const known = invites.isCurrent ? invites.peek() : [];
  // The list may have invites of others. Whether an invite lets people create an account depends on who has made it.
  const own = known?.filter(({ createdById }) => createdById === me.peek()?.id);
  const same = own?.find((invite) => isValid(invite) && fits(invite, communityId, terms));
  if (same) return same;
  const limits = {
    maxUses: terms.uses,
    validUntil: terms.days ? new Date(Date.now() + terms.days * dayMs).toISOString() : undefined,
  };
  const made = await (mayInCommunity("CREATE_INVITE", communityId)
    ? command("communityInvite.create", { communityId, ...limits })
    : command("invite.create", { communityIds: [communityId], ...limits }));
  invites.change((all) => [made, ...all.filter(({ id }) => id !== made.id)]);
  lastCreatedInvite.value = made.id;
  return made;
}

/**
 * Whether an invite leads only into this community, is unused if it is for few people, and has most of its days left.
 */
function fits(invite: Invite, communityId: string, { uses, days }: InviteTerms): boolean {
  const [only, ...others] = invite.defaultCommunities;
  if (only?.communityId !== communityId || others.length > 0) return false;
  if ((invite.maxUses ?? undefined) !== uses || (uses && invite.uses > 0)) return false;
  if (!invite.validUntil || !days) return !invite.validUntil && !days;
  const daysLeft = (Date.parse(invite.validUntil) - Date.now()) / dayMs;
  return daysLeft <= days && daysLeft > days * 0.8;
}

export async function deleteInvite({ code }: Invite, communityId: string) {
  await (mayOnServer("DELETE_INSTANCE_INVITE")
    ? command("invite.delete", { code })
    : command("communityInvite.delete", { communityId, code }));
  invitesFor(communityId).change((all) => all.filter((invite) => invite.code !== code));
}

/** Whether people can still use the invite. */
export const isValid = (invite: Invite) =>
  !invite.disabled &&
  (!invite.validUntil || Date.parse(invite.validUntil) > Date.now()) &&
  (invite.maxUses === null || invite.uses < invite.maxUses);

/** The URL by which people use the invite. */
export const linkOf = ({ code }: Invite) => `${location.origin}/join/${encodeURIComponent(code)}`;

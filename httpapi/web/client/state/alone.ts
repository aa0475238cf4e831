import { type Signal, signal } from "@preact/signals";
import { on, read } from "../wire/connection";

const aloneByCommunity = new Map<string, Signal<boolean>>();

/** Whether the user is the only member of a community. False until that is known. */
export function isAloneIn(communityId: string): boolean {
  let alone = aloneByCommunity.get(communityId);
  if (!alone) {
    alone = signal(false);
    aloneByCommunity.set(communityId, alone);
    void load(communityId);
  }
  return alone.value;
}

async function load(communityId: string) {
  const members = await read("member.list", { communityId, limit: 2 }).catch(() => []); // no permission
  const alone = aloneByCommunity.get(communityId);
  if (alone) alone.value = members.length === 1;
}

// Every new member is assigned a role.
on("roleAssigned", ({ communityId }) => {
  if (aloneByCommunity.get(communityId)?.peek()) void load(communityId);
});

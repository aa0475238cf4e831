import { type Signal, signal } from "@preact/signals";
import type { Call } from "../state/call";
import { channelsOf } from "../state/channel";
import { me } from "../state/me";
import { keepUsers, nameOf } from "../state/user";
import { list } from "../text/format";
import { read } from "../wire/connection";

const groupNames = new Map<string, Signal<string>>();

/** The name of the voice channel or direct message group of a call. */
export function placeName({ where, community }: Pick<Call, "where" | "community">): string {
  if (!community) return groupName(where.id);
  return channelsOf(community)?.find(({ id }) => id === where.id)?.name ?? "";
}

/** The name of a direct message group. It is empty until it is loaded. */
function groupName(id: string): string {
  let name = groupNames.get(id);
  if (!name) {
    name = signal("");
    groupNames.set(id, name);
    void loadName(id, name);
  }
  return name.value;
}

async function loadName(id: string, name: Signal<string>) {
  const group = await read("dm.get", { id }).catch(() => undefined); // no longer a member
  if (!group) return;
  const others = group.members.map(({ user }) => user).filter((user) => user.id !== me.peek()?.id);
  keepUsers(others);
  name.value = group.name || list(others.map(nameOf));
}

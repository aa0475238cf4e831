import type { Call } from "../state/call";
import { channelsIn } from "../state/channel";
import { nameOfGroup, titleOf } from "../state/group";
import { resource } from "../state/loader";
import { keepUsers } from "../state/user";
import { read } from "../wire/connection";

const groupNames = resource({
  subject: "directMessages",
  async load(id) {
    const group = await read("dm.get", { id });
    keepUsers(group.members.map(({ user }) => user));
    return titleOf(group);
  },
});

/** The name of the voice channel or direct message group of a call. */
export function placeName({ where, community }: Pick<Call, "where" | "community">): string {
  if (!community) return nameOfGroup(where.id) || (groupNames.at(where.id).value ?? "");
  return channelsIn(community).value?.find(({ id }) => id === where.id)?.name ?? "";
}

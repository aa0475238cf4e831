import type { Call } from "../state/call";
import { channelsIn } from "../state/channel";
import { resource } from "../state/loader";
import { me } from "../state/me";
import { keepUsers, nameOf } from "../state/user";
import { list } from "../text/format";
import { read } from "../wire/connection";

const groupNames = resource({
  subject: "directMessages",
  async load(id) {
    const group = await read("dm.get", { id });
    const others = group.members.map(({ user }) => user).filter((user) => user.id !== me.peek()?.id);
    keepUsers(others);
    return group.name || list(others.map(nameOf));
  },
});

/** The name of the voice channel or direct message group of a call. */
export function placeName({ where, community }: Pick<Call, "where" | "community">): string {
  if (!community) return groupNames.at(where.id).value ?? "";
  return channelsIn(community).value?.find(({ id }) => id === where.id)?.name ?? "";
}

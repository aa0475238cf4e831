import { Archive, Lock, Megaphone } from "lucide";
import { Icon } from "../parts/icon";
import { channelOf } from "../state/channel";
import { roleName, roleSummaries } from "../state/member-role";
import { type ChannelRef, permissionsOf } from "../state/permission";
import { text } from "../text";
import { list } from "../text/format";
import * as css from "./dock.module.css";

const maxNamedRoles = 4;

/** Says why the user can't send messages in a channel, and who can. It replaces the text box. */
export function ReadOnlyNote({ channel }: { channel: ChannelRef }) {
  const { archivedAt, preset } = channelOf(channel.id) ?? {};
  const ids = permissionsOf(channel)?.postingRoleIds ?? [];
  const posters = (roleSummaries(channel.communityId).value ?? []).filter(({ id }) => ids.includes(id)).map(roleName);
  const named = posters.slice(0, maxNamedRoles);
  if (posters.length > named.length) named.push(text.people.moreNames(posters.length - named.length));
  const isReadOnly = preset === "READ_ONLY" || preset === "ANNOUNCEMENT";
  const reason = isReadOnly ? text.override.isReadOnly : text.trouble.noPermissionToWrite;
  return (
    <p class={css.note} role="status">
      <Icon of={archivedAt ? Archive : preset === "ANNOUNCEMENT" ? Megaphone : Lock} />
      {archivedAt ? text.override.isArchived : `${reason} ${named.length ? text.override.whoPosts(list(named)) : ""}`}
    </p>
  );
}

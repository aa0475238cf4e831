import { X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { paged } from "../parts/use-pages";
import type { Channel } from "../sdk/types";
import { PersonPicker, PersonRow } from "../settings/person";
import { channelMemberPages, channelMembers } from "../state/channel-member";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { may } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";

/** The listed members of a private channel, for users who add or remove them but can't manage its permissions. */
export function ChannelPeople({ channel }: { channel: Channel }) {
  const { id: channelId, communityId } = channel;
  const members = channelMembers(channelId);
  const { rows: people, more } = paged(members, channelMemberPages(channelId));
  const reload = () => members.reload();
  const add = (userId: string) => command("channelmember.add", { channelId, userId }).then(reload, toastFailure);
  const remove = (userId: string) => command("channelmember.remove", { channelId, userId }).then(reload, toastFailure);
  const memberIds = new Set(people?.map(({ userId }) => userId));
  return (
    <section class={css.form}>
      <h3>
        <b>{text.channel.channelPeople}</b>
      </h3>
      {may("CREATE_MEMBER", channel) && (
        <PersonPicker label={text.channel.letIn} communityId={communityId} without={memberIds} onPick={add} />
      )}
      <LoadError of={members} />
      <Rows>
        {people?.map(({ userId, user }) => (
          <PersonRow key={userId} userId={userId}>
            {may("DELETE_MEMBER", channel) && userId !== me.value?.id && (
              <IconButton icon={X} label={text.channel.showOut(nameHere(user))} onClick={() => remove(userId)} />
            )}
          </PersonRow>
        ))}
      </Rows>
      {more && <Button onClick={more}>{text.member.showMore}</Button>}
    </section>
  );
}

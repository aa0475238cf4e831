import { X } from "lucide";
import { useEffect } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { channelMembers, loadChannelMembers, maxChannelMembers } from "../state/channel-member";
import { me } from "../state/me";
import { may } from "../state/permission";
import { nameOf } from "../state/user";
import { number } from "../text/format";
import { manage } from "../text/managing";
import { command } from "../wire/connection";
import type { Channel } from "../wire/types";
import * as css from "./page.module.css";
import { PersonPicker, PersonRow } from "./person";

/** The members of a private channel. Users with the permission can add and remove people. */
export function ChannelPeople({ channel }: { channel: Channel }) {
  const { id: channelId, communityId } = channel;
  const people = channelMembers(channelId);
  const load = () => loadChannelMembers(channelId);
  useEffect(() => void load().catch(toastFailure), [channelId]);
  const add = (userId: string) => command("channelmember.add", { channelId, userId }).then(load).catch(toastFailure);
  const remove = (userId: string) =>
    command("channelmember.remove", { channelId, userId }).then(load).catch(toastFailure);
  const memberIds = new Set(people?.map(({ userId }) => userId));
  return (
    <section class={css.form}>
      <h3>
        <b>{manage.channelPeople}</b>
      </h3>
      {may("CREATE_MEMBER", communityId) && (
        <PersonPicker label={manage.letIn} communityId={communityId} without={memberIds} onPick={add} />
      )}
      <Rows>
        {people?.map(({ userId, user }) => (
          <PersonRow key={userId} userId={userId}>
            {may("DELETE_MEMBER", communityId) && userId !== me.value?.id && (
              <IconButton icon={X} label={manage.showOut(nameOf(user))} onClick={() => remove(userId)} />
            )}
          </PersonRow>
        ))}
      </Rows>
      {people && people.length >= maxChannelMembers && (
        <p class={css.note}>{manage.firstOnly(number(maxChannelMembers))}</p>
      )}
    </section>
  );
}

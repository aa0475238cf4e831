import { Users } from "lucide";
import { Nest } from "../parts/bird";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { blocked } from "../state/block";
import { peopleWithRelation, relations } from "../state/friend";
import { presenceOf } from "../state/presence";
import { text } from "../text";
import { AddFriend } from "./add-friend";
import { BlockedRow, FriendRow, ReceivedRow, SentRow } from "./friend-row";
import * as css from "./friends.module.css";
import { PeopleSection } from "./people";

/** The page with friends, friend requests and blocked people. */
export function Friends() {
  const friends = peopleWithRelation("friends");
  const received = peopleWithRelation("received") ?? [];
  const sent = peopleWithRelation("sent") ?? [];
  return (
    <>
      <header class={css.head}>
        <Icon of={Users} />
        <h1>{text.people.friends}</h1>
      </header>
      <div class={css.page}>
        <div class={css.inside}>
          <AddFriend />
          <LoadError of={relations} />
          <PeopleSection title={text.people.wantToBeFriends} ids={received} row={ReceivedRow} waiting />
          <PeopleSection title={text.people.asked} ids={sent} row={SentRow} />
          <PeopleSection title={text.people.hereNow} ids={friends?.filter((id) => presenceOf(id))} row={FriendRow} />
          <PeopleSection
            title={text.people.notHere}
            ids={friends?.filter((id) => presenceOf(id) === false)}
            row={FriendRow}
          />
          {friends?.length === 0 && received.length + sent.length === 0 && <NoFriends />}
          <PeopleSection title={text.people.blocked} ids={[...(blocked.value ?? [])]} row={BlockedRow} />
        </div>
      </div>
    </>
  );
}

const NoFriends = () => (
  <div class={css.empty}>
    <Nest />
    <h2>{text.people.noFriends}</h2>
    <p>{text.people.noFriendsText}</p>
  </div>
);

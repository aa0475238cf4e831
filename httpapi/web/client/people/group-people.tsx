import { LogOut, Pencil, UserPlus } from "lucide";
import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { useLoadEffect } from "../parts/use-load";
import type { DirectGroup } from "../sdk/types";
import { groupOf, leaveGroup, nameOfGroup, othersIn } from "../state/group";
import { loadUser, nameOf, userOf } from "../state/user";
import { text } from "../text";
import * as css from "./group-people.module.css";
import { AddPeople } from "./new-message";
import { SidePanel } from "./panel";
import { Person } from "./person";

/** The panel with the people in direct messages: the profile of a single person, or the list of members. */
export function GroupPeople({ groupId }: { groupId: string }) {
  const directGroup = groupOf(groupId);
  if (!directGroup) return null;
  const [other] = othersIn(directGroup);
  return (
    <SidePanel label={text.people.people}>
      {directGroup.isGroup || !other ? <MemberList group={directGroup} /> : <PersonProfile userId={other} />}
    </SidePanel>
  );
}

/** The profile of the other person in a conversation of two. */
function PersonProfile({ userId }: { userId: string }) {
  useLoadEffect("profiles", userId, () => loadUser(userId));
  const profile = userOf(userId);
  return (
    profile && (
      <div class={css.one}>
        <Avatar user={profile} size="card" presence />
        <h2 dir="auto">{nameOf(profile)}</h2>
        <p dir="auto">@{profile.username}</p>
        {profile.status && <p dir="auto">{profile.status}</p>}
        {profile.bio && (
          <p class={css.bio} dir="auto">
            {profile.bio}
          </p>
        )}
      </div>
    )
  );
}

/** The members of a group, and buttons that change the group. */
function MemberList({ group }: { group: DirectGroup }) {
  const [open, setOpen] = useState<"add" | "leave">();
  const close = () => setOpen(undefined);
  return (
    <div class={css.several}>
      <h3>
        {text.people.people}
        <span>{group.members.length}</span>
      </h3>
      <ul>
        {group.members.map(({ userId, user }) => (
          <li key={userId}>
            <Person user={userOf(userId) ?? user} />
          </li>
        ))}
      </ul>
      <footer>
        {group.isGroup && (
          <Button
            icon={Pencil}
            wide
            onClick={() =>
              openDialogOnDemand(async () => (await import("./group-edit")).GroupEdit, { groupId: group.id })
            }
          >
            {text.people.editGroup}
          </Button>
        )}
        {!group.otherUserDeleted && (
          <Button icon={UserPlus} wide onClick={() => setOpen("add")}>
            {text.people.addPeople}
          </Button>
        )}
        <Button kind="quiet" icon={LogOut} wide onClick={() => setOpen("leave")}>
          {text.people.leaveGroup}
        </Button>
      </footer>
      {open === "add" && <AddPeople groupId={group.id} onClose={close} />}
      {open === "leave" && <LeaveDialog groupId={group.id} onClose={close} />}
    </div>
  );
}

/** Asks the user before he leaves a group. */
const LeaveDialog = ({ groupId, onClose }: { groupId: string; onClose: () => void }) => (
  <Dialog title={text.community.leaveTitle(nameOfGroup(groupId))} onClose={onClose}>
    <p>{text.people.leaveGroupNote}</p>
    <DialogActions>
      <Button onClick={onClose}>{text.common.cancel}</Button>
      <Button kind="danger" onClick={() => leaveGroup(groupId).catch(toastFailure)}>
        {text.people.leaveNow}
      </Button>
    </DialogActions>
  </Dialog>
);

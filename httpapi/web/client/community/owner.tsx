import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import type { Community } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { PersonPicker, PersonRow } from "../settings/person";
import { confirmed } from "../settings/reauthenticate";
import { actsAsOwner } from "../state/rank";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";

/** The part of a community's overview that shows its owner. */
export const OwnerSection = ({ community }: { community: Community }) => (
  <section class={page.section}>
    <h2>{text.owner.title}</h2>
    <div class={page.toolbar}>
      <p class={page.lead}>{community.ownerId ? text.owner.ownerNote : text.owner.noOwner}</p>
      {actsAsOwner(community.id) && (
        <Button onClick={() => openDialog(ChooseOwner, { community })}>
          {community.ownerId ? text.owner.transfer : text.owner.chooseOwner}
        </Button>
      )}
    </div>
    <CurrentOwner community={community} />
  </section>
);

const CurrentOwner = ({ community: { ownerId } }: { community: Community }) =>
  ownerId ? (
    <Rows>
      <PersonRow userId={ownerId} about={text.owner.title} />
    </Rows>
  ) : null;

interface Props {
  community: Community;
  onChosen?: () => void;
  onClose: () => void;
}

export function ChooseOwner({ community, onChosen, onClose }: Props) {
  const [userId, setUserId] = useState("");
  const { id, name, ownerId = "" } = community;
  if (!userId)
    return (
      <Dialog title={text.owner.chooseOwnerOf(name)} onClose={onClose}>
        <CurrentOwner community={community} />
        <PersonPicker
          label={text.owner.newOwner}
          action={text.owner.makeOwner}
          communityId={id}
          without={new Set([ownerId])}
          onPick={setUserId}
        />
      </Dialog>
    );
  const user = userOf(userId);
  return (
    <Confirm
      title={text.owner.makeOwner(nameOf(user))}
      button={text.owner.transfer}
      action={() => confirmed(() => command("community.setOwner", { id, userId })).then(onChosen)}
      onClose={onClose}
    >
      {text.owner.transferNote(`@${user?.username}`)}
    </Confirm>
  );
}

import { Copy, Trash2, UserPlus } from "lucide";
import { Button, IconButton } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { deleteInvite, invitesFor, isValid, linkOf } from "../state/invite";
import { mayInCommunity, mayInvite, mayOnServer } from "../state/permission";
import { moment } from "../text/format";
import { manage } from "../text/managing";
import type { Invite } from "../wire/types";
import { openInvite } from "./menu";
import * as css from "./page.module.css";

/** The page with the invites into a community. */
export function Invites({ communityId }: { communityId: string }) {
  const invites = invitesFor(communityId);
  const communityInvites = invites.value?.filter((i) =>
    i.defaultCommunities.some((target) => target.communityId === communityId),
  );
  return (
    <>
      <div class={css.toolbar}>
        <p class={css.lead}>{manage.invitesLead}</p>
        {mayInvite(communityId) && (
          <Button icon={UserPlus} kind="primary" onClick={() => openInvite(communityId)}>
            {manage.invite}
          </Button>
        )}
      </div>
      <LoadError of={invites} />
      {communityInvites?.length === 0 && <p class={css.none}>{manage.noInvites}</p>}
      <Rows>
        {communityInvites?.map((invite) => (
          <InviteRow key={invite.id} invite={invite} communityId={communityId} />
        ))}
      </Rows>
    </>
  );
}

function InviteRow({ invite, communityId }: { invite: Invite; communityId: string }) {
  const copy = () => copyAndConfirm(linkOf(invite));
  const valid = isValid(invite);
  const until = invite.validUntil ? manage.validUntil(moment(invite.validUntil)) : manage.validAlways;
  return (
    <Row title={invite.code} hint={`${manage.uses(invite.uses, invite.maxUses)} · ${valid ? until : manage.invalid}`}>
      {valid && <IconButton icon={Copy} label={manage.copyInvite(invite.code)} onClick={copy} />}
      {(mayOnServer("DELETE_INSTANCE_INVITE") || mayInCommunity("CREATE_INVITE", communityId)) && (
        <IconButton
          icon={Trash2}
          label={manage.deleteNamed(invite.code)}
          onClick={() => deleteInvite(invite, communityId).catch(toastFailure)}
        />
      )}
    </Row>
  );
}

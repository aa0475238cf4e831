import { Copy, Trash2 } from "lucide";
import { Button, IconButton } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { usePages } from "../parts/use-pages";
import type { Invite } from "../sdk/types";
import { PageHead } from "../settings/table";
import { communityOf } from "../state/community";
import { readServerInvites } from "../state/invite";
import { mayOnServer } from "../state/permission";
import { text } from "../text";
import { list, moment } from "../text/format";
import { command } from "../wire/connection";
import { InviteButton } from "./invite-button";

/** The page with the invites to the server. */
export function Invites() {
  const { source, rows, more } = usePages("invites", "", readServerInvites);
  return (
    <>
      <PageHead title={text.instance.invites} note={text.instance.invitesNote}>
        <InviteButton />
      </PageHead>
      <LoadError of={source} />
      {rows?.length === 0 && <p>{text.instance.noInvites}</p>}
      <Rows>
        {rows?.map((invite) => (
          <InviteRow key={invite.id} invite={invite} onDeleted={() => source.invalidate()} />
        ))}
      </Rows>
      {more && <Button onClick={more}>{text.common.more}</Button>}
    </>
  );
}

function InviteRow({ invite, onDeleted }: { invite: Invite; onDeleted: () => void }) {
  const { code, createdBy, disabled, maxUses, uses, validUntil } = invite;
  const isInvalid = disabled || (validUntil !== null && Date.parse(validUntil) < Date.now());
  const communityNames = invite.defaultCommunities
    .map(({ communityId }) => communityOf(communityId)?.name)
    .filter(Boolean);
  const details = [
    code,
    createdBy && text.instance.inviteBy(createdBy.displayName || createdBy.username),
    uses > 0 && maxUses !== null ? text.instance.usedOfLimit({ uses, count: maxUses }) : text.instance.used(uses),
    isInvalid ? text.instance.over : validUntil && text.instance.until(moment(validUntil)),
  ];
  const copy = () => copyAndConfirm(`${location.origin}/join/${code}`);
  return (
    <Row title={list(communityNames as string[]) || text.instance.title} hint={details.filter(Boolean).join(" · ")}>
      {!isInvalid && <IconButton icon={Copy} label={text.instance.copyInvite(code)} onClick={copy} />}
      {mayOnServer("DELETE_INSTANCE_INVITE") && (
        <IconButton
          icon={Trash2}
          label={text.instance.deleteInvite(code)}
          onClick={() => command("invite.delete", { code }).then(onDeleted, toastFailure)}
        />
      )}
    </Row>
  );
}

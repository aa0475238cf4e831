import { Copy, Trash2, UserPlus } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { openConfirm } from "../parts/confirm";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import type { Invite } from "../sdk/types";
import { deleteInvite, invitesFor, isValid, lastCreatedInvite, linkOf } from "../state/invite";
import { mayInCommunity, mayInvite, mayOnServer } from "../state/permission";
import { text } from "../text";
import { moment } from "../text/format";
import { command, read } from "../wire/connection";
import { openInvite } from "./invite";

/** The page with the invites into a community. */
export function Invites({ communityId }: { communityId: string }) {
  const isManager = mayInCommunity("UPDATE_COMMUNITY", communityId);
  return (
    <>
      <div class={css.toolbar}>
        <p class={css.lead}>{isManager ? text.invite.allInvitesLead : text.invite.invitesLead}</p>
        {mayInvite(communityId) && (
          <Button icon={UserPlus} kind="primary" onClick={() => openInvite(communityId)}>
            {text.invite.invite}
          </Button>
        )}
      </div>
      {isManager ? <AllInvites communityId={communityId} /> : <OwnInvites communityId={communityId} />}
    </>
  );
}

function AllInvites({ communityId }: { communityId: string }) {
  const [query, setQuery] = useState("");
  const search = useDebounced(/\/(?:join|invite)\/([^/?#\s]+)/.exec(query)?.[1] ?? query.trim(), 150);
  const key = `${communityId} ${lastCreatedInvite.value} ${search}`;
  const { rows, source, more, change } = usePages("invites", key, async (continuationToken) => {
    const page = await read("communityInvite.listAll", { communityId, search, continuationToken });
    return { rows: page.invites, next: page.continuationToken };
  });
  const revoke = async (inviteId: string) => {
    await command("communityInvite.revoke", { communityId, inviteId });
    change((invite) => (invite.id === inviteId ? undefined : invite));
  };
  const askToRevoke = async ({ id, code }: Invite) => {
    openConfirm({
      title: text.invite.deleteInviteTitle(code),
      note: text.invite.deleteInviteNote,
      button: text.common.delete,
      action: () => revoke(id),
    });
  };
  return (
    <>
      <div class={css.toolbar}>
        <TextField
          name="query"
          type="search"
          label={text.invite.findInvite}
          value={query}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
        />
      </div>
      <LoadError of={source} />
      {rows?.length === 0 && !more && <p class={css.none}>{text.invite.noInviteFound}</p>}
      <Rows>
        {rows?.map((invite) => (
          <InviteRow key={invite.id} invite={invite} onDelete={() => askToRevoke(invite)} />
        ))}
      </Rows>
      {more && (
        <p class={css.none}>
          <Button onClick={more}>{text.member.showMore}</Button>
        </p>
      )}
    </>
  );
}

function OwnInvites({ communityId }: { communityId: string }) {
  const invites = invitesFor(communityId);
  const rows = invites.value?.filter((i) => i.defaultCommunities.some((target) => target.communityId === communityId));
  const mayDelete = mayOnServer("DELETE_INSTANCE_INVITE") || mayInCommunity("CREATE_INVITE", communityId);
  return (
    <>
      <LoadError of={invites} />
      {rows?.length === 0 && <p class={css.none}>{text.invite.noInvites}</p>}
      <Rows>
        {rows?.map((invite) => (
          <InviteRow
            key={invite.id}
            invite={invite}
            onDelete={mayDelete ? () => deleteInvite(invite, communityId) : undefined}
          />
        ))}
      </Rows>
    </>
  );
}

function InviteRow({ invite, onDelete }: { invite: Invite; onDelete?: () => Promise<void> }) {
  const { code, createdBy } = invite;
  const copy = () => copyAndConfirm(linkOf(invite));
  const valid = isValid(invite);
  const isShortened = code.endsWith("…");
  const until = invite.validUntil ? text.invite.validUntil(moment(invite.validUntil)) : text.invite.validAlways;
  const facts = [
    createdBy && text.invite.inviteCreator(createdBy.username),
    invite.maxUses
      ? text.invite.usesOfLimit({ count: invite.uses, limit: invite.maxUses })
      : text.invite.uses(invite.uses),
    valid && invite.accountsPerDay && text.invite.dailyLimit(invite.accountsPerDay),
    valid ? until : text.invite.invalid,
  ];
  return (
    <Row title={code} hint={facts.filter(Boolean).join(" · ")}>
      {valid && !isShortened && <IconButton icon={Copy} label={text.invite.copyInvite(code)} onClick={copy} />}
      {onDelete && (
        <IconButton
          icon={Trash2}
          label={text.common.deleteNamed(code)}
          onClick={() => onDelete().catch(toastFailure)}
        />
      )}
    </Row>
  );
}

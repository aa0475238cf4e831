import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Tile } from "../parts/tile";
import type { Failure } from "../sdk/failure";
import type { Invite } from "../sdk/types";
import { communityOf } from "../state/community";
import { instance, me } from "../state/me";
import { go, pathOf } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { rest } from "../wire/rest";
import { Alternative, Card } from "./card";
import * as css from "./invite.module.css";

const isUsable = ({ disabled, validUntil, uses, maxUses }: Invite) =>
  !disabled && (!validUntil || Date.parse(validUntil) > Date.now()) && (maxUses === null || uses < maxUses);

interface Props {
  code: string;
  /** Renders the form below the invite. `into` is the name of the community or instance that the user joins. */
  children: (into: string, invite: Invite) => ComponentChildren;
}

/** A page that shows who invites the user into which community, or why the invite does not work. */
export function InviteCard({ code, children }: Props) {
  const [invite, setInvite] = useState<Invite>();
  const [failure, setFailure] = useState<Failure>();
  useEffect(() => {
    setInvite(undefined);
    setFailure(undefined);
    rest<Invite>("GET", `/api/invite/public/${encodeURIComponent(code)}`).then(setInvite, setFailure);
  }, [code]);
  const ownCommunity = invite?.defaultCommunities.find(({ communityId }) => me.value && communityOf(communityId));
  const destination = invite && !isUsable(invite) && ownCommunity && pathOf.community(ownCommunity.communityId);
  useEffect(() => {
    if (destination) go(destination, { replace: true });
  }, [destination]);
  if (destination || (!invite && !failure)) return null;
  if (!invite || !isUsable(invite)) return <InvalidInvite failure={failure} />;
  const { createdBy, defaultCommunities } = invite;
  const open = defaultCommunities.find(({ community }) => community && !community.invitesPaused);
  const first = open ?? defaultCommunities.find(({ community }) => community);
  const { name = instance.value?.name ?? "", description, memberCount, avatarLink } = first?.community ?? {};
  return (
    <Card hasLanguagePicker>
      <header class={css.head}>
        {avatarLink ? (
          <img class={css.picture} src={avatarLink} alt="" />
        ) : (
          <Tile community={{ id: first?.communityId ?? "", name }} size="large" />
        )}
        <p class={css.by}>
          {createdBy && <Avatar user={{ id: createdBy.id, avatarUrl: null }} size="tiny" />}
          {createdBy ? text.login.invited(nameOf(createdBy)) : text.login.invitedNobody}
        </p>
        <h1>{name}</h1>
        {description && (
          <p class={css.about} dir="auto">
            {description}
          </p>
        )}
        {memberCount !== undefined && <p class={css.members}>{text.login.members(memberCount)}</p>}
      </header>
      {first?.community?.invitesPaused ? (
        <>
          <p role="status">{text.login.invitesPaused}</p>
          <Alternative question={text.login.alreadyMember} answer={text.login.openApp} onClick={() => go("/")} />
        </>
      ) : (
        children(name, invite)
      )}
    </Card>
  );
}

/** Says why an invite does not work. Without a failure, it is no longer valid. */
export function InvalidInvite({ failure }: { failure?: Failure }) {
  const isInvalid = !failure || failure.status === 404;
  return (
    <Card>
      <header class={css.head}>
        <h1>{isInvalid ? text.login.inviteInvalid : text.login.inviteUnread}</h1>
        <p class={css.about}>{isInvalid ? text.login.inviteInvalidHint : explain(failure)}</p>
      </header>
      {me.value ? (
        <Alternative
          question={text.login.loggedInAs(nameOf(me.value))}
          answer={text.login.openApp}
          onClick={() => go("/")}
        />
      ) : (
        <Alternative question={text.login.toLogin} answer={text.login.login} onClick={() => go("/login")} />
      )}
    </Card>
  );
}

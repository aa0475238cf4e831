import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { toastFailure } from "../parts/toast";
import type { ClaimLink } from "../sdk/types";
import { withFreshLogin } from "../settings/reauthenticate";
import { mayInCommunity, mayOnServer } from "../state/permission";
import { nameOf, type User } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import * as css from "./placeholder.module.css";

interface Props {
  user: User;
  community?: string;
}

/** In the place of what one can do with somebody: he has written imported messages, but has no account yet. */
export function Placeholder({ user, community }: Props) {
  const [link, setLink] = useState<ClaimLink>();
  const byServer = mayOnServer("UPDATE_USER");
  const mayInvite = byServer || (community !== undefined && mayInCommunity("UPDATE_COMMUNITY", community));
  const make = () =>
    withFreshLogin(() =>
      byServer || community === undefined
        ? command("placeholder.link", { id: user.id })
        : command("placeholder.memberLink", { communityId: community, userId: user.id }),
    ).then(setLink, toastFailure);
  return (
    <div class={css.placeholder}>
      <p>{text.account.placeholderAbout(nameOf(user))}</p>
      {link ? (
        <CopyField
          label={text.account.claimLink(nameOf(user))}
          hint={text.account.claimUntil(moment(link.expiresAt))}
          value={new URL(link.url, location.origin).href}
        />
      ) : (
        mayInvite && <Button onClick={make}>{text.account.makeClaimLink}</Button>
      )}
    </div>
  );
}

import { Check, Copy } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Amount } from "../parts/amount";
import { Button } from "../parts/button";
import { copyText } from "../parts/clipboard";
import { Dialog } from "../parts/dialog";
import { LocalLinkWarning } from "../parts/local-link-warning";
import { openDialog } from "../parts/open";
import { Qr } from "../parts/qr";
import { LockdownBar } from "../safety/lockdown-bar";
import type { Invite } from "../sdk/types";
import { communityOf } from "../state/community";
import { findOrCreateInvite, type InviteTerms, linkOf } from "../state/invite";
import { instance } from "../state/me";
import { mayInCommunity, mayOnServer } from "../state/permission";
import { pathOf } from "../state/route";
import { text } from "../text";
import { explain } from "../text/failure";
import { moment } from "../text/format";
import * as css from "./invite.module.css";

// The options for the number of people and of days. 0: without a limit.
const uses = [1, 10, 0];
const days = [1, 7, 0];

/** Whether people can create an account with the user's invites. */
function allowsRegistration() {
  const { registrationMode, memberInvites } = instance.value ?? {};
  if (registrationMode === "CLOSED") return false;
  return registrationMode === "OPEN" || !!memberInvites || mayOnServer("CREATE_INSTANCE_INVITE");
}

/** The dialog with an invite link and its QR code. Choosing other limits gives another link. */
function InvitePeople({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const [terms, setTerms] = useState<InviteTerms>({ days: 7 });
  const [invite, setInvite] = useState<Invite>();
  const [error, setError] = useState("");
  useEffect(() => {
    let current = true;
    setError("");
    findOrCreateInvite(communityId, terms).then(
      (next) => current && setInvite(next),
      (reason) => current && setError(explain(reason)),
    );
    return () => {
      current = false;
    };
  }, [communityId, terms]);
  const changeTerms = (next: InviteTerms) => {
    setInvite(undefined);
    setTerms({ ...terms, ...next });
  };
  const link = invite ? linkOf(invite) : "";
  return (
    <Dialog title={text.invite.inviteTo(communityOf(communityId)?.name ?? "")} onClose={onClose} wide>
      <LockdownBar communityId={communityId} onLeave={onClose} />
      <div class={css.invite}>
        <figure class={css.code}>
          <div class={css.square}>{link && <Qr of={link} label={text.invite.qr} />}</div>
          <figcaption>{text.invite.scan}</figcaption>
        </figure>
        <div class={css.terms}>
          <LinkField link={link} />
          <LocalLinkWarning link={location.origin} />
          {error && <p role="alert">{error}</p>}
          <Amount
            label={text.invite.worksFor}
            options={uses}
            name={(count) => (count ? text.invite.people(count) : text.invite.noLimit)}
            value={terms.uses ?? 0}
            onChange={(value) => changeTerms({ uses: value || undefined })}
          />
          <Amount
            label={text.invite.validFor}
            options={days}
            name={(count) => (count ? text.invite.days(count) : text.invite.never)}
            value={terms.days ?? 0}
            onChange={(value) => changeTerms({ days: value || undefined })}
          />
          {!allowsRegistration() && <p class={css.note}>{text.invite.accountsOnly}</p>}
          {invite?.accountsPerDay && <p class={css.note}>{text.invite.dailyLimitNote(invite.accountsPerDay)}</p>}
          <p class={css.note}>
            {invite?.validUntil ? text.invite.validUntil(moment(invite.validUntil)) : text.invite.validAlways}
            {(mayInCommunity("CREATE_INVITE", communityId) || mayOnServer("READ_INSTANCE_INVITE")) && (
              <a href={pathOf.manage(communityId, "invites")} onClick={onClose}>
                {text.invite.allInvites}
              </a>
            )}
          </p>
        </div>
      </div>
    </Dialog>
  );
}

function LinkField({ link }: { link: string }) {
  const [copied, setCopied] = useState(false);
  useEffect(() => setCopied(false), [link]);
  const copy = async () => setCopied(await copyText(link));
  return (
    <div class={css.link}>
      <label for="invite-link">{text.invite.link}</label>
      <div>
        <input
          dir="auto"
          id="invite-link"
          readOnly
          value={link}
          placeholder={text.common.loading}
          onFocus={(event) => event.currentTarget.select()}
        />
        <Button kind="primary" icon={copied ? Check : Copy} disabled={!link} onClick={copy}>
          <span aria-live="polite">{copied ? text.common.copied : text.common.copy}</span>
        </Button>
      </div>
    </div>
  );
}

export const openInvite = (communityId: string) => openDialog(InvitePeople, { communityId });

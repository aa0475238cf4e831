import { Ellipsis } from "lucide";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { CopyId } from "../parts/copy-id";
import { LoadError } from "../parts/load-error";
import { Menu } from "../parts/menu";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { MemberRecord, Sanction } from "../sdk/types";
import { MemberLink } from "../settings/member-link";
import { PersonRow } from "../settings/person";
import { me } from "../state/me";
import { roleName, rolesOf } from "../state/member-role";
import { nameHere } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { outranks } from "../state/rank";
import { userOf } from "../state/user";
import { text } from "../text";
import { list, moment } from "../text/format";
import { command } from "../wire/connection";
import { AuditEntries } from "./audit-entries";
import { EvasionHint } from "./evasion-hint";
import { MemberNotes } from "./member-notes";
import { ModerationItems } from "./moderate";
import { reportModerated, useReloadWhenModerated } from "./moderated";
import { ReportList } from "./reports";
import * as css from "./reports.module.css";
import { SanctionDialog } from "./sanction";

/** Everything that moderators know about a user, who may have left the community. */
export function MemberPage({ communityId, userId }: { communityId: string; userId: string }) {
  const source = useRead("members", "moderation.member", { communityId, userId });
  useReloadWhenModerated(communityId, source);
  const record = source.value;
  if (!record) return <LoadError of={source} />;
  const isOwn = userId === me.value?.id;
  return (
    <>
      <LoadError of={source} />
      <Standing communityId={communityId} record={record} />
      <EvasionHint userId={userId} communityId={communityId} />
      <Facts communityId={communityId} record={record} />
      {!isOwn && (
        <Section title={text.report.notes}>
          <MemberNotes communityId={communityId} record={record} onChange={() => source.invalidate()} />
        </Section>
      )}
      {record.warnings.length > 0 && (
        <Section title={text.staffMessage.warnings}>
          <Rows>
            {record.warnings.map(({ id, text: reason, createdAt, authorId }) => (
              <Row key={id} title={reason} hint={detailsOf({ createdAt, moderatorId: authorId })}>
                {mayInCommunity("TIMEOUT_USER", communityId) && outranks(communityId, userId) && (
                  <Button size="small" onClick={() => withdrawWarning(communityId, userId, id)}>
                    {text.staffMessage.withdrawWarning}
                  </Button>
                )}
              </Row>
            ))}
          </Rows>
        </Section>
      )}
      <Section title={text.report.pastActions}>
        {mayInCommunity("VIEW_MODERATION_LOGS", communityId) ? (
          <AuditEntries communityId={communityId} userId={userId} />
        ) : (
          <Sanctions of={record.sanctions} />
        )}
      </Section>
      {!isOwn && mayInCommunity("DELETE_ANY_MESSAGE", communityId) && (
        <Section title={text.community.pages.reports}>
          <ReportList communityId={communityId} userId={userId} />
        </Section>
      )}
    </>
  );
}

const Section = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <section class={page.section}>
    <h2>{title}</h2>
    {children}
  </section>
);

interface Props {
  communityId: string;
  record: MemberRecord;
}

function standingOf({ isBanned, isMember, timeoutUntil }: MemberRecord) {
  if (isBanned) return text.report.banned;
  const timeout = timeoutUntil && text.moderation.timedOutUntil(moment(timeoutUntil)); // it outlasts the membership
  return [!isMember && text.report.notMember, timeout].filter(Boolean).join(" · ") || text.report.member;
}

function Standing({ communityId, record }: Props) {
  const [anchor, setAnchor] = useState<Element>();
  const { userId, isBanned, isMember, timeoutUntil } = record;
  const user = userOf(userId);
  const end = (op: "moderation.unban" | "moderation.removeTimeout") =>
    command(op, { communityId, userId }).then(() => reportModerated({ communityId }), toastFailure);
  return (
    <Rows>
      <PersonRow userId={userId} about={[user?.username, standingOf(record)].filter(Boolean).join(" · ")}>
        {isBanned && mayInCommunity("UNBAN_USER", communityId) && (
          <Button size="small" onClick={() => end("moderation.unban")}>
            {text.moderation.unban}
          </Button>
        )}
        {!isBanned && timeoutUntil && mayInCommunity("TIMEOUT_USER", communityId) && (
          <Button size="small" onClick={() => end("moderation.removeTimeout")}>
            {text.moderation.endTimeout}
          </Button>
        )}
        {!isMember && !isBanned && mayInCommunity("BAN_USER", communityId) && (
          <Button size="small" onClick={() => openDialog(SanctionDialog, { communityId, userId, kind: "ban" })}>
            {text.moderation.ban}
          </Button>
        )}
        {isMember && (
          <IconButton
            icon={Ellipsis}
            label={text.member.actionsFor(nameHere(user))}
            aria-haspopup="menu"
            aria-expanded={!!anchor}
            onClick={(event) => setAnchor(event.currentTarget)}
          />
        )}
        {anchor && (
          <Menu anchor={anchor} label={nameHere(user)} onClose={() => setAnchor(undefined)}>
            <CopyId kind="user" id={userId} communityId={communityId} />
            <ModerationItems communityId={communityId} userId={userId} />
          </Menu>
        )}
      </PersonRow>
    </Rows>
  );
}

function Facts({ communityId, record }: Props) {
  const { registeredAt, joinedAt, leftAt, inviteCode, inviterId } = record;
  const facts: [string, ComponentChildren][] = [
    [text.report.formerUsernames, record.formerUsernames?.join(", ")],
    [text.report.registered, registeredAt && moment(registeredAt)],
    [text.report.joined, joinedAt && moment(joinedAt)],
    [text.report.left, leftAt && moment(leftAt)],
    [text.report.invite, inviteCode ?? (joinedAt && !inviterId && text.report.noInvite)],
    [
      inviteCode ? text.report.invitedBy : text.report.addedBy,
      inviterId && <MemberLink communityId={communityId} userId={inviterId} />,
    ],
    [text.report.roles, record.isMember && list(rolesOf(communityId, record.userId).map(roleName))],
  ];
  return (
    <dl class={css.facts}>
      {facts
        .filter(([, value]) => value)
        .map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}

function Sanctions({ of: sanctions }: { of: Sanction[] }) {
  if (sanctions.length === 0) return <p class={page.note}>{text.report.noActions}</p>;
  return (
    <Rows>
      {sanctions.map((sanction) => (
        <Row key={sanction.id} title={titleOf(sanction)} hint={detailsOf(sanction)} />
      ))}
    </Rows>
  );
}

function titleOf({ action, voiceMute, deafen }: Sanction) {
  if (deafen) return action === "TIMEOUT_USER" ? text.report.deafened : text.report.undeafened;
  if (!voiceMute) return text.report.sanctions[action];
  return action === "TIMEOUT_USER" ? text.report.muted : text.report.unmuted;
}

const detailsOf = ({ createdAt, moderatorId, expiresAt, reason }: Pick<Sanction, "createdAt"> & Partial<Sanction>) =>
  [
    moment(createdAt),
    moderatorId && text.moderation.by(nameHere(userOf(moderatorId))),
    expiresAt && text.moderation.until(moment(expiresAt)),
    reason,
  ]
    .filter(Boolean)
    .join(" · ");

const withdrawWarning = (communityId: string, userId: string, warningId: string) =>
  command("moderation.withdrawWarning", { communityId, userId, warningId }).then(
    () => reportModerated({ communityId }),
    toastFailure,
  );

import { Bot, Flag, Mail, Scale, Send, Siren, Trash2, UserPlus, UserRound } from "lucide";
import { Markdown } from "../markdown/markdown";
import { Icon } from "../parts/icon";
import { TimeoutMark } from "../parts/timeout-mark";
import type { AutoModAlert, Evidence, RemovalAlert } from "../sdk/types";
import { MemberLink } from "../settings/member-link";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityOf } from "../state/community";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { ago, moment } from "../text/format";
import { rich } from "../text/rich";
import { WrittenEntry } from "./appeal";
import { ApplicationActions, ApplicationAnswers } from "./application";
import { ContactFacts } from "./contact-alert";
import { EvasionHint } from "./evasion-hint";
import { type EntryProps, isWritten, ReportActions } from "./report-actions";
import { ReportFiles } from "./report-files";
import { ReportedHold } from "./reported-hold";
import * as css from "./reports.module.css";

const icons = {
  message: Flag,
  user: UserRound,
  automod: Bot,
  raid: Siren,
  removals: Trash2,
  contacts: Send,
  appeal: Scale,
  inquiry: Mail,
  application: UserPlus,
};

/** A report or alert with its evidence, and what a moderator can do about it. */
export function ReportEntry(props: EntryProps) {
  const { report, communityId } = props;
  const { kind, userId, autoMod, raid, closedBy } = report;
  const title = report.ofThreadName ? text.report.reportedName : text.report.kinds[kind];
  return (
    <article class={css.entry} aria-label={title}>
      <header>
        <Icon of={icons[kind]} />
        <b>{title}</b>
        {userId && <MemberLink communityId={communityId} userId={userId} />}
        {userId && <TimeoutMark communityId={communityId} userId={userId} withText />}
        <small>{placeOf(props)}</small>
        <time dateTime={report.updatedAt} title={moment(report.updatedAt)}>
          {ago(report.updatedAt)}
        </time>
      </header>
      <EvasionHint userId={userId} communityId={communityId ?? report.communityId} />
      {report.evidence.map((evidence, index) => (
        <Copy key={index} of={evidence} {...props} />
      ))}
      {kind === "message" && !report.messageId && (
        <small>{report.ofThreadName ? text.report.nameGone : text.report.messageDeleted}</small>
      )}
      {autoMod?.pushing && <p>{text.report.pushing}</p>}
      {autoMod && <p>{describeHits(autoMod, report.count)}</p>}
      {autoMod && report.evidence.length === 0 && <small>{text.report.onlyCounted}</small>}
      {raid && <p>{text.report.raidAccounts(raid.accounts)}</p>}
      {report.contacts && <ContactFacts {...report.contacts} />}
      {report.removals && <Removals {...report.removals} />}
      {report.application && <ApplicationAnswers {...report.application} />}
      {isWritten(report) ? <WrittenEntry report={report} /> : report.complaints.length > 0 && <Complaints {...props} />}
      <ReportedHold {...props} />
      {report.status !== "open" && (
        <small>
          {text.report.statuses[report.status]}
          {closedBy && " · "}
          {closedBy && <MemberLink communityId={communityId} userId={closedBy} />}
        </small>
      )}
      {report.reply && <PlainText>{text.staffMessage.replied(report.reply)}</PlainText>}
      {report.application ? <ApplicationActions report={report} /> : <ReportActions {...props} />}
    </article>
  );
}

function placeOf({ report, communityId }: EntryProps) {
  if (report.autoMod && !report.channelId) return text.report.memberName;
  if (communityId) {
    if (report.kind === "message" && !report.channelId) return text.report.directMessage;
    const channel = channelsIn(communityId).value?.find(({ id }) => id === report.channelId);
    return channel && `#${distinctName(channel)}`;
  }
  if (report.communityId) return communityOf(report.communityId)?.name ?? text.report.inCommunity;
  return report.kind === "message" && report.messageId && text.report.directMessage;
}

const describeHits = ({ ruleName, matched, blocked, timeoutSeconds, removedCopies }: AutoModAlert, count: number) =>
  [
    text.report.rule(ruleName),
    matched && text.report.matched(matched),
    blocked ? text.report.blocked : text.report.notBlocked,
    removedCopies && text.guard.removedCopies,
    timeoutSeconds > 0 && text.report.timedOutFor(formatDuration(timeoutSeconds)),
    count > 1 && text.report.hits(count),
  ]
    .filter(Boolean)
    .join(" · ");

const Removals = ({ since, counts }: RemovalAlert) => (
  <p>
    {text.report.removedSince(moment(since))}{" "}
    {Object.entries(text.report.removed)
      .flatMap(([unit, describe]) => (counts[unit] ? describe(counts[unit]) : []))
      .join(" · ")}
  </p>
);

const Copy = ({ of: { at, name, text, spans, files }, ...entry }: EntryProps & { of: Evidence }) => (
  <blockquote class={css.copy}>
    <small>
      {name && <bdi>{name} · </bdi>}
      {moment(at)}
    </small>
    {text && <PlainText>{text}</PlainText>}
    {spans && <Markdown spans={spans} />}
    {files && <ReportFiles files={files} {...entry} />}
  </blockquote>
);

/** What a user has typed, with its line breaks and without Markdown. */
export const PlainText = ({ children }: { children: string }) => (
  <p class={css.plain} dir="auto">
    {children}
  </p>
);

const Complaints = ({ report: { complaints, count }, communityId }: EntryProps) => (
  <ul class={css.complaints}>
    {complaints.map(({ reporterId, category, comment }, index) => (
      <li key={index}>
        <b>{text.report.categories[category]}</b>
        {" · "}
        {reporterId
          ? rich((slot) => text.report.reportedBy(slot(<MemberLink communityId={communityId} userId={reporterId} />)))
          : text.report.anonymous}
        {comment && <PlainText>{comment}</PlainText>}
      </li>
    ))}
    {count > complaints.length && <li>{text.report.moreComplaints(count - complaints.length)}</li>}
  </ul>
);

import { useEffect, useState } from "preact/hooks";
import { Boundary } from "../parts/boundary";
import { Button } from "../parts/button";
import { Choice } from "../parts/choice";
import { openConfirm } from "../parts/confirm";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { usePages } from "../parts/use-pages";
import type { Report } from "../sdk/types";
import * as link from "../settings/member-link.module.css";
import { PageHead } from "../settings/table";
import { communityOf } from "../state/community";
import { recountReports, reportCounts } from "../state/report";
import { text } from "../text";
import { read } from "../wire/connection";
import { BulkDecision } from "./application";
import { useReloadWhenModerated } from "./moderated";
import { closeReports } from "./report-actions";
import { ReportEntry } from "./report-entry";
import { pathOfQueue } from "./report-link";
import * as css from "./reports.module.css";
import { BanManyButton } from "./server-ban-many";

type Status = Report["status"];

const statuses = Object.entries(text.report.statuses).map(([value, name]) => ({ value: value as Status, name }));

/** The queue of a community, or without one that of the server. */
export function Reports({ communityId }: { communityId?: string }) {
  const [status, setStatus] = useState<Status>("open");
  const others = reportCounts.value?.filter((queue) => queue.communityId !== (communityId ?? null)) ?? [];
  useEffect(recountReports, []); // no event says that reports have expired
  return (
    <>
      <div class={css.filters}>
        <Choice label={text.report.status} options={statuses} value={status} onChange={setStatus} />
        {others.length > 0 && (
          <div class={css.actions}>
            <span class={page.note}>{text.report.otherQueues}</span>
            {others.map(({ communityId: id, open }) => (
              <a key={id} class={link.link} href={pathOfQueue(id)}>
                {id ? communityOf(id)?.name : text.report.serverQueue} ({open})
              </a>
            ))}
          </div>
        )}
      </div>
      <ReportList key={status} communityId={communityId} status={status} part="reports" />
      {communityId && (
        <ReportList key={`${status} applications`} communityId={communityId} status={status} part="applications" />
      )}
    </>
  );
}

export const ServerReports = () => (
  <>
    <PageHead title={text.community.pages.reports} note={text.report.serverNote}>
      <BanManyButton />
    </PageHead>
    <Reports />
  </>
);

interface Filter {
  communityId?: string;
  status?: Status;
  userId?: string;
  part?: "reports" | "applications";
}

/** Entries of a queue, kept up to date. */
export function ReportList({ communityId, status, userId, part }: Filter) {
  const {
    source: list,
    rows: reports = [],
    more,
  } = usePages("reports", [communityId, status, userId, part].join(" "), async (continuationToken) => {
    const query = { status, userId, continuationToken };
    const found = await (communityId
      ? read("report.list", { communityId, part, ...query })
      : read("report.listOnServer", query));
    return { rows: found.reports, next: found.continuationToken };
  });
  useReloadWhenModerated(communityId ?? "", list);
  const closable = reports.filter(({ application, isLeftToOthers }) => !application && !isLeftToOthers);
  const confirmClosing = () =>
    openConfirm({
      title: text.report.closeTitle(closable.length),
      note: text.report.closeNote,
      button: text.report.close,
      action: () => closeReports(communityId, closable),
    });
  const hasApplications = part === "applications";
  return (
    <div class={css.list} {...useKeptFocus<HTMLDivElement>()}>
      <LoadError of={list} />
      {hasApplications && reports.length > 0 && <h2>{text.application.section}</h2>}
      {!hasApplications && list.value?.rows.length === 0 && (
        <p class={status ? page.none : page.note}>{text.report.none}</p>
      )}
      {reports.map((report) => (
        <Boundary key={report.id}>
          <ReportEntry report={report} communityId={communityId} />
        </Boundary>
      ))}
      <div class={css.actions}>
        {more && <Button onClick={more}>{text.common.more}</Button>}
        <BulkDecision communityId={communityId} reports={reports} />
        {status === "open" && closable.length > 1 && (
          <Button kind="quiet" onClick={confirmClosing}>
            {text.report.closeAll}
          </Button>
        )}
      </div>
    </div>
  );
}

import { useEffect, useState } from "preact/hooks";
import { Boundary } from "../parts/boundary";
import { Button } from "../parts/button";
import { Choice } from "../parts/choice";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { useLoad } from "../parts/use-load";
import { PageHead } from "../settings/table";
import { communityOf } from "../state/community";
import { recountReports, reportCounts } from "../state/report";
import { text } from "../text";
import { reportTexts } from "../text/reports";
import { read } from "../wire/connection";
import type { Report } from "../wire/types";
import { useReloadWhenModerated } from "./moderated";
import { openDialog } from "./open";
import * as page from "./page.module.css";
import { closeReports } from "./report-actions";
import { ReportEntry } from "./report-entry";
import { pathOfQueue } from "./report-link";
import * as css from "./reports.module.css";

type Status = Report["status"];

const statuses = Object.entries(reportTexts.statuses).map(([value, name]) => ({ value: value as Status, name }));

/** The queue of a community, or without one that of the server. */
export function Reports({ communityId }: { communityId?: string }) {
  const [status, setStatus] = useState<Status>("open");
  const others = reportCounts.value?.filter((queue) => queue.communityId !== (communityId ?? null)) ?? [];
  useEffect(recountReports, []); // no event says that reports have expired
  return (
    <>
      <div class={css.filters}>
        <Choice label={reportTexts.status} options={statuses} value={status} onChange={setStatus} />
        {others.length > 0 && (
          <div class={css.actions}>
            <span class={page.note}>{reportTexts.otherQueues}</span>
            {others.map(({ communityId: id, open }) => (
              <a key={id} class={css.link} href={pathOfQueue(id)}>
                {id ? communityOf(id)?.name : reportTexts.serverQueue} ({open})
              </a>
            ))}
          </div>
        )}
      </div>
      <ReportList key={status} communityId={communityId} status={status} />
    </>
  );
}

export const ServerReports = () => (
  <>
    <PageHead title={text.manage.pages.reports} note={reportTexts.serverNote} />
    <Reports />
  </>
);

interface Filter {
  communityId?: string;
  status?: Status;
  userId?: string;
}

/** Reads all pages that are shown, so that a change by another moderator doesn't shorten the list. */
async function readPages({ communityId, ...filter }: Filter, count: number) {
  const reports: Report[] = [];
  let continuationToken: string | undefined;
  for (let index = 0; index < count && (index === 0 || continuationToken); index++) {
    const next = await (communityId
      ? read("report.list", { communityId, ...filter, continuationToken })
      : read("report.listOnServer", { ...filter, continuationToken }));
    reports.push(...next.reports);
    continuationToken = next.continuationToken;
  }
  return { reports, hasMore: !!continuationToken };
}

/** Entries of a queue, kept up to date. */
export function ReportList(filter: Filter) {
  const { communityId, status } = filter;
  const [pages, setPages] = useState(1);
  const list = useLoad("reports", String(pages), () => readPages(filter, pages));
  useReloadWhenModerated(communityId ?? "", list);
  const { reports = [], hasMore } = list.value ?? {};
  const confirmDismissal = () =>
    openDialog(() => import("./confirm"), {
      title: reportTexts.dismissTitle(reports.length),
      note: reportTexts.dismissNote,
      button: reportTexts.dismiss,
      action: () => closeReports(communityId, reports, "dismissed"),
    });
  return (
    <div class={css.list} {...useKeptFocus<HTMLDivElement>()}>
      <LoadError of={list} />
      {list.value?.reports.length === 0 && <p class={status ? page.none : page.note}>{reportTexts.none}</p>}
      {reports.map((report) => (
        <Boundary key={report.id}>
          <ReportEntry report={report} communityId={communityId} />
        </Boundary>
      ))}
      <div class={css.actions}>
        {hasMore && <Button onClick={() => setPages(pages + 1)}>{text.common.more}</Button>}
        {status === "open" && reports.length > 1 && (
          <Button kind="quiet" onClick={confirmDismissal}>
            {reportTexts.dismissAll}
          </Button>
        )}
      </div>
    </div>
  );
}

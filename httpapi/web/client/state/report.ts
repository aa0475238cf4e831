import type { ReportCount } from "../sdk/types";
import { on, read } from "../wire/connection";
import { hasInitialData, onInitialData } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";
import { throttled } from "./throttle";

/** The queues in which reports wait for the user. */
export const reportCounts = loadable<readonly ReportCount[]>({
  subject: "reports",
  enabled: hasInitialData,
  load: () => read("report.counts", {}),
});

export const recountReports = throttled(() => reportCounts.invalidate(), 100, 1000);
const recountIfOwn = ({ userId }: { userId: string }) => userId === me.peek()?.id && recountReports();

onInitialData(({ openReports }) => reportCounts.fill(openReports ?? []));
on("reportsChanged", recountReports);
for (const event of ["roleAssigned", "roleUnassigned", "userTimedOut", "timeoutRemoved"] as const)
  on(event, recountIfOwn);
// These can take reports away. Every member gets them, so only those who have reports may ask the server.
for (const event of ["roleUpdated", "channelDeleted", "communityDeleted", "userKicked", "userBanned"] as const)
  on(event, () => reportCounts.peek()?.length && recountReports());

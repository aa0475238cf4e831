import type { ComponentType } from "preact";
import { AuditLog } from "../moderation/audit-log";
import { ServerReports } from "../moderation/reports";
import { onDemand } from "../parts/on-demand";
import { Frame } from "../settings/frame";
import { instanceScope, tabsOf } from "../settings/navigation";
import { permissionsKnown } from "../state/permission";
import { route } from "../state/route";
import { text } from "../text";
import { Backups } from "./backups";
import { Calls } from "./calls";
import { Communities } from "./communities";
import { Email } from "./email";
import { General } from "./general";
import { Invites } from "./invites";
import { Overview } from "./overview";
import { QuarantinePage } from "./quarantine";
import { SingleSignOn } from "./sso";
import { Storage } from "./storage";
import { Terms } from "./terms";
import { Users } from "./users";

/** It has the whole window for itself. */
const LiveConsole = onDemand(async () => (await import("../console/console")).LiveConsole);

const Imports = onDemand(async () => (await import("../import/imports")).Imports);

const Log = () => (
  <>
    <h1>{text.community.pages.log}</h1>
    <AuditLog />
  </>
);

const pages: Record<string, ComponentType> = {
  overview: Overview,
  users: Users,
  reports: ServerReports,
  quarantine: QuarantinePage,
  communities: Communities,
  invites: Invites,
  log: Log,
  sso: SingleSignOn,
  storage: Storage,
  backups: Backups,
  email: Email,
  calls: Calls,
  import: Imports,
  terms: Terms,
  settings: General,
};

/** Pages without a wide table. */
const narrowPages = ["backups", "reports", "quarantine", "log", "sso", "email", "calls", "import", "terms", "settings"];

/** The pages for administrators of the server. The user sees the pages for which he has the rights. */
export function Instance() {
  const at = route.value;
  const scope = instanceScope();
  const tabs = tabsOf(scope);
  const wanted = at.at === "instance" ? at.page : "";
  const here = tabs.find(({ id }) => id === wanted) ?? tabs[0];
  if (here?.id === "console") return <LiveConsole />;
  const Page = here && pages[here.id];
  return (
    <Frame scope={scope} here={here?.id ?? ""} wide={!here || !narrowPages.includes(here.id)}>
      {Page ? <Page key={here.id} /> : permissionsKnown() && <p>{text.trouble.forbidden}</p>}
    </Frame>
  );
}

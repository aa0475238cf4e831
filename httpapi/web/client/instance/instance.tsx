import type { ComponentType } from "preact";
import { lazily } from "../parts/lazily";
import { Frame } from "../settings/frame";
import { instanceGroup } from "../settings/sections";
import { permissionsKnown } from "../state/permission";
import { route } from "../state/route";
import { text } from "../text";
import { Communities } from "./communities";
import { Email } from "./email";
import { General } from "./general";
import { Invites } from "./invites";
import { Overview } from "./overview";
import { Storage } from "./storage";
import { Users } from "./users";

/** It has the whole window for itself. */
const LiveConsole = lazily(() => import("../console/console").then((module) => module.default));

const SingleSignOn = lazily(() => import("./sso").then((module) => module.default));

const Imports = lazily(() => import("../import/imports").then((module) => module.default));

const AuditLog = lazily(() => import("../manage/audit-log").then((module) => module.AuditLog));

const Log = () => (
  <>
    <h1>{text.community.pages.log}</h1>
    <AuditLog />
  </>
);

const pages: Record<string, ComponentType> = {
  overview: Overview,
  users: Users,
  reports: lazily(() => import("../manage/reports").then((part) => part.ServerReports)),
  communities: Communities,
  invites: Invites,
  log: Log,
  sso: SingleSignOn,
  storage: Storage,
  email: Email,
  calls: lazily(() => import("./calls").then((part) => part.Calls)),
  import: Imports,
  settings: General,
};

/** Pages without a wide table. */
const narrowPages = ["reports", "log", "sso", "email", "calls", "import", "settings"];

/** The pages for administrators of the server. The user sees the pages for which he has the rights. */
export default function Instance() {
  const at = route.value;
  const group = instanceGroup();
  const wanted = at.at === "instance" ? at.page : "";
  const here = group.sections.find(({ page }) => page === wanted) ?? group.sections[0];
  if (here?.page === "console") return <LiveConsole />;
  const Page = here && pages[here.page];
  return (
    <Frame {...group} here={here?.page ?? ""} wide={!here || !narrowPages.includes(here.page)}>
      {Page ? <Page key={here.page} /> : permissionsKnown() && <p>{text.trouble.forbidden}</p>}
    </Frame>
  );
}

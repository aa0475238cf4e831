import { pathOf } from "../state/route";

/** The page with the reports of a community, or with those of the server. */
export const pathOfQueue = (communityId: string | null) =>
  communityId ? pathOf.manage(communityId, "reports") : "/instance/reports";

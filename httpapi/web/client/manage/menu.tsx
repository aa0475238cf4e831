import { openDialog } from "./open";

export const openInvite = (communityId: string) => openDialog(() => import("./invite"), { communityId });
export const openNewChannel = (communityId: string, categoryId?: string) =>
  openDialog(() => import("./new-channel"), { communityId, categoryId });

import {
  CircleCheck,
  CircleDashed,
  Eraser,
  Flag,
  Globe,
  Link,
  Lock,
  LockOpen,
  Pencil,
  Pin,
  PinOff,
  Trash2,
} from "lucide";
import { ReportDialog } from "../moderation/report-dialog";
import { copyAndConfirm } from "../parts/clipboard";
import { CopyId } from "../parts/copy-id";
import { Menu, MenuItem } from "../parts/menu";
import { type MenuProps, openDialog, openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Message } from "../sdk/types";
import { offerUndo } from "../settings/undo-offer";
import { me } from "../state/me";
import { isPublished, may } from "../state/permission";
import { setPinned } from "../state/pin";
import { pathOf } from "../state/route";
import {
  changeThread,
  channelAround,
  mayChangeThread,
  mayRemoveThreadName,
  moderatesThread,
  removeThreadName,
  threadNamer,
} from "../state/thread-name";
import { text } from "../text";
import { confirmDelete } from "./delete-message";
import { RemoveThread } from "./thread-remove";

/** The menu of a post or thread. */
export function ThreadMenu({ first, ...menu }: MenuProps & { first: Message }) {
  const channel = channelAround(first);
  const thread = first.extra?.thread ?? { name: "" };
  if (!channel) return null;
  const isPost = !!channel.forum;
  const mayChange = mayChangeThread(first);
  const moderates = moderatesThread(first);
  const isOwn = first.authorId === me.value?.id;
  const isOwnAlone = isPost && isOwn && first.replyCount === 0;
  const link = `${location.origin}${pathOf.channel(channel.communityId, channel.id)}?thread=${first.id}`;
  const reportName = () =>
    openDialog(ReportDialog, {
      about: { message: first, threadName: true },
      communityId: channel.communityId,
    });
  return (
    <Menu label={thread.name || (isPost ? text.forum.untitled : text.chat.thread)} titled {...menu}>
      {mayChange && isPost && (
        <MenuItem
          icon={thread.solved ? CircleDashed : CircleCheck}
          onClick={() => changeThread(first, { solved: !thread.solved }).catch(toastFailure)}
        >
          {thread.solved ? text.forum.markUnsolved : text.forum.markSolved}
        </MenuItem>
      )}
      {mayChange && (
        <MenuItem
          icon={Pencil}
          onClick={() => openDialogOnDemand(async () => (await import("./thread-edit")).EditThread, { first })}
        >
          {isPost ? text.forum.editPost : thread.name ? text.forum.renameThread : text.forum.nameThread}
        </MenuItem>
      )}
      {mayRemoveThreadName(first) && (
        <MenuItem
          icon={Eraser}
          onClick={() => removeThreadName(first.id).then(() => offerUndo(channel.communityId, first.id), toastFailure)}
        >
          {isPost ? text.forum.removeTitle : text.forum.removeName}
        </MenuItem>
      )}
      <hr />
      <MenuItem icon={Link} onClick={() => copyAndConfirm(link)}>
        {text.chat.copyLink}
      </MenuItem>
      {isPublished(channel) && (
        <MenuItem icon={Globe} onClick={() => open(`/public/posts/${first.id}`)}>
          {text.publication.openPage}
        </MenuItem>
      )}
      <CopyId kind="thread" id={first.id} communityId={channel.communityId} />
      {isPost && may(first.pinned ? "UNPIN_MESSAGE" : "PIN_MESSAGE", channel) && (
        <MenuItem
          icon={first.pinned ? PinOff : Pin}
          onClick={() => setPinned(first, !first.pinned).catch(toastFailure)}
        >
          {first.pinned ? text.forum.unpin : text.forum.pin}
        </MenuItem>
      )}
      {mayChange && moderates && (
        <MenuItem
          icon={thread.locked ? LockOpen : Lock}
          onClick={() => changeThread(first, { locked: !thread.locked }).catch(toastFailure)}
        >
          {thread.locked ? text.forum.unlock : text.forum.lock}
        </MenuItem>
      )}
      <hr />
      {thread.name && threadNamer(first) !== me.value?.id && (
        <MenuItem icon={Flag} onClick={reportName}>
          {isPost ? text.forum.reportTitle : text.forum.reportName}
        </MenuItem>
      )}
      {(moderates || isOwnAlone || (isOwn && isPost && !thread.emptied)) && (
        <MenuItem
          icon={Trash2}
          danger
          onClick={() => (moderates && !isOwnAlone ? openDialog(RemoveThread, { first }) : confirmDelete(first))}
        >
          {isPost ? text.forum.deletePost : text.forum.deleteThread}
        </MenuItem>
      )}
    </Menu>
  );
}

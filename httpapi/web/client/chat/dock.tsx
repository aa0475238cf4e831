import { CommandInput } from "../command/input";
import { PendingNotice } from "../community/welcome";
import { Composer } from "../composer/composer";
import { TimeoutNotice } from "../moderation/timeout-notice";
import { Boundary } from "../parts/boundary";
import { openDialogOnDemand } from "../parts/open";
import { toast } from "../parts/toast";
import { HoldNotice } from "../safety/hold-notice";
import { isBlocked } from "../state/block";
import { hasBots } from "../state/bot-answer";
import { channelOf } from "../state/channel";
import { holdIn } from "../state/community-permission";
import { groupOf, nameOfGroup, othersIn } from "../state/group";
import { isPendingIn } from "../state/joining";
import { outsiders } from "../state/mention-lookup";
import { nameHere } from "../state/nickname";
import { lacks, may } from "../state/permission";
import { replyTargetOf } from "../state/reply";
import { slowModeIn } from "../state/slow-mode";
import { timeoutIn } from "../state/timeout";
import { userOf } from "../state/user";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { list } from "../text/format";
import * as css from "./dock.module.css";
import { PrivacyNote } from "./privacy-note";
import { PublicNote } from "./public-note";
import { ReadOnlyNote } from "./read-only";
import { ReplyBar } from "./reply";
import { SlowModeNote } from "./slow-mode";
import { StrangerNote } from "./stranger-note";
import { reactToNewest } from "./typed-reaction";

outsiders.subscribe((ids) => {
  if (ids.length > 0) toast(text.chat.notNotified(list(ids.map((id) => nameHere(userOf(id))))));
});

interface Props {
  messages: MessageWindow;
  communityId?: string;
  /** The name of the conversation: "#general". Not set in a thread. */
  name?: string;
}

/** What stands below the messages of a conversation or thread: the text box, or why the user can't write. */
export function Dock({ messages, communityId, name }: Props) {
  const { conversation: where, parent } = messages;
  const group = groupOf(where.id);
  const channel = communityId ? { id: where.id, communityId } : undefined;
  if (communityId && isPendingIn(communityId)) return <PendingNotice communityId={communityId} />;
  if (communityId && timeoutIn(communityId)) return <TimeoutNotice communityId={communityId} />;
  if (communityId && holdIn(communityId)) return <HoldNotice communityId={communityId} />;
  if (channel && lacks(parent ? "REPLY_IN_THREADS" : "CREATE_MESSAGE", channel))
    return may("CREATE_MESSAGE", channel) ? <Note>{text.override.noReplies}</Note> : <ReadOnlyNote channel={channel} />;
  if (group && !group.isGroup && othersIn(group).some(isBlocked))
    return <Note>{`${text.people.youBlocked(nameOfGroup(where.id))} ${text.trouble.noWriting}`}</Note>;
  const slowMode = parent && !channelOf(where.id)?.slowmodeInThreads ? 0 : slowModeIn(where.id);
  const createPoll = () =>
    openDialogOnDemand(async () => (await import("./new-poll")).NewPoll, { where, parentId: parent });
  const replyTarget = replyTargetOf(parent ?? where.id);
  return (
    <>
      {group?.otherUserDeleted && <Note>{text.people.otherUserDeleted}</Note>}
      {group?.members.length === 2 && <PrivacyNote key={group.id} groupId={group.id} />}
      {group && !group.isGroup && !parent && <StrangerNote key={`stranger ${group.id}`} messages={messages} />}
      <PublicNote channelId={where.id} />
      {slowMode > 0 && <SlowModeNote seconds={slowMode} messages={messages} />}
      {replyTarget && <ReplyBar draftId={parent ?? where.id} target={replyTarget} />}
      <Boundary key={parent ?? where.id}>
        <Composer
          where={where}
          name={name}
          parentId={parent}
          mayAttach={!channel || !lacks("ATTACH_FILES", channel)}
          mayEmbed={!channel || !lacks("EMBED_LINKS", channel)}
          onPoll={channel && lacks("CREATE_POLL", channel) ? undefined : createPoll}
          onReact={(emoji) => reactToNewest(messages, emoji, communityId)}
          CommandInput={hasBots(where) === false ? undefined : CommandInput}
        />
      </Boundary>
    </>
  );
}

const Note = ({ children }: { children: string }) => (
  <p class={css.note} role="status">
    {children}
  </p>
);

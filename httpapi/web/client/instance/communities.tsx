import { Crown, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { ChooseOwner } from "../community/owner";
import { TrashedCommunities } from "../community/trash";
import { IconButton } from "../parts/button";
import { openDialog } from "../parts/open";
import { Tile } from "../parts/tile";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import type { CommunityStats } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { PageHead, SearchBox, Table } from "../settings/table";
import * as css from "../settings/table.module.css";
import { UndoNote } from "../settings/undo-note";
import { instance, me } from "../state/me";
import { isServerOwner, mayOnServer } from "../state/permission";
import { text } from "../text";
import { date, number } from "../text/format";
import { command, read } from "../wire/connection";

/** The page with all communities on the server, also those without the user. */
export function Communities() {
  const [typed, setTyped] = useState("");
  const [deleting, setDeleting] = useState<CommunityStats>();
  const [deletions, setDeletions] = useState(0);
  const search = useDebounced(typed.trim());
  const communities = usePages<CommunityStats>("communities", search, async (continuationToken) => {
    const page = await read("community.pages", { search: search || undefined, continuationToken });
    return { rows: page.communities, next: page.continuationToken };
  });
  const remove = async (id: string) => {
    await command("community.remove", { id });
    communities.change((row) => (row.id === id ? undefined : row));
    setDeletions(deletions + 1);
  };
  const reload = () => communities.source.invalidate();
  return (
    <>
      <PageHead title={text.instance.communities} />
      <div class={css.tools}>
        <SearchBox label={text.instance.findCommunities} value={typed} onInput={setTyped} />
      </div>
      <Table
        {...communities}
        none={text.instance.noCommunities}
        head={
          <div class={`${css.head} ${css.communities}`} aria-hidden="true">
            <span />
            <span>{text.chat.communityName}</span>
            <span class={css.end}>{text.instance.members}</span>
            <span class={css.end}>{text.instance.channels}</span>
            <span class={css.end}>{text.instance.since}</span>
          </div>
        }
      >
        {(community) => (
          <div key={community.id} class={`${css.row} ${css.communities}`}>
            <Tile community={{ ...community, avatar: null }} />
            <span class={css.name}>
              <b>{community.name}</b>
              {!community.ownerId && <small>{text.owner.missing}</small>}
              {community.description && <small dir="auto">{community.description}</small>}
            </span>
            <span class={css.end}>{number(community.memberCount)}</span>
            <span class={`${css.end} ${css.wide}`}>{number(community.channelCount)}</span>
            <span class={`${css.end} ${css.wide}`}>{date(community.createdAt)}</span>
            {isServerOwner(me.value) && (
              <IconButton
                icon={Crown}
                label={text.owner.chooseOwnerOf(community.name)}
                onClick={() => openDialog(ChooseOwner, { community, onChosen: reload })}
              />
            )}
            {mayOnServer("DELETE_COMMUNITY") && (
              <IconButton
                icon={Trash2}
                label={text.instance.deleteCommunity(community.name)}
                onClick={() => setDeleting(community)}
              />
            )}
          </div>
        )}
      </Table>
      <TrashedCommunities key={deletions} onRestored={reload} />
      {deleting && (
        <Confirm
          title={text.instance.deleteCommunity(deleting.name)}
          button={text.community.deleteCommunity}
          action={() => remove(deleting.id)}
          onClose={() => setDeleting(undefined)}
        >
          {text.instance.deleteCommunityNote(deleting.memberCount)} <UndoNote by="server" />{" "}
          {instance.value?.allowsPublishing && text.publication.communityOfflineNote}
        </Confirm>
      )}
    </>
  );
}

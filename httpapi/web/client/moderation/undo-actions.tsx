import { useRef, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { useDebounced, useLoad } from "../parts/use-load";
import type { UndoProgress } from "../sdk/types";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { pathOf } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import { inputValueOf } from "../text/format";
import { command, read } from "../wire/connection";
import { patiently } from "../wire/patiently";
import * as css from "./audit.module.css";
import { reportModerated } from "./moderated";
import { afterFailures, countOf, Groups, isLost, Links, WithoutUrl } from "./undo-outcome";

interface Props {
  communityId: string;
  /** A user, or for a deleted account one of its entries in the audit log. */
  actorId: string;
  isDeleted?: boolean;
  /** The default is a day ago. */
  since?: string;
  onClose: () => void;
}

/** The dialog that undoes what a user or bot has done since a time. Closing it stops the work. */
export function UndoActions({ communityId, actorId, isDeleted, since: givenTime, onClose }: Props) {
  // The field shows only minutes, but a given time stays exact until the user changes it.
  const [initialTime] = useState(givenTime ?? new Date(Date.now() - 86_400_000).toISOString());
  const [typed, setTyped] = useState<string>();
  const since = typed === undefined ? initialTime : (new Date(typed).toJSON() ?? "");
  const { source, preview: latest } = usePreview(communityId, actorId, since);
  const [confirmed, setConfirmed] = useState<typeof latest>(); // stays on the screen afterward
  const preview = confirmed ?? latest;
  const total = countOf(preview?.groups.filter(({ state }) => state === "POSSIBLE") ?? []);
  const [progress, setProgress] = useState<UndoProgress>();
  const [linkIds, setLinkIds] = useState<string[]>([]);
  const isDone = progress && !progress.continuationToken;
  const status = useRef<HTMLParagraphElement>(null);

  // After a failed request, submitting again continues at the same place.
  const undo = async () => {
    let sum = progress ?? { undone: 0, failed: [] };
    setConfirmed(preview);
    status.current?.focus();
    do {
      const continuationToken = sum.continuationToken ?? undefined;
      const step = await patiently(() =>
        command("audit.undo", { communityId, actorId, since, continuationToken, linkIds }),
      );
      sum = { ...step, undone: sum.undone + step.undone, failed: [...sum.failed, ...step.failed] };
      setProgress(sum);
    } while (sum.continuationToken && status.current);
  };
  const statusText = (busy: boolean) => {
    if (isDone) {
      const failed = countOf(progress.failed.filter(isLost));
      return `${text.undo.done(progress.undone)} ${failed > 0 ? text.undo.failed(failed) : ""}`;
    }
    if (busy || progress) return text.undo.progress({ done: progress?.undone ?? 0, total });
    if (!since) return text.undo.chooseTime;
    if (!preview) return source.failure ? "" : text.undo.loading;
    if (total === 0) return text.undo.nothing;
    const { messages, posts } = preview;
    return [text.undo.possible(total), messages && text.undo.messages(messages), posts && text.undo.posts(posts)]
      .filter(Boolean)
      .join(" ");
  };
  const title = text.undo.title((!isDeleted && nameHere(userOf(actorId))) || text.chat.deletedUser);
  return (
    <Dialog title={title} wide sticky onClose={onClose}>
      <Form submit={() => undo().finally(() => reportModerated({ communityId }))}>
        {({ busy }) => (
          <>
            {!progress && !isDeleted && actorId !== me.value?.id && (
              <p class={page.lead}>
                {text.undo.stopFirst}{" "}
                <a class={page.help} href={pathOf.member(communityId, actorId)} onClick={onClose}>
                  {text.moderation.memberPage}
                </a>
              </p>
            )}
            <TextField
              name="since"
              type="datetime-local"
              label={text.undo.since}
              value={typed ?? inputValueOf(new Date(initialTime))}
              disabled={busy || !!progress}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
            <LoadError of={source} />
            <p ref={status} class={page.view} role="status" tabIndex={-1}>
              {statusText(busy)}
            </p>
            {!busy && (
              <Groups groups={afterFailures(preview?.groups ?? [], progress?.failed ?? [])} isDone={!!isDone} />
            )}
            {!busy && !progress && <Links links={preview?.links} chosen={linkIds} onChange={setLinkIds} />}
            {isDone && <WithoutUrl links={preview?.links?.filter(({ id }) => !linkIds.includes(id))} />}
            {!busy && <Appointed communityId={communityId} since={since} userIds={preview?.appointed} />}
            {isDone ? (
              <DialogActions>
                <Button kind="primary" onClick={onClose}>
                  {text.common.close}
                </Button>
              </DialogActions>
            ) : (
              <SubmitActions
                label={progress && !busy ? text.common.retry : text.undo.button}
                cancelLabel={busy ? text.undo.stop : undefined}
                disabled={busy || total === 0}
                onCancel={onClose}
              />
            )}
          </>
        )}
      </Form>
    </Dialog>
  );
}

/** It never returns the preview of another time, so that users confirm only what they have seen. */
function usePreview(communityId: string, actorId: string, chosenTime: string) {
  const since = useDebounced(chosenTime);
  const source = useLoad("log", since, async () =>
    since ? { since, ...(await read("audit.previewUndo", { communityId, actorId, since })) } : null,
  );
  return { source, preview: source.value?.since === chosenTime ? source.value : undefined };
}

interface AppointedProps {
  communityId: string;
  since: string;
  userIds?: string[];
}

const Appointed = ({ userIds, ...terms }: AppointedProps) =>
  userIds ? (
    <section class={css.undoGroups}>
      <h3>{text.undo.appointed}</h3>
      <Rows>
        {userIds.map((userId) => (
          <Row key={userId} title={nameHere(userOf(userId))}>
            <Button size="small" onClick={() => openDialog(UndoActions, { ...terms, actorId: userId })}>
              {text.undo.open}
            </Button>
          </Row>
        ))}
      </Rows>
    </section>
  ) : null;

import { useEffect, useMemo } from "preact/hooks";
import { Markdown } from "../markdown/markdown";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { SelfRoles } from "../role/self-roles";
import { communityOf } from "../state/community";
import { holdIn } from "../state/community-permission";
import { hasJustJoined, isPendingIn, joiningOf, setPending } from "../state/joining";
import { roleSummaries, selfAssignableRoles } from "../state/member-role";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./welcome.module.css";

interface Props {
  communityId: string;
}

/** The dialog with the rules of a community. Once they are accepted, it also offers the roles that members choose. */
export function Welcome({ communityId, onClose }: Props & { onClose: () => void }) {
  const source = joiningOf(communityId);
  const rules = source.value?.rules;
  const spans = useMemo(() => [{ type: "PLAINTEXT" as const, text: rules }], [rules]);
  const isPending = isPendingIn(communityId);
  const accept = async () => {
    await command("joining.accept", { communityId });
    setPending(communityId);
    await roleSummaries(communityId).settled();
    if (selfAssignableRoles(communityId).length === 0) onClose();
  };
  return (
    <Dialog title={text.joining.welcome(communityOf(communityId)?.name ?? "")} onClose={onClose}>
      <Form submit={isPending ? accept : async () => onClose()}>
        {({ busy }) => (
          <>
            {isPending && <p class={page.lead}>{text.joining.acceptLead}</p>}
            <LoadError of={source} />
            {rules && (
              <section class={page.quote} aria-label={text.joining.rules}>
                <Markdown spans={spans} />
              </section>
            )}
            {!isPending && <SelfRoles communityId={communityId} />}
            <DialogActions>
              {isPending && (
                <Button kind="quiet" onClick={onClose}>
                  {text.joining.later}
                </Button>
              )}
              <Button kind="primary" type="submit" disabled={busy || (isPending && !source.value)}>
                {isPending ? text.joining.accept : text.joining.done}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}

const openWelcome = (communityId: string) => openDialog(Welcome, { communityId });

/** The communities whose dialog has opened unasked. It does that once while the page is open. */
const greeted = new Set<string>();

/** Opens the dialog, unless it would have nothing for the user to do. */
export function Greeting({ communityId }: Props) {
  const hasTask =
    isPendingIn(communityId) ||
    roleSummaries(communityId).value?.some((role) => role.selfAssignable && !holdIn(communityId));
  useEffect(() => {
    if (hasTask === undefined) return;
    hasJustJoined.value = false;
    if (!hasTask || greeted.has(communityId)) return;
    greeted.add(communityId);
    openWelcome(communityId);
  }, [hasTask]);
  return null;
}

/** Says why a pending member can't write. It replaces the text box. */
export const PendingNotice = ({ communityId }: Props) => (
  <div class={css.pending}>
    <p role="status">{text.joining.pendingNote}</p>
    <Button kind="primary" onClick={() => openWelcome(communityId)}>
      {text.joining.readRules}
    </Button>
  </div>
);

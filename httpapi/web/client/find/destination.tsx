import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { useId } from "../parts/use-id";
import { useFoundPeople } from "../people/found";
import type { Failure } from "../sdk/failure";
import type { Conversation } from "../state/conversation";
import { ensureConversation } from "../state/group";
import { onKeys } from "../state/key";
import { text } from "../text";
import { explain } from "../text/failure";
import { type Candidate, destinationsFor, isNewContact } from "./candidate";
import * as css from "./destination.module.css";
import { HitRow } from "./hit-row";

interface Props {
  title: string;
  /** What goes to the conversation. */
  preview: ComponentChildren;
  /** The label of the button. */
  action: string;
  accepts?: (destination: Candidate) => boolean;
  /** It closes the dialog, or fails with what the dialog then explains. */
  onChoose: (where: Conversation, destination: Candidate) => unknown;
  onClose: () => void;
}

/** The dialog that asks for a channel or DM in which the user can send messages. */
export function DestinationDialog({ title, preview, action, accepts = () => true, onChoose, onClose }: Props) {
  const [typed, setTyped] = useState("");
  const [chosenKey, setChosenKey] = useState<string>();
  const [isSending, setSending] = useState(false);
  const [failure, setFailure] = useState<Failure>();
  const id = useId();
  const { found = [] } = useFoundPeople(/^[#＃]/.test(typed) ? "" : typed.replace(/^[@＠]/, ""));
  const destinations = destinationsFor(typed, found).filter(accepts);
  // Nothing is chosen at first, so that a stray Enter sends nothing.
  const chosen = destinations.find(({ key }) => key === chosenKey) ?? (typed ? destinations[0] : undefined);
  const index = chosen ? destinations.indexOf(chosen) : -1;

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (!chosen || isSending) return;
    setSending(true);
    try {
      const key = isNewContact(chosen) ? (await ensureConversation([chosen.key])).id : chosen.key;
      setChosenKey(key);
      await onChoose({ kind: chosen.target.kind === "channel" ? "channel" : "group", id: key }, chosen);
    } catch (reason) {
      setFailure(reason as Failure);
      setSending(false);
    }
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <blockquote class={css.original} dir="auto">
          {preview}
        </blockquote>
        <TextField
          name="destination"
          label={text.reply.forwardTo}
          placeholder={text.reply.searchDestinations}
          value={typed}
          role="combobox"
          aria-expanded="true"
          aria-autocomplete="list"
          aria-controls={`${id}-list`}
          aria-activedescendant={chosen && `${id}-${index}`}
          autocomplete="off"
          onInput={(event) => {
            setTyped(event.currentTarget.value);
            setChosenKey(undefined);
          }}
          onKeyDown={onKeys({
            ArrowDown: () => setChosenKey(destinations[(index + 1) % destinations.length]?.key),
            ArrowUp: () => setChosenKey(destinations.at(Math.max(index, 0) - 1)?.key),
          })}
        />
        <div class={css.list} id={`${id}-list`} role="listbox" aria-label={text.reply.forwardTo}>
          {destinations.map((hit, i) => (
            <HitRow
              key={hit.key}
              id={`${id}-${i}`}
              hit={hit}
              isActive={hit === chosen}
              onClick={() => setChosenKey(hit.key)}
            />
          ))}
        </div>
        {destinations.length === 0 && <p role="status">{text.reply.noDestinations}</p>}
        {destinations.length === 0 && <small>{text.people.exactUsername}</small>}
        {failure && (
          <p class={css.failure} role="alert">
            {explain(failure)}
          </p>
        )}
        <DialogActions>
          <Button onClick={onClose}>{text.common.cancel}</Button>
          <Button type="submit" kind="primary" disabled={!chosen || isSending}>
            {action}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

import { useState } from "preact/hooks";
import { destinationsFor, isNewContact } from "../find/candidate";
import { HitRow } from "../find/hit-row";
import { excerpt } from "../markdown/excerpt";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { toast } from "../parts/toast";
import { useId } from "../parts/use-id";
import { useFoundPeople } from "../people/found";
import { conversationFields } from "../state/conversation";
import { ensureConversation } from "../state/group";
import { onKeys } from "../state/key";
import { sendOnce } from "../state/send-once";
import { shownNameOf } from "../state/spoiler";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { Message } from "../wire/types";
import * as css from "./forward.module.css";

/** The dialog that sends a copy of a message to a channel or DM. */
export function Forward({ message, onClose }: { message: Message; onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const [chosenKey, setChosenKey] = useState<string>();
  const [isSending, setSending] = useState(false);
  const [failure, setFailure] = useState<Failure>();
  const id = useId();
  const { found = [] } = useFoundPeople(typed.startsWith("#") ? "" : typed.replace(/^@/, ""));
  const destinations = destinationsFor(typed, found);
  // Nothing is chosen at first, so that a stray Enter sends nothing.
  const chosen = destinations.find(({ key }) => key === chosenKey) ?? (typed ? destinations[0] : undefined);
  const index = chosen ? destinations.indexOf(chosen) : -1;

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (!chosen || isSending) return;
    const { name, target } = chosen;
    const isChannel = target.kind === "channel";
    setSending(true);
    try {
      const key = isNewContact(chosen) ? (await ensureConversation([chosen.key])).id : chosen.key;
      setChosenKey(key);
      const where = conversationFields({ kind: isChannel ? "channel" : "group", id: key });
      await sendOnce(`forward:${key}`, { ...where, messageId: message.id }, (all) => command("message.forward", all));
      onClose();
      toast(text.reply.forwardedTo(isChannel ? `#${name}` : name));
    } catch (reason) {
      setFailure(reason as Failure);
      setSending(false);
    }
  };
  return (
    <Dialog title={text.reply.forwardMessage} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <blockquote class={css.original} dir="auto">
          {excerpt(message.spans) || message.attachments.map(shownNameOf).join(", ")}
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
        {failure && (
          <p class={css.failure} role="alert">
            {explain(failure)}
          </p>
        )}
        <DialogActions>
          <Button onClick={onClose}>{text.common.cancel}</Button>
          <Button type="submit" kind="primary" disabled={!chosen || isSending}>
            {text.chat.forward}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

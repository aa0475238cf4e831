import { useRef, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea, TextField } from "../parts/field";
import { Form, FormActions, type Values } from "../parts/form";
import * as page from "../parts/page.module.css";
import { PictureField, uploadPicture, usePreview } from "../parts/picture";
import { SelectField } from "../parts/select";
import { toastFailure } from "../parts/toast";
import { maxEventDescription, maxEventLocation, maxEventName } from "../sdk/limits";
import type { ScheduledEvent } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { eventFields, setInterest } from "../state/event-detail";
import { go, pathOf } from "../state/route";
import { sendOnce } from "../state/send-once";
import { text } from "../text";
import { command } from "../wire/connection";
import { changesOf, type Draft, draftOf, endAsLastDate, newDraft, requestOf, scheduleOf } from "./draft";
import * as css from "./event.module.css";
import { explainPeriod, PeriodFields } from "./period-fields";
import { mayHostIn } from "./permission";
import { overlaps } from "./repeat";
import { RepeatFields } from "./repeat-fields";
import { dateOf, formatDate } from "./time";

interface Props {
  communityId: string;
  /** Without it, the dialog creates an event. */
  event?: ScheduledEvent;
  onClose: () => void;
}

export function EditEvent({ communityId, event, onClose }: Props) {
  const channels = (channelsIn(communityId).value ?? []).filter(
    (channel) => channel.id === event?.channelId || mayHostIn(channel),
  );
  const [initial] = useState(() => (event ? draftOf(event) : newDraft(channels[0]?.id)));
  const [draft, setDraft] = useState(initial);
  const change = (changes: Partial<Draft>) => setDraft((before) => ({ ...before, ...changes }));
  const edit = useEdit(event ?? {});
  const cover = usePreview(draft.cover);
  const fields = useRef<HTMLDivElement>(null);
  const { repeat } = scheduleOf(draft);
  const isTooLong = overlaps(draft, repeat);
  const endsTooEarly = !!repeat?.lastDate && repeat.lastDate < dateOf(draft.start);
  const submit = async () => {
    // The server accepts dates that overlap, so an event that has them can still be renamed.
    if (endsTooEarly || (isTooLong && (!event || changesOf(draft, event).schedule))) {
      fields.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
      return;
    }
    const coverId = await uploadPicture(draft.cover, communityId, "EVENT_COVER");
    change({ cover: coverId }); // another attempt needs no second upload
    if (event) await edit("scheduledEvent.update", eventFields(event), { ...changesOf(draft, event), coverId });
    else await create(communityId, draft, coverId);
    onClose();
  };
  const textField = (name: "name" | "description" | "location", errors: Values) => ({
    name,
    label: text.event[name],
    value: draft[name],
    error: errors[name],
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => change({ [name]: currentTarget.value }),
  });
  const places = [
    ...channels.map((channel) => ({ value: channel.id, name: distinctName(channel) })),
    { value: "", name: text.event.elsewhere },
  ];
  return (
    <Dialog title={event ? text.event.edit : text.event.create} wide onClose={onClose}>
      <Form submit={submit} explainFields={explainPeriod}>
        {({ errors, busy }) => (
          <div ref={fields} class={page.form} data-unsaved={draft !== initial || undefined}>
            <TextField {...textField("name", errors)} required maxLength={maxEventName} autocomplete="off" />
            <div class={css.pair}>
              <SelectField
                label={text.event.where}
                options={places}
                value={draft.channelId}
                onChange={(channelId) => change({ channelId })}
              />
              {!draft.channelId && (
                <TextField {...textField("location", errors)} required maxLength={maxEventLocation} />
              )}
            </div>
            <PeriodFields
              period={{ start: draft.start, end: draft.end }}
              needsEnd={!draft.channelId}
              errors={isTooLong ? { ...errors, end: text.event.overlaps } : errors}
              onChange={change}
            />
            {isTooLong && (
              <FormActions>
                <Button
                  onClick={({ currentTarget }) => {
                    currentTarget.form?.querySelector<HTMLElement>("[name=lastDate]")?.focus(); // this button goes away
                    change(endAsLastDate(draft));
                  }}
                >
                  {text.event.useAsLastDate(formatDate(endAsLastDate(draft).lastDate))}
                </Button>
              </FormActions>
            )}
            <RepeatFields
              draft={draft}
              initial={initial}
              event={event}
              lastDateError={endsTooEarly ? text.event.lastDateTooEarly : errors.lastDate}
              onChange={change}
            />
            <TextArea {...textField("description", errors)} rows={3} maxLength={maxEventDescription} />
            <div class={css.pair}>
              <PictureField
                label={text.event.cover}
                button={text.form.chooseCover}
                hint={text.event.coverHint}
                picture={draft.cover}
                onChange={(picture) => change({ cover: picture })}
              />
              {cover && <img class={css.cover} src={cover} alt="" />}
            </div>
            <SubmitActions label={event ? text.common.save : text.event.create} disabled={busy} onCancel={onClose} />
          </div>
        )}
      </Form>
    </Dialog>
  );
}

async function create(communityId: string, draft: Draft, coverId: string | null) {
  const request = { communityId, coverId, ...requestOf(draft) };
  const event = await sendOnce(`event:${communityId}`, request, ({ nonce }) =>
    command("scheduledEvent.create", { ...request, nonce }),
  );
  await setInterest(event, true).catch(toastFailure); // the organizer needs the reminder most
  go(pathOf.event(communityId, event.id));
}

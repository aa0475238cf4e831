import { signal } from "@preact/signals";
import { Pencil, Plus } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { TextField } from "../parts/field";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { useLoad } from "../parts/use-load";
import { maxWebhookName } from "../sdk/limits";
import type { Channel, Webhook } from "../sdk/types";
import { nameHere } from "../state/nickname";
import { isDeleted, userOf } from "../state/user";
import { text } from "../text";
import { date } from "../text/format";
import { command, on, read } from "../wire/connection";
import { WebhookSettings } from "./webhook";

const changeCount = signal(0);
for (const event of ["webhookCreated", "webhookUpdated", "webhookDeleted"] as const) {
  on(event, () => changeCount.value++);
}

/** The tab that lists the webhooks of a channel, or shows one of them. */
export function Webhooks({ channel }: { channel: Channel }) {
  const channelId = channel.id;
  const list = useLoad("settings", `${channelId} ${changeCount.value}`, () => read("webhook.list", { channelId }));
  // It is kept apart from the list, because only the reply that creates a URL has it.
  const [open, setOpen] = useState<Webhook>();

  const root = useRef<HTMLDivElement>(null);
  const shownBefore = useRef(open?.id);
  useEffect(() => {
    if (shownBefore.current === open?.id) return;
    shownBefore.current = open?.id;
    root.current?.focus({ preventScroll: true }); // the button that had the focus is gone
    root.current?.closest("dialog")?.scrollTo(0, 0);
  }, [open?.id]);

  const create = async ({ name = "" }: Values) =>
    setOpen(await command("webhook.create", { channelId, name, style: "DISCORD" }));
  return (
    <div ref={root} tabIndex={-1} class={css.view}>
      {open ? (
        <WebhookSettings webhook={open} onChange={setOpen} onBack={() => setOpen(undefined)} />
      ) : (
        <div class={css.form}>
          <p class={css.lead}>{text.webhook.lead}</p>
          <LoadError of={list} />
          {list.value?.length === 0 && <p class={css.none}>{text.webhook.none}</p>}
          <Rows>
            {list.value?.map((webhook) => (
              <WebhookRow key={webhook.id} webhook={webhook} onOpen={() => setOpen(webhook)} />
            ))}
          </Rows>
          <Form submit={create}>
            {({ errors, busy }) => (
              <>
                <TextField
                  name="name"
                  label={text.webhook.name}
                  error={errors.name}
                  required
                  maxLength={maxWebhookName}
                  autocomplete="off"
                />
                <FormActions>
                  <Button icon={Plus} kind="primary" type="submit" disabled={busy}>
                    {text.webhook.create}
                  </Button>
                </FormActions>
              </>
            )}
          </Form>
        </div>
      )}
    </div>
  );
}

function WebhookRow({ webhook, onOpen }: { webhook: Webhook; onOpen: () => void }) {
  const { name, avatarId, createdBy, createdAt } = webhook;
  const creator = createdBy && !isDeleted(createdBy) ? nameHere(userOf(createdBy)) : undefined;
  const created = creator
    ? text.webhook.createdBy({ date: date(createdAt), name: creator })
    : text.webhook.created(date(createdAt));
  return (
    <Row
      start={<Avatar user={{ id: `null${name}`, avatarUrl: avatarId }} size="list" />} // the bird of its messages
      title={name}
      hint={
        <>
          {created} {webhook.isStopped && <span class={css.warning}>{text.webhook.stopped}</span>}
        </>
      }
    >
      <IconButton icon={Pencil} label={text.webhook.edit(name)} onClick={onOpen} />
    </Row>
  );
}

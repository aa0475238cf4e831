import { ArrowLeft, Check, CircleAlert, Minus, RefreshCw, Send, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { TextField } from "../parts/field";
import { Form, FormActions, type Values } from "../parts/form";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { may } from "../state/permission";
import { text } from "../text";
import { moment } from "../text/format";
import { webhookText } from "../text/webhooks";
import { command } from "../wire/connection";
import type { Webhook, WebhookDelivery } from "../wire/types";
import { openDialog } from "./open";
import * as css from "./page.module.css";
import { type Picture, PictureField, uploadPicture, usePreview } from "./picture";
import { type UrlFormat, urlFormats, webhookUrl } from "./webhook-url";

interface Props {
  webhook: Webhook;
  onChange: (webhook: Webhook) => void;
}

const idsOf = ({ channelId, id }: Webhook) => ({ channelId, webhookId: id });

/** One webhook: its URL, its settings and its last deliveries. */
export function WebhookSettings({ webhook, onChange, onBack }: Props & { onBack: () => void }) {
  const confirmDelete = () =>
    openDialog(() => import("./confirm"), {
      title: webhookText.deleteTitle(webhook.name),
      note: webhookText.deleteNote,
      button: webhookText.delete,
      action: () => command("webhook.delete", idsOf(webhook)).then(() => setTimeout(onBack)), // after the dialog has closed
    });
  return (
    <div class={css.form}>
      <FormActions>
        <Button icon={ArrowLeft} onClick={onBack}>
          {webhookText.back}
        </Button>
        <Button icon={Trash2} kind="quiet" onClick={confirmDelete}>
          {webhookText.delete}
        </Button>
      </FormActions>
      <Url webhook={webhook} onChange={onChange} />
      <Settings webhook={webhook} onChange={(changed) => onChange({ ...changed, url: webhook.url })} />
      <Deliveries webhook={webhook} />
    </div>
  );
}

function Url({ webhook, onChange }: Props) {
  const [format, setFormat] = useState<UrlFormat>(webhook.hasSecret ? "GITHUB" : "DISCORD");
  const confirmReset = () =>
    openDialog(() => import("./confirm"), {
      title: webhookText.resetTitle,
      note: webhookText.resetNote,
      button: webhookText.reset,
      action: () => command("webhook.renew", idsOf(webhook)).then(onChange),
    });
  return (
    <>
      {webhook.url && (
        <>
          <SelectField
            label={webhookText.format}
            value={format}
            options={urlFormats.map((value) => ({ value, name: webhookText.formats[value] }))}
            onChange={setFormat}
          />
          <CopyField
            label={webhookText.url}
            hint={webhookText.urlHint}
            value={webhookUrl(webhook.url, format, location.origin)}
          />
        </>
      )}
      {!webhook.url && <p class={css.lead}>{webhookText.urlHidden}</p>}
      <FormActions>
        <Button onClick={confirmReset}>{webhookText.reset}</Button>
      </FormActions>
    </>
  );
}

function Settings({ webhook, onChange }: Props) {
  const { channelId, communityId } = webhook;
  const [avatar, setAvatar] = useState<Picture>(webhook.avatarId);
  const preview = usePreview(avatar);
  const update = (change: object) => command("webhook.update", { ...idsOf(webhook), ...change }).then(onChange);
  const save = async ({ name, secret }: Values) => {
    const avatarId = await uploadPicture(avatar, channelId, "MESSAGE_AVATAR");
    setAvatar(avatarId);
    await update({ name, secret: secret || undefined, ...(avatarId !== webhook.avatarId && { avatarId }) });
    toast(webhookText.saved);
  };
  return (
    <Form submit={save}>
      {({ errors, busy }) => (
        <>
          <TextField
            name="name"
            label={webhookText.name}
            defaultValue={webhook.name}
            error={errors.name}
            required
            maxLength={80}
            autocomplete="off"
          />
          <div class={css.beside}>
            {preview && <img src={preview} alt="" />}
            <PictureField
              label={webhookText.avatar}
              hint={webhookText.avatarHint}
              picture={avatar}
              onChange={setAvatar}
            />
          </div>
          {!webhook.hasSecret && (
            <TextField
              name="secret"
              label={webhookText.secret}
              hint={webhookText.secretHint}
              error={errors.secret}
              maxLength={256}
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
            />
          )}
          <FormActions>
            <Button kind="primary" type="submit" disabled={busy}>
              {text.common.save}
            </Button>
          </FormActions>
          <Rows>
            {webhook.hasSecret && (
              <Row title={webhookText.secret} hint={webhookText.hasSecret}>
                <Button size="small" onClick={() => update({ secret: null }).catch(toastFailure)}>
                  {webhookText.removeSecret}
                </Button>
              </Row>
            )}
            <SwitchRow
              label={webhookText.mentionsEveryone}
              checked={webhook.mentionsEveryone}
              disabled={!webhook.mentionsEveryone && !may("MENTION_EVERYONE", { id: channelId, communityId })}
              onChange={(mentionsEveryone) => update({ mentionsEveryone }).catch(toastFailure)}
            />
          </Rows>
        </>
      )}
    </Form>
  );
}

function Deliveries({ webhook }: { webhook: Webhook }) {
  const deliveries = useRead("settings", "webhook.deliveries", idsOf(webhook));
  const test = () =>
    command("webhook.test", { ...idsOf(webhook), text: webhookText.testMessage })
      .then(() => toast(webhookText.tested), toastFailure)
      .then(() => deliveries.retry());
  return (
    <section class={css.section}>
      <div>
        <h3>
          <b>{webhookText.deliveries}</b>
        </h3>
        <p class={css.note}>{webhookText.deliveriesHint}</p>
      </div>
      <FormActions>
        <Button icon={Send} onClick={test}>
          {webhookText.test}
        </Button>
        <Button icon={RefreshCw} kind="quiet" onClick={() => deliveries.retry()}>
          {webhookText.refresh}
        </Button>
      </FormActions>
      <LoadError of={deliveries} />
      {deliveries.value?.length === 0 && <p class={css.none}>{webhookText.noDeliveries}</p>}
      <Rows>
        {deliveries.value?.map((delivery, i) => (
          <DeliveryRow key={`${delivery.at}${i}`} delivery={delivery} />
        ))}
      </Rows>
    </section>
  );
}

function DeliveryRow({ delivery: { at, format, status, detail, messageId } }: { delivery: WebhookDelivery }) {
  const hasFailed = status >= 400;
  const [icon, result] = hasFailed
    ? [CircleAlert, webhookText.failed(status)]
    : messageId
      ? [Check, webhookText.delivered]
      : [Minus, webhookText.skipped];
  const color = hasFailed ? css.error : css.note;
  return (
    <Row
      start={
        <span class={color}>
          <Icon of={icon} />
        </span>
      }
      title={<span class={hasFailed ? css.error : undefined}>{result}</span>}
      hint={[moment(at), webhookText.formats[format], detail].filter(Boolean).join(" · ")}
    />
  );
}

import { ArrowLeft, Check, CircleAlert, Minus, RefreshCw, Send, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { CopyField } from "../parts/copy-field";
import { useDiscordId } from "../parts/copy-id";
import { TextField } from "../parts/field";
import { Form, FormActions } from "../parts/form";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { type Picture, PictureField, uploadPicture, usePreview } from "../parts/picture";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { maxWebhookName, maxWebhookSecret } from "../sdk/limits";
import type { Webhook, WebhookDelivery } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { may } from "../state/permission";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { type UrlFormat, urlFormats, webhookUrl } from "./webhook-url";

interface Props {
  webhook: Webhook;
  onChange: (webhook: Webhook) => void;
}

const idsOf = ({ channelId, id }: Webhook) => ({ channelId, webhookId: id });

/** One webhook: its URL, its settings and its last deliveries. */
export function WebhookSettings({ webhook, onChange, onBack }: Props & { onBack: () => void }) {
  const confirmDelete = () =>
    openConfirm({
      title: text.webhook.deleteTitle(webhook.name),
      note: text.webhook.deleteNote,
      button: text.webhook.delete,
      action: () => command("webhook.delete", idsOf(webhook)).then(() => setTimeout(onBack)), // after the dialog has closed
    });
  return (
    <div class={css.form}>
      <FormActions>
        <Button icon={ArrowLeft} onClick={onBack}>
          {text.webhook.back}
        </Button>
        <Button icon={Trash2} kind="quiet" onClick={confirmDelete}>
          {text.webhook.delete}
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
  const discordId = useDiscordId({ kind: "webhook", id: webhook.id });
  const confirmReset = () =>
    openConfirm({
      title: text.webhook.resetTitle,
      note: text.webhook.resetNote,
      button: text.webhook.reset,
      action: () => command("webhook.renew", idsOf(webhook)).then(onChange),
    });
  return (
    <>
      {webhook.url && (
        <>
          <SelectField
            label={text.webhook.format}
            hint={format === "BOT" ? text.webhook.botFormatHint : undefined}
            value={format}
            options={urlFormats.map((value) => ({ value, name: text.webhook.formats[value] }))}
            onChange={setFormat}
          />
          <CopyField
            label={text.webhook.url}
            hint={text.webhook.urlHint}
            value={webhookUrl(webhook.url, format, location.origin, discordId)}
          />
        </>
      )}
      {webhook.isStopped && <p class={css.error}>{text.webhook.stoppedNote}</p>}
      {!webhook.url && <p class={css.lead}>{text.webhook.urlHidden}</p>}
      <FormActions>
        <Button onClick={confirmReset}>{text.webhook.reset}</Button>
      </FormActions>
    </>
  );
}

function Settings({ webhook, onChange }: Props) {
  const { channelId, communityId } = webhook;
  const draft = useDraft({ name: webhook.name, secret: "", avatar: webhook.avatarId as Picture });
  const { avatar } = draft.values;
  const preview = usePreview(avatar);
  const update = (change: object) => command("webhook.update", { ...idsOf(webhook), ...change }).then(onChange);
  const save = async () => {
    const avatarId = await uploadPicture(avatar, channelId, "MESSAGE_AVATAR");
    draft.set({ avatar: avatarId });
    const target = { ...idsOf(webhook), secret: draft.values.secret || undefined };
    const saved = await draft.save("webhook.update", target, (values) => ({
      name: values.name,
      avatarId: values.avatar instanceof File ? avatarId : values.avatar,
    }));
    onChange(saved);
    draft.reset();
    toast(text.webhook.saved);
  };
  return (
    <Form submit={save}>
      {({ errors }) => (
        <>
          <TextField
            {...draft.field("name")}
            label={text.webhook.name}
            error={errors.name}
            required
            maxLength={maxWebhookName}
            autocomplete="off"
          />
          <div class={css.beside}>
            {preview && <img src={preview} alt="" />}
            <PictureField
              label={text.webhook.avatar}
              button={text.webhook.chooseAvatar}
              hint={text.webhook.avatarHint}
              picture={avatar}
              onChange={draft.control("avatar").onChange}
            />
          </div>
          {!webhook.hasSecret && (
            <TextField
              {...draft.field("secret")}
              label={text.webhook.secret}
              hint={text.webhook.secretHint}
              error={errors.secret}
              maxLength={maxWebhookSecret}
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
            />
          )}
          <SaveBar {...draft.bar} />
          <Rows>
            {webhook.hasSecret && (
              <Row title={text.webhook.secret} hint={text.webhook.hasSecret}>
                <Button size="small" onClick={() => update({ secret: null }).catch(toastFailure)}>
                  {text.webhook.removeSecret}
                </Button>
              </Row>
            )}
            <SwitchRow
              label={text.webhook.mentionsEveryone}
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
    command("webhook.test", { ...idsOf(webhook), text: text.webhook.testMessage })
      .then(() => toast(text.webhook.tested), toastFailure)
      .then(() => deliveries.retry());
  return (
    <section class={css.section}>
      <div>
        <h3>
          <b>{text.webhook.deliveries}</b>
        </h3>
        <p class={css.note}>{text.webhook.deliveriesHint}</p>
      </div>
      <FormActions>
        <Button icon={Send} onClick={test}>
          {text.webhook.test}
        </Button>
        <Button icon={RefreshCw} kind="quiet" onClick={() => deliveries.retry()}>
          {text.webhook.refresh}
        </Button>
      </FormActions>
      <LoadError of={deliveries} />
      {deliveries.value?.length === 0 && <p class={css.none}>{text.webhook.noDeliveries}</p>}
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
    ? [CircleAlert, text.webhook.failed(`${status}`)]
    : messageId
      ? [Check, text.webhook.delivered]
      : [Minus, text.webhook.skipped];
  const color = hasFailed ? css.error : css.note;
  return (
    <Row
      start={
        <span class={color}>
          <Icon of={icon} />
        </span>
      }
      title={<span class={hasFailed ? css.error : undefined}>{result}</span>}
      hint={[moment(at), text.webhook.formats[format], detail].filter(Boolean).join(" · ")}
    />
  );
}

import { useState } from "preact/hooks";
import { linkToBot } from "../bot/bot-link";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { useDiscordId } from "../parts/copy-id";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea, TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { type Picture, PictureField, usePreview } from "../parts/picture";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { maxBotDescription, maxBotName } from "../sdk/limits";
import type { Bot } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { uploadPicture } from "../state/picture";
import { nameOf } from "../state/user";
import { text } from "../text";
import { BotRefusals } from "./bot-refusals";
import { BotSetup } from "./bot-token";
import * as css from "./bots.module.css";

interface Props {
  bot: Bot;
  onSave: () => void;
  onReset: () => void;
  onDelete: () => void;
  onClose: () => void;
}

/** The dialog with the settings of one of the user's bots. */
export function BotEdit({ bot, onSave, onReset, onDelete, onClose }: Props) {
  const { user } = bot;
  const [picture, setPicture] = useState<Picture>(user.avatarUrl);
  const [isPublic, setIsPublic] = useState(bot.isPublic);
  const preview = usePreview(picture);
  const applicationId = useDiscordId({ kind: "user", id: user.id });
  const edit = useEdit({
    name: user.displayName,
    description: user.bio,
    avatar: user.avatarUrl,
    isPublic: bot.isPublic,
  });
  const save = async ({ name, description }: Values) => {
    const avatar = picture instanceof File ? await uploadPicture(picture, "USER_AVATAR", bot.ownerId ?? "") : picture;
    await edit("bot.update", { botId: user.id }, { name, description, avatar, isPublic });
    onSave();
    onClose();
  };
  return (
    <Dialog title={text.bot.settingsOf(nameOf(user))} onClose={onClose}>
      <Form submit={save}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={text.bot.name}
              error={errors.name}
              defaultValue={nameOf(user)}
              required
              maxLength={maxBotName}
              autocomplete="off"
            />
            <TextArea
              name="description"
              label={text.bot.description}
              error={errors.description}
              defaultValue={user.bio ?? ""}
              rows={2}
              maxLength={maxBotDescription}
            />
            <div class={css.picture}>
              {preview && <img src={preview} alt="" />}
              <PictureField
                label={text.bot.avatar}
                button={text.bot.chooseAvatar}
                hint={text.bot.avatarHint}
                picture={picture}
                onChange={setPicture}
              />
            </div>
            <Rows>
              <SwitchRow
                label={text.bot.isPublic}
                hint={text.bot.isPublicHint}
                checked={isPublic}
                onChange={setIsPublic}
              />
            </Rows>
            <CopyField label={text.bot.link} hint={text.bot.linkHint} value={linkToBot(applicationId ?? user.id)} />
            <BotSetup applicationId={applicationId} />
            <BotRefusals botId={user.id} />
            <div class={css.buttons}>
              <Button onClick={onReset}>{text.bot.resetToken}</Button>
              <Button onClick={onDelete}>{text.bot.deleteBot}</Button>
            </div>
            <SubmitActions label={text.common.save} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}

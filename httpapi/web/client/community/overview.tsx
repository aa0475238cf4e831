import { useState } from "preact/hooks";
import { withDirection } from "../grammar/direction";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextArea, TextField } from "../parts/field";
import * as page from "../parts/page.module.css";
import { Period } from "../parts/period";
import { type Picture, PictureField, uploadPicture, usePreview } from "../parts/picture";
import { SelectField } from "../parts/select";
import { Tile } from "../parts/tile";
import { AudienceOffer } from "../safety/audience";
import { maxCommunityDescription, maxCommunityName, maxNotifiedByDefault } from "../sdk/limits";
import type { Community } from "../sdk/types";
import { KeepFiles, KeepMessages } from "../settings/keep-messages";
import { languageOptions } from "../settings/language-options";
import { warningForClosing } from "../settings/offline-warning";
import { afterRetentionWarning } from "../settings/retention-warning";
import { SaveBar } from "../settings/save-bar";
import { UndoNote } from "../settings/undo-note";
import { channelsIn } from "../state/channel";
import { communityOf } from "../state/community";
import { me } from "../state/me";
import { isServerOwner, mayInCommunity } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./overview.module.css";
import { OwnerSection } from "./owner";

/** The changes that are not saved yet. */
interface Draft {
  name?: string;
  description?: string;
  language?: string;
  defaultNotificationLevel?: Community["defaultNotificationLevel"];
  avatar?: Picture;
  banner?: Picture;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
}

/**
 * The page with the name, description, pictures and retention periods of a community, and the button that deletes it.
 */
export function Overview({ communityId: id }: { communityId: string }) {
  const community = communityOf(id);
  if (!community) return null;
  return (
    <>
      {mayInCommunity("UPDATE_COMMUNITY", id) && <AudienceOffer community={community} />}
      {mayInCommunity("UPDATE_COMMUNITY", id) && <About community={community} />}
      <OwnerSection community={community} />
      {mayInCommunity("DELETE_COMMUNITY", id) && <DeleteSection community={community} />}
    </>
  );
}

function About({ community }: { community: Community }) {
  const [draft, setDraft] = useState<Draft>({});
  const stored = { ...community, description: community.description ?? "", language: community.language ?? "en" };
  const current = { ...stored, ...draft };
  const set = (change: Draft) => setDraft({ ...draft, ...change });
  const changedKeys = (Object.keys(draft) as (keyof Draft)[]).filter((key) => draft[key] !== stored[key]);
  const save = async () => {
    const [avatar, banner] = await Promise.all([
      uploadPicture(current.avatar, community.id, "COMMUNITY_AVATAR"),
      uploadPicture(current.banner, community.id, "COMMUNITY_BANNER"),
    ]);
    const { id, name, description, messageRetentionDays, fileRetentionDays, logRetentionDays } = current;
    const retention = mayInCommunity("DELETE_COMMUNITY", id)
      ? { messageRetentionDays, fileRetentionDays, logRetentionDays }
      : {};
    // Only if changed: a community has no language until someone chooses one.
    const chosen = { language: draft.language, defaultNotificationLevel: draft.defaultNotificationLevel };
    await command("community.update", { id, name: name.trim(), description, avatar, banner, ...chosen, ...retention });
    setDraft({});
  };
  return (
    <div class={page.form}>
      <PreviewCard {...current} />
      <TextField
        name="name"
        label={text.chat.communityName}
        value={current.name}
        required
        maxLength={maxCommunityName}
        autocomplete="off"
        onInput={(event) => set({ name: event.currentTarget.value })}
      />
      <TextArea
        name="description"
        label={text.community.description}
        hint={text.community.descriptionHint}
        rows={3}
        maxLength={maxCommunityDescription}
        value={current.description}
        onInput={(event) => set({ description: event.currentTarget.value })}
      />
      <SelectField
        label={text.community.language}
        hint={text.community.languageHint}
        value={current.language}
        options={languageOptions(stored.language)}
        onChange={(language) => set({ language })}
      />
      <SelectField
        label={text.community.defaultNotifications}
        hint={text.community.defaultNotificationsHint(maxNotifiedByDefault)}
        value={current.defaultNotificationLevel ?? "mentions"}
        options={(["all", "mentions"] as const).map((value) => ({ value, name: text.notice.levels[value] }))}
        onChange={(defaultNotificationLevel) => set({ defaultNotificationLevel })}
      />
      <div class={css.pictures}>
        <PictureField
          label={text.community.avatar}
          button={text.form.chooseIcon}
          hint={text.community.avatarHint}
          picture={current.avatar}
          onChange={(avatar) => set({ avatar })}
        />
        <PictureField
          label={text.community.banner}
          button={text.form.chooseBanner}
          hint={text.community.bannerHint}
          picture={current.banner}
          onChange={(banner) => set({ banner })}
        />
      </div>
      {mayInCommunity("DELETE_COMMUNITY", community.id) && (
        <>
          <KeepMessages
            value={current.messageRetentionDays}
            onChange={(value) => set({ messageRetentionDays: value })}
          />
          <KeepFiles value={current.fileRetentionDays} onChange={(value) => set({ fileRetentionDays: value })} />
          <Period
            label={text.community.keepLog}
            hint={text.community.keepLogHint}
            endless={text.moderation.forEver}
            value={current.logRetentionDays}
            onChange={(value) => set({ logRetentionDays: value })}
          />
        </>
      )}
      <SaveBar
        changes={changedKeys.length}
        onUndo={() => setDraft({})}
        onSave={() => afterRetentionWarning({ communityId: community.id }, community, draft, save)}
      />
    </div>
  );
}

interface CardProps {
  id: string;
  name: string;
  description: string;
  avatar: Picture;
  banner: Picture;
}

/** A preview of the community. */
function PreviewCard({ id, name, description, avatar, banner }: CardProps) {
  const bannerUrl = usePreview(banner);
  const avatarUrl = usePreview(avatar);
  return (
    <section class={css.card} aria-label={text.community.preview}>
      <div class={css.banner}>{bannerUrl && <img src={bannerUrl} alt="" />}</div>
      <div class={css.about}>
        {avatarUrl ? <img class={css.avatar} src={avatarUrl} alt="" /> : <Tile community={{ id, name }} size="large" />}
        <b>{name}</b>
        {description && <p dir="auto">{withDirection(description)}</p>}
      </div>
    </section>
  );
}

/** The section that deletes the community. */
function DeleteSection({ community: { id, name, ownerId } }: { community: Community }) {
  const warning = warningForClosing(channelsIn(id).value ?? []);
  const confirmDeletion = () =>
    openConfirm({
      title: text.community.deleteTitle(name),
      note: (
        <>
          {warning} {text.community.deleteNote}{" "}
          <UndoNote by={ownerId && !isServerOwner(me.value) ? "owner" : "server"} />
        </>
      ),
      button: text.community.deleteCommunity,
      typed: name,
      action: () => command("community.delete", { id }),
    });
  return (
    <section class={page.section}>
      <h2>{text.community.deleteCommunity}</h2>
      <div class={page.toolbar}>
        <p class={page.lead}>{text.community.deleteNote}</p>
        <Button kind="danger" onClick={confirmDeletion}>
          {text.community.deleteCommunity}
        </Button>
      </div>
    </section>
  );
}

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
import { useDraft } from "../settings/draft";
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
  const draft = useDraft({
    ...community,
    description: community.description ?? "",
    avatar: community.avatar as Picture,
    banner: community.banner as Picture,
  });
  const { values: current, set } = draft;
  const save = async () => {
    await draft.save("community.update", { id: community.id }, async (values) => {
      const [avatar, banner] = await Promise.all([
        uploadPicture(values.avatar, community.id, "COMMUNITY_AVATAR"),
        uploadPicture(values.banner, community.id, "COMMUNITY_BANNER"),
      ]);
      return { ...values, name: values.name.trim(), avatar, banner };
    });
    draft.reset();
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
        value={current.language ?? "en"}
        options={languageOptions(community.language ?? "en")}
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
        {...draft.bar}
        onSave={() => afterRetentionWarning({ communityId: community.id }, community, draft.changes, save)}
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

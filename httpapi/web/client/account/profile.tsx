import { Camera, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { Avatar, fileUrl } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { Crop } from "../parts/crop";
import { TextArea, TextField } from "../parts/field";
import { FileButton } from "../parts/file-button";
import { Form } from "../parts/form";
import { toast, toastFailure } from "../parts/toast";
import { maxBio, maxDisplayName, maxStatus } from "../sdk/limits";
import type { PublicUser } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { me, updateProfile } from "../state/me";
import { uploadPicture } from "../state/picture";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./profile.module.css";

/** The page on which the user edits his profile. */
export function Profile() {
  const user = me.value;
  const draft = useDraft({ displayName: user?.displayName ?? "", status: user?.status ?? "", bio: user?.bio ?? "" });
  if (!user) return null;
  const expiry = draft.values.status === user.status && user.statusExpiresAt; // a new text doesn't expire
  const save = async () => {
    me.value = await draft.save("profile.update", {}, (values) => ({
      ...values,
      displayName: values.displayName.trim() || null,
    }));
    draft.reset();
    toast(text.form.saved);
  };
  return (
    <>
      <ProfileCard user={{ ...user, ...draft.values }} />
      <Form submit={save}>
        {({ errors }) => (
          <>
            <TextField
              {...draft.field("displayName")}
              label={text.account.displayName}
              hint={text.account.displayNameHint(user.username)}
              error={errors.displayName}
              placeholder={user.username}
              autocomplete="nickname"
              maxLength={maxDisplayName}
            />
            <TextField
              {...draft.field("status")}
              label={text.account.status}
              hint={expiry ? text.account.statusExpires(moment(expiry)) : undefined}
              error={errors.status}
              placeholder={text.account.statusExample}
              autocomplete="off"
              maxLength={maxStatus}
            />
            <TextArea {...draft.field("bio")} label={text.account.bio} error={errors.bio} rows={4} maxLength={maxBio} />
            <SaveBar {...draft.bar} />
          </>
        )}
      </Form>
    </>
  );
}

/** The sizes of the pictures in pixels. */
const pictures = {
  avatar: { purpose: "USER_AVATAR", width: 512, height: 512 },
  banner: { purpose: "USER_BANNER", width: 1200, height: 400 },
} as const;
type PictureKind = keyof typeof pictures;

/** The profile as others see it, with the buttons that change its pictures. */
function ProfileCard({ user }: { user: PublicUser }) {
  const [chosen, setChosen] = useState<{ kind: PictureKind; file: File }>();
  const store = async (kind: PictureKind, picture: Blob) => {
    setChosen(undefined);
    await updateProfile({ [kind]: await uploadPicture(picture, pictures[kind].purpose, user.id) });
  };
  const choose = (kind: PictureKind, [file]: File[]) => {
    if (!file) return;
    // Cropping would turn an animation into a still picture.
    if (file.type === "image/gif") store(kind, file).catch(toastFailure);
    else setChosen({ kind, file });
  };
  const remove = (kind: PictureKind) => updateProfile({ [kind]: "" }).catch(toastFailure);
  return (
    <section class={css.card} aria-label={text.account.preview}>
      <div class={css.banner}>
        {user.bannerUrl && <img src={fileUrl(user.bannerUrl)} alt="" />}
        <span class={css.buttons}>
          <FileButton icon={Camera} size="small" accept="image/*" onFiles={(files) => choose("banner", files)}>
            {text.account.changeBanner}
          </FileButton>
          {user.bannerUrl && (
            <IconButton icon={Trash2} label={text.account.removeBanner} onClick={() => remove("banner")} />
          )}
        </span>
      </div>
      <div class={css.person}>
        <span class={css.avatar}>
          <Avatar user={user} size="large" />
        </span>
        <span class={css.buttons}>
          <FileButton icon={Camera} size="small" accept="image/*" onFiles={(files) => choose("avatar", files)}>
            {text.account.changeAvatar}
          </FileButton>
          {user.avatarUrl && (
            <IconButton icon={Trash2} label={text.account.removeAvatar} onClick={() => remove("avatar")} />
          )}
        </span>
        <h2>{user.displayName?.trim() || user.username}</h2>
        {(user.displayName?.trim() || user.username) !== user.username && <p class={css.name}>{user.username}</p>}
        {user.status && <p dir="auto">{user.status}</p>}
        {user.bio && (
          <p class={css.bio} dir="auto">
            {user.bio}
          </p>
        )}
      </div>
      {chosen && (
        <Crop
          title={chosen.kind === "avatar" ? text.account.changeAvatar : text.account.changeBanner}
          file={chosen.file}
          {...pictures[chosen.kind]}
          round={chosen.kind === "avatar"}
          onDone={(picture) => store(chosen.kind, picture).catch(toastFailure)}
          onClose={() => setChosen(undefined)}
        />
      )}
    </section>
  );
}

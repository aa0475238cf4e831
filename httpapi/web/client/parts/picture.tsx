import { ImageUp } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { convertIfHeic } from "../state/heic";
import { text } from "../text";
import { upload } from "../wire/transfer";
import { Button } from "./button";
import { FileButton } from "./file-button";
import * as css from "./picture.module.css";
import { toastFailure } from "./toast";

/** The id of a stored picture, a new picture from the user's device, or null for none. */
export type Picture = string | File | null;

/** The URL of a picture, also of one that is not uploaded yet. */
export function usePreview(picture: Picture): string | undefined {
  const [localUrl, setLocalUrl] = useState<string>();
  useEffect(() => {
    if (!(picture instanceof File)) return setLocalUrl(undefined);
    const url = URL.createObjectURL(picture);
    setLocalUrl(url);
    return () => URL.revokeObjectURL(url);
  }, [picture]);
  if (picture instanceof File) return localUrl;
  return picture ? `/api/file/${picture}` : undefined;
}

/** Uploads a picture for a community, an event, a group or a channel's webhook if it is new, and returns its id. */
export async function uploadPicture(
  picture: Picture,
  owner: string,
  resourceType: "COMMUNITY_AVATAR" | "COMMUNITY_BANNER" | "EVENT_COVER" | "GROUP_AVATAR" | "MESSAGE_AVATAR",
): Promise<string | null> {
  if (!(picture instanceof File)) return picture;
  return (await upload(picture, { resourceType, resourceId: owner })).id;
}

interface Props {
  label: string;
  button: string;
  hint: string;
  picture: Picture;
  onChange: (picture: Picture) => void;
}

/** The buttons that choose and remove a picture. */
export function PictureField({ label, button, hint, picture, onChange }: Props) {
  const [isConverting, setIsConverting] = useState(false);
  const latestOnChange = useRef(onChange); // the form may change during a conversion
  latestOnChange.current = onChange;
  const choose = async (file: File) => {
    setIsConverting(/\.hei[cf]$/i.test(file.name)); // other files take no time, so the button keeps the focus
    await convertIfHeic(file).then((chosen) => latestOnChange.current(chosen), toastFailure);
    setIsConverting(false);
  };
  return (
    <div class={css.field}>
      <b>{label}</b>
      <div>
        <FileButton
          icon={ImageUp}
          accept="image/png,image/jpeg,image/gif,image/webp,.heic,.heif"
          disabled={isConverting}
          onFiles={([file]) => file && choose(file)}
        >
          {button}
        </FileButton>
        {picture && (
          <Button kind="quiet" onClick={() => onChange(null)}>
            {text.form.removePicture}
          </Button>
        )}
      </div>
      <small>{hint}</small>
    </div>
  );
}

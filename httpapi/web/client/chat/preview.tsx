import { X } from "lucide";
import { useState } from "preact/hooks";
import { shownSize } from "../attachment/size";
import { Cover, isCovered } from "../attachment/spoiler";
import { viewPictures } from "../attachment/viewer";
import { withDirection } from "../grammar/direction";
import { Link } from "../markdown/link";
import { fileUrl, previewUrl } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { freezeForLessMotion, wantsLessMotion } from "../parts/freeze";
import { openDialog } from "../parts/open";
import { useBrokenImages } from "../parts/retry-image";
import type { Attachment, Embed, EmbedPicture, Message } from "../sdk/types";
import { channelOf } from "../state/channel";
import { me } from "../state/me";
import { may } from "../state/permission";
import { text } from "../text";
import { plain } from "../text/rich";
import * as card from "./embed.module.css";
import * as css from "./preview.module.css";
import { RemovePreview } from "./remove-preview";

const thumbnailWidth = 72;

/** The preview of a link: a card, or only an image if the link leads to one. */
export function Preview({ embed, message }: { embed: Embed; message: Message }) {
  const { link = "", title, description, author, site, image, thumbnail } = embed;
  const [broken, onError] = useBrokenImages(); // a retention period deletes images before their messages
  const hasExpired = broken.length > 0;
  const host = hostOf(link);
  const [cantPlay, setCantPlay] = useState(false);
  const video = !cantPlay && message.attachments.find(({ id }) => id === embed.videoId);
  const large = video ? (
    <Loop video={video} embed={embed} onError={() => setCantPlay(true)} />
  ) : (
    image?.fileId && !hasExpired && <LargeImage image={image} link={link} onError={onError} />
  );
  const remove = mayRemove(message) && (
    <IconButton
      icon={X}
      class={css.remove}
      label={text.preview.remove}
      onClick={(event) => {
        const row = event.currentTarget.closest<HTMLElement>("[data-message]");
        openDialog(RemovePreview, { id: message.id, link, row });
      }}
    />
  );
  if (!title && !description) {
    const isWholeMessage = message.spans.length === 1 && message.spans[0]?.text?.trim() === link;
    return large ? (
      <div class={`${css.preview} ${isWholeMessage ? css.replacesText : ""}`}>
        {large}
        {remove}
      </div>
    ) : null;
  }
  return (
    <div class={css.preview}>
      <article class={`${card.card} ${css.card} ${large ? css.withImage : ""}`}>
        <div class={card.main}>
          {/* A page can call itself anything, so the host is always there. */}
          <p class={card.small}>
            {host}
            {[site, author].map((name) => name && name !== host && [" · ", <bdi key={name}>{name}</bdi>])}
          </p>
          <h3 class={card.title} dir="auto">
            <Link to={link}>{withDirection(title || link)}</Link>
          </h3>
          {description && (
            <p class={css.description} dir="auto">
              {withDirection(description)}
            </p>
          )}
        </div>
        {thumbnail?.fileId && !hasExpired && (
          <img
            class={card.corner}
            src={fileUrl(thumbnail.fileId, thumbnailWidth)}
            width={thumbnailWidth}
            height={thumbnailWidth}
            alt=""
            loading="lazy"
            onError={onError}
          />
        )}
        {large && <div class={card.row}>{large}</div>}
      </article>
      {remove}
    </div>
  );
}

const hostOf = (link = "") => (URL.canParse(link) ? new URL(link).host.replace(/^www\./, "") : "");

function mayRemove({ authorId, channelId }: Message): boolean {
  const channel = channelOf(channelId ?? "");
  const mayModerate = channel && (may("DELETE_ANY_MESSAGE", channel) || may("DELETE_MESSAGE", channel));
  return authorId === me.value?.id || !!mayModerate;
}

/** A video that plays like a GIF. Browsers pause it while it's out of sight. */
function Loop({ video, embed: { image, link }, onError }: { video: Attachment; embed: Embed; onError: () => void }) {
  const [width, height] = shownSize(
    video.width ? video : { width: image?.width ?? null, height: image?.height ?? null },
    3 / 2,
  );
  return (
    <video
      class={css.loop}
      style={{ width: `${width}px`, aspectRatio: `${width} / ${height}` }}
      src={fileUrl(video.id)}
      aria-label={plain(text.preview.image(hostOf(link)))}
      autoplay={!wantsLessMotion()}
      controls={wantsLessMotion()}
      loop
      muted
      playsInline
      onLoadedData={({ currentTarget }) => currentTarget.videoWidth === 0 && onError()}
      onError={onError}
    />
  );
}

/** It has its size before it loads, and a click opens the viewer. */
export function LargeImage({
  image,
  link = "",
  onError,
}: {
  image: EmbedPicture;
  link?: string;
  onError: (error: Event) => void;
}) {
  const file: Attachment = {
    id: image.fileId ?? "",
    filename: text.preview.image(hostOf(link)),
    mimeType: image.mimeType ?? "",
    fileType: "IMAGE",
    size: 0,
    hasThumbnail: false,
    width: image.width ?? null,
    height: image.height ?? null,
  };
  const [width, height] = shownSize(file, 3 / 2);
  const room = { width: `${width}px`, aspectRatio: `${width} / ${height}` };
  const linkedName = link.split(/[?#]/)[0]?.split("/").at(-1) ?? "";
  if (isCovered({ ...file, filename: linkedName }))
    return <Cover file={file} style={{ ...room, maxWidth: "100%", margin: 0 }} />;
  return (
    <button type="button" class={css.image} style={room} onClick={() => viewPictures([file], 0)}>
      <img
        src={previewUrl(file.id, 960)}
        alt={file.filename}
        loading="lazy"
        onLoad={({ currentTarget }) => file.mimeType === "image/gif" && freezeForLessMotion(currentTarget)}
        onError={onError}
      />
    </button>
  );
}

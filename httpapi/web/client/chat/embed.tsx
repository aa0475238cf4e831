import type { ComponentChildren } from "preact";
import { Attachments } from "../attachment/attachments";
import { sizeStyles } from "../attachment/size";
import { Cover, isCovered } from "../attachment/spoiler";
import { webAddress } from "../command/components";
import { BotText, BotTitle } from "../markdown/bot-text";
import { Link } from "../markdown/link";
import { fileUrl } from "../parts/avatar";
import { useBrokenImages } from "../parts/retry-image";
import type { Attachment, EmbedField, EmbedPicture, Embed as EmbedType } from "../sdk/types";
import { isSpoiler } from "../state/spoiler";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./embed.module.css";
import { fieldsPerRow } from "./embed-fields";
import { LargeImage } from "./preview";
import * as preview from "./preview.module.css";

interface Props {
  embed: EmbedType;
  /** The attachment of the message with an id. */
  fileOf: (id: string | null | undefined) => Attachment | undefined;
}

const thumbnailWidth = 72;

/** A card in a message, such as the report of a program. Its pictures come from this server only. */
export function Embed({ embed, fileOf }: Props) {
  const { author, title, description, color, fields, image, thumbnail, footer, time } = embed;
  // A picture that the server has fetched is no attachment. A retention period deletes it before its message.
  const [broken, onError] = useBrokenImages();
  const [[brokenCorner], onCornerError] = useBrokenImages(); // such as a replaced avatar
  const hasExpired = broken.length > 0;
  const isFetched = (one: EmbedPicture | null | undefined) => one?.fileId && one.mimeType && !hasExpired;
  const cornerFile = fileOf(thumbnail?.fileId);
  const cornerId = isFetched(thumbnail) ? thumbnail?.fileId : cornerFile?.id;
  const corner = cornerId ? fileUrl(cornerId, thumbnailWidth) : !brokenCorner && localUrl(thumbnail, 320);
  const local = !hasExpired && localUrl(image, 960);
  const picture = fileOf(image?.fileId);
  return (
    <article class={css.card} style={color ? { borderColor: `#${color.toString(16).padStart(6, "0")}` } : undefined}>
      <div class={css.main}>
        {author && (
          <p class={css.small} dir="auto">
            <MaybeLink to={embed.authorUrl} text={author}>
              {author}
            </MaybeLink>
          </p>
        )}
        {(title || embed.url) && (
          <p class={css.title} dir="auto">
            <MaybeLink to={embed.url} text={title || embed.url}>
              {title ? <BotTitle source={title} /> : embed.url}
            </MaybeLink>
          </p>
        )}
        {description && <BotText source={description} />}
        {fields && <Fields fields={fields} columns={corner ? 2 : 3} />}
      </div>
      {cornerFile && isCovered(cornerFile) ? (
        <Cover file={cornerFile} style={{ width: thumbnailWidth, height: thumbnailWidth, margin: 0 }} />
      ) : (
        corner && (
          <img
            class={css.corner}
            src={corner}
            width={thumbnailWidth}
            height={thumbnailWidth}
            alt={cornerFile?.description ?? ""}
            onError={cornerId ? onError : onCornerError}
          />
        )
      )}
      {!corner && !brokenCorner && <Elsewhere picture={thumbnail} />}
      {picture ? (
        <div class={css.row}>
          <Attachments files={[picture]} />
        </div>
      ) : image && isFetched(image) ? (
        <div class={css.row}>
          <LargeImage image={image} link={image.url} onError={onError} />
        </div>
      ) : image && local ? (
        <div class={css.row}>
          <a
            class={preview.image}
            style={sizeStyles({ width: image.width ?? 128, height: image.height ?? 128 }, 1)}
            href={localUrl(image, 0)}
            target="_blank"
            rel="noreferrer noopener"
          >
            <img src={local} alt={text.preview.image(location.host)} loading="lazy" onError={onError} />
          </a>
        </div>
      ) : (
        <Elsewhere picture={image} />
      )}
      {(footer || time) && (
        <footer class={`${css.row} ${css.small}`} dir="auto">
          {[footer, time && moment(time)].filter(Boolean).join(" · ")}
        </footer>
      )}
    </article>
  );
}

/** The path of a picture that this server has, such as an avatar. A spoiler stays a link. */
function localUrl(picture: EmbedPicture | null | undefined, pixels: number): string | undefined {
  const path = picture?.isLocal ? webAddress(picture.url)?.pathname : undefined;
  if (!path?.startsWith("/api/cdn/") || isSpoiler(path.split("/").at(-1) ?? "")) return undefined;
  return pixels ? `${path}?size=${pixels}&w=${pixels}` : path;
}

const MaybeLink = ({ to, text, children }: { to?: string; text?: string; children: ComponentChildren }) =>
  to ? (
    <Link to={to} text={text}>
      {children}
    </Link>
  ) : (
    children
  );

/** A picture on another server: the browser must not load it by itself. */
const Elsewhere = ({ picture }: { picture: EmbedPicture | null | undefined }) =>
  picture?.url ? (
    <p class={`${css.row} ${css.small}`}>
      <Link to={picture.url}>{picture.url}</Link>
    </p>
  ) : null;

function Fields({ fields, columns }: { fields: EmbedField[]; columns: number }) {
  const counts = fieldsPerRow(fields, columns);
  return (
    <dl class={css.fields}>
      {fields.map(({ name, value }, i) => (
        <div key={i} data-share={counts[i]}>
          <dt dir="auto">{name && <BotTitle source={name} />}</dt>
          <dd>{value && <BotText source={value} />}</dd>
        </div>
      ))}
    </dl>
  );
}

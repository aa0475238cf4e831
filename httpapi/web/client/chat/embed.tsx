import { Attachments } from "../attachment/attachments";
import { Link } from "../markdown/link";
import { Markdown } from "../markdown/markdown";
import { fileUrl } from "../parts/avatar";
import { moment } from "../text/format";
import type { Attachment, EmbedField, EmbedPicture, Embed as EmbedType } from "../wire/types";
import * as css from "./embed.module.css";

interface Props {
  embed: EmbedType;
  /** The attachment of the message with an id. */
  fileOf: (id: string | null | undefined) => Attachment | undefined;
}

const thumbnailWidth = 72;

/** A card in a message, such as the report of a program. Its pictures come from this server only. */
export function Embed({ embed, fileOf }: Props) {
  const { author, title, description, color, fields, image, thumbnail, footer, time } = embed;
  const corner = fileOf(thumbnail?.fileId);
  const picture = fileOf(image?.fileId);
  return (
    <article class={css.card} style={color ? { borderColor: `#${color.toString(16).padStart(6, "0")}` } : undefined}>
      <div class={css.main}>
        {author && (
          <p class={css.small} dir="auto">
            <MaybeLink to={embed.authorUrl}>{author}</MaybeLink>
          </p>
        )}
        {(title || embed.url) && (
          <h3 class={css.title} dir="auto">
            <MaybeLink to={embed.url}>{title || embed.url || ""}</MaybeLink>
          </h3>
        )}
        {description && <Formatted source={description} />}
        {fields && <Fields fields={fields} />}
      </div>
      {corner && (
        <img
          class={css.corner}
          src={fileUrl(corner.id, thumbnailWidth)}
          width={thumbnailWidth}
          height={thumbnailWidth}
          alt=""
        />
      )}
      {!corner && <Elsewhere picture={thumbnail} />}
      {picture ? (
        <div class={css.row}>
          <Attachments files={[picture]} />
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

const Formatted = ({ source }: { source: string }) => <Markdown spans={[{ type: "PLAINTEXT", text: source }]} />;

const MaybeLink = ({ to, children }: { to: string | undefined; children: string }) =>
  to ? (
    <Link to={to} text={children}>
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

const Fields = ({ fields }: { fields: EmbedField[] }) => (
  <dl class={css.fields}>
    {fields.map(({ name, value, inline }, i) => (
      <div key={i} class={inline ? undefined : css.row}>
        <dt dir="auto">{name}</dt>
        <dd>{value && <Formatted source={value} />}</dd>
      </div>
    ))}
  </dl>
);

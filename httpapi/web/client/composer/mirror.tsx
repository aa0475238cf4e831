import type { ComponentChildren, Ref } from "preact";
import { useDebounced } from "../parts/use-load";
import type { Conversation } from "../state/conversation";
import type { DraftSpan } from "../state/draft-span";
import { previewMentions } from "../state/mention-lookup";
import { type TypedName, typedNames } from "../state/typed-mention";
import * as css from "./editor.module.css";

interface Props {
  where: Conversation;
  draft: readonly DraftSpan[];
  element: Ref<HTMLDivElement>;
  /** The text with other highlights than its mentions. */
  marks?: ComponentChildren;
}

/**
 * An invisible copy of the text behind the text box. It gives the box its height, and highlights what will be a mention.
 * The text is in attributes, so that the browser's search doesn't find it twice.
 */
export function Mirror({ where, draft, element, marks }: Props) {
  const names: TypedName[] = JSON.parse(useDebounced(JSON.stringify(typedNames(draft))));
  return (
    <div ref={element} class={css.mirror} aria-hidden="true">
      {marks ??
        previewMentions(where, draft, names).map(({ type, text }) =>
          type === "PLAINTEXT" ? <span data-text={text} /> : <mark data-text={text} />,
        )}
    </div>
  );
}

import { ImagePlay } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import { maxGIFQuery } from "../sdk/limits";
import { onKeys } from "../state/key";
import { text } from "../text";
import { read } from "../wire/connection";
import * as css from "./gif.module.css";

const pageSize = 24;
/** The server limits searches, because the provider does. */
const typingPause = 400;

/** Opens the GIF search. A GIF is sent as a message that is only its URL. */
export function GifButton({ onPick }: { onPick: (url: string) => void }) {
  const [isOpen, setIsOpen] = useState(false);
  const pick = (url: string) => {
    setIsOpen(false);
    onPick(url);
  };
  return (
    <>
      <IconButton
        icon={ImagePlay}
        label={text.preview.sendGif}
        aria-haspopup="dialog"
        onClick={() => setIsOpen(true)}
      />
      {isOpen && (
        <Dialog title={text.preview.sendGif} onClose={() => setIsOpen(false)} wide>
          <GifSearch onPick={pick} />
        </Dialog>
      )}
    </>
  );
}

function GifSearch({ onPick }: { onPick: (url: string) => void }) {
  const [typed, setTyped] = useState("");
  const [provider, setProvider] = useState("");
  const q = useDebounced(typed.trim(), typingPause);
  const { source, rows, more } = usePages("gifs", q, async (pos = "") => {
    const range = { limit: pageSize, pos };
    const page = await (q ? read("gif.search", { q, ...range }) : read("gif.featured", range));
    setProvider(page.provider);
    return { rows: page.results, next: page.next };
  });
  return (
    <>
      <TextField
        type="search"
        name="gif"
        label={text.preview.searchGifs}
        placeholder={provider && text.preview.searchProvider(provider)} // KLIPY asks for this attribution
        maxLength={maxGIFQuery}
        autocomplete="off"
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
        onKeyDown={onKeys({ Enter: () => {} })} // the field is inside the composer's form, which Enter would send
      />
      <div key={q} class={css.results} aria-busy={!rows && !source.failure}>
        <LoadError of={source} />
        {rows?.length === 0 && <p role="status">{text.preview.noGifs}</p>}
        <div class={css.grid}>
          {rows?.map(({ title, url, previewUrl }, i) => (
            <button
              key={`${i} ${url}`}
              type="button"
              aria-label={title || text.preview.gif}
              onClick={() => onPick(url)}
            >
              <img src={previewUrl} alt="" loading="lazy" />
            </button>
          ))}
        </div>
        {more && <Button onClick={more}>{text.preview.moreGifs}</Button>}
      </div>
    </>
  );
}

import { FileUp } from "lucide";
import { useState } from "preact/hooks";
import { FileButton } from "../parts/file-button";
import { texts } from "../text/settings";
import * as css from "./file-drop.module.css";

interface Props {
  /** Why the last file was not accepted. */
  error: string;
  onFiles: (files: File[]) => void;
}

/** An area on which the user drops a file, with a button to choose one instead. */
export function FileDrop({ error, onFiles }: Props) {
  const [isOver, setIsOver] = useState(false);
  const drop = (event: DragEvent) => {
    event.preventDefault();
    setIsOver(false);
    onFiles([...(event.dataTransfer?.files ?? [])]);
  };
  const leave = ({ currentTarget, relatedTarget }: DragEvent & { currentTarget: Element }) => {
    if (!currentTarget.contains(relatedTarget as Node | null)) setIsOver(false);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard uses the button inside
    <div
      class={`${css.drop} ${isOver ? css.over : ""}`}
      onDragEnter={() => setIsOver(true)}
      onDragLeave={leave}
      onDragOver={(event) => event.preventDefault()}
      onDrop={drop}
    >
      <p>
        <FileButton icon={FileUp} onFiles={onFiles}>
          {texts.imports.choose}
        </FileButton>
        <span class={css.or}>{texts.imports.orDrop}</span>
      </p>
      {error && (
        <p class={css.error} role="alert">
          {error}
        </p>
      )}
      <small>{texts.imports.interruptions}</small>
    </div>
  );
}

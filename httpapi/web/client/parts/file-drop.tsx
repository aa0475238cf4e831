import { FileUp } from "lucide";
import { useState } from "preact/hooks";
import { FileButton } from "./file-button";
import * as css from "./file-drop.module.css";

interface Props {
  /** The text of the button. */
  choose: string;
  /** Follows the button on devices that can drop files. */
  orDrop: string;
  hint: string;
  accept?: string;
  multiple?: boolean;
  /** Why the last file was not accepted. */
  error?: string;
  onFiles: (files: File[]) => void;
}

/** An area on which the user drops files, with a button to choose them instead. */
export function FileDrop({ choose, orDrop, hint, accept, multiple, error, onFiles }: Props) {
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
        <FileButton icon={FileUp} accept={accept} multiple={multiple} onFiles={onFiles}>
          {choose}
        </FileButton>
        <span class={css.or}>{orDrop}</span>
      </p>
      {error && (
        <p class={css.error} role="alert">
          {error}
        </p>
      )}
      <small>{hint}</small>
    </div>
  );
}

import type { IconNode } from "lucide";
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { Button } from "./button";

interface Props {
  /** "image/*", ".csv" ... */
  accept?: string;
  multiple?: boolean;
  onFiles: (files: File[]) => void;
  icon?: IconNode;
  size?: "small" | "normal";
  disabled?: boolean;
  /** The text of the button. */
  children: string;
}

/** A button that lets the user choose files. */
export function FileButton({ accept, multiple, onFiles, children, ...button }: Props): ComponentChildren {
  const input = useRef<HTMLInputElement>(null);
  const handleChange = () => {
    const files = [...(input.current?.files ?? [])];
    if (input.current) input.current.value = ""; // the same file can be chosen again
    if (files.length > 0) onFiles(files);
  };
  return (
    <>
      <Button onClick={() => input.current?.click()} {...button}>
        {children}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={children}
        accept={accept}
        multiple={multiple}
        onChange={handleChange}
      />
    </>
  );
}

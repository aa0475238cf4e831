import { Markdown } from "../markdown/markdown";
import type { Spans } from "../markdown/render";
import { Dialog } from "../parts/dialog";

/** The dialog with the whole topic of a channel. */
export default function TopicDialog({ name, spans, onClose }: { name: string; spans: Spans; onClose: () => void }) {
  return (
    <Dialog title={`#${name}`} onClose={onClose}>
      <Markdown spans={spans} />
    </Dialog>
  );
}

import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { text } from "../text";
import { Boundary } from "./boundary";
import { Button } from "./button";
import { Centered } from "./centered";
import { loadCodeLater } from "./code";

interface Props {
  /** Imports a module whose default export is the page. */
  load: () => Promise<{ default: ComponentType }>;
}

/** Shows a page whose code loads only when it is opened. */
export function Later({ load }: Props) {
  const [Page, setPage] = useState<ComponentType>();
  const [failed, setFailed] = useState(false);
  const [isWaiting, setIsWaiting] = useState(false);
  useEffect(() => {
    loadCodeLater(load, () => setIsWaiting(true)).then(
      (module) => setPage(() => module.default),
      () => setFailed(true),
    );
  }, []);
  if (Page)
    return (
      <Boundary>
        <Page />
      </Boundary>
    );
  if (failed)
    return (
      <Centered>
        <p>{text.trouble.newVersion}</p>
        <Button onClick={() => location.reload()}>{text.trouble.reload}</Button>
      </Centered>
    );
  if (!isWaiting) return null;
  return (
    <Centered>
      <h1>{navigator.onLine ? text.trouble.noAnswer : text.trouble.offline}</h1>
      <p role="status">{text.trouble.unreachable}</p>
      {history.length > 1 && <Button onClick={() => history.back()}>{text.trouble.goBack}</Button>}
    </Centered>
  );
}

import { useEffect } from "preact/hooks";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { Heading } from "../settings/heading";
import { PageHead } from "../settings/table";
import { imports, watchImports } from "../state/import";
import { text } from "../text";
import type { Import } from "../wire/types";
import { ImportEntry } from "./entry";
import * as css from "./entry.module.css";
import { NewImport } from "./new-import";

/** The page on which instance owners import exports of other chat servers. */
export function Imports() {
  useEffect(watchImports, []);
  const list = imports.value;
  return (
    <>
      <PageHead title={text.imports.title} note={text.imports.lead} />
      {list ? (
        <>
          <NewImport />
          {list.length > 0 && <List entries={list} />}
        </>
      ) : imports.failure ? (
        <LoadError of={imports} />
      ) : (
        <p>{text.common.loading}</p>
      )}
    </>
  );
}

const List = ({ entries }: { entries: readonly Import[] }) => (
  <section class={css.imports} {...useKeptFocus<HTMLElement>()}>
    <Heading>{text.imports.all}</Heading>
    <ul class={css.list}>
      {entries.map((entry, i) => (
        <ImportEntry key={entry.id} entry={entry} isNewest={i === 0} />
      ))}
    </ul>
  </section>
);

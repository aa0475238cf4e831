import { ArrowLeft, ChevronDown, FileText, LogOut, Scale } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Boundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { useDiscardGuard } from "../parts/discard-guard";
import { Icon } from "../parts/icon";
import { ToastDock, toast } from "../parts/toast";
import { onPageKeys, textFields } from "../state/key";
import { go, route } from "../state/route";
import { termsPath } from "../state/terms";
import { text } from "../text";
import * as css from "./frame.module.css";
import { requestLogout } from "./logout";
import { type Page, pagesOf, type Scope, scopesWith, tabsOf } from "./navigation";
import { originCommunity, originPath } from "./origin";

/** On phones, choosing another scope shows its list of pages. */
let keepsListOpen = false;

interface Props {
  scope: Scope;
  /** The id of the open tab. */
  here: string;
  /** Whether the page needs more width, for a table. */
  wide?: boolean;
  children: ComponentChildren;
}

/**
 * The frame around a settings page, with links to the other pages of its scope at the side. On phones a button opens the
 * links.
 */
export function Frame({ scope, here, wide, children }: Props) {
  const [isListOpen, setIsListOpen] = useState(false);
  useEffect(() => {
    setIsListOpen(keepsListOpen);
    keepsListOpen = false;
  }, [here, scope.base]);
  const pane = useRef<HTMLElement>(null);
  const guard = useDiscardGuard(pane);
  const leaveFor = (path: string) =>
    guard.wouldLose()
      ? openConfirm({
          title: text.form.discardChanges,
          note: text.form.discardNote,
          button: text.form.discard,
          action: async () => go(path),
        })
      : go(path);
  const leave = () => leaveFor(originPath());
  const guardLinks = (event: MouseEvent) => {
    const link = (event.target as Element).closest("a");
    if (!link || link.target || !guard.wouldLose()) return;
    event.preventDefault();
    leaveFor(link.pathname);
  };
  // In a text field, Escape only removes the focus.
  const handleEscape = ({ target }: KeyboardEvent) =>
    (target as Element).matches(textFields) ? (target as HTMLElement).blur() : leave();
  useLayoutEffect(() => onPageKeys({ Escape: handleEscape }), []);
  // The quick switcher would leave the page without asking.
  const holdSwitcher = () => guard.wouldLose() && toast(text.form.saveFirst);
  useLayoutEffect(() => onPageKeys({ "Ctrl+K": holdSwitcher }, { capture: true }), []);
  const currentRoute = route.value;
  const communityId = currentRoute.at === "manage" ? currentRoute.communityId : originCommunity();
  const scopes = scopesWith(communityId);
  const page = pagesOf(scope).find(({ tabs }) => tabs.some(({ id }) => id === here));
  return (
    <div class={css.frame} onClickCapture={guardLinks}>
      <nav class={`${css.nav} ${isListOpen ? css.listed : ""}`} aria-label={text.account.settings}>
        <header>
          <IconButton icon={ArrowLeft} label={text.common.back} onClick={leave} />
          <b>{text.account.settings}</b>
          <kbd>{text.find.key.Escape}</kbd>
          <button
            type="button"
            class={css.toggle}
            aria-expanded={isListOpen}
            onClick={() => setIsListOpen(!isListOpen)}
          >
            {page?.name}
            <Icon of={ChevronDown} />
          </button>
        </header>
        <div class={css.groups}>
          {scopes.some(({ base }) => base !== scope.base) && (
            <div class={css.scopes}>
              {scopes.map((other) => (
                <a
                  key={other.base}
                  class={css.link}
                  href={`${other.base}/${tabsOf(other)[0]?.id}`}
                  aria-current={other.base === scope.base || undefined}
                  onClick={() => {
                    keepsListOpen = isListOpen && other.base !== scope.base;
                  }}
                >
                  <span>{other.title}</span>
                </a>
              ))}
            </div>
          )}
          <PageLinks scope={scope} open={page} />
          {termsPath() && (
            <a class={css.link} href={termsPath()} target="_blank" rel="noopener">
              <Icon of={FileText} />
              <span>{text.terms.title}</span>
            </a>
          )}
          <a class={css.link} href="/notices.txt" target="_blank" rel="noopener">
            <Icon of={Scale} />
            <span>{text.account.licenses}</span>
          </a>
          <button type="button" class={css.link} onClick={requestLogout}>
            <Icon of={LogOut} />
            <span>{text.account.logOut}</span>
          </button>
        </div>
        <ToastDock />
      </nav>
      <main ref={pane} class={css.pane} tabIndex={-1} {...guard.props}>
        {page && page.tabs.length > 1 && (
          <nav class={css.tabs} aria-label={text.settings.tabsOf(page.name)}>
            {page.tabs.map(({ id, name }) => (
              <a key={id} href={`${scope.base}/${id}`} aria-current={id === here ? "page" : undefined}>
                {name}
              </a>
            ))}
          </nav>
        )}
        <div class={`${css.inside} ${wide ? css.wide : ""}`} data-settings={`${scope.base}/${here}`}>
          <Boundary resetOn={currentRoute}>{children}</Boundary>
        </div>
      </main>
    </div>
  );
}

const PageLinks = ({ scope: { base, groups }, open }: { scope: Scope; open?: Page }) =>
  groups.map(({ title, pages }) => (
    <div key={title} class={css.group}>
      <p aria-hidden="true">{title}</p>
      <ul aria-label={title}>
        {pages.map((page) => (
          <li key={page.tabs[0].id}>
            <a class={css.link} href={`${base}/${page.tabs[0].id}`} aria-current={page === open ? "page" : undefined}>
              <Icon of={page.icon} />
              <span>{page.name}</span>
            </a>
          </li>
        ))}
      </ul>
    </div>
  ));

import { CircleAlert, ExternalLink } from "lucide";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { AnyEmoji } from "../emoji/image";
import { pathInClient } from "../markdown/link";
import { Icon } from "../parts/icon";
import { toast } from "../parts/toast";
import type { Component, Message } from "../sdk/types";
import { conversationFields, conversationOf } from "../state/conversation";
import { componentRows } from "../state/extra";
import { endInView } from "../state/unread";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./components.module.css";
import type { Outcome } from "./interaction";
import { explainOutcome, start } from "./run";
import { SelectMenu } from "./select-menu";
import { defaultsOf } from "./selection";
import { botName } from "./usable";

/** What the user has last done with a component. It is pending until it has an outcome. */
interface Use {
  values?: string[];
  outcome?: Outcome;
  /** The version of the message. A later one has the bot's own selection. */
  version: string;
}

/** The buttons and select menus of a message. */
export function Components({ message, beforeEmbed }: { message: Message; beforeEmbed?: number }) {
  const rows = componentRows(message, beforeEmbed);
  const botId = message.extra?.webhookBotId ?? message.authorId;
  const where = conversationOf(message);
  const version = JSON.stringify([rows, message.editedAt]);
  const [uses, setUses] = useState<ReadonlyMap<string, Use>>(new Map());
  const send = (customId: string, values?: string[]) => {
    const use: Use = { values, version };
    setUses((before) => new Map([...before].filter(([, other]) => !hasFailed(other))).set(customId, use));
    const request = { ...conversationFields(where), messageId: message.id, customId, values };
    const report = (outcome: Outcome) => {
      // `use` identifies this click, so that its late answer doesn't end a later one.
      use.outcome = outcome;
      setUses((before) => new Map(before));
      const isOutOfSight = !message.parentMessageId && endInView.peek() !== where.id;
      if (isOutOfSight && /MESSAGE|THINKING/.test(outcome.answer?.type ?? ""))
        toast(text.command.answeredBelow(botName(botId)));
    };
    start(where, (fields) => command("component.use", { ...request, ...fields }), report);
  };
  const show = (component: Component) => {
    const { customId = "" } = component;
    const use = uses.get(customId);
    const isPending = use && !use.outcome;
    if (component.type === "BUTTON")
      return <BotButton button={component} isPending={isPending} onPress={() => send(customId)} />;
    const values = (use?.version === version && !hasFailed(use) && use.values) || defaultsOf(component);
    const onChange = (next: string[]) => send(customId, next);
    return <SelectMenu where={where} select={component} values={values} isPending={isPending} onChange={onChange} />;
  };
  const failed = [...uses.values()].findLast(hasFailed)?.outcome;
  return (
    <>
      {rows.map(({ components }, i) => (
        <div key={i} class={components[0]?.type === "BUTTON" ? css.buttons : css.menu}>
          {components.map((component, j) => (
            <KeepsFocus key={`${j} ${component.type} ${!component.url}`}>{show(component)}</KeepsFocus>
          ))}
        </div>
      ))}
      <span class="hidden" role="status">
        {[...uses.values()].some(({ outcome }) => !outcome) && text.command.waiting}
      </span>
      {failed && <Failed>{explainOutcome(failed, botId)}</Failed>}
    </>
  );
}

const hasFailed = ({ outcome }: Use) => !!outcome && !outcome.answer;

export const Failed = ({ children }: { children: ComponentChildren }) => (
  <p class={css.failed} role="alert">
    <Icon of={CircleAlert} />
    {children}
  </p>
);

/** Bots often remove the component that was just used. Its message then gets the focus. */
function KeepsFocus({ children }: { children: ComponentChildren }) {
  const wrapper = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const element = wrapper.current;
    return () => {
      if (element?.contains(document.activeElement)) element.closest("li")?.focus({ preventScroll: true });
    };
  }, []);
  return (
    <span ref={wrapper} class={css.contents} data-component>
      {children}
    </span>
  );
}

const styles: Record<string, string | undefined> = { PRIMARY: css.primary, SUCCESS: css.success, DANGER: css.danger };

/** The address of a link, if it is one that a browser may open. */
export const webAddress = (url = "") => (/^https?:\/\//i.test(url) && URL.canParse(url) ? new URL(url) : undefined);

interface ButtonProps {
  button: Component;
  isPending?: boolean;
  onPress: () => void;
}

/** It is never `disabled`, which would take the focus away when a bot disables the button that was just pressed. */
function BotButton({ button: { style = "SECONDARY", label, emoji, url, disabled }, isPending, onPress }: ButtonProps) {
  const address = webAddress(url);
  const path = address && pathInClient(address);
  const names = `${css.button} ${styles[style] ?? css.secondary}`;
  const content = (
    <span class={css.label}>
      {emoji && <AnyEmoji emoji={emoji} />} {label && <bdi>{label}</bdi>}
      {style === "LINK" && !path && <Icon of={ExternalLink} />}
    </span>
  );
  if (path && !disabled)
    return (
      <a class={names} href={path}>
        {content}
      </a>
    );
  if (address && !disabled)
    return (
      <a
        class={names}
        href={address.href}
        title={text.command.opensLink(address.host)}
        target="_blank"
        rel="noreferrer noopener"
      >
        {content}
      </a>
    );
  const isOff = disabled || style === "LINK";
  return (
    <button
      type="button"
      class={names}
      aria-disabled={isOff}
      aria-busy={isPending}
      onClick={() => !isOff && !isPending && onPress()}
    >
      {content}
      {isPending && <Dots />}
    </button>
  );
}

/** Three dots that pulse while a bot works. */
export const Dots = () => (
  <span class={css.dots} aria-hidden="true">
    <i />
    <i />
    <i />
  </span>
);

import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { HelpLink } from "../parts/help-link";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { CalendarFeed } from "../sdk/types";
import { text } from "../text";
import { date } from "../text/format";
import { command } from "../wire/connection";

/** The dialog that creates and revokes the link of the user's calendar feed. */
export function FeedDialog({ onClose }: { onClose: () => void }) {
  const stored = useRead("settings", "calendarFeed.get", {});
  // Kept apart, because a reconnect loads the feed again without its path.
  const [changed, setChanged] = useState<CalendarFeed>();
  const feed = changed ?? stored.value;
  const create = async () => setChanged(await command("calendarFeed.create", {}));
  const revoke = () => command("calendarFeed.revoke", {}).then(() => setChanged({ createdAt: null }), toastFailure);
  return (
    <Dialog title={text.event.feed} sticky={!!feed?.path} onClose={onClose}>
      <div class={page.form} {...useKeptFocus<HTMLDivElement>()}>
        <p class={page.lead}>
          {text.event.feedNote} <HelpLink to="members/calendar-feed" />
        </p>
        <LoadError of={stored} />
        {feed?.path && (
          <>
            <CopyField label={text.event.feedLink} hint={text.event.feedLinkHint} value={location.origin + feed.path} />
            <a class={page.help} href={`webcal://${location.host}${feed.path}`} target="_blank" rel="noopener">
              {text.event.subscribe}
            </a>
            <DialogActions>
              <Button kind="quiet" onClick={revoke}>
                {text.event.revokeFeed}
              </Button>
              <Button kind="primary" onClick={onClose}>
                {text.common.done}
              </Button>
            </DialogActions>
          </>
        )}
        {feed && !feed.path && (
          <Form submit={create}>
            {() => (
              <>
                {feed.createdAt && <p>{text.event.feedSince(date(feed.createdAt))}</p>}
                <DialogActions>
                  {feed.createdAt && (
                    <Button kind="quiet" onClick={revoke}>
                      {text.event.revokeFeed}
                    </Button>
                  )}
                  <Button kind="primary" type="submit">
                    {feed.createdAt ? text.event.replaceFeed : text.event.createFeed}
                  </Button>
                </DialogActions>
              </>
            )}
          </Form>
        )}
      </div>
    </Dialog>
  );
}

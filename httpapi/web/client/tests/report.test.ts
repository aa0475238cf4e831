import assert from "node:assert/strict";
import { mock, test } from "node:test";
import "./browser";
import { reportCounts } from "../state/report";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;
const handled = () => new Promise(setImmediate);

test("after a ban or a kick, only members with open reports count them again", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  socket.receive({ ev: "ready", d: { session: "s" } });
  socket.receive({ id: socket.requests("start.get")[0]?.id, ok: { user: { id: "bea" }, communities: [] } });
  await handled();
  reportCounts.follow(); // like the badge

  async function requestsAfter(ev: string) {
    const before = socket.requests("report.counts").length;
    socket.receive({ ev, d: { communityId: "harbor", userId: "noor" } });
    socket.receive({ id: -1, ok: null }); // a reply makes the client handle the event immediately
    mock.timers.tick(1000);
    await handled();
    return socket.requests("report.counts").length - before;
  }
  for (const event of ["userBanned", "userKicked"]) {
    reportCounts.fill([]);
    assert.equal(await requestsAfter(event), 0, event);
    reportCounts.fill([{ communityId: "harbor", open: 1 }]);
    assert.equal(await requestsAfter(event), 1, event);
  }
});

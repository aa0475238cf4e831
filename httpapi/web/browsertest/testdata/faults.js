// Puts faults between the client and its websocket.

// Requests for these operations are answered with status 503. The test changes the set.
globalThis.unavailable = new Set(["start.get", "permission.mine"]);
const send = WebSocket.prototype.send;
WebSocket.prototype.send = function (frame) {
  const { id, op } = JSON.parse(frame);
  if (!unavailable.has(op)) return send.call(this, frame);
  const err = { code: "deadline", status: 503, message: "No answer in time", retryAfterMs: 1 };
  setTimeout(() => this.dispatchEvent(new MessageEvent("message", { data: JSON.stringify({ id, err }) })));
};

// Rendering fails for a message with the text "malformed", and for a member list while `breaksMembers` is set.
globalThis.breaksMembers = false;
const parse = JSON.parse;
JSON.parse = (json) =>
  parse(json, (key, value) => {
    if (value?.spans?.[0]?.text === "malformed") return { ...value, reactions: null };
    if (key === "screen" && unavailable.has("permission.mine")) return { ...value, permissions: undefined };
    return key === "groups" && breaksMembers ? [null] : value;
  });

// The client reports the errors that it catches. Here they are expected, so they must not fail the test.
globalThis.reported = 0;
globalThis.reportError = () => reported++;

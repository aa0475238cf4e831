import assert from "node:assert/strict";
import { test } from "node:test";
import { callbackUrl, readDesktopRequest } from "../login/desktop-request";

const challenge = "c".repeat(43);

function callbackFor(query: string) {
  const request = readDesktopRequest(`http://localhost/#/desktop-login?${query}`);
  return request && callbackUrl(request, "C");
}

test("the code and the state go to the app's port", () => {
  const want = "http://127.0.0.1:5000/callback?code=C";
  assert.equal(callbackFor(`port=5000&challenge=${challenge}`), want);
  assert.equal(callbackFor(`port=5000&codeChallenge=${challenge}&state=a%26b`), `${want}&state=a%26b`);
  assert.equal(callbackFor(`redirect_uri=http://127.0.0.1:5000/callback&code_challenge=${challenge}`), want);
});

test("a link can't send the code anywhere else", () => {
  for (const target of [
    "",
    "port=80",
    "port=70000",
    "port=5000@example.org",
    "redirect_uri=http://example.org:5000/callback",
  ])
    assert.equal(callbackFor(`${target}&challenge=${challenge}`), undefined);
  assert.equal(callbackFor("port=5000&challenge=short"), undefined);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Answer, callbackUrl, readAppRequest } from "../login/app-request";
import { askInBrowser } from "../sdk/browser-login";

const challenge = "c".repeat(43);
const iss = "iss=http%3A%2F%2Flocalhost";

function semaphoreCallback(query: string) {
  const request = readAppRequest(`http://localhost/#/desktop-login?${query}`);
  return request && callbackUrl(request, { code: "C" });
}

function requestWith(parameters: Record<string, string>) {
  const query = new URLSearchParams({
    client_name: "Perch",
    redirect_uri: "com.example.perch:/callback",
    code_challenge: challenge,
    code_challenge_method: "S256",
    state: "S",
    ...parameters,
  });
  return readAppRequest(`http://localhost/#/app-login?${query}`);
}

function callbackFor(redirect_uri: string, answer: Answer = { code: "C" }) {
  const request = requestWith({ redirect_uri });
  return request && callbackUrl(request, answer);
}

test("the code and the state go to Semaphore Chat's port", () => {
  const want = "http://127.0.0.1:5000/callback?code=C";
  assert.equal(semaphoreCallback(`port=5000&challenge=${challenge}`), `${want}&${iss}`);
  assert.equal(semaphoreCallback(`port=5000&challenge=${challenge}&state=a%26b`), `${want}&state=a%26b&${iss}`);
});

test("the code goes to the package of Semaphore Chat's Android app, whatever the state says", () => {
  const intent = "#Intent;scheme=app.semaphorechat.android;package=app.semaphorechat.android;end";
  for (const state of ["S", "%23Intent%3Bpackage%3Dother.app%3Bend"])
    assert.equal(
      semaphoreCallback(`challenge=${challenge}&state=${state}&return=android`),
      `intent://sign-in?code=C&state=${state}&${iss}${intent}`,
    );
});

test("Semaphore Chat's link can't send the code anywhere else", () => {
  for (const target of [
    "",
    "port=80",
    "return=com.example.perch",
    "port=70000",
    "port=5000@example.org",
    "redirect_uri=http://example.org:5000/callback",
  ])
    assert.equal(semaphoreCallback(`${target}&challenge=${challenge}`), undefined);
  assert.equal(semaphoreCallback("port=5000&challenge=short"), undefined);
});

test("the answer goes to a loopback address or the app's scheme", () => {
  for (const uri of [
    "http://127.0.0.1:1024/",
    "http://[::1]:65535/any/path",
    "com.example.perch:/callback",
    "com.example.perch://callback",
  ]) {
    assert.equal(callbackFor(uri), `${uri}?code=C&state=S&${iss}`);
    assert.equal(callbackFor(uri, { error: "access_denied" }), `${uri}?error=access_denied&state=S&${iss}`);
  }
  assert.equal(callbackFor("com.example.perch:/?tab=2&code=X"), `com.example.perch:/?tab=2&code=C&state=S&${iss}`);
});

test("an app takes only the answer of the server that it has asked", async () => {
  const asked = "https://asked.test";
  const outcome = (answer: Answer, pass: (page: string) => string, receive = (url: string) => url) =>
    askInBrowser(new URL(`${asked}:443/`), "Perch", "com.example.perch:/", async (page) => {
      const request = readAppRequest(pass(page));
      return receive(request ? callbackUrl(request, answer) : "");
    }).then(
      () => "accepted",
      ({ code }) => code,
    );
  const unchanged = (page: string) => page;
  const passOn = (page: string) => page.replace(asked, "https://real.test");
  const forge = (page: string) => passOn(page).replace("%2F&", `${encodeURIComponent(`/?iss=${asked}&iss=${asked}`)}&`);
  const withoutIssuer = (url: string) => url.replace(/&iss=.*/, "");
  for (const [answer, usual] of [
    [{ code: "C" }, "accepted"],
    [{ error: "access_denied" }, "canceled"],
  ] as const) {
    assert.equal(await outcome(answer, unchanged), usual);
    assert.equal(await outcome(answer, unchanged, withoutIssuer), "invalid");
    assert.equal(await outcome(answer, passOn), "invalid");
    assert.equal(await outcome(answer, forge), "invalid");
  }
});

test("an app's link can't send the code anywhere else", () => {
  for (const uri of [
    "",
    "/callback",
    "//example.org/",
    "example.org:5000/callback",
    "https://example.org/",
    "http://127.0.0.1/",
    "http://127.0.0.1:1023/",
    "http://localhost:5000/",
    "http://127.0.0.1.example.org:5000/",
    "http://127.0.0.1:5000@example.org:5000/",
    "http://example.org:5000\\@127.0.0.1:5000/",
    "http://127.0.0.1:5000/#fragment",
    "javascript:/a.b:/",
    " java\nscript://a.b/",
    "data:/a.b",
    "file:///a.b",
    "blob:http://127.0.0.1:5000/",
    "intent://a.b/",
    "web+a.b:/",
    "perch://callback",
  ])
    assert.equal(callbackFor(uri), undefined, uri);
});

test("an app's link needs a name and a challenge of the method S256", () => {
  for (const [name, value] of [
    ["client_name", " \u200b\u3164"],
    ["code_challenge", "short"],
    ["code_challenge_method", "plain"],
    ["code_challenge_method", ""],
    ["state", "s".repeat(1025)],
  ] as const)
    assert.equal(requestWith({ [name]: value }), undefined, name);
});

test("an app's name is one short line", () => {
  assert.equal(requestWith({ client_name: " Per\u202ech\n\n for\0 iOS" })?.name, "Perch for iOS");
  assert.equal(requestWith({ client_name: "🐦".repeat(99) })?.name, "🐦".repeat(40));
  assert.equal(requestWith({ client_name: "desktop-login" })?.name, "desktop-login");
});

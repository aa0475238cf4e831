import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { register } from "../login/entry";
import type { Failure } from "../sdk/failure";
import { setupTokenIn } from "../state/setup-token";

Object.assign(globalThis, { WebSocket: class {} });

/** Makes REST requests return these statuses by their paths, or else 200. */
function setStatuses(statuses: Record<string, number>) {
  const fetch = async (path: string) => Response.json({ accessToken: "t" }, { status: statuses[path] ?? 200 });
  Object.assign(globalThis, { fetch });
}

test("a repeated registration logs in to the account that the first one has created", async () => {
  setStatuses({ "/api/users": 504 });
  await register("mia", "larch-tern-oakum", "CODE").catch(() => undefined);
  setStatuses({ "/api/users": 409 });
  assert.equal(await register("mia", "larch-tern-oakum", "CODE"), false);
});

test("registering a name that belongs to somebody else fails without a login", async () => {
  setStatuses({ "/api/users": 409 });
  await assert.rejects(register("mia", "larch-tern-oakum", "CODE"), ({ status }: Failure) => status === 409);
});

test("the setup takes the token, the whole link, or the line of the log", () => {
  const link = "http://localhost:3000/#setup-token=0a1b";
  for (const entered of ["0a1b", " 0a1b ", link, `Create the first owner: open ${link} `])
    assert.equal(setupTokenIn(entered), "0a1b");
});

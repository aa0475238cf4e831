import assert from "node:assert/strict";
import { test } from "node:test";
import { urlFormats, webhookUrl } from "../bot/webhook-url";

test("a webhook has a URL for each format, at the server's public address or else at the page's", () => {
  const paths = ["/api/webhooks/w/t", "/api/webhooks/w/t/slack", "/api/webhooks/w/t/github", "/hooks/t"];
  for (const given of ["https://public.test", ""]) {
    assert.deepEqual(
      urlFormats.map((format) => webhookUrl(`${given}/api/webhooks/w/t`, format, "http://page.test", "1")),
      [...paths.map((path) => (given || "http://page.test") + path), "https://discord.com/api/webhooks/1/t"],
    );
  }
});

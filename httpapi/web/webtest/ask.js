{
  let access;
  /** Sends a REST request as the user who is logged in. Scripts can't read the client's access token, so each page gets its own. */
  globalThis.ask = async (method, path, body) => {
    const isPublic = /^\/api\/(auth\/|onboarding\/|users$)/.test(path);
    if (!isPublic) access ??= ask("POST", "/api/auth/refresh").then(({ accessToken }) => `Bearer ${accessToken}`);
    const headers = isPublic ? {} : { Authorization: await access };
    headers["X-Request-Id"] = "test-setup";
    const isForm = body instanceof FormData;
    if (body && !isForm) headers["Content-Type"] = "application/json";
    const answer = await fetch(path, { method, headers, body: body && !isForm ? JSON.stringify(body) : body });
    const text = await answer.text();
    if (answer.status === 429) {
      await new Promise((resolve) => setTimeout(resolve, 1000 * answer.headers.get("Retry-After")));
      return ask(method, path, body);
    }
    if (!answer.ok) throw new Error(`${method} ${path}: ${text}`);
    return text ? JSON.parse(text) : null;
  };
}

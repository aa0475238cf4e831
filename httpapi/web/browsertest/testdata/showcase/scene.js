// Fills a new server with an afternoon in a boatbuilding club, as Mara sees it. Call it as the owner, bea, with the password of
// all users and two SVG drawings. It yields the path of the channel to show, and defines `goOnline`.
async (password, drawings) => {
  /** Logs in without a cookie, so that all users can share the page. */
  async function logIn(username) {
    const headers = { "X-Request-Id": "test-setup" };
    async function call(method, path, body) {
      const isForm = body instanceof FormData;
      const answer = await fetch(`/api${path}`, {
        method,
        credentials: "omit",
        headers: isForm ? headers : { ...headers, "Content-Type": "application/json" },
        body: isForm ? body : JSON.stringify(body),
      });
      if (!answer.ok) throw new Error(`${username}: ${method} ${path}: ${await answer.text()}`);
      return answer.status === 204 ? null : answer.json();
    }
    const { accessToken } = await call("POST", "/auth/login", { username, password });
    headers.Authorization = `Bearer ${accessToken}`;
    const { id } = await call("GET", "/users/profile");
    return { id, accessToken, call };
  }

  async function upload(user, name, drawing, fields) {
    const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(drawing)}` });
    await image.decode();
    const canvas = new OffscreenCanvas(640, 420);
    canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
    const form = new FormData();
    form.append("file", await canvas.convertToBlob(), name);
    for (const [key, value] of Object.entries(fields)) form.append(key, value);
    return (await user.call("POST", "/file-upload", form)).id;
  }

  const bea = await logIn("bea");
  const [{ id: communityId }] = await bea.call("GET", "/community/mine");
  const avatar = await upload(bea, "icon.png", drawings.marsh, { resourceType: "COMMUNITY_AVATAR", resourceId: communityId });
  await bea.call("PATCH", `/community/${communityId}`, { avatar });
  const communityIds = [communityId];
  for (const name of ["Book Club", "Game Night"]) communityIds.push((await bea.call("POST", "/community", { name })).id);
  const { code } = await bea.call("POST", "/invite", { communityIds });

  const users = { bea };
  const statuses = { oskar: "In the workshop", ilse: "Counting terns", mara: "Packing the van" };
  for (const displayName of ["Bea", "Oskar", "Noor", "Kofi", "Ilse", "Mara", "Tamsin", "Anouk", "Wes"]) {
    const username = displayName.toLowerCase();
    if (!users[username]) await ask("POST", "/api/users", { username, password, code });
    users[username] ??= await logIn(username);
    await users[username].call("PATCH", "/users/profile", { displayName, status: statuses[username] });
  }
  const { oskar, noor, kofi, ilse, mara, tamsin, anouk, wes } = users;

  const roles = `/roles/community/${communityId}`;
  for (const [name, color, holders] of [
    ["Shipwrights", "#c2571a", [oskar, noor, kofi]],
    ["Birders", "#1f8a5b", [ilse, mara]],
  ]) {
    const role = await bea.call("POST", roles, { name, color, actions: [] });
    await bea.call("PATCH", `${roles}/${role.id}/users`, { userIds: holders.map(({ id }) => id), assigned: true });
  }

  const channels = {};
  for (const [category, names] of Object.entries({
    Boatyard: ["build-log", "timber-and-glue", "ask-a-builder"],
    Marsh: ["sightings", "nest-boxes"],
  })) {
    const { id: categoryId } = await bea.call("POST", `/categories/community/${communityId}`, { name: category });
    for (const name of names) {
      const request = { communityId, categoryId, name, type: "TEXT", isPrivate: false };
      channels[name] = (await bea.call("POST", name === "ask-a-builder" ? "/forums" : "/channels", request)).id;
    }
  }
  const channelId = channels["build-log"];
  await bea.call("PATCH", `/channels/${channelId}`, { topic: "A 16-foot dinghy, one plank at a time" });

  const plain = (text) => ({ type: "PLAINTEXT", text });
  const send = (user, text, more) => user.call("POST", "/messages", { channelId, spans: [plain(text)], attachments: [], ...more });
  await send(ilse, "Two spoonbills on the east bank!", { channelId: channels.sightings });
  await send(kofi, "The larch has arrived.", { channelId: channels["timber-and-glue"] });
  await send(noor, "I'm at the shed. Who has the key to the steam box?");
  await send(oskar, "On the hook behind the band saw.");
  const attachments = [];
  for (const [name, drawing] of Object.entries(drawings))
    attachments.push(await upload(bea, `${name}.png`, drawing, { resourceType: "MESSAGE_ATTACHMENT" }));
  const frames = await send(bea, "The last frames are up! And here's where she'll sail.", { attachments });
  for (const [emoji, fans] of Object.entries({ "⛵": [mara, oskar, noor, kofi, ilse, wes], "🎉": [tamsin, anouk, noor], "❤️": [ilse, kofi] }))
    for (const fan of fans) await fan.call("POST", "/messages/reactions", { messageId: frames.id, emoji });
  for (const [user, text] of [
    [kofi, "Copper rivets for the planks?"],
    [bea, "Yes, about 900 of them."],
    [noor, "I'll bring earplugs."],
  ])
    await user.call("POST", `/threads/${frames.id}/replies`, { spans: [plain(text)], attachments: [] });

  const answers = [
    { emoji: "🌅", text: "Saturday morning" },
    { emoji: "🧺", text: "Sunday at noon" },
  ];
  const poll = await oskar.call("POST", "/polls", { channelId, question: "When do we start planking?", answers, durationHours: 72 });
  for (const [answer, voters] of [[mara, bea, oskar, kofi, wes], [ilse, tamsin]].entries())
    for (const voter of voters) await voter.call("PUT", `/polls/${poll.id}/vote`, { answers: [answer] });
  const mention = { type: "USER_MENTION", text: "@Mara", userId: mara.id };
  const last = await send(tamsin, "", { spans: [mention, plain(" can you bring the long clamps?")] });
  await mara.call("POST", "/read-receipts/mark-read", { channelId, lastReadMessageId: last.id });

  globalThis.goOnline = () => {
    for (const { accessToken } of [bea, oskar, noor, kofi, ilse, tamsin]) {
      const socket = new WebSocket(`ws://${location.host}/ws`, "rookery.v2.json");
      socket.onopen = () => socket.send(JSON.stringify({ op: "hello", d: { token: accessToken } }));
    }
    return true;
  };
  return `/c/${communityId}/${channelId}`;
}

// Makes 17 communities. The first has 8 categories, 40 channels and 12 roles. Run it as the owner of a server with one
// community. It yields an invite to all of them.
(async () => {
  const [{ id: communityId }] = await ask("GET", "/api/community/mine");
  const roles = `/api/roles/community/${communityId}`;
  const groups = { "": "Helper,Supporter,Event host", Region: "Americas,Europe,Asia-Pacific", Interests: "Sailing,Rowing,Woodwork" };
  for (const [group, names] of Object.entries(groups))
    for (const name of names.split(","))
      await ask("POST", roles, { name, actions: [], hoist: !group, selfAssignable: !!group, group, pickOne: group === "Region" });
  const categories = {
    Information: "rules faq events roadmap",
    Harbor: "introductions off-topic photos memes weather-and-tide-reports",
    Workshop: "help? hulls rigging engines paint",
    Racing: "regattas results crew-wanted tactics training",
    Regions: "americas europe asia-pacific meetups moorings",
    Market: "for-sale wanted trades reviews deals",
    Voice: "lounge! workbench! briefing! quiet-room!",
    Staff: "moderators mod-log appeals planning",
  };
  for (const [name, channels] of Object.entries(categories)) {
    const { id: categoryId } = await ask("POST", `/api/categories/community/${communityId}`, { name });
    const preset = { Information: "ANNOUNCEMENT", Staff: "MODS_ONLY" }[name];
    if (preset) await ask("PUT", `/api/categories/community/${communityId}/${categoryId}/overwrites`, { preset });
    for (const channel of channels.split(" ")) {
      const type = channel.endsWith("!") ? "VOICE" : "TEXT";
      const request = { communityId, categoryId, name: channel.replace(/[!?]/, ""), type, isPrivate: false };
      await ask("POST", channel.endsWith("?") ? "/api/forums" : "/api/channels", request);
    }
  }
  const communityIds = [communityId];
  for (const name of "Astronomy Baking Chess Drawing Esperanto Film Gardening Hiking Improv Jazz Knitting Linux Maps Novels Origami Pottery".split(" "))
    communityIds.push((await ask("POST", "/api/community", { name: `${name} Club` })).id);
  return (await ask("POST", "/api/invite", { communityIds })).code;
})()

import { number } from "../format";

export const publication = {
  note: "Anyone on the web can read this channel.",
  privacyLink: "Hide your name or messages",
  openPage: "Open public page",
  pausedNote: "This channel is on the web whenever every role can read it.",
  allow: "Allow publishing on the web",
  allowHint: "Community admins can let anyone read a forum or announcement channel, including search engines.",
  contact: "Abuse contact",
  contactHint: "An email address or link, shown on every public page.",
  publish: "Publish on the web",
  publishHint:
    "Anyone can read new messages without an account, including search engines. Only for forums and announcement channels that every role can read.",
  paused: "The pages are offline while this channel is private or hidden from a role.",
  notAllowed: "Publishing is turned off in the server's settings.",
  address: "Public link",
  invites: "Let visitors join",
  invitesHint:
    "Adds “Join to reply” with an invite in your name that never expires. If it was deleted, turn this off and on.",
  earlier: "Include earlier messages",
  earlierHint: "Imported messages stay hidden until their author agrees.",
  earlierTitle: "Publish earlier messages?",
  earlierNote:
    "Their authors didn't know that they would be public, so tell them first. Messages from when the channel is known to have been private stay hidden. Search engines and archives may keep copies.",
  earlierButton: "Publish messages",
  bots: "Include bots and webhooks",
  botsHint: "Leave this off if one bridges messages from another chat.",
  guidelines: "Show guidelines",
  publicPosts: (published: number, count: number) =>
    count === 1
      ? `${published} of ${number(count)} post published.`
      : `${published} of ${number(count)} posts published.`,
  earlierPosts: (count: number) => `${count} ${count === 1 ? "needs" : "need"} “Include earlier messages”.`,
  awaitingArrival: (count: number) => `${count} ${count === 1 ? "is" : "are"} waiting for the author to move here.`,
  awaitingConsent: (count: number) =>
    `${count} ${count === 1 ? "is" : "are"} waiting for the author's consent. Authors are asked when they open this community.`,
  visitorsPerDay: "Visitors who can join per day",
  visitorsPerDayHint:
    "New accounts from the public pages of each community admin, and ten times as many in total. Doesn't apply to those who can invite to the server.",
  visitorsToday: (accounts: number, limit: number) =>
    `New accounts in the last 24 hours: ${accounts} of ${limit}. The limit is in the server's settings.`,
  noVisitorLimit: "This invite has no daily limit.",
  admitsNoOne: "It can't create accounts right now, so pages offer “Log in to reply”.",
  consentTitle: "Publish your imported messages?",
  consentNote: (channels: string) =>
    `Anyone on the web can read ${channels}. What you wrote before the move stays hidden unless you agree. Your choice applies to all published channels.`,
  consentRefuse: "Keep hidden",
  consentSaved: "Saved. You can change this in Settings → Privacy.",
  language: "Page language",
  stopTitle: "Unpublish channel?",
  stopNote: "Its pages and invite will stop working. If you publish it again, the same pages will return.",
  stopButton: "Unpublish channel",
  offlineTitle: "Take public pages offline?",
  offlineNote: (channels: string) => `The public pages of ${channels} will go offline.`,
  serverOfflineNote: "The public pages of all communities will go offline until you turn this on again.",
  communityOfflineNote: "Any public pages it has will go offline.",
  excludeNote: "The messages that this option adds, and the posts they started, will go offline.",
  offlineButton: "Take pages offline",
  publicAs: "In channels published on the web",
  publicAsHint: "Also applies to messages you've already sent. Members still see your name and messages.",
  named: "Show my name",
  anonymous: "Hide my name",
  hidden: "Hide my messages",
  imported: "Publish my imported messages",
  importedHint: "Lets those channels show what you wrote before the community moved here.",
};

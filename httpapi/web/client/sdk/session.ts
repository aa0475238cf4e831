/** A channel or a DM. A message will do, too. */
export interface Conversation {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

// These operations exist only on the socket, so the generated types lack them.
declare module "./types.js" {
  interface Operations {
    /** Shows others for 8 seconds that the user is typing. */
    "typing.start": { in: Conversation; out: unknown };
    /** Ends the typing indicator. Set `sent` if a message follows. */
    "typing.stop": { in: Conversation & { sent?: boolean }; out: unknown };
    /** Says whether the user is away from the screen. While all their clients are, they get push notifications. */
    "presence.online": { in: { idle: boolean }; out: unknown };
    /** Returns a part of the member list, and sends its changes as `memberWindow` until the connection ends. */
    "member.window": {
      in: { communityId: string; channelId?: string; offset: number; count: number; compact?: boolean };
      out: Roster;
    };
  }
}

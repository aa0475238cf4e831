import type { Channel } from "../sdk/types";
import { instance } from "../state/me";
import { may, mayInCommunity, mayOnServer } from "../state/permission";
import { text } from "../text";

/** The text of a setting's label or heading on its page, and other words that find it. */
export type Setting = [label: string, keywords?: string];

/** The settings that the user sees on each tab. */
export type SettingsByTab = Record<string, (Setting | false)[]>;

const { keywords } = text.settings;

export const accountSettings = (): SettingsByTab => ({
  profile: [
    [text.account.displayName],
    [text.account.changeAvatar, keywords.avatar],
    [text.account.changeBanner],
    [text.account.bio, keywords.bio],
  ],
  security: [
    !!instance.value?.passwordResetEnabled && [text.email.address],
    [text.login.username, text.account.changeUsername],
    [text.account.password, text.account.changePassword],
    [text.factor.title, keywords.factor],
    [text.account.devices, keywords.sessions],
  ],
  privacy: [
    [text.privacy.directMessages, keywords.directMessages],
    [text.publication.publicAs],
    [text.account.exportTitle, text.account.export],
    [text.account.deleteTitle, text.account.delete],
  ],
  appearance: [
    [text.account.theme, keywords.theme],
    [text.account.textSize, keywords.textSize],
    [text.account.spacing, text.account.compact],
    [text.account.accent],
    [text.account.language, "language"], // the way back from a language that the user can't read
    [text.account.notificationLanguage],
    [text.account.lessMotion, text.account.comfort],
    [text.account.moreContrast, text.account.comfort],
  ],
  notifications: [[text.notice.whatFor], [text.notice.device], [text.notice.sound], [text.notice.quietHours]],
  voice: [
    [text.device.microphone],
    [text.device.speaker, keywords.speaker],
    [text.device.camera, keywords.camera],
    [text.device.mode, keywords.inputMode],
    [text.device.suppression],
    [text.device.cues],
  ],
});

export function communitySettings(communityId: string): SettingsByTab {
  const mayEdit = mayInCommunity("UPDATE_COMMUNITY", communityId);
  const mayDelete = mayInCommunity("DELETE_COMMUNITY", communityId);
  return {
    overview: [
      mayEdit && [text.chat.communityName],
      mayEdit && [text.community.description],
      mayEdit && [text.community.language],
      mayEdit && [text.community.defaultNotifications],
      mayEdit && [text.community.avatar],
      mayEdit && [text.community.banner],
      mayEdit && mayDelete && [text.community.keepMessages],
      mayEdit && mayDelete && [text.community.keepFiles],
      [text.owner.title, keywords.owner],
      mayDelete && [text.community.deleteCommunity],
    ],
    joining: [
      [text.guard.audience, text.guard.audiences.APPROVAL.name],
      [text.joining.joinChannel],
      [text.joining.rules],
    ],
    raids: [[text.raid.lockdown, text.raid.pauseInvites], mayEdit && [text.guard.advanced, text.raid.verification]],
  };
}

export const instanceSettings = (): SettingsByTab => ({
  settings: [
    [text.instance.serverName],
    [text.instance.description],
    [text.instance.mode, keywords.registration],
    [text.firstContact.setting],
    [text.instance.quota],
    [text.instance.largest, keywords.fileSize],
    [text.instance.keepMessages],
    [text.instance.keepFiles],
    [text.publication.allow],
    mayOnServer("UPDATE_INSTANCE_SETTINGS") && [text.instance.icon],
    [text.factor.require],
    [text.trash.period],
  ],
});

/** The settings on the first tab of a channel's dialog. */
export const channelSettings = (channel: Channel): (Setting | false)[] =>
  may("UPDATE_CHANNEL", channel)
    ? [
        [text.channel.channelName],
        channel.type === "TEXT" && [text.channel.topic],
        channel.type === "TEXT" && [text.channel.slowMode, keywords.slowMode],
        channel.type === "VOICE" && [text.channel.userLimit],
        may("DELETE_CHANNEL", channel) && [text.community.keepMessages],
      ]
    : [];

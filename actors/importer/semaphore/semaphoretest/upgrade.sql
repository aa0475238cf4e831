-- The tables and columns that Semaphore has gained up to version 0.19. Enums become texts, so that tests can insert any word.

ALTER TABLE "Channel" ADD preset text DEFAULT 'NORMAL', ADD "voiceBitrateKbps" integer;
ALTER TABLE "File" ALTER "resourceType" TYPE text, ADD width integer, ADD height integer;
ALTER TABLE "InstanceSettings" ADD "passwordSignIn" boolean DEFAULT true, ADD "deviceLinkSignIn" boolean DEFAULT true,
    ADD "encryptedDms" boolean DEFAULT false;
ALTER TABLE "Message" ADD "searchVector" tsvector, ADD "replyToId" text, ADD "linkPreviews" jsonb, ADD "webhookId" text,
    ADD "clientNonce" text, ADD sealed bytea, ADD "sealedKeyRef" bytea, ADD "sealedRevision" integer;
ALTER TABLE "MessageSpan" ALTER type TYPE text, ADD bold boolean, ADD italic boolean, ADD strikethrough boolean, ADD code boolean,
    ADD "emojiId" text, ADD "channelId" text;
ALTER TABLE "PushSubscription" ADD "sessionId" text;
ALTER TABLE "RefreshToken" ADD "deviceId" text, ADD "clientType" text;
ALTER TABLE "ReplayClip" ADD name text, ADD "hasVoices" boolean DEFAULT false;
ALTER TABLE "Role" ADD position integer DEFAULT 50, ADD colour text, ADD hoist boolean DEFAULT false;
ALTER TABLE "User" ALTER "hashedPassword" DROP NOT NULL, ADD "lastActiveAt" timestamp(3) DEFAULT now();
ALTER TABLE "UserAppearanceSettings" ADD "baseColor" text DEFAULT '#8e75ff', ADD "matchSystem" boolean DEFAULT false,
    ADD "newDesign" boolean DEFAULT true, ADD "loadRemoteContent" boolean DEFAULT true, ADD "darkTheme" text, ADD "lightTheme" text,
    ADD "customDark" jsonb, ADD "customLight" jsonb, ADD "keepVoiceOutOfReplays" boolean DEFAULT false;
ALTER TABLE "UserNotificationSettings" ADD "dndTimezone" text, ADD "friendRequestNotifications" boolean DEFAULT true;

CREATE TABLE "ChannelPermissionOverwrite" (
    id text, "channelId" text, "targetType" text, "roleId" text, "userId" text, allow text[], deny text[],
    "createdAt" timestamp(3), "updatedAt" timestamp(3)
);
CREATE TABLE "CommunityCustomLink" ("communityId" text, name text, uses integer);
CREATE TABLE "DmEncryptionChange" ("directMessageGroupId" text, number bigint, encrypted boolean);
CREATE TABLE "E2eeDevice" (id text, "userId" text);
CREATE TABLE "EntranceSound" ("userId" text, "communityId" text, "soundId" text);
CREATE TABLE "OidcSettings" (
    id integer DEFAULT 1, enabled boolean DEFAULT true, "issuerUrl" text, issuer text, "clientId" text, "clientSecretEnc" text,
    scopes text, "buttonText" text, "autoRegister" boolean DEFAULT true, "autoLaunch" boolean DEFAULT false, "adminClaim" text,
    "publicUrl" text, revision integer, "updatedAt" timestamp(3)
);
CREATE TABLE "UserDictionaryWord" (id text, "userId" text, word text, "createdAt" timestamp(3));
CREATE TABLE "UserIdentity" (
    id text, "userId" text, issuer text, subject text, label text, "provenWith" text, "createdAt" timestamp(3), "lastUsedAt" timestamp(3)
);

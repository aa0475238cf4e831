-- The schema of a Semaphore server after all its migrations, without foreign keys: so tests can insert wrong rows.

CREATE TYPE "ChannelType" AS ENUM ('TEXT', 'VOICE');
CREATE TYPE "FileType" AS ENUM ('IMAGE', 'VIDEO', 'AUDIO', 'DOCUMENT', 'OTHER');
CREATE TYPE "FriendshipStatus" AS ENUM ('PENDING', 'ACCEPTED', 'BLOCKED');
CREATE TYPE "InstanceRole" AS ENUM ('OWNER', 'USER');
CREATE TYPE "ModerationAction" AS ENUM ('BAN_USER', 'UNBAN_USER', 'KICK_USER', 'TIMEOUT_USER', 'REMOVE_TIMEOUT', 'DELETE_MESSAGE',
    'PIN_MESSAGE', 'UNPIN_MESSAGE');
CREATE TYPE "NotificationType" AS ENUM ('USER_MENTION', 'SPECIAL_MENTION', 'DIRECT_MESSAGE', 'CHANNEL_MESSAGE', 'THREAD_REPLY');
CREATE TYPE "RbacActions" AS ENUM ('DELETE_MESSAGE', 'DELETE_CHANNEL', 'DELETE_COMMUNITY', 'DELETE_INVITE', 'DELETE_USER', 'DELETE_ROLE',
    'DELETE_ALIAS_GROUP', 'DELETE_ALIAS_GROUP_MEMBER', 'DELETE_INSTANCE_INVITE', 'DELETE_MEMBER', 'DELETE_REACTION', 'CREATE_MESSAGE',
    'CREATE_CHANNEL', 'CREATE_COMMUNITY', 'CREATE_INVITE', 'CREATE_ROLE', 'CREATE_ALIAS_GROUP', 'CREATE_ALIAS_GROUP_MEMBER',
    'CREATE_INSTANCE_INVITE', 'CREATE_MEMBER', 'CREATE_REACTION', 'JOIN_CHANNEL', 'READ_MESSAGE', 'READ_CHANNEL',
    'READ_COMMUNITY', 'READ_ALL_COMMUNITIES', 'READ_USER', 'READ_ROLE', 'READ_ALIAS_GROUP', 'READ_ALIAS_GROUP_MEMBER',
    'READ_INSTANCE_INVITE', 'READ_MEMBER', 'UPDATE_COMMUNITY', 'UPDATE_CHANNEL', 'UPDATE_USER', 'UPDATE_ROLE',
    'UPDATE_ALIAS_GROUP', 'UPDATE_ALIAS_GROUP_MEMBER', 'UPDATE_INSTANCE_INVITE', 'UPDATE_MEMBER', 'CAPTURE_REPLAY', 'READ_INSTANCE_SETTINGS',
    'UPDATE_INSTANCE_SETTINGS', 'READ_INSTANCE_STATS', 'MANAGE_USER_STORAGE', 'BAN_USER', 'KICK_USER', 'TIMEOUT_USER',
    'UNBAN_USER', 'PIN_MESSAGE', 'UNPIN_MESSAGE', 'DELETE_ANY_MESSAGE', 'VIEW_BAN_LIST', 'VIEW_MODERATION_LOGS',
    'MUTE_PARTICIPANT');
CREATE TYPE "RegistrationMode" AS ENUM ('OPEN', 'INVITE_ONLY', 'CLOSED');
CREATE TYPE "ResourceType" AS ENUM ('USER_AVATAR', 'USER_BANNER', 'COMMUNITY_BANNER', 'COMMUNITY_AVATAR', 'MESSAGE_ATTACHMENT', 'CUSTOM_EMOJI',
    'REPLAY_CLIP');
CREATE TYPE "SpanType" AS ENUM ('PLAINTEXT', 'USER_MENTION', 'SPECIAL_MENTION', 'COMMUNITY_MENTION', 'ALIAS_MENTION');
CREATE TYPE "StorageType" AS ENUM ('LOCAL', 'S3', 'AZURE_BLOB');
CREATE TABLE "AliasGroup" (
    id text PRIMARY KEY, "name" text NOT NULL, "communityId" text NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "AliasGroupMember" (
    id text PRIMARY KEY, "aliasGroupId" text NOT NULL, "userId" text NOT NULL
);
CREATE TABLE "Channel" (
    id text PRIMARY KEY, "name" text NOT NULL, "communityId" text NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL,
    "type" "ChannelType" DEFAULT 'TEXT'::"ChannelType" NOT NULL, "position" integer DEFAULT 0 NOT NULL,
    "slowmodeSeconds" integer DEFAULT 0 NOT NULL, "isPrivate" boolean DEFAULT false NOT NULL
);
CREATE TABLE "ChannelMembership" (
    id text PRIMARY KEY, "joinedAt" timestamp(3) DEFAULT now() NOT NULL, "userId" text NOT NULL, "channelId" text NOT NULL, "addedBy" text
);
CREATE TABLE "ChannelNotificationOverride" (
    id text PRIMARY KEY, "userId" text NOT NULL, "channelId" text NOT NULL, "level" text NOT NULL,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "updatedAt" timestamp(3) NOT NULL
);
CREATE TABLE "Community" (
    id text PRIMARY KEY, "name" text NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL, "avatar" text, "banner" text, "description" text
);
CREATE TABLE "CommunityBan" (
    id text PRIMARY KEY, "communityId" text NOT NULL, "userId" text NOT NULL, "moderatorId" text, "reason" text,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "expiresAt" timestamp(3), "active" boolean DEFAULT true NOT NULL
);
CREATE TABLE "CommunityTimeout" (
    id text PRIMARY KEY, "communityId" text NOT NULL, "userId" text NOT NULL, "moderatorId" text, "reason" text,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "expiresAt" timestamp(3) NOT NULL
);
CREATE TABLE "DirectMessageGroup" (
    id text PRIMARY KEY, "name" text, "createdAt" timestamp(3) DEFAULT now() NOT NULL, "isGroup" boolean DEFAULT false NOT NULL
);
CREATE TABLE "DirectMessageGroupMember" (
    id text PRIMARY KEY, "groupId" text NOT NULL, "userId" text NOT NULL, "joinedAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "EgressSession" (
    id text PRIMARY KEY, "egressId" text NOT NULL, "userId" text NOT NULL, "roomName" text NOT NULL, "channelId" text NOT NULL,
    "segmentPath" text NOT NULL, "status" text NOT NULL, "error" text, "startedAt" timestamp(3) NOT NULL, "endedAt" timestamp(3),
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "updatedAt" timestamp(3) NOT NULL
);
CREATE TABLE "File" (
    id text PRIMARY KEY, "filename" text NOT NULL, "mimeType" text NOT NULL, "fileType" "FileType" NOT NULL, "size" integer NOT NULL,
    "checksum" text NOT NULL, "uploadedById" text, "uploadedAt" timestamp(3) DEFAULT now() NOT NULL, "deletedAt" timestamp(3),
    "resourceType" "ResourceType" NOT NULL, "storageType" "StorageType" DEFAULT 'LOCAL'::"StorageType" NOT NULL, "storagePath" text NOT NULL,
    "thumbnailPath" text, "fileUserId" text, "fileCommunityId" text, "fileMessageId" text
);
CREATE TABLE "Friendship" (
    id text PRIMARY KEY, "userAId" text NOT NULL, "userBId" text NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL,
    "status" "FriendshipStatus" DEFAULT 'PENDING'::"FriendshipStatus" NOT NULL
);
CREATE TABLE "InstanceInvite" (
    id text PRIMARY KEY, "code" text NOT NULL, "createdById" text, "maxUses" integer, "uses" integer DEFAULT 0 NOT NULL,
    "validUntil" timestamp(3), "createdAt" timestamp(3) DEFAULT now() NOT NULL, "disabled" boolean DEFAULT false NOT NULL
);
CREATE TABLE "InstanceInviteDefaultCommunity" (
    id text PRIMARY KEY, "inviteId" text NOT NULL, "communityId" text NOT NULL
);
CREATE TABLE "InstanceInviteUsage" (
    id text PRIMARY KEY, "inviteId" text NOT NULL, "userId" text NOT NULL, "usedAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "InstanceSettings" (
    id text PRIMARY KEY, "name" text DEFAULT 'Semaphore Chat'::text NOT NULL, "description" text,
    "registrationMode" "RegistrationMode" DEFAULT 'INVITE_ONLY'::"RegistrationMode" NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL,
    "updatedAt" timestamp(3) NOT NULL, "defaultStorageQuotaBytes" bigint DEFAULT '53687091200'::bigint NOT NULL,
    "maxFileSizeBytes" bigint DEFAULT 524288000 NOT NULL, "vapidPublicKey" text, "vapidPrivateKey" text, "vapidSubject" text
);
CREATE TABLE "Membership" (
    id text PRIMARY KEY, "joinedAt" timestamp(3) DEFAULT now() NOT NULL, "userId" text NOT NULL, "communityId" text NOT NULL
);
CREATE TABLE "Message" (
    id text PRIMARY KEY, "channelId" text, "directMessageGroupId" text, "authorId" text, "sentAt" timestamp(3) DEFAULT now() NOT NULL,
    "editedAt" timestamp(3), "deletedAt" timestamp(3), "pendingAttachments" integer DEFAULT 0, "searchText" text,
    "pinned" boolean DEFAULT false NOT NULL, "pinnedAt" timestamp(3), "pinnedBy" text, "deletedBy" text, "deletedByReason" text,
    "parentMessageId" text, "replyCount" integer DEFAULT 0 NOT NULL, "lastReplyAt" timestamp(3)
);
CREATE TABLE "MessageAttachment" (
    id text PRIMARY KEY, "messageId" text NOT NULL, "fileId" text NOT NULL, "position" integer DEFAULT 0 NOT NULL
);
CREATE TABLE "MessageReaction" (
    id text PRIMARY KEY, "messageId" text NOT NULL, "emoji" text NOT NULL, "userId" text NOT NULL,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "MessageSpan" (
    id text PRIMARY KEY, "messageId" text NOT NULL, "position" integer NOT NULL, "type" "SpanType" NOT NULL, "text" text, "userId" text,
    "specialKind" text, "communityId" text, "aliasId" text
);
CREATE TABLE "ModerationLog" (
    id text PRIMARY KEY, "communityId" text NOT NULL, "moderatorId" text, "targetUserId" text, "targetMessageId" text,
    "action" "ModerationAction" NOT NULL, "reason" text, "metadata" jsonb, "createdAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "Notification" (
    id text PRIMARY KEY, "userId" text NOT NULL, "type" "NotificationType" NOT NULL, "messageId" text, "channelId" text,
    "directMessageGroupId" text, "authorId" text NOT NULL, "parentMessageId" text, "read" boolean DEFAULT false NOT NULL,
    "dismissed" boolean DEFAULT false NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "PushSubscription" (
    id text PRIMARY KEY, "userId" text NOT NULL, "endpoint" text NOT NULL, "keys" jsonb NOT NULL, "userAgent" text,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "updatedAt" timestamp(3) NOT NULL
);
CREATE TABLE "ReadReceipt" (
    id text PRIMARY KEY, "userId" text NOT NULL, "channelId" text, "directMessageGroupId" text, "lastReadMessageId" text NOT NULL,
    "lastReadAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "RefreshToken" (
    id text PRIMARY KEY, "userId" text NOT NULL, "tokenHash" text NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL,
    "expiresAt" timestamp(3) NOT NULL, "deviceName" text, "userAgent" text, "ipAddress" text, "lastUsedAt" timestamp(3) DEFAULT now() NOT NULL,
    "familyId" text, "consumed" boolean DEFAULT false NOT NULL, "consumedAt" timestamp(3)
);
CREATE TABLE "ReplayClip" (
    id text PRIMARY KEY, "userId" text NOT NULL, "fileId" text NOT NULL, "channelId" text, "durationSeconds" integer NOT NULL,
    "isPublic" boolean DEFAULT false NOT NULL, "capturedAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "Role" (
    id text PRIMARY KEY, "name" text NOT NULL, "communityId" text, "isDefault" boolean DEFAULT false NOT NULL,
    "actions" "RbacActions"[] DEFAULT ARRAY[]::"RbacActions"[], "createdAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "ThreadSubscriber" (
    id text PRIMARY KEY, "userId" text NOT NULL, "parentMessageId" text NOT NULL, "subscribedAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "User" (
    id text PRIMARY KEY, "username" text NOT NULL, "email" text, "verified" boolean DEFAULT false NOT NULL, "hashedPassword" text NOT NULL,
    "role" "InstanceRole" DEFAULT 'USER'::"InstanceRole" NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL, "avatarUrl" text,
    "bannerUrl" text, "lastSeen" timestamp(3), "displayName" text, "bio" text, "status" text, "statusUpdatedAt" timestamp(3),
    "storageQuotaBytes" bigint DEFAULT '53687091200'::bigint NOT NULL, "storageUsedBytes" bigint DEFAULT 0 NOT NULL,
    "banned" boolean DEFAULT false NOT NULL, "bannedAt" timestamp(3), "bannedById" text
);
CREATE TABLE "UserAppearanceSettings" (
    id text PRIMARY KEY, "userId" text NOT NULL, "themeMode" text DEFAULT 'dark'::text NOT NULL,
    "accentColor" text DEFAULT 'blue'::text NOT NULL, "intensity" text DEFAULT 'minimal'::text NOT NULL,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "updatedAt" timestamp(3) NOT NULL
);
CREATE TABLE "UserBlock" (
    id text PRIMARY KEY, "blockerId" text NOT NULL, "blockedId" text NOT NULL, "createdAt" timestamp(3) DEFAULT now() NOT NULL
);
CREATE TABLE "UserNotificationSettings" (
    id text PRIMARY KEY, "userId" text NOT NULL, "desktopEnabled" boolean DEFAULT true NOT NULL, "playSound" boolean DEFAULT true NOT NULL,
    "soundType" text DEFAULT 'default'::text NOT NULL, "doNotDisturb" boolean DEFAULT false NOT NULL, "dndStartTime" text, "dndEndTime" text,
    "defaultChannelLevel" text DEFAULT 'mentions'::text NOT NULL, "dmNotifications" boolean DEFAULT true NOT NULL,
    "createdAt" timestamp(3) DEFAULT now() NOT NULL, "updatedAt" timestamp(3) NOT NULL
);
CREATE TABLE "UserRoles" (
    id text PRIMARY KEY, "userId" text NOT NULL, "communityId" text, "roleId" text NOT NULL, "isInstanceRole" boolean DEFAULT false NOT NULL
);

package protocol

import "slices"

// Reason identifies an error for programs, which see it as errorCode. Unlike an error's text it is the same in every
// language and every release, so a reason is never renamed.
type Reason string

var reasons []Reason

func defineReason(name Reason) Reason {
	if slices.Contains(reasons, name) {
		panic("protocol: the reason " + name + " is defined twice")
	}
	reasons = append(reasons, name)
	return name
}

// Reasons returns all reasons in alphabetical order.
func Reasons() []Reason { return slices.Sorted(slices.Values(reasons)) }

// Errors without a more specific reason. Semaphore Chat has the same names.
var (
	ReasonBadRequest       = defineReason("BAD_REQUEST")
	ReasonValidationFailed = defineReason("VALIDATION_FAILED")
	ReasonUnauthenticated  = defineReason("UNAUTHENTICATED")
	ReasonForbidden        = defineReason("FORBIDDEN")
	ReasonNotFound         = defineReason("NOT_FOUND")
	ReasonConflict         = defineReason("CONFLICT")
	ReasonPayloadTooLarge  = defineReason("PAYLOAD_TOO_LARGE")
	ReasonUnprocessable    = defineReason("UNPROCESSABLE")
	ReasonRateLimited      = defineReason("RATE_LIMITED")
	ReasonInternal         = defineReason("INTERNAL")
	ReasonUnavailable      = defineReason("UNAVAILABLE")
	ReasonUnknown          = defineReason("UNKNOWN")
)

// The server and the connection.
var (
	ReasonBackupRunning      = defineReason("BACKUP_RUNNING")
	ReasonBackupSetting      = defineReason("BACKUP_SETTING")
	ReasonDeadlineExceeded   = defineReason("DEADLINE_EXCEEDED")
	ReasonDiskFull           = defineReason("DISK_FULL")
	ReasonMalformedBody      = defineReason("MALFORMED_BODY")
	ReasonNotConfirmed       = defineReason("NOT_CONFIRMED")
	ReasonOriginNotAllowed   = defineReason("ORIGIN_NOT_ALLOWED")
	ReasonRequestAborted     = defineReason("REQUEST_ABORTED")
	ReasonServerBusy         = defineReason("SERVER_BUSY")
	ReasonShuttingDown       = defineReason("SHUTTING_DOWN")
	ReasonTooManyConnections = defineReason("TOO_MANY_CONNECTIONS")
	ReasonTooManyWindows     = defineReason("TOO_MANY_WINDOWS")
	ReasonUnknownOperation   = defineReason("UNKNOWN_OPERATION")
)

// Single sign-on.
var (
	ReasonSSOAccountExists    = defineReason("SSO_ACCOUNT_EXISTS")
	ReasonSSOAlreadyLinked    = defineReason("SSO_ALREADY_LINKED")
	ReasonSSOAttemptInvalid   = defineReason("SSO_ATTEMPT_INVALID")
	ReasonSSODenied           = defineReason("SSO_DENIED")
	ReasonSSOIssuerInvalid    = defineReason("SSO_ISSUER_INVALID")
	ReasonSSOIssuerTaken      = defineReason("SSO_ISSUER_TAKEN")
	ReasonSSOLoginNotFresh    = defineReason("SSO_LOGIN_NOT_FRESH")
	ReasonSSONotAllowed       = defineReason("SSO_NOT_ALLOWED")
	ReasonSSONotLinked        = defineReason("SSO_NOT_LINKED")
	ReasonSSOOtherAccount     = defineReason("SSO_OTHER_ACCOUNT")
	ReasonSSOProviderFailed   = defineReason("SSO_PROVIDER_FAILED")
	ReasonSSOProviderNeeded   = defineReason("SSO_PROVIDER_NEEDED")
	ReasonSSOProviderNotFound = defineReason("SSO_PROVIDER_NOT_FOUND")
	ReasonSSORequired         = defineReason("SSO_REQUIRED")
	ReasonTooManySSOProviders = defineReason("TOO_MANY_SSO_PROVIDERS")
)

// Nodes.
var (
	ReasonDrainIncomplete  = defineReason("DRAIN_INCOMPLETE")
	ReasonLastNode         = defineReason("LAST_NODE")
	ReasonNodeNotFound     = defineReason("NODE_NOT_FOUND")
	ReasonStorageNotShared = defineReason("STORAGE_NOT_SHARED")
)

// Second factors and reauthentication.
var (
	ReasonChallengeExpired         = defineReason("CHALLENGE_EXPIRED")
	ReasonCodeIncorrect            = defineReason("CODE_INCORRECT")
	ReasonFactorSetupRequired      = defineReason("FACTOR_SETUP_REQUIRED")
	ReasonLastLoginMethod          = defineReason("LAST_LOGIN_METHOD")
	ReasonOwnFactorMissing         = defineReason("OWN_FACTOR_MISSING")
	ReasonPasskeyRefused           = defineReason("PASSKEY_REFUSED")
	ReasonReauthenticationRequired = defineReason("REAUTHENTICATION_REQUIRED")
	ReasonOnProbation              = defineReason("ON_PROBATION")
	ReasonSecondFactorRequired     = defineReason("SECOND_FACTOR_REQUIRED")
	ReasonTooManyCodes             = defineReason("TOO_MANY_CODES")
	ReasonTooManyPasskeys          = defineReason("TOO_MANY_PASSKEYS")
)

// Sessions and accounts.
var (
	ReasonAccountBanned         = defineReason("ACCOUNT_BANNED")
	ReasonAccountBeingDeleted   = defineReason("ACCOUNT_BEING_DELETED")
	ReasonCurrentSessionUnknown = defineReason("CURRENT_SESSION_UNKNOWN")
	ReasonEmailOtherAccount     = defineReason("EMAIL_OTHER_ACCOUNT")
	ReasonEmailLinkInvalid      = defineReason("EMAIL_LINK_INVALID")
	ReasonEmailSetByFlags       = defineReason("EMAIL_SET_BY_FLAGS")
	ReasonEmailNotConfigured    = defineReason("EMAIL_NOT_CONFIGURED")
	ReasonEmailTaken            = defineReason("EMAIL_TAKEN")
	ReasonExportRunning         = defineReason("EXPORT_RUNNING")
	ReasonLastOwner             = defineReason("LAST_OWNER")
	ReasonLinkNeedsOwner        = defineReason("LINK_NEEDS_OWNER")
	ReasonOwnerRequired         = defineReason("OWNER_REQUIRED")
	ReasonPasswordGuessable     = defineReason("PASSWORD_GUESSABLE")
	ReasonPasswordIncorrect     = defineReason("PASSWORD_INCORRECT")
	ReasonPasswordTooLong       = defineReason("PASSWORD_TOO_LONG")
	ReasonRefreshTokenInvalid   = defineReason("REFRESH_TOKEN_INVALID")
	ReasonRegistrationClosed    = defineReason("REGISTRATION_CLOSED")
	ReasonResetLinkInvalid      = defineReason("RESET_LINK_INVALID")
	ReasonSecretUnreadable      = defineReason("SECRET_UNREADABLE")
	ReasonSessionNotFound       = defineReason("SESSION_NOT_FOUND")
	ReasonSetupDone             = defineReason("SETUP_DONE")
	ReasonSetupTokenInvalid     = defineReason("SETUP_TOKEN_INVALID")
	ReasonTooManyEmails         = defineReason("TOO_MANY_EMAILS")
	ReasonTargetIsOwner         = defineReason("TARGET_IS_OWNER")
	ReasonTargetIsSelf          = defineReason("TARGET_IS_SELF")
	ReasonTokenRevoked          = defineReason("TOKEN_REVOKED")
	ReasonUsernameTaken         = defineReason("USERNAME_TAKEN")
	ReasonUserNotFound          = defineReason("USER_NOT_FOUND")
)

// Communities, channels and members.
var (
	ReasonAlreadyMember       = defineReason("ALREADY_MEMBER")
	ReasonBannedFromCommunity = defineReason("BANNED_FROM_COMMUNITY")
	ReasonChannelNameTaken    = defineReason("CHANNEL_NAME_TAKEN")
	ReasonChannelNotFound     = defineReason("CHANNEL_NOT_FOUND")
	ReasonChannelNotPrivate   = defineReason("CHANNEL_NOT_PRIVATE")
	ReasonCommunityNameTaken  = defineReason("COMMUNITY_NAME_TAKEN")
	ReasonCommunityNotFound   = defineReason("COMMUNITY_NOT_FOUND")
	ReasonInviteDisabled      = defineReason("INVITE_DISABLED")
	ReasonInviteExhausted     = defineReason("INVITE_EXHAUSTED")
	ReasonInviteExpired       = defineReason("INVITE_EXPIRED")
	ReasonInviteLimitReached  = defineReason("INVITE_LIMIT_REACHED")
	ReasonInviteNotFound      = defineReason("INVITE_NOT_FOUND")
	ReasonInviteNotOwned      = defineReason("INVITE_NOT_OWNED")
	ReasonMembershipRequired  = defineReason("MEMBERSHIP_REQUIRED")
	ReasonMemberNotFound      = defineReason("MEMBER_NOT_FOUND")
	ReasonRetentionNotAllowed = defineReason("RETENTION_NOT_ALLOWED")
	ReasonTooManyChannels     = defineReason("TOO_MANY_CHANNELS")
	ReasonTooManyInvites      = defineReason("TOO_MANY_INVITES")
)

// Roles and moderation.
var (
	ReasonAdminPermissionRequired     = defineReason("ADMIN_PERMISSION_REQUIRED")
	ReasonDefaultRole                 = defineReason("DEFAULT_ROLE")
	ReasonLastAdmin                   = defineReason("LAST_ADMIN")
	ReasonCommunityOwner              = defineReason("COMMUNITY_OWNER")
	ReasonCommunityOwnerOnly          = defineReason("COMMUNITY_OWNER_ONLY")
	ReasonCannotOwnCommunity          = defineReason("CANNOT_OWN_COMMUNITY")
	ReasonNotInTrash                  = defineReason("NOT_IN_TRASH")
	ReasonRemovedByServerStaff        = defineReason("REMOVED_BY_SERVER_STAFF")
	ReasonBanIsLonger                 = defineReason("BAN_IS_LONGER")
	ReasonNotBanned                   = defineReason("NOT_BANNED")
	ReasonNotTimedOut                 = defineReason("NOT_TIMED_OUT")
	ReasonOutranked                   = defineReason("OUTRANKED")
	ReasonPermissionNotForServer      = defineReason("PERMISSION_NOT_FOR_SERVER")
	ReasonPermissionNotHeld           = defineReason("PERMISSION_NOT_HELD")
	ReasonRoleAlreadyAssigned         = defineReason("ROLE_ALREADY_ASSIGNED")
	ReasonRoleInUse                   = defineReason("ROLE_IN_USE")
	ReasonRoleNameReserved            = defineReason("ROLE_NAME_RESERVED")
	ReasonRoleNameTaken               = defineReason("ROLE_NAME_TAKEN")
	ReasonRoleNotAssigned             = defineReason("ROLE_NOT_ASSIGNED")
	ReasonRoleNotBelow                = defineReason("ROLE_NOT_BELOW")
	ReasonRoleNotFound                = defineReason("ROLE_NOT_FOUND")
	ReasonRoleNotSelfAssignable       = defineReason("ROLE_NOT_SELF_ASSIGNABLE")
	ReasonSelfAssignableRoleModerates = defineReason("SELF_ASSIGNABLE_ROLE_MODERATES")
	ReasonTimedOut                    = defineReason("TIMED_OUT")
	ReasonTooManyAssignedRoles        = defineReason("TOO_MANY_ASSIGNED_ROLES")
	ReasonTooManyRoles                = defineReason("TOO_MANY_ROLES")
)

// Mention groups.
var (
	ReasonAliasGroupFull      = defineReason("ALIAS_GROUP_FULL")
	ReasonAliasGroupNameTaken = defineReason("ALIAS_GROUP_NAME_TAKEN")
	ReasonAliasGroupNotFound  = defineReason("ALIAS_GROUP_NOT_FOUND")
	ReasonTooManyAliasGroups  = defineReason("TOO_MANY_ALIAS_GROUPS")
)

// Messages.
var (
	ReasonAlreadyPinned        = defineReason("ALREADY_PINNED")
	ReasonAttachmentNotFound   = defineReason("ATTACHMENT_NOT_FOUND")
	ReasonMessageDeleted       = defineReason("MESSAGE_DELETED")
	ReasonMessageNotFound      = defineReason("MESSAGE_NOT_FOUND")
	ReasonMessageTargetInvalid = defineReason("MESSAGE_TARGET_INVALID")
	ReasonNestedThread         = defineReason("NESTED_THREAD")
	ReasonNotPinned            = defineReason("NOT_PINNED")
	ReasonSearchTooSlow        = defineReason("SEARCH_TOO_SLOW")
	ReasonSlowmode             = defineReason("SLOWMODE")
	ReasonTooManyAttachments   = defineReason("TOO_MANY_ATTACHMENTS")
	ReasonTooManyReactions     = defineReason("TOO_MANY_REACTIONS")
)

// Saved messages.
var (
	ReasonReminderTimeInvalid  = defineReason("REMINDER_TIME_INVALID")
	ReasonTooManySavedMessages = defineReason("TOO_MANY_SAVED_MESSAGES")
)

// Named threads and forums.
var (
	ReasonNotForum     = defineReason("NOT_FORUM")
	ReasonTagModerated = defineReason("TAG_MODERATED")
	ReasonTagNotFound  = defineReason("TAG_NOT_FOUND")
	ReasonTagRequired  = defineReason("TAG_REQUIRED")
	ReasonThreadLocked = defineReason("THREAD_LOCKED")
)

// Direct messages and friends.
var (
	ReasonAlreadyFriends          = defineReason("ALREADY_FRIENDS")
	ReasonDMBlocked               = defineReason("DM_BLOCKED")
	ReasonDMGroupFull             = defineReason("DM_GROUP_FULL")
	ReasonDMNotAccepted           = defineReason("DM_NOT_ACCEPTED")
	ReasonDMNotFound              = defineReason("DM_NOT_FOUND")
	ReasonDMOwnPrivacy            = defineReason("DM_OWN_PRIVACY")
	ReasonFriendRequestNotAllowed = defineReason("FRIEND_REQUEST_NOT_ALLOWED")
	ReasonFriendRequestNotFound   = defineReason("FRIEND_REQUEST_NOT_FOUND")
	ReasonFriendRequestSent       = defineReason("FRIEND_REQUEST_SENT")
	ReasonGroupDMRequired         = defineReason("GROUP_DM_REQUIRED")
	ReasonNotFriends              = defineReason("NOT_FRIENDS")
	ReasonNotPossibleInDM         = defineReason("NOT_POSSIBLE_IN_DM")
	ReasonTooManyDMs              = defineReason("TOO_MANY_DMS")
)

// Notifications.
var (
	ReasonNotificationNotFound = defineReason("NOTIFICATION_NOT_FOUND")
	ReasonPushNotConfigured    = defineReason("PUSH_NOT_CONFIGURED")
)

// Files.
var (
	ReasonFileInUse              = defineReason("FILE_IN_USE")
	ReasonFileNotFound           = defineReason("FILE_NOT_FOUND")
	ReasonFileNotOwned           = defineReason("FILE_NOT_OWNED")
	ReasonFileRequired           = defineReason("FILE_REQUIRED")
	ReasonFileTooLarge           = defineReason("FILE_TOO_LARGE")
	ReasonGIFQuotaExceeded       = defineReason("GIF_QUOTA_EXCEEDED")
	ReasonFileTypeNotAllowed     = defineReason("FILE_TYPE_NOT_ALLOWED")
	ReasonImageDamaged           = defineReason("IMAGE_DAMAGED")
	ReasonImageTooLarge          = defineReason("IMAGE_TOO_LARGE")
	ReasonSignedURLInvalid       = defineReason("SIGNED_URL_INVALID")
	ReasonStorageQuotaExceeded   = defineReason("STORAGE_QUOTA_EXCEEDED")
	ReasonStorageUnsupported     = defineReason("STORAGE_UNSUPPORTED")
	ReasonThumbnailNotFound      = defineReason("THUMBNAIL_NOT_FOUND")
	ReasonTooManyUploads         = defineReason("TOO_MANY_UPLOADS")
	ReasonUploadIncomplete       = defineReason("UPLOAD_INCOMPLETE")
	ReasonUploadNotFound         = defineReason("UPLOAD_NOT_FOUND")
	ReasonUploadTargetNotAllowed = defineReason("UPLOAD_TARGET_NOT_ALLOWED")
)

// Calls, replays and clips.
var (
	ReasonCallsNotConfigured    = defineReason("CALLS_NOT_CONFIGURED")
	ReasonClipNotConfirmed      = defineReason("CLIP_NOT_CONFIRMED")
	ReasonClipNotFound          = defineReason("CLIP_NOT_FOUND")
	ReasonCodecUnsupported      = defineReason("CODEC_UNSUPPORTED")
	ReasonNotInCall             = defineReason("NOT_IN_CALL")
	ReasonNotInAudience         = defineReason("NOT_IN_AUDIENCE")
	ReasonChannelFull           = defineReason("CHANNEL_FULL")
	ReasonMemberCannotJoin      = defineReason("MEMBER_CANNOT_JOIN")
	ReasonNotVoiceChannel       = defineReason("NOT_VOICE_CHANNEL")
	ReasonParticipantNotFound   = defineReason("PARTICIPANT_NOT_FOUND")
	ReasonReplayBusy            = defineReason("REPLAY_BUSY")
	ReasonReplayEmpty           = defineReason("REPLAY_EMPTY")
	ReasonReplayNotFound        = defineReason("REPLAY_NOT_FOUND")
	ReasonReplayRangeInvalid    = defineReason("REPLAY_RANGE_INVALID")
	ReasonReplaySegmentNotFound = defineReason("REPLAY_SEGMENT_NOT_FOUND")
	ReasonReplayStartFailed     = defineReason("REPLAY_START_FAILED")
	ReasonReplayStopFailed      = defineReason("REPLAY_STOP_FAILED")
	ReasonTooManyReplays        = defineReason("TOO_MANY_REPLAYS")
)

// Imports.
var (
	ReasonClaimLinkInvalid        = defineReason("CLAIM_LINK_INVALID")
	ReasonImportComplete          = defineReason("IMPORT_COMPLETE")
	ReasonImportNotFound          = defineReason("IMPORT_NOT_FOUND")
	ReasonImportRunning           = defineReason("IMPORT_RUNNING")
	ReasonImportSourceInvalid     = defineReason("IMPORT_SOURCE_INVALID")
	ReasonImportSourceUnreachable = defineReason("IMPORT_SOURCE_UNREACHABLE")
	ReasonImportSourceUnreadable  = defineReason("IMPORT_SOURCE_UNREADABLE")
	ReasonImportUploadIncomplete  = defineReason("IMPORT_UPLOAD_INCOMPLETE")
	ReasonImportURLInvalid        = defineReason("IMPORT_URL_INVALID")
	ReasonImportURLRequired       = defineReason("IMPORT_URL_REQUIRED")
	ReasonAccountBeingRestored    = defineReason("ACCOUNT_BEING_RESTORED")
	ReasonMergeRunning            = defineReason("MERGE_RUNNING")
	ReasonNotPlaceholder          = defineReason("NOT_PLACEHOLDER")
	ReasonTargetIsPlaceholder     = defineReason("TARGET_IS_PLACEHOLDER")
	ReasonTooManyImports          = defineReason("TOO_MANY_IMPORTS")
)

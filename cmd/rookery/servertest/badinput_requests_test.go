package servertest

import (
	"github.com/rookery-chat/rookery/cmd/load"
)

// validRequest is a request that the test changes in many ways. createdTable names the table that
// gets one row for each success.
type validRequest struct {
	method, path string
	body         map[string]any
	createdTable string
}

// validRequests returns the requests that the test changes, from all features.
func validRequests(w *workload, message string) []validRequest {
	o := w.owner
	return []validRequest{
		{"POST", "/api/auth/login", map[string]any{"username": "owner", "password": load.Password}, ""},
		{"POST", "/api/auth/refresh", map[string]any{"refreshToken": "x"}, ""},
		{"POST", "/api/auth/sso/start", map[string]any{"providerId": message, "inviteCode": "x"}, ""},
		{"POST", "/api/auth/sso/login", map[string]any{"ticket": "x", "callbackUrl": "/sso/x"}, ""},
		{"POST", "/api/auth/desktop/token", map[string]any{"code": "x", "codeVerifier": desktopVerifier}, ""},
		{"GET", "/api/auth/sessions", nil, ""},
		{"PATCH", "/api/account/password", map[string]any{"currentPassword": "wrong", "newPassword": "longenough"}, ""},
		{"DELETE", "/api/account", map[string]any{"currentPassword": "wrong"}, ""},
		{"POST", "/api/account/password-reset", map[string]any{"token": "x", "newPassword": "longenough"}, ""},
		{"POST", "/api/users/admin/" + message + "/password-reset", nil, ""},
		{"POST", "/api/users", map[string]any{"code": "nocode", "username": "someone", "password": "longenough", "email": "a@b.example"}, "app_user"},
		{"POST", "/api/onboarding/setup", map[string]any{"adminUsername": "second", "adminPassword": "longenough", "instanceName": "x", "setupToken": "x"}, "app_user"},
		{"GET", "/api/users/profile", nil, ""},
		{"PATCH", "/api/users/profile", map[string]any{"displayName": "d", "avatar": "", "banner": o.UserID, "bio": "b", "status": "s"}, ""},
		{"GET", "/api/users/" + o.UserID, nil, ""},
		{"GET", "/api/users/search?q=own&limit=5&communityId=" + o.Community, nil, ""},
		{"GET", "/api/users?limit=5&continuationToken=" + o.UserID, nil, ""},
		{"GET", "/api/users/admin/list?limit=5&banned=false&role=USER&search=x&continuationToken=" + o.UserID, nil, ""},
		{"POST", "/api/users/block/" + message, nil, ""},
		{"DELETE", "/api/users/block/" + message, nil, ""},
		{"POST", "/api/friends/request/" + message, nil, ""},
		{"POST", "/api/friends/accept/" + message, nil, ""},
		{"DELETE", "/api/friends/decline/" + message, nil, ""},
		{"DELETE", "/api/friends/cancel/" + message, nil, ""},
		{"DELETE", "/api/friends/" + message, nil, ""},
		{"PATCH", "/api/appearance-settings", map[string]any{"themeMode": "light", "accentColor": "rose", "intensity": "vibrant"}, ""},
		{"PATCH", "/api/users/admin/" + o.UserID + "/role", map[string]any{"role": "OWNER"}, ""},
		{"POST", "/api/community", map[string]any{"name": "c", "description": "d"}, "community"},
		{"GET", "/api/community/" + o.Community, nil, ""},
		{"PATCH", "/api/community/" + o.Community, map[string]any{"name": "renamed", "description": "d", "avatar": nil, "banner": nil}, ""},
		{"GET", "/api/community/admin/list?limit=5&continuationToken=&search=x", nil, ""},
		{"DELETE", "/api/community/admin/" + o.UserID, nil, ""}, // the id is not one of a community
		{"GET", "/api/community/mine", nil, ""},
		{"POST", "/api/channels", map[string]any{"name": "n", "communityId": o.Community, "type": "TEXT", "isPrivate": false, "slowmodeSeconds": 0}, "channel"},
		{"GET", "/api/channels/community/" + o.Community, nil, ""},
		{"GET", "/api/channels/" + o.General, nil, ""},
		{"PATCH", "/api/channels/" + o.General, map[string]any{"name": "general", "position": 1, "slowmodeSeconds": 0, "isPrivate": false}, ""},
		{"POST", "/api/channels/" + o.General + "/move-up", map[string]any{"communityId": o.Community}, ""},
		{"POST", "/api/channel-membership", map[string]any{"userId": o.UserID, "channelId": o.General}, ""},
		{"DELETE", "/api/channel-membership/channel/" + o.General + "/user/" + o.UserID, nil, ""},
		{"DELETE", "/api/channel-membership/leave/" + o.General, nil, ""},
		{"POST", "/api/invite", map[string]any{"communityIds": []any{o.Community}, "maxUses": 3, "validUntil": "2030-01-01T00:00:00Z"}, "instance_invite"},
		{"GET", "/api/invite/public/" + o.Invite, nil, ""},
		{"GET", "/api/invite/" + o.Invite, nil, ""},
		{"DELETE", "/api/invite/nothing", nil, ""},
		{"PATCH", "/api/instance/settings", map[string]any{"name": "n", "description": "d", "registrationMode": "INVITE_ONLY",
			"defaultStorageQuotaBytes": 53687091200, "maxFileSizeBytes": "524288000"}, ""},
		{"PATCH", "/api/storage/settings", map[string]any{"defaultStorageQuotaBytes": 53687091200, "maxFileSizeBytes": 524288000}, ""},
		{"GET", "/api/storage/users?skip=0&take=20&minPercentUsed=0", nil, ""},
		{"PATCH", "/api/storage/users/" + o.UserID + "/quota", map[string]any{"quotaBytes": 53687091200}, ""},
		{"POST", "/api/storage/users/" + o.UserID + "/recalculate", nil, ""},
		{"POST", "/api/membership", map[string]any{"userId": o.UserID, "communityId": o.Community}, "membership"},
		{"GET", "/api/membership/community/" + o.Community, nil, ""},
		{"GET", "/api/membership/community/" + o.Community + "/search?query=a&limit=3", nil, ""},
		{"DELETE", "/api/membership/community/" + o.Community + "/user/" + o.Community, nil, ""}, // the id is not one of a member
		{"DELETE", "/api/membership/leave/" + o.UserID, nil, ""},                                 // the id is not one of a community
		{"POST", "/api/messages", load.MessageBody(o.General, "hello"), "message"},
		{"GET", "/api/messages/channel/" + o.General + "?limit=25&continuationToken=&direction=older", nil, ""},
		{"GET", "/api/messages/" + message, nil, ""},
		{"GET", "/api/messages/channel/" + o.General + "/around/" + message + "?limit=25", nil, ""},
		{"GET", "/api/messages/group/" + o.General + "/around/" + message + "?limit=25", nil, ""},
		{"POST", "/api/messages/" + message + "/attachments", map[string]any{"fileId": o.General}, ""},
		{"GET", "/api/messages/search/group/" + o.General + "?q=hello", nil, ""},
		{"GET", "/api/messages/search/channel/" + o.General + "?q=hello&limit=5&offset=0&authorId=&hasAttachment=false&fileType=IMAGE&before=2030-01-01", nil, ""},
		{"GET", "/api/messages/search/community/" + o.Community + "?q=hello&limit=5&offset=0&channelId=&after=2020-01-01T00:00:00Z", nil, ""},
		{"PATCH", "/api/messages/" + message, map[string]any{"spans": []any{map[string]any{"type": "PLAINTEXT", "text": "e"}}, "attachments": []any{}}, ""},
		{"POST", "/api/messages/reactions", map[string]any{"messageId": message, "emoji": "x"}, ""},
		{"DELETE", "/api/messages/reactions", map[string]any{"messageId": message, "emoji": "x"}, ""},
		{"GET", "/api/presence/user/" + o.UserID, nil, ""},
		{"POST", "/api/moderation/ban/" + o.Community + "/" + o.UserID, map[string]any{"reason": "r", "expiresAt": "2030-01-01T00:00:00Z"}, ""},
		{"DELETE", "/api/moderation/ban/" + o.Community + "/" + o.UserID, map[string]any{"reason": "r"}, ""},
		{"POST", "/api/moderation/kick/" + o.Community + "/" + o.UserID, map[string]any{"reason": "r"}, ""},
		{"POST", "/api/moderation/timeout/" + o.Community + "/" + o.UserID, map[string]any{"durationSeconds": 60, "reason": "r"}, ""},
		{"DELETE", "/api/moderation/timeout/" + o.Community + "/" + o.UserID, map[string]any{"reason": "r"}, ""},
		{"GET", "/api/moderation/logs/" + o.Community + "?limit=5&offset=0&action=KICK_USER", nil, ""},
		{"POST", "/api/moderation/pin/" + message, map[string]any{"reason": "r"}, ""},
		{"DELETE", "/api/moderation/pin/" + message, map[string]any{"reason": "r"}, ""},
		{"DELETE", "/api/moderation/message/" + o.UserID, map[string]any{"reason": "r"}, ""},
		{"GET", "/api/moderation/pins/" + o.General, nil, ""},
		{"POST", "/api/alias-groups/community/" + o.Community, map[string]any{"name": "birds", "memberIds": []any{o.UserID}}, ""},
		{"PUT", "/api/alias-groups/" + o.UserID, map[string]any{"name": "birds"}, ""},
		{"DELETE", "/api/alias-groups/" + o.UserID, nil, ""},
		{"POST", "/api/alias-groups/" + o.UserID + "/members", map[string]any{"userId": o.UserID}, ""},
		{"PUT", "/api/alias-groups/" + o.UserID + "/members", map[string]any{"memberIds": []any{o.UserID}}, ""},
		{"DELETE", "/api/alias-groups/" + o.UserID + "/members/" + o.UserID, nil, ""},
		{"POST", "/api/roles/community/" + o.Community, map[string]any{"name": "VIP", "actions": []any{"READ_MEMBER"}}, ""},
		{"PUT", "/api/roles/community/" + o.Community + "/" + o.UserID, map[string]any{"name": "VIP", "actions": []any{"READ_MEMBER"}}, ""},
		{"DELETE", "/api/roles/community/" + o.Community + "/" + o.UserID, nil, ""},
		{"POST", "/api/roles/community/" + o.Community + "/reset-defaults", map[string]any{}, ""},
		{"POST", "/api/roles/community/" + o.Community + "/assign", map[string]any{"userId": o.UserID, "roleId": o.UserID}, ""},
		{"DELETE", "/api/roles/community/" + o.Community + "/users/" + o.UserID + "/roles/" + o.UserID, nil, ""},
		{"POST", "/api/roles/instance", map[string]any{"name": "Auditor", "actions": []any{"READ_USER"}}, ""},
		{"PUT", "/api/roles/instance/" + o.UserID, map[string]any{"name": "Auditor", "actions": []any{"READ_USER"}}, ""},
		{"DELETE", "/api/roles/instance/" + o.UserID, nil, ""},
		{"POST", "/api/roles/instance/" + o.UserID + "/assign", map[string]any{"userId": o.UserID}, ""},
		{"DELETE", "/api/roles/instance/" + o.UserID + "/users/" + o.UserID, nil, ""},
		{"GET", "/api/livekit/clips/user/" + o.UserID, nil, ""},
		{"PUT", "/api/livekit/clips/" + message, map[string]any{"isPublic": true}, ""},
		{"DELETE", "/api/livekit/clips/" + message, nil, ""},
		{"POST", "/api/livekit/clips/" + message + "/share", map[string]any{
			"destination": "channel", "targetChannelId": o.General, "targetDirectMessageGroupId": message,
		}, ""},
	}
}

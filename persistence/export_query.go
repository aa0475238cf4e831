package persistence

// An export contains no secrets, and of other users only the ID and name. As in the API, avatarUrl is the ID of a file.
var (
	exportProfile = query(`
		SELECT json_build_object('id', id, 'username', username, 'displayName', display_name, 'email', email,
			'verified', verified, 'role', role, 'bio', bio, 'status', status, 'availability', availability, 'avatarUrl', avatar_file_id,
			'bannerUrl', banner_file_id, 'createdAt', ` + iso("created_at") + `, 'lastSeen', ` + iso("last_seen") + `,
			'statusExpiresAt', ` + iso("status_expires_at") + `,
			'directMessagesFrom', dm_privacy, 'publicAs', public_as, 'publishesImported', publishes_imported,
			'decidedOnImported', decided_on_imported, 'language', ` + languageOf("$1", "NULL") + `,
			'storageQuotaBytes', storage_quota_bytes, 'storageUsedBytes', storage_used_bytes,
			'idForBots', (SELECT s.id::text FROM snowflake s WHERE s.kind = 'app_user' AND s.target = $1 AND NOT s.superseded))
		FROM app_user WHERE id = $1`)
	exportEmailAddress = query(`
		SELECT json_build_object('address', address, 'language', ` + recipientLanguage + `, 'confirmedAt', ` + iso("confirmed_at") + `,
			'summary', ` + wantsSummary + `)
		FROM confirmed_email c WHERE user_id = $1`)
	exportEmails = query(`
		SELECT json_build_object('kind', kind, 'address', address, 'detail', detail, 'state', state, 'createdAt', ` + iso("created_at") + `)
		FROM outgoing_email WHERE user_id = $1 ORDER BY created_at, id`)
	exportKnownDevices = query(`
		SELECT json_build_object('deviceName', name, 'network', network, 'usedAt', ` + iso("used_at") + `)
		FROM known_device WHERE user_id = $1 ORDER BY used_at, name, network`)
	exportAppearance = query(`
		SELECT json_build_object('themeMode', theme_mode, 'accentColor', accent_color, 'intensity', intensity, 'baseColor', base_color,
			'matchSystem', match_system, 'loadRemoteContent', load_remote_content, 'darkTheme', dark_theme, 'lightTheme', light_theme,
			'customDark', custom_dark, 'customLight', custom_light)
		FROM user_appearance_settings WHERE user_id = $1`)
	exportNotifications = query(`
		SELECT json_build_object('desktopEnabled', desktop_enabled, 'playSound', play_sound, 'soundType', sound_type,
			'doNotDisturb', do_not_disturb, 'dndStartTime', dnd_start_time, 'dndEndTime', dnd_end_time, 'timeZone', time_zone,
			'defaultChannelLevel', default_channel_level, 'overridesCommunities', overrides_communities,
			'dmNotifications', dm_notifications, 'friendRequestNotifications', friend_request_notifications)
		FROM user_notification_settings WHERE user_id = $1`)
	exportMemberships = query(`
		SELECT json_build_object('communityId', c.id, 'name', c.name, 'joinedAt', ` + iso("m.joined_at") + `, ` + muteFields("m") + `,
			'owner', c.owner_id IS NOT DISTINCT FROM $1,
			'nickname', m.nickname, 'pending', m.pending, 'addedUnasked', m.unasked, ` + preferenceFields + `,
			'roles', ARRAY (SELECT r.name FROM role_assignment a JOIN role r ON r.id = a.role_id
				WHERE a.user_id = m.user_id AND a.community_id = c.id ORDER BY r.name COLLATE "C"))
		FROM membership m JOIN community c ON c.id = m.community_id WHERE m.user_id = $1 AND c.deleted_at IS NULL
		ORDER BY m.joined_at, m.id`)
	exportPublicNames = query(`
		SELECT json_build_object('communityId', community_id, 'anonymousUntil', ` + iso("ended_at") + `)
		FROM ended_name WHERE user_id = $1 ORDER BY ended_at, id`)
	exportRecentJoins = query(`
		SELECT json_build_object('communityId', community_id, 'joinedAt', ` + iso("joined_at") + `,
			'released', released, 'answers', answers)
		FROM newcomer WHERE user_id = $1 ORDER BY joined_at, community_id`)
	// In a friendship, user_a_id is the user who sent the request.
	exportFriends = query(`
		SELECT json_build_object('userId', u.id, 'username', u.username, 'status', f.status, 'asked', f.user_a_id = $1,
			'createdAt', ` + iso("f.created_at") + `)
		FROM friendship f JOIN app_user u ON u.id = CASE WHEN f.user_a_id = $1 THEN f.user_b_id ELSE f.user_a_id END
		WHERE f.user_a_id = $1 OR f.user_b_id = $1 ORDER BY f.created_at, f.id`)
	exportBlocks = query(`
		SELECT json_build_object('userId', u.id, 'username', u.username, 'createdAt', ` + iso("b.created_at") + `)
		FROM user_block b JOIN app_user u ON u.id = b.blocked_id WHERE b.blocker_id = $1 ORDER BY b.created_at, b.id`)
	exportSessions = query(`
		SELECT json_build_object('deviceName', device_name, 'userAgent', user_agent,
			'ipAddress', ip_address, 'deviceId', device_id, 'createdAt', ` + iso("created_at") + `,
			'lastUsedAt', ` + iso("last_used_at") + `, 'expiresAt', ` + iso("expires_at") + `)
		FROM refresh_token WHERE user_id = $1 AND consumed_at IS NULL ORDER BY last_used_at, id`)
	exportTwoFactor = query(`
		SELECT json_build_object('authenticatorAddedAt', ` + iso("secret_added_at") + `, 'backupCodesLeft', cardinality(backup_codes),
			'wrongCodes', failures, 'lastWrongCodeAt', ` + iso("failed_at") + `)
		FROM two_factor WHERE user_id = $1`)
	exportPasskeys = query(`
		SELECT json_build_object('name', name, 'domain', domain, 'createdAt', ` + iso("created_at") + `,
			'lastUsedAt', ` + iso("last_used_at") + `)
		FROM passkey WHERE user_id = $1 ORDER BY created_at, id`)
	exportNetworks = query(`
		SELECT json_build_object('network', network, 'usedAt', ` + iso("used_at") + `)
		FROM login_place WHERE user_id = $1 ORDER BY used_at, network`)
	// The user's uploads (uploaded_by), avatar and banner (user_id).
	exportFiles = query(withReadable + `
		SELECT json_build_object('id', f.id, 'filename', f.filename, 'mimeType', f.mime_type, 'size', f.size, 'checksum', f.checksum,
			'resourceType', f.resource_type, 'uploadedAt', ` + iso("f.uploaded_at") + `, 'path', ` + exportPath + `, 'memo', f.memo,
			'description', f.description, 'messageId', shown.id, 'channelId', shown.channel_id,
			'directMessageGroupId', shown.direct_message_group_id,
			` + channelNames + `)` + exportedFiles)
	exportClips = query(withReadable + `
		SELECT json_build_object('id', r.id, 'name', r.name, 'fileId', r.file_id, 'channelId', r.channel_id,
			'durationSeconds', r.duration_seconds, 'isPublic', r.is_public, 'capturedAt', ` + iso("r.captured_at") + `,
			` + channelNames + `)
		FROM replay_clip r JOIN file f ON f.id = r.file_id LEFT JOIN readable ON readable.id = r.channel_id
		WHERE r.user_id = $1 AND f.deleted_at IS NULL ORDER BY r.captured_at, r.id`)
	exportConversations = query(`
		SELECT json_build_object('directMessageGroupId', g.id, 'joinedAt', ` + iso("own.joined_at") + `, 'name', g.name,
			` + muteFields("own") + `, 'closed', ` + hasClosedGroup + `,
			'members', (SELECT jsonb_agg(jsonb_build_object('userId', u.id, 'username', u.username) ORDER BY u.id)
				FROM direct_message_group_member s JOIN app_user u ON u.id = s.user_id WHERE s.group_id = g.id))
		FROM direct_message_group_member own JOIN direct_message_group g ON g.id = own.group_id
		WHERE own.user_id = $1 ORDER BY own.joined_at, own.id`)
	exportChannelNotifications = query(withReadable + `
		SELECT json_build_object('channelId', n.channel_id, 'level', n.level, 'updatedAt', ` + iso("n.updated_at") + `,
			` + channelNames + `)
		FROM channel_notification_override n LEFT JOIN readable ON readable.id = n.channel_id
		WHERE n.user_id = $1 ORDER BY n.updated_at, n.id`)
	exportReadReceipts = query(withReadable + `
		SELECT json_build_object('channelId', r.channel_id, 'directMessageGroupId', r.direct_message_group_id,
			'lastReadMessageId', ` + receiptMessage + `, 'lastReadAt', ` + iso("r.last_read_at") + `, ` + channelNames + `)
		FROM read_receipt r LEFT JOIN readable ON readable.id = r.channel_id
		WHERE r.user_id = $1 AND (readable.id IS NOT NULL OR r.direct_message_group_id IN (` + ownGroups + `))
		ORDER BY r.last_read_at, r.id`)
	exportReceivedNotifications = query(`
		SELECT json_build_object('type', type, 'messageId', message_id, 'channelId', channel_id,
			'directMessageGroupId', direct_message_group_id, 'authorId', author_id, 'read', read,
			'dismissed', dismissed, 'createdAt', ` + iso("created_at") + `)
		FROM notification WHERE user_id = $1 ORDER BY created_at, id`)
	exportLinkEvents = query(`
		SELECT json_build_object('type', e.type, 'creatorId', e.creator_id, 'creatorUsername', u.username,
			'fromCommandLine', e.from_command_line, 'network', e.network, 'createdAt', ` + iso("e.created_at") + `)
		FROM link_event e LEFT JOIN app_user u ON u.id = e.creator_id WHERE e.user_id = $1 ORDER BY e.created_at, e.id`)
	exportPushDevices = query(`
		SELECT json_build_object('userAgent', user_agent, 'createdAt', ` + iso("created_at") + `)
		FROM push_subscription WHERE user_id = $1 ORDER BY created_at, id`)
	// The audit log's reason can be meant only for moderators, so the target gets that of their staff message, or an imported one.
	exportModeration = query(`
		SELECT json_build_object('communityId', community_id, 'action', l.action,
			'reason', CASE WHEN e.actor_id = $1 OR e.act_id = e.id THEN e.reason ELSE (
				SELECT nullif(s.text, '') FROM staff_message s WHERE s.user_id = $1 AND s.kind <> 'removal'
					AND s.act_ids @> ARRAY[coalesce(e.act_id, e.id)] ORDER BY s.created_at LIMIT 1) END,
			'voiceMute', l.metadata->'voiceMute' IS NOT NULL, 'deafen', l.metadata->'deafen' IS NOT NULL,
			'asModerator', e.actor_id IS NOT DISTINCT FROM $1, 'createdAt', ` + iso("l.created_at") + `)
		FROM ` + moderationLog + ` WHERE e.user_id = $1 AND l.target_user_id IS NOT NULL
			OR e.actor_id = $1 AND ` + mayReadLog + `
		ORDER BY e.created_at, e.id`)
	// Without targets, changes and others' reasons, which can name hidden channels, or be meant only for moderators.
	exportAuditLog = query(`
		SELECT json_build_object('communityId', community_id, 'kind', kind, 'reason', CASE WHEN actor_id = $1 THEN reason END,
			'asActor', actor_id IS NOT DISTINCT FROM $1, 'createdAt', ` + iso("created_at") + `)
		FROM audit_entry WHERE user_id = $1 AND kind NOT LIKE 'report.%'
			OR actor_id = $1 AND ` + mayReadLog + `
		ORDER BY created_at, id`)
	exportEmoji = query(`
		SELECT json_build_object('id', e.id, 'name', e.name, 'communityId', e.community_id, 'fileId', e.file_id,
			'createdAt', ` + iso("e.created_at") + `)
		FROM custom_emoji e JOIN community c ON c.id = e.community_id AND c.deleted_at IS NULL
		WHERE e.created_by = $1 AND EXISTS (SELECT FROM membership m WHERE m.user_id = $1 AND m.community_id = c.id)
		ORDER BY e.created_at, e.id`)
	exportStickers = query(`
		SELECT json_build_object('id', s.id, 'name', s.name, 'description', s.description, 'keywords', s.keywords,
			'communityId', s.community_id, 'fileId', s.file_id, 'createdAt', ` + iso("s.created_at") + `)
		FROM sticker s JOIN community c ON c.id = s.community_id AND c.deleted_at IS NULL
		WHERE s.created_by = $1 AND EXISTS (SELECT FROM membership m WHERE m.user_id = $1 AND m.community_id = c.id)
		ORDER BY s.created_at, s.id`)
	exportSounds = query(`
		SELECT json_build_object('id', s.id, 'name', s.name, 'emoji', s.emoji, 'communityId', s.community_id, 'fileId', s.file_id,
			'createdAt', ` + iso("s.created_at") + `)
		FROM sound s JOIN community c ON c.id = s.community_id AND c.deleted_at IS NULL
		WHERE s.created_by = $1 AND EXISTS (SELECT FROM membership m WHERE m.user_id = $1 AND m.community_id = c.id)
		ORDER BY s.created_at, s.id`)
	exportEvents = query(`
		SELECT json_build_object('id', e.id, 'communityId', e.community_id, 'channelId', e.channel_id, 'location', e.location,
			'name', e.name, 'description', e.description, 'coverId', e.cover_id, 'schedule', e.schedule, 'exceptions', e.exceptions,
			'status', e.status, 'createdAt', ` + iso("e.created_at") + `)
		FROM scheduled_event e WHERE e.creator_id = $1 AND ` + seesEvent("$1") + ` ORDER BY e.created_at, e.id`)
	exportEventInterests = query(`
		SELECT json_build_object('eventId', e.id, 'communityId', e.community_id,
			'name', CASE WHEN ` + seesEvent("$1") + ` THEN e.name END, 'createdAt', ` + iso("i.created_at") + `)
		FROM event_interest i JOIN scheduled_event e ON e.id = i.event_id WHERE i.user_id = $1 ORDER BY i.created_at, e.id`)
	exportBots = query(`
		SELECT json_build_object('id', u.id, 'username', u.username, 'name', u.display_name, 'description', u.bio,
			'avatarUrl', u.avatar_file_id, 'isPublic', b.is_public, 'createdAt', ` + iso("u.created_at") + `,
			'tokenUsedAt', ` + iso("b.token_used_at") + `,
			'refusedRequests', ARRAY(SELECT json_build_object('request', request, 'reason', reason, 'at', ` + iso("refused_at") + `)
				FROM bot_refusal WHERE bot_id = u.id ORDER BY refused_at))
		FROM bot b JOIN app_user u ON u.id = b.user_id WHERE b.owner_id = $1 ORDER BY u.created_at, u.id`)
	exportWebhooks = query(`
		SELECT json_build_object('id', w.id, 'name', w.name, 'channelId', w.channel_id, 'createdAt', ` + iso("w.created_at") + `)
		FROM webhook w WHERE w.created_by = $1 AND ` + readsChannel("$1", "w.channel_id") + ` ORDER BY w.created_at, w.id`)
	exportInvites = query(`
		SELECT json_build_object('code', code, 'uses', uses, 'maxUses', max_uses,
			'validUntil', ` + iso("valid_until") + `, 'createdAt', ` + iso("created_at") + `)
		FROM instance_invite WHERE created_by = $1 ORDER BY created_at, id`)
)

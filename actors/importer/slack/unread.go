package slack

// ignoredFields are the fields that the report does not mention: Slack's own bookkeeping, and copies of what is imported.
const ignoredFields = `
	id type user team team_id user_team source_team client_msg_id app_id bot_id bot_link trigger_id created updated deleted
	timestamp is_* has_*

	parent_user_id reply_users reply_users_count replies latest_reply last_read subscribed unread_count root inviter
	pinned_info upload upload_reply_to display_as_bot x_files hidden no_notifications channel permalink
	editor_id original_ts previous original message previous_message deleted_ts event_ts topic purpose name old_name item_type

	color tz_* real_name_normalized display_name_normalized first_name last_name avatar_hash who_can_share_contact_card
	status_emoji_display_info status_expiration status_text_canonical api_app_id always_active enterprise_name teams
	huddle_state huddle_state_expiration_ts creator last_set owner
	image_24 image_32 image_48 image_72 image_192 image_512 image_1024 image_width image_height image_bytes

	filetype pretty_type editable size public_url_shared url_private_download permalink_public edit_link external_type
	external_id external_url username thumb_* original_w original_h media_display_type file_access comments_count lines
	lines_more preview_highlight preview_is_truncated converted_pdf

	mrkdwn_in callback_id service_icon service_url author_icon author_id author_subname footer_icon
	channel_id channel_team channel_name message_blocks msg_subtype video_html video_html_* app_unfurl_url`

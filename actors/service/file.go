package service

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.FileUpload, (*Service).authorizeUpload)
	atEdge(protocol.FileDelete, (*Service).deleteFile)
	atEdge(protocol.FileGet, (*Service).authorizeDownload)
	atEdge(protocol.FileThumbnail, (*Service).readableThumbnail)
	atEdge(protocol.FileMetadataGet, (*Service).fileMetadata)
	atEdge(protocol.FileSign, (*Service).createFileLink)
}

// authorizeUpload checks whether the caller may upload a file for the message, community, group or user that the request
// names. The grant says which message, community or user the file will belong to. The HTTP server then stores the file.
func (s *Service) authorizeUpload(c command[protocol.UploadFile]) (grant protocol.UploadGrant, err error) {
	if c.Req.ResourceID == "" { // the file is for something that does not exist yet
		if c.Req.ResourceType == protocol.FileMessageAvatar && c.Caller.Webhook == nil { // it outlasts its uploader
			return grant, protocol.ErrForbidden
		}
		return grant, nil
	}
	id, err := protocol.ParseID[protocol.AnyID](c.Req.ResourceID)
	if err != nil {
		return grant, protocol.Invalid([]protocol.FieldError{{Field: "resourceId", Rule: "isUuid", Message: "resourceId must be a UUID"}})
	}
	// check runs op only for its permission check. idParameter names the path parameter that receives the resource id.
	check := func(op *protocol.Operation, idParameter string) error {
		in := protocol.Input{Path: map[string]string{idParameter: c.Req.ResourceID}}
		_, err := s.dispatcher.Authorize(c, op, c.Caller, in)
		return err
	}
	switch c.Req.ResourceType {
	case protocol.FileAttachment:
		grant.MessageID = new(protocol.MessageID(id))
		err = check(&protocol.FileForMessage.Operation, "messageId") // may the caller write in the message's place?
	case protocol.FileCommunityAvatar, protocol.FileCommunityBanner:
		grant.CommunityID = new(protocol.CommunityID(id))
		err = check(&protocol.FileForCommunity.Operation, "communityId") // may the caller change the community?
	case protocol.FileEmoji, protocol.FileSticker:
		grant.CommunityID = new(protocol.CommunityID(id))
		err = check(&protocol.FileForEmoji.Operation, "communityId")
	case protocol.FileSound:
		grant.CommunityID = new(protocol.CommunityID(id))
		err = check(&protocol.FileForSound.Operation, "communityId")
	case protocol.FileEventCover:
		grant.CommunityID = new(protocol.CommunityID(id))
		err = check(&protocol.FileForEvent.Operation, "communityId")
	case protocol.FileMessageAvatar: // of a webhook; the resource is its channel
		var webhooks *protocol.WebhookGrant
		if webhooks, err = s.authorizeWebhooks(c, c.Caller, protocol.ChannelID(id)); err == nil {
			grant.CommunityID = &webhooks.Community
		}
	case protocol.FileGroupAvatar: // the grant stays empty, because the row of a file stores no group
		err = check(&protocol.DirectGet.Operation, "id") // may the caller read the group?
	default: // a file of a user
		grant.UserID = new(protocol.UserID(id))
		if *grant.UserID != c.Caller.UserID {
			err = protocol.ErrForbidden
		}
	}
	return grant, err
}

// deleteFile deletes a file and removes it from the messages that show it.
func (s *Service) deleteFile(c command[protocol.DeleteFile]) (protocol.File, error) {
	file, err := s.cfg.DB.DeleteFile(c, c.Req.ID, c.Caller.UserID, now())
	if err == nil && (file.ResourceType == protocol.FileAttachment || file.ResourceType == protocol.FileClip) {
		s.fileDeletions.Publish(c, c.Req.ID)
	}
	return file, err
}

func (s *Service) authorizeDownload(c command[protocol.GetContent]) (protocol.FileGrant, error) {
	return s.readableFile(c, c.Caller.UserID, c.Req.ID)
}

// readableThumbnail is readableFile for a request that needs the thumbnail of the file.
func (s *Service) readableThumbnail(c command[protocol.GetFile]) (protocol.FileGrant, error) {
	grant, err := s.readableFile(c, c.Caller.UserID, c.Req.ID)
	if err == nil && !grant.File.HasThumbnail {
		err = protocol.ErrNoThumbnail
	}
	return grant, err
}

func (s *Service) fileMetadata(c command[protocol.GetFile]) (protocol.FileMetadata, error) {
	grant, err := s.readableFile(c, c.Caller.UserID, c.Req.ID)
	file := &grant.File
	return protocol.FileMetadata{
		ID: file.ID, Filename: file.Filename, MimeType: file.MimeType, FileType: file.FileType, Size: file.Size,
		HasThumbnail: file.HasThumbnail,
	}, err
}

// createFileLink returns a link with which anybody can open the file for an hour, with the caller's permissions.
func (s *Service) createFileLink(c command[protocol.GetFile]) (link protocol.SignedURL, err error) {
	grant, err := s.readableFile(c, c.Caller.UserID, c.Req.ID)
	if err != nil {
		return link, err
	}
	return *s.cfg.Files.Link(grant.File.ID, c.Caller.UserID, time.Now()), nil
}

// readableFile returns a file if the user may read it. After ErrFileDenied it retries briefly, because the message
// that gives the user access to the file may still be unstored.
func (s *Service) readableFile(ctx context.Context, user protocol.UserID, id protocol.FileID) (grant protocol.FileGrant, err error) {
	dispatch.RetryWhileUnstored(ctx, s.storeTimeout, func() (done bool) {
		var access persistence.FileAccess
		if access, err = s.cfg.DB.FileAccess(ctx, id, user); err == nil {
			err = checkFileAccess(&access, user)
		}
		grant = access.FileGrant
		if protocol.HasCode(err, protocol.CodeNotFound) || protocol.HasCode(err, protocol.CodeForbidden) {
			grant, err = s.evidenceOr(ctx, err, user, id)
		}
		return err != protocol.ErrFileDenied //nolint:errorlint // errors.Is would match every "forbidden" error
	})
	return grant, err
}

var (
	errNotMember      = protocol.Forbidden(protocol.ReasonMembershipRequired, "You must be a member of this community to access this file")
	errNotGroupMember = protocol.Forbidden(protocol.ReasonMembershipRequired, "You must be a member of this conversation to access this file")
)

// checkFileAccess returns an error if the user may not read a file.
func checkFileAccess(access *persistence.FileAccess, user protocol.UserID) error {
	file := &access.File
	switch file.ResourceType {
	case protocol.FileUserAvatar, protocol.FileUserBanner:
		return nil
	case protocol.FileCommunityAvatar, protocol.FileCommunityBanner, protocol.FileMessageAvatar,
		protocol.FileEmoji, protocol.FileSticker, protocol.FileSound:
		switch {
		case access.CommunityMember:
			return nil
		case access.HasCommunity:
			return errNotMember
		}
		return protocol.ErrFileDenied
	case protocol.FileAttachment, protocol.FilePreview:
		return checkAttachmentAccess(access)
	case protocol.FileGroupAvatar:
		if !access.Shared {
			return errNotGroupMember
		}
		return nil
	case protocol.FileEventCover:
		if access.Shared {
			return nil
		}
	case protocol.FileClip:
		isOwn := file.UserID != nil && *file.UserID == user
		if isOwn || access.Shared {
			return nil
		}
	}
	return protocol.ErrFileDenied
}

// checkAttachmentAccess is checkFileAccess for an attachment. A file that was uploaded before its message was sent has
// no MessageID. The user may read such a file if they may read at least one message that shows it.
func checkAttachmentAccess(access *persistence.FileAccess) error {
	switch inGroup := !access.InChannel; {
	case access.File.MessageID == nil && access.Shared:
		return nil
	case access.File.MessageID == nil:
		return protocol.ErrFileDenied
	case !access.MessageVisible: // the message or its thread was deleted
		return protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")
	case inGroup && access.GroupMember:
		return nil
	case inGroup:
		return errNotGroupMember
	case access.ReadsChannel: // the remaining cases only choose the error
		return nil
	case !access.ChannelExists:
		return protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found")
	case access.ChannelPrivate && !access.ChannelMember:
		return protocol.Forbidden(protocol.ReasonMembershipRequired, "You must be a member of this private channel to access this file")
	case !access.CommunityMember:
		return errNotMember
	}
	return protocol.ErrForbidden
}

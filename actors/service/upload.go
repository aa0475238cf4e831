package service

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.UploadCreate, (*Service).createUpload)
	atEdge(protocol.UploadAppend, (*Service).authorizeUploadPart)
	atEdge(protocol.UploadFinish, (*Service).authorizeUploadFinish)
	atEdge(protocol.UploadDiscard, (*Service).discardUpload)
}

// createUpload refuses what it can before any content is sent. The finished file is checked like any other.
func (s *Service) createUpload(c command[protocol.CreateUpload]) (protocol.Upload, error) {
	purpose, err := json.Marshal(protocol.UploadFile{ResourceType: c.Req.ResourceType, ResourceID: c.Req.ResourceID})
	if err != nil {
		return protocol.Upload{}, err
	}
	caller := c.Caller
	caller.Conn = protocol.ConnID{} // FileUpload refuses sockets, but the content will come over HTTP
	if _, err := s.dispatcher.Do(c, &protocol.FileUpload.Operation, caller, protocol.Input{Body: purpose}); err != nil {
		return protocol.Upload{}, err
	}
	if _, err := protocol.ParseFileDescription(c.Req.Description); err != nil {
		return protocol.Upload{}, err
	}
	return s.cfg.DB.CreateUpload(c, c.Caller.UserID, c.Req)
}

// authorizeUploadPart grants every valid request, because the HTTP server looks for the key among the caller's uploads.
func (*Service) authorizeUploadPart(c command[protocol.AppendToUpload]) (protocol.PartGrant, error) {
	return protocol.PartGrant(c.Req), nil
}

// authorizeUploadFinish is like authorizeUploadPart.
func (*Service) authorizeUploadFinish(c command[protocol.UploadKey]) (protocol.UploadKey, error) {
	return c.Req, nil
}

func (s *Service) discardUpload(c command[protocol.UploadKey]) (protocol.None, error) {
	return protocol.None{}, s.cfg.DB.DiscardUpload(c, c.Caller.UserID, c.Req.Key)
}

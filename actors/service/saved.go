package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.SavedList, (*Service).listSaved)
	beforeActor(protocol.SavedSet, (*Service).checkMessageToSave)
	atEdge(protocol.ReminderList, (*Service).listReminders)
}

func (s *Service) listSaved(c command[protocol.ListSaved]) ([]protocol.SavedMessage, error) {
	return s.cfg.DB.SavedMessages(c, c.Caller.UserID, c.Req.Offset)
}

func (s *Service) checkMessageToSave(c command[protocol.SaveMessage]) (err error) {
	if c.Invalid == nil { // otherwise the actor refuses it
		_, err = s.readStoredMessage(c, c.Caller, c.Req.MessageID)
	}
	return err
}

func (s *Service) listReminders(c command[protocol.None]) ([]protocol.Reminder, error) {
	return s.cfg.DB.Reminders(c, c.Caller.UserID)
}

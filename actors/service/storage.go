package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.StorageInstance, (*Service).instanceStorage)
	atEdge(protocol.StorageCheck, (*Service).storageHealth)
	atEdge(protocol.StorageMine, (*Service).ownStorage)
	atEdge(protocol.StorageGet, (*Service).userStorage)
	atEdge(protocol.StorageList, (*Service).listStorage)
}

func (s *Service) instanceStorage(c command[protocol.None]) (protocol.InstanceStorage, error) {
	storage, err := s.cfg.DB.InstanceStorage(c)
	storage.Server = s.cfg.Machine() // the load and the disks of this node
	return storage, err
}

func (s *Service) storageHealth(c command[protocol.None]) (protocol.StorageHealth, error) {
	return s.cfg.StorageHealth(c)
}

func (s *Service) ownStorage(c command[protocol.None]) (protocol.UserStorage, error) {
	return s.cfg.DB.UserStorage(c, c.Caller.UserID)
}

func (s *Service) userStorage(c command[protocol.GetUserStorage]) (protocol.UserStorage, error) {
	return s.cfg.DB.UserStorage(c, c.Req.UserID)
}

func (s *Service) listStorage(c command[protocol.ListStorage]) (protocol.UserStorageList, error) {
	return s.cfg.DB.UsersByStorage(c, c.Req)
}

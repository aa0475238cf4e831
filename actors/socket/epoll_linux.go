package socket

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"runtime"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// loop is an epoll set with the goroutine that reads its sockets and calls their handlers.
//
// The set is level-triggered: epoll reports a socket again while unread data remains. So the loop reads a socket only
// once per report, and a fast sender does not delay the other sockets.
type loop struct {
	poller *Poller
	file   *os.File // the epoll set, for waiting in the runtime's poller
	fd     int      // the descriptor of file
	wakeFD int      // eventfd; readable while toCheck is not empty
	buf    []byte   // read buffer of all sockets

	mu      sync.Mutex
	byFD    map[int]*Socket // the sockets of the loop by descriptor
	toCheck []*Socket       // sockets whose flags have changed, for example to close or to resume reading
}

const (
	maxEvents  = 128      // sockets that one epoll_wait reports
	readBuffer = 64 << 10 // bytes that a loop reads at once
)

// startLoops starts one loop for every two processors, but at least 1 and at most 4.
func (p *Poller) startLoops() error {
	for range min(max(runtime.GOMAXPROCS(0)/2, 1), 4) {
		l, err := newLoop(p)
		if err != nil {
			p.stopLoops()
			return err
		}
		p.loops = append(p.loops, l)
		p.goroutines.Go(l.run)
	}
	return nil
}

func (p *Poller) stopLoops() {
	for _, l := range p.loops {
		_ = l.file.Close()
	}
}

// loopFor chooses the loop for a connection. It returns nil if the descriptor does not carry the plain bytes (TLS).
func (p *Poller) loopFor(conn net.Conn) *loop {
	switch conn.(type) {
	case *net.TCPConn, *net.UnixConn:
		return p.loops[p.nextLoop.Add(1)%uint64(len(p.loops))]
	}
	return nil
}

// newLoop creates an epoll set and its eventfd. The caller must start the goroutine loop.run.
func newLoop(p *Poller) (*loop, error) {
	fd, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, err
	}
	wakeFD, err := unix.Eventfd(0, unix.EFD_CLOEXEC|unix.EFD_NONBLOCK)
	if err != nil {
		_ = unix.Close(fd)
		return nil, err
	}
	l := &loop{poller: p, fd: fd, wakeFD: wakeFD, buf: make([]byte, readBuffer), byFD: map[int]*Socket{}}
	// os.NewFile uses the runtime's poller only for a non-blocking descriptor.
	if err := errors.Join(unix.SetNonblock(fd, true), l.control(unix.EPOLL_CTL_ADD, wakeFD, unix.EPOLLIN)); err != nil {
		return nil, errors.Join(err, unix.Close(fd), unix.Close(wakeFD))
	}
	l.file = os.NewFile(uintptr(fd), "epoll")
	return l, nil
}

// control adds, changes or removes a descriptor of the epoll set. events selects what epoll reports for it.
func (l *loop) control(op, fd int, events uint32) error {
	return unix.EpollCtl(l.fd, op, fd, &unix.EpollEvent{Events: events, Fd: int32(fd)})
}

// add takes over a connection: it duplicates the descriptor and closes conn. buffered has bytes already read from conn.
func (l *loop) add(s *Socket, conn net.Conn, buffered []byte) error {
	fd, err := duplicate(conn.(syscall.Conn))
	if err != nil {
		return err
	}
	_ = conn.Close() // the duplicate keeps the connection open
	setOptions(fd, l.poller.cfg.SendBuffer)
	s.fd, s.loop = int32(fd), l
	if len(buffered) > 0 {
		s.ensureInbound().stash = append([]byte(nil), buffered...)
	}
	l.mu.Lock() // keeps handleEvents from looking the socket up before it is in byFD
	err = l.control(unix.EPOLL_CTL_ADD, fd, unix.EPOLLIN)
	if err == nil {
		l.byFD[fd] = s
	}
	l.mu.Unlock()
	if err != nil {
		return errors.Join(fmt.Errorf("epoll_ctl: %w", err), unix.Close(fd))
	}
	if len(buffered) > 0 {
		s.mu.Lock()
		s.makeReaderCheckFlags() // the reading goroutine then parses the stash
		s.mu.Unlock()
	}
	return nil
}

// duplicate returns a copy of the connection's descriptor. The runtime's poller does not know the copy.
func duplicate(conn syscall.Conn) (int, error) {
	raw, err := conn.SyscallConn()
	if err != nil {
		return -1, err
	}
	fd, dupErr := -1, error(nil)
	err = raw.Control(func(old uintptr) {
		fd, dupErr = unix.FcntlInt(old, unix.F_DUPFD_CLOEXEC, 0) // 0: any free number
	})
	if err = errors.Join(err, dupErr); err != nil {
		return -1, fmt.Errorf("duplicate descriptor: %w", err)
	}
	return fd, unix.SetNonblock(fd, true)
}

// setOptions ignores errors, because a Unix socket has no TCP options. The heartbeat replaces TCP keep-alive.
func setOptions(fd, sendBuffer int) {
	_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NODELAY, 1)
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_KEEPALIVE, 0)
	if sendBuffer > 0 {
		_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_SNDBUF, sendBuffer)
	}
}

// run is the goroutine of the loop. It ends when stopLoops closes the file.
func (l *loop) run() {
	defer func() { _ = unix.Close(l.wakeFD) }()
	raw, err := l.file.SyscallConn()
	if err != nil { // only if l.file is nil
		return
	}
	var events [maxEvents]unix.EpollEvent
	n := 0
	fetchEvents := func(fd uintptr) bool {
		n = epollWait(int(fd), events[:])
		return n > 0 // false: raw.Read waits and calls this function again
	}
	for raw.Read(fetchEvents) == nil {
		for _, ev := range events[:n] {
			l.handleEvents(int(ev.Fd), ev.Events)
		}
	}
}

func (l *loop) handleEvents(fd int, events uint32) {
	if fd == l.wakeFD {
		l.checkPendingFlags()
		return
	}
	l.mu.Lock()
	s := l.byFD[fd]
	l.mu.Unlock()
	if s == nil {
		return
	}
	if events&unix.EPOLLOUT != 0 {
		s.onWritable()
	}
	if events&^unix.EPOLLOUT != 0 { // there is data, or the connection is broken
		isBroken := events&(unix.EPOLLHUP|unix.EPOLLERR) != 0
		l.read(s, isBroken)
	}
}

// read reads the socket once and processes the data. A closing socket discards the data and waits for the end of the
// connection. A socket that is paused, or has too many unwritten replies, is read only if it is closing or broken.
func (l *loop) read(s *Socket, isBroken bool) {
	s.mu.Lock()
	isClosing := s.isAny(closing) // isAny tests bits of s.flags
	if s.isAny(paused|tooManyReplies) && !isClosing && !isBroken {
		s.flags |= readDisarmed // epoll stops reporting the unread data, until checkFlags clears this flag
		s.setEpollEvents()
		s.mu.Unlock()
		return
	}
	s.mu.Unlock()
	s.parseStash()
	n, errno := rawRead(int(s.fd), l.buf)
	switch {
	case errno == unix.EAGAIN || errno == unix.EINTR: // epoll reports the socket again when there is data
	case errno != 0:
		s.abort(os.NewSyscallError("read", errno))
	case n == 0:
		s.abort(io.EOF)
	case !isClosing:
		l.poller.bytesIn.Add(uint64(n))
		s.parse(l.buf[:n])
	}
}

// makeReaderCheckFlags makes the reading goroutine call checkFlags. The caller holds s.mu.
func (s *Socket) makeReaderCheckFlags() {
	if s.fallback != nil {
		s.fallback.makeReaderCheckFlags(s)
		return
	}
	if s.isAny(released) {
		return
	}
	l := s.loop
	l.mu.Lock()
	l.toCheck = append(l.toCheck, s)
	isFirst := len(l.toCheck) == 1 // the loop has not been woken yet
	l.mu.Unlock()
	if isFirst {
		increment := [8]byte{1}                   // added to the eventfd's 64-bit counter, which makes it readable
		_, _ = unix.Write(l.wakeFD, increment[:]) // cannot fail while a socket is open
	}
}

// checkPendingFlags checks the flags of the sockets for which makeReaderCheckFlags was called.
func (l *loop) checkPendingFlags() {
	var counter [8]byte
	_, _ = unix.Read(l.wakeFD, counter[:]) // resets the eventfd's counter to 0
	l.mu.Lock()
	list := l.toCheck
	l.toCheck = nil
	l.mu.Unlock()
	for _, s := range list {
		l.checkFlags(s)
	}
}

// checkFlags does what flags request: call OnClose, close the descriptor, or continue reading after a pause.
func (l *loop) checkFlags(s *Socket) {
	if s.fd < 0 { // released
		return
	}
	if hasFinishedClosing := s.reportClose(); hasFinishedClosing { // reportClose calls OnClose once if the socket is closing
		l.release(s)
		return
	}
	s.mu.Lock()
	mayRead := !s.isAny(paused | tooManyReplies | closing)
	if mayRead && s.isAny(readDisarmed) {
		s.flags &^= readDisarmed
		s.setEpollEvents()
	}
	s.mu.Unlock()
	if mayRead {
		s.parseStash()
	}
}

// release closes the descriptor. It runs on the loop's goroutine: otherwise a new connection could get the same number
// while the loop still handles events of the old one.
func (l *loop) release(s *Socket) {
	s.mu.Lock()
	fd := int(s.fd)
	s.fd = -1
	s.mu.Unlock()
	l.mu.Lock()
	delete(l.byFD, fd)
	l.mu.Unlock()
	// Closing the descriptor does not remove it from the epoll set while a process that is being forked holds a copy.
	_ = l.control(unix.EPOLL_CTL_DEL, fd, 0)
	_ = unix.Close(fd)
	s.freeMemory()
}

// setEpollEvents sets which events epoll reports for the socket. The caller holds s.mu.
func (s *Socket) setEpollEvents() {
	var events uint32
	if !s.isAny(readDisarmed) {
		events |= unix.EPOLLIN
	}
	if s.isAny(blocked) {
		events |= unix.EPOLLOUT
	}
	if s.fd >= 0 {
		_ = s.loop.control(unix.EPOLL_CTL_MOD, int(s.fd), events) // cannot fail
	}
}

// The system calls below never block and therefore do not notify the scheduler.

func rawRead(fd int, b []byte) (int, unix.Errno) {
	n, _, errno := unix.RawSyscall(unix.SYS_READ, uintptr(fd), uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)))
	if errno != 0 {
		return 0, errno
	}
	return int(n), 0
}

// epollWait stores the events that are ready and returns their number. It does not wait for further events.
func epollWait(fd int, events []unix.EpollEvent) int {
	n, _, errno := unix.RawSyscall6(unix.SYS_EPOLL_PWAIT,
		uintptr(fd), uintptr(unsafe.Pointer(&events[0])), uintptr(len(events)), 0, 0, 0) // returns at once; no signal mask
	if errno != 0 {
		return 0
	}
	return int(n)
}

package socket

import (
	"errors"
	"os"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/unix"
)

// ring is an instance of io_uring, with which one system call sends to many sockets. It has two circular queues in
// memory that the process shares with the kernel: the process adds requests to the submission queue, and the kernel adds
// their results to the completion queue. In each queue, the writer advances the tail and the reader advances the head.
// Both only count up: the slot is the count modulo the size of the queue. See io_uring(7).
//
// Every request is a sendmsg that must not wait, so the kernel completes it during the system call. Therefore both
// queues are empty between two calls of sendAll. Only one goroutine at a time may use a ring.
type ring struct {
	fd       int
	layout   ringParams
	queues   []byte // shared memory: both queues; a slot of the submission queue holds an index into requests
	requests []byte // shared memory: an array of submission structs, one for each request

	sends [maxSocketsPerCall]ringSend
}

// ringSend is one write of sendAll.
type ringSend struct {
	socket  *Socket
	batch   batch       // the frames to write, as iovecs
	message unix.Msghdr // points to the iovecs of batch
	size    int         // bytes to write
	result  int32       // bytes written, or the negative error number
}

// The following types and constants are those of linux/io_uring.h.
type (
	// ringParams is io_uring_params. The kernel fills it in. submissions and completions hold offsets into ring.queues.
	ringParams struct {
		submissionEntries, completionEntries uint32
		_                                    [3]uint32
		features                             uint32
		_                                    [4]uint32
		submissions                          struct{ head, tail, _, _, _, _, indexes, _, _, _ uint32 }
		completions                          struct{ head, tail, _, _, _, entries, _, _, _, _ uint32 }
	}
	// submission is io_uring_sqe.
	submission struct {
		opcode       uint8
		_            [3]uint8
		fd           int32
		_            uint64
		message      uint64 // address of a unix.Msghdr
		_            uint32
		messageFlags uint32
		userData     uint64 // the kernel copies it to the completion
		_            [3]uint64
	}
	// completion is io_uring_cqe.
	completion struct {
		userData uint64
		result   int32
		_        uint32
	}
)

const (
	opSendmsg         = 9          // IORING_OP_SENDMSG
	enterGetEvents    = 1          // IORING_ENTER_GETEVENTS
	offsetOfRequests  = 0x10000000 // IORING_OFF_SQES
	featureNativeWork = 1 << 9     // IORING_FEAT_NATIVE_WORKERS: only used to detect Linux 5.12 or later
)

// newRing creates a ring. It fails on old kernels, and where io_uring is forbidden, as in most containers.
func newRing() (*ring, error) {
	r := &ring{}
	fd, _, errno := unix.Syscall(unix.SYS_IO_URING_SETUP, maxSocketsPerCall, uintptr(unsafe.Pointer(&r.layout)), 0)
	if errno != 0 {
		return nil, os.NewSyscallError("io_uring_setup", errno)
	}
	r.fd = int(fd)
	const access = unix.PROT_READ | unix.PROT_WRITE
	const indexSize = 4 // bytes
	var queuesErr, requestsErr error
	indexesOffset := r.layout.submissions.indexes // r.queues ends with the array of indexes
	queuesSize := indexesOffset + indexSize*r.layout.submissionEntries
	r.queues, queuesErr = unix.Mmap(r.fd, 0 /* IORING_OFF_SQ_RING */, int(queuesSize), access, unix.MAP_SHARED)
	r.requests, requestsErr = unix.Mmap(r.fd, offsetOfRequests, maxSocketsPerCall*int(unsafe.Sizeof(submission{})), access, unix.MAP_SHARED)
	if queuesErr != nil || requestsErr != nil || r.layout.features&featureNativeWork == 0 {
		r.close()
		return nil, errors.Join(errors.ErrUnsupported, queuesErr, requestsErr)
	}
	for i := range uint32(maxSocketsPerCall) { // slot i of the submission queue always refers to request i
		r.word(indexesOffset + indexSize*i).Store(i)
	}
	return r, nil
}

func (r *ring) close() {
	_ = unix.Munmap(r.queues)
	_ = unix.Munmap(r.requests)
	_ = unix.Close(r.fd)
}

// word returns the 32-bit number at a byte offset in r.queues. It is atomic, because the kernel uses it too.
func (r *ring) word(offset uint32) *atomic.Uint32 {
	return (*atomic.Uint32)(unsafe.Pointer(&r.queues[offset]))
}

// sendAll performs the first count elements of r.sends and sets their results. It returns how many were performed.
// That is less than count only if the kernel refused the rest, for example for lack of memory.
func (r *ring) sendAll(count int) (performed int) {
	head, tail := r.word(r.layout.submissions.head), r.word(r.layout.submissions.tail)
	first := tail.Load()
	requests := (*[maxSocketsPerCall]submission)(unsafe.Pointer(&r.requests[0]))
	for i := range r.sends[:count] {
		send := &r.sends[i]
		requests[(first+uint32(i))%maxSocketsPerCall] = submission{
			opcode: opSendmsg, fd: send.socket.fd, message: uint64(uintptr(unsafe.Pointer(&send.message))),
			messageFlags: unix.MSG_DONTWAIT | unix.MSG_NOSIGNAL, userData: uint64(i),
		}
	}
	tail.Store(first + uint32(count))
	r.enter(count, 0 /* wait for no completion */)
	performed = int(head.Load() - first) // the kernel advances head for each request that it takes
	tail.Store(head.Load())              // removes the requests that the kernel has not taken
	completed := r.takeResults()
	for completed < performed { // should never happen; if it does, we must wait, because the kernel may still read the frames
		r.enter(0 /* submit nothing */, performed-completed)
		completed += r.takeResults()
	}
	return performed
}

// enter submits requests and waits for completions. It ignores errors, because the queues show what has happened.
func (r *ring) enter(submit, waitFor int) {
	_, _, _ = unix.RawSyscall6(unix.SYS_IO_URING_ENTER, uintptr(r.fd), uintptr(submit), uintptr(waitFor), enterGetEvents, 0, 0)
}

// takeResults moves the results from the completion queue to r.sends, and returns their number.
func (r *ring) takeResults() int {
	head := r.word(r.layout.completions.head)
	first, end := head.Load(), r.word(r.layout.completions.tail).Load()
	completions := unsafe.Slice((*completion)(unsafe.Pointer(&r.queues[r.layout.completions.entries])), r.layout.completionEntries)
	for n := first; n != end; n++ {
		c := completions[n%r.layout.completionEntries]
		r.sends[c.userData].result = c.result
	}
	head.Store(end)
	return int(end - first)
}

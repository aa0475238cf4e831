//go:build linux

package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// clockTicks is the number of time units per second in /proc (USER_HZ).
const clockTicks = 100

// cpuOf returns the processor time of a running process in seconds. It reads the process's CPU-time
// clock (see clock_getcpuclockid), which is more precise than /proc.
func cpuOf(pid int) float64 { return must(readCPUClock(pid)) }

func readCPUClock(pid int) (float64, error) {
	var ts unix.Timespec
	// Linux encodes the id of that clock as the inverted process id, followed by three bits for the kind of clock.
	const schedulerClock = 2 // CPUCLOCK_SCHED
	clock := int32((^pid)<<3 | schedulerClock)
	err := unix.ClockGettime(clock, &ts)
	return float64(ts.Nano()) / 1e9, err
}

// procStat contains values of /proc/PID/stat.
type procStat struct {
	pid, parent   int
	own, children float64 // processor seconds of the process itself, and of its children that have ended
}

// processes returns all processes of the machine, by process id.
func processes() map[int]procStat {
	all := map[int]procStat{}
	files, _ := filepath.Glob("/proc/[0-9]*/stat") // fails only for an invalid pattern
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err != nil {
			continue // the process has ended
		}
		pid, err := strconv.Atoi(f[len("/proc/") : len(f)-len("/stat")])
		nameEnd := bytes.LastIndexByte(b, ')') // the last one, because the name of the program may contain ")"
		if err != nil || nameEnd < 0 {
			continue
		}
		fields := strings.Fields(string(b[nameEnd+1:])) // the fields after the name; see proc_pid_stat(5)
		if len(fields) < 15 {
			continue
		}
		field := func(i int) float64 { n, _ := strconv.ParseFloat(fields[i], 64); return n }
		all[pid] = procStat{
			pid:      pid,
			parent:   int(field(1)),                        // ppid
			own:      (field(11) + field(12)) / clockTicks, // utime and stime: in user mode and in the kernel
			children: (field(13) + field(14)) / clockTicks, // cutime and cstime: the same for the children
		}
	}
	return all
}

// treeCPU returns the processor time of a process and all its descendants in seconds, including those that have ended.
func treeCPU(root int) float64 {
	all := processes()
	childPIDs := map[int][]int{} // by parent
	for pid, p := range all {
		childPIDs[p.parent] = append(childPIDs[p.parent], pid)
	}
	sum := 0.0
	stack := []int{root} // processes that are not counted yet
	for len(stack) > 0 {
		pid := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		stack = append(stack, childPIDs[pid]...)
		own := all[pid].own
		if precise, err := readCPUClock(pid); err == nil && pid != 0 { // the clock of 0 is that of the caller
			own = precise
		}
		sum += own + all[pid].children
	}
	return sum
}

// rss returns the resident memory of a process in bytes, and how much of it are pages of files.
func rss(pid int) (all, ofFiles int) {
	fields := strings.Fields(string(must(os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid)))))
	residentPages, filePages := must(strconv.Atoi(fields[1])), must(strconv.Atoi(fields[2])) // see proc_pid_statm(5)
	return residentPages * os.Getpagesize(), filePages * os.Getpagesize()
}

// peakRSS returns the highest resident memory of a process so far, in bytes. It returns 0 after the end of the process.
func peakRSS(pid int) int {
	b, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, line, _ := strings.Cut(string(b), "\nVmHWM:") // "VmHWM:    1234 kB"
	var kilobytes int
	_, _ = fmt.Sscan(line, &kilobytes)
	return kilobytes << 10
}

// machineCPU returns the processor time of all programs on the machine in seconds. It includes time
// that the host of a virtual machine used for others.
func machineCPU() float64 {
	b, _ := os.ReadFile("/proc/stat")
	line, _, _ := strings.Cut(string(b), "\n")
	sum := 0.0
	for i, f := range strings.Fields(line) {
		switch i { // 0 "cpu", 1 user, 2 nice, 3 system, 4 idle, 5 iowait, 6 irq, 7 softirq, 8 steal, 9 guest
		case 1, 2, 3, 6, 7, 8: // all but idle and iowait; user already includes guest
			n, _ := strconv.ParseFloat(f, 64)
			sum += n / clockTicks
		}
	}
	return sum
}

// otherLoad is a snapshot of processor times. A later call of cpus shows how busy unrelated programs have been since then.
type otherLoad struct {
	at           time.Time
	machine, own float64 // processor seconds until then: of all programs, and of bench with its processes
}

// watchOtherLoad takes a snapshot. It starts nothing that would have to be stopped.
func watchOtherLoad() otherLoad {
	return otherLoad{at: time.Now(), machine: machineCPU(), own: treeCPU(os.Getpid())}
}

// cpus returns how many processors unrelated programs have used on average since the snapshot.
func (o otherLoad) cpus() float64 {
	now := watchOtherLoad()
	unrelatedSeconds := (now.machine - o.machine) - (now.own - o.own)
	return max(0, unrelatedSeconds) / now.at.Sub(o.at).Seconds()
}

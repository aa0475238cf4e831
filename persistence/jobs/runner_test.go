package jobs

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/riverqueue/river"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const testTimeout = 2 * time.Minute

// daily is due in twelve hours, so that tasks do not become due again while the tests run.
var daily = time.Now().Add(12 * time.Hour).Format("4 15 * * *")

// These are set in the process that runs TestNode.
const (
	urlVariable      = "ROOKERY_JOBS_NODE"     // URL of the database
	scheduleVariable = "ROOKERY_JOBS_SCHEDULE" // of the task
)

// newDB creates a database with the tables of the server and of the queue.
func newDB(t *testing.T) *persistence.DB {
	t.Helper()
	db := pgtest.New(t)
	if err := Migrate(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	return db
}

// startNode starts a Runner, which stops when the test ends. Each Runner is like a node of the cluster.
func startNode(t *testing.T, cfg Config) *Runner {
	t.Helper()
	r, err := Start(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := r.Stop(ctx); err != nil {
			t.Errorf("stop: %v", err)
		}
	})
	return r
}

// receive returns the next value of a channel. description says in a failure what did not happen.
func receive[T any](t *testing.T, description string, c <-chan T) (v T) {
	t.Helper()
	select {
	case v = <-c:
	case <-time.After(testTimeout):
		t.Fatalf("this did not happen: %s", description)
	}
	return v
}

// Nodes may call Migrate at the same time, and again later.
func TestMigrateConcurrently(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	for range 2 {
		var nodes sync.WaitGroup
		for range 4 {
			nodes.Go(func() {
				if err := Migrate(t.Context(), db); err != nil {
					t.Error(err)
				}
			})
		}
		nodes.Wait()
	}
}

// The jobs that any release has left behind still run. Nodes of the previous one must not get jobs of this one, whose tasks
// they may not know.
func TestQueuesOfEarlierReleases(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := newDB(t)
	queues := []string{"default", "chore", "task", "task2", "task3", "task7", "task8", "task9"}
	stored, err := db.Pool().Exec(t.Context(), `
		INSERT INTO river.river_job (kind, args, max_attempts, queue, state)
		SELECT 'test.queue', '{}', 10, queue, state
		FROM unnest($1::text[]) AS queue, unnest('{available,scheduled,retryable}'::river.river_job_state[]) AS state`, queues)
	if err := errors.Join(err, Migrate(t.Context(), db)); err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{}, stored.RowsAffected()+1) // the task is also due
	r := startNode(t, Config{DB: db, Tasks: []ScheduledTask{{
		Name: "test.queue", Schedule: daily, Do: func(context.Context, protocol.Instant) (bool, error) {
			done <- struct{}{}
			return false, nil
		},
	}}})
	for range cap(done) {
		receive(t, "all jobs run", done)
	}
	found, err := r.client.JobList(t.Context(), river.NewJobListParams().Queues(queues...))
	if err != nil || int64(len(found.Jobs)) != stored.RowsAffected() {
		t.Errorf("jobs in the queues of earlier releases: %+v, %v", found, err)
	}
}

// Three nodes start at the same time, stop, and start again. Together they run a due task once. The task has several steps,
// and one of them fails at first.
func TestTaskRunsOnce(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := newDB(t)
	var steps atomic.Int64
	done := make(chan struct{}, 10)
	once := ScheduledTask{Name: "test.once", Schedule: daily, Do: func(context.Context, protocol.Instant) (bool, error) {
		switch n := steps.Add(1); n {
		case 2:
			return false, errors.New("for a test")
		case 4:
			done <- struct{}{}
			return false, nil
		default:
			return true, nil
		}
	}}
	for round := range 2 {
		// This task is new in each round. The leader inserts the jobs of all tasks together. So when newTask has run, the
		// leader has also tried to insert the job of once.
		newTaskDone := make(chan struct{}, 10)
		newTask := ScheduledTask{Name: fmt.Sprint("test.round", round), Schedule: daily, Do: func(context.Context, protocol.Instant) (bool, error) {
			newTaskDone <- struct{}{}
			return false, nil
		}}
		runners := make(chan *Runner, 3)
		var nodes sync.WaitGroup
		for range 3 {
			nodes.Go(func() {
				r, err := Start(t.Context(), Config{DB: db, Tasks: []ScheduledTask{once, newTask}})
				if err != nil {
					t.Error(err)
				}
				runners <- r
			})
		}
		nodes.Wait()
		receive(t, "a leader inserts jobs", newTaskDone)
		if round == 0 {
			receive(t, "the task is done", done)
		}
		for range 3 {
			if err := (<-runners).Stop(t.Context()); err != nil {
				t.Error(err)
			}
		}
	}
	if n := steps.Load(); n != 4 {
		t.Errorf("%d steps, want 4", n)
	}
	var jobs int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM river.river_job`).Scan(&jobs); err != nil || jobs != 3 {
		t.Errorf("%d jobs, want 3: %v", jobs, err)
	}
}

func TestLastStepCountsWhileStopping(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	w := taskWorker{task: ScheduledTask{Do: func(context.Context, protocol.Instant) (bool, error) {
		stop()
		return false, nil
	}}}
	if err := w.Work(ctx, nil); err != nil {
		t.Errorf("the finished job returns to the queue: %v", err)
	}
}

// When a node stops during a task, another node continues the task at once.
func TestStopReturnsJob(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := newDB(t)
	began, finished := make(chan int, 10), make(chan int, 10)
	tasks := func(node int, block bool) []ScheduledTask {
		return []ScheduledTask{{Name: "test.handover", Schedule: daily, Do: func(ctx context.Context, _ protocol.Instant) (bool, error) {
			began <- node
			if block {
				<-ctx.Done()
				return true, ctx.Err()
			}
			finished <- node
			return false, nil
		}}}
	}
	first, err := Start(t.Context(), Config{DB: db, Tasks: tasks(1, true)})
	if err != nil {
		t.Fatal(err)
	}
	receive(t, "the first node runs the task", began)
	startNode(t, Config{DB: db, Tasks: tasks(2, false)})
	if err := first.Stop(t.Context()); err != nil {
		t.Error(err)
	}
	if n := receive(t, "another node continues the task", finished); n != 2 {
		t.Errorf("node %d finished", n)
	}
}

// TestNode is not a test. TestCrashReleasesJob starts it in another process and kills that during a task.
func TestNode(t *testing.T) {
	url := os.Getenv(urlVariable)
	if url == "" {
		return
	}
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url, MaxConns: 8})
	if err != nil {
		t.Fatal(err)
	}
	_, err = Start(t.Context(), Config{DB: db, Tasks: []ScheduledTask{{Name: "test.death", Schedule: os.Getenv(scheduleVariable), Do: func(context.Context, protocol.Instant) (bool, error) {
		fmt.Println("working")
		select {} // until killed
	}}}})
	if err != nil {
		t.Fatal(err)
	}
	select {}
}

// When a node crashes during a task, another node runs the task.
func TestCrashReleasesJob(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	url := pgtest.URL(t)
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url, MaxConns: 8})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	if err := Migrate(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	child := exec.Command(os.Args[0], "-test.run=^TestNode$")
	child.Env = append(os.Environ(), urlVariable+"="+url, scheduleVariable+"="+daily)
	out, err := child.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	for lines.Scan() && !strings.HasPrefix(lines.Text(), "working") {
	}
	done := make(chan struct{}, 1)
	startNode(t, Config{DB: db, RescueAfter: time.Second, Tasks: []ScheduledTask{{Name: "test.death", Schedule: daily, Do: func(context.Context, protocol.Instant) (bool, error) {
		done <- struct{}{}
		return false, nil
	}}}})
	if len(done) != 0 {
		t.Error("two nodes run the same job")
	}
	if err := child.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = child.Wait() // killed
	receive(t, "another node runs the task", done)
}

// All tasks of the server work with the newest schema.
func TestTasks(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	for _, c := range DatabaseTasks(db) {
		if more, err := c.Do(t.Context(), protocol.InstantOf(time.Now())); err != nil || more {
			t.Errorf("%s in an empty database: more %v, %v", c.Name, more, err)
		}
	}
}

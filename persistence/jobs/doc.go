// Package jobs runs scheduled work, such as clean-ups, and work that can wait, such as pushes, emails and thumbnails. Each
// piece of work is done by one node of the cluster.
//
// A ScheduledTask has a name, a schedule and a function that does one short step. Start runs the given tasks on a node. The
// queue is github.com/riverqueue/river, which stores its jobs in the same Postgres, in a schema that Migrate creates.
//
// # How a task runs once
//
// All nodes know all tasks. River elects one node as the leader. When a task is due, the leader inserts a job with
// the due time. The queue accepts only one job for each task and due time, also after the job is done. So a new
// leader, a wrong clock or a restart cannot repeat a task. If a task was due while no node was running, the first
// node that starts inserts the job.
//
// Any node can work on a job. If that node stops, it returns the job to the queue. If it crashes, another node takes
// the job after RescueAfter. Steps must therefore be safe to repeat. A task that has more to do after 20 seconds
// returns its job to the queue too, so that other tasks can run.
//
// # Concurrency
//
// Runner is safe for concurrent use. Tasks run on goroutines of river, two at a time on each node, and use the
// connection pool of the DB. Stop cancels their contexts; a step must then return.
//
// # Reasons
//
//   - Tasks use a job per due time, not a lock: a job records that a task was done, a lock only that it is running.
//   - Thumbnails of videos have their own queue, which only nodes with ffmpeg work on, each on one video. ffmpeg may open
//     only local files of a few types, and has limits for time, memory and output.
//   - Every minute a task finds videos without a thumbnail, because the job of an upload may be lost, or the node of
//     the upload may have no ffmpeg. The attempts are counted in the row of the file before they begin, and there are
//     five at most. So a video that crashes ffmpeg or the node is not tried for ever.
//   - The same task replaces thumbnails that an earlier release or an import stored, because their colors may be wrong.
package jobs

# Prometheus alerting rules. See deploy/docs/monitoring.md for how to respond to each alert.
# Each server or cluster needs its own job (or Kubernetes namespace), and the job's name must start with "rookery".
groups:
  - name: rookery
    rules:
      - alert: RookeryDown
        expr: up{job=~"rookery.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is not responding to Prometheus"}
      - alert: RookeryRefusesMessages
        expr: increase(rookery_writes_refused_total[5m]) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} can't store messages, and senders are getting errors"}
      - alert: RookeryLostRows
        expr: increase(rookery_writes_failed_total[10m]) > 0
        labels: {severity: critical}
        annotations: {summary: "Postgres rejected writes from {{ $labels.instance }}, and their rows are lost"}
      - alert: RookeryLowDisk
        expr: rookery_disk_free_bytes < 2 * rookery_disk_reserve_bytes
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is running out of disk space, and will refuse uploads"}
      - alert: RookeryBackupProblem
        expr: max by (job, problem) (rookery_backup_problem) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The backups of {{ $labels.job }} need attention: {{ $labels.problem }}"}
      - alert: RookeryWriteQueueGrows
        expr: rookery_write_queue_rows / rookery_write_queue_limit_rows > 0.3
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The write queue on {{ $labels.instance }} is filling up"}
      - alert: RookerySlowCommits
        expr: histogram_quantile(0.95, sum by (job, instance, le) (rate(rookery_commit_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "p95 commit latency on {{ $labels.instance }} is above 500 ms"}
      - alert: RookerySlowActors
        expr: histogram_quantile(0.95, sum by (job, instance, le) (rate(rookery_mailbox_wait_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Requests are waiting for CPU on {{ $labels.instance }}"}
      - alert: RookeryServerErrors
        expr: sum by (job, instance) (rate(rookery_http_responses_total{class="5xx"}[5m])) / sum by (job, instance) (rate(rookery_http_responses_total[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "More than 5% of requests to {{ $labels.instance }} are failing"}
      - alert: RookeryNodeOut
        expr: max_over_time(rookery_cluster_out[2m]) == 1
        for: 3m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is or was just out of its cluster"}
      - alert: RookeryClusterSplit
        expr: count by (job, namespace) (rookery_cluster_nodes unless rookery_cluster_out == 1)
          > min by (job, namespace) (rookery_cluster_nodes unless rookery_cluster_out == 1)
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Some nodes in {{ $labels.job }} can't see all other nodes"}
      - alert: RookeryDatabasePoolBusy
        expr: rate(rookery_database_wait_seconds_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Requests to {{ $labels.instance }} are waiting for database connections"}
      - alert: RookeryReplicaUnused
        expr: rookery_database_replica_usable == 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} can't use the read replica {{ $labels.replica }}"}
      - alert: RookeryOpenFiles
        expr: process_open_fds{job=~"rookery.*"} / process_max_fds{job=~"rookery.*"} > 0.8
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is close to its open file limit"}

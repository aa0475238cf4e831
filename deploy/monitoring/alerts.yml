# Alert rules for Prometheus. deploy/docs/monitoring.md says what to do about each.
# Each server or cluster needs its own job (or Kubernetes namespace), and the job's name must begin with "rookery".
groups:
  - name: rookery
    rules:
      - alert: RookeryDown
        expr: up{job=~"rookery.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer Prometheus"}
      - alert: RookeryRefusesMessages
        expr: increase(rookery_writes_refused_total[5m]) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot store what users send, and they get errors"}
      - alert: RookeryLostRows
        expr: increase(rookery_writes_failed_total[10m]) > 0
        labels: {severity: critical}
        annotations: {summary: "Postgres refused rows of {{ $labels.instance }}, which are lost"}
      - alert: RookeryWriteQueueGrows
        expr: rookery_write_queue_rows / rookery_write_queue_limit_rows > 0.3
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} stores more slowly than users send"}
      - alert: RookerySlowCommits
        expr: histogram_quantile(0.95, sum by (job, instance, le) (rate(rookery_commit_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Postgres takes more than half a second for commits of {{ $labels.instance }}"}
      - alert: RookerySlowActors
        expr: histogram_quantile(0.95, sum by (job, instance, le) (rate(rookery_mailbox_wait_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Requests wait for the processor of {{ $labels.instance }}"}
      - alert: RookeryServerErrors
        expr: sum by (job, instance) (rate(rookery_http_responses_total{class="5xx"}[5m])) / sum by (job, instance) (rate(rookery_http_responses_total[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "More than 5 % of the requests to {{ $labels.instance }} fail"}
      - alert: RookeryClusterSplit
        expr: count by (job, namespace) (rookery_cluster_nodes) > min by (job, namespace) (rookery_cluster_nodes)
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Some nodes of {{ $labels.job }} do not see all others"}
      - alert: RookeryDatabasePoolBusy
        expr: rate(rookery_database_wait_seconds_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Requests to {{ $labels.instance }} wait for connections to Postgres"}
      - alert: RookeryOpenFiles
        expr: process_open_fds{job=~"rookery.*"} / process_max_fds{job=~"rookery.*"} > 0.8
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has almost as many connections as the system allows"}

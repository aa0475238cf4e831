# Input of "promtool test rules": one Prometheus that watches several servers.
rule_files: [../monitoring/alerts.yml]
tests:
  - name: a single server beside a healthy cluster
    interval: 1m
    input_series:
      - {series: 'rookery_cluster_nodes{job="rookery", instance="a"}', values: 2x10}
      - {series: 'rookery_cluster_nodes{job="rookery", instance="b"}', values: 2x10}
      - {series: 'rookery_cluster_nodes{job="rookery-staging", instance="c"}', values: 1x10}
      - {series: 'rookery_cluster_nodes{job="rookery", namespace="other", instance="d"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 10m, alertname: RookeryClusterSplit, exp_alerts: []}

  - name: a split cluster
    interval: 1m
    input_series:
      - {series: 'rookery_cluster_nodes{job="rookery", instance="a"}', values: 1x10}
      - {series: 'rookery_cluster_nodes{job="rookery", instance="b"}', values: 1x10}
      - {series: 'rookery_cluster_nodes{job="rookery-staging", instance="c"}', values: 1x10}
    alert_rule_test:
      - eval_time: 10m
        alertname: RookeryClusterSplit
        exp_alerts:
          - exp_labels: {severity: critical, job: rookery}
            exp_annotations: {summary: Some nodes in rookery can't see all other nodes}

  - name: a node that is out is no split, and neither a restart nor a short return changes its alert
    interval: 1m
    input_series:
      - {series: 'rookery_cluster_nodes{job="rookery", instance="a"}', values: 2x10}
      - {series: 'rookery_cluster_nodes{job="rookery", instance="b"}', values: 2x10}
      - {series: 'rookery_cluster_nodes{job="rookery", instance="c"}', values: 1x10}
      - {series: 'rookery_cluster_out{job="rookery", instance="a"}', values: 0x10}
      - {series: 'rookery_cluster_out{job="rookery", instance="b"}', values: 0x7 1 0 0}
      - {series: 'rookery_cluster_out{job="rookery", instance="c"}', values: 1x6 0 1 1 1}
    alert_rule_test:
      - {eval_time: 5m, alertname: RookeryClusterSplit, exp_alerts: []}
      - eval_time: 10m
        alertname: RookeryNodeOut
        exp_alerts:
          - exp_labels: {severity: critical, job: rookery, instance: c}
            exp_annotations: {summary: "c is or was just out of its cluster"}

  - name: a second job is watched, and a busy server with the same instance label does not hide its errors
    interval: 1m
    input_series:
      - {series: 'up{job="rookery-staging", instance="b"}', values: 0x15}
      - {series: 'up{job="postgres", instance="c"}', values: 0x15}
      - {series: 'rookery_http_responses_total{job="rookery-staging", instance="a", class="5xx"}', values: 0+10x15}
      - {series: 'rookery_http_responses_total{job="rookery", instance="a", class="2xx"}', values: 0+1000x15}
    alert_rule_test:
      - eval_time: 15m
        alertname: RookeryDown
        exp_alerts:
          - exp_labels: {severity: critical, job: rookery-staging, instance: b}
            exp_annotations: {summary: b is not responding to Prometheus}
      - eval_time: 15m
        alertname: RookeryServerErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: rookery-staging, instance: a}
            exp_annotations: {summary: More than 5% of requests to a are failing}

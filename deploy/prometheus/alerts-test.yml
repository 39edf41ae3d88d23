# promtool test rules deploy/prometheus/alerts-test.yml
# With one scrape a minute, each alert is silent at minute 20 and fires at minute 45.
rule_files: [alerts.yml, job-alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'locker_serves{job="locker",instance="a"}', values: 1x20 0x39}
      - {series: 'locker_serves{job="locker",instance="b"}', values: 0x60}
    alert_rule_test:
      - {alertname: LockerNoLeader, eval_time: 20m, exp_alerts: []}
      - alertname: LockerNoLeader
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: critical}
            exp_annotations:
              summary: No node is serving clients. Bring a majority of the nodes back online.
  - interval: 1m
    input_series:
      - {series: 'up{job="locker",instance="a"}', values: 1x20 0x39}
    alert_rule_test:
      - {alertname: LockerNodeDown, eval_time: 20m, exp_alerts: []}
      - alertname: LockerNodeDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, instance: a, severity: warning}
            exp_annotations:
              summary: Prometheus cannot reach the node.
  - interval: 1m
    input_series:
      - {series: 'up{job="locker",instance="a"}', values: 1x20 0x39}
      - {series: 'up{job="locker",instance="b"}', values: 0x60}
    alert_rule_test:
      - {alertname: LockerClusterDown, eval_time: 20m, exp_alerts: []}
      - alertname: LockerClusterDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: critical}
            exp_annotations:
              summary: Prometheus cannot reach any node.
  - interval: 1m
    input_series:
      - {series: 'locker_raft_unreachable_members{job="locker",instance="a"}', values: 0x17 1x42}
    alert_rule_test:
      - {alertname: LockerMemberUnreachable, eval_time: 20m, exp_alerts: []}
      - alertname: LockerMemberUnreachable
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: warning}
            exp_annotations:
              summary: A member is not responding to the leader. The leader's log names the member.
  - interval: 1m
    input_series:
      - {series: 'locker_raft_term{job="locker",instance="a"}', values: 1x10 2x9 3+1x39}
    alert_rule_test:
      - {alertname: LockerFrequentElections, eval_time: 20m, exp_alerts: []}
      - alertname: LockerFrequentElections
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: warning}
            exp_annotations:
              summary: The leader keeps changing. Check the network, the disks and the election timeout.
  - interval: 1m
    input_series:
      - {series: 'locker_wait_seconds_bucket{job="locker",instance="a",le="30.0"}', values: 0+60x20 1200x39}
      - {series: 'locker_wait_seconds_bucket{job="locker",instance="a",le="60.0"}', values: 0+60x60}
      - {series: 'locker_wait_seconds_bucket{job="locker",instance="a",le="+Inf"}', values: 0+60x60}
    alert_rule_test:
      - {alertname: LockerLongWaits, eval_time: 20m, exp_alerts: []}
      - alertname: LockerLongWaits
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: warning}
            exp_annotations:
              summary: A tenth of the queued claims wait for more than 30 seconds.
  - interval: 1m
    input_series:
      - {series: 'locker_longest_queue{job="locker",instance="a"}', values: 100x20 101x39}
    alert_rule_test:
      - {alertname: LockerLongQueue, eval_time: 20m, exp_alerts: []}
      - alertname: LockerLongQueue
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: warning}
            exp_annotations:
              summary: More than 100 claims are waiting for one lock. Find it with locker ls.
  - interval: 1m
    input_series:
      - {series: 'locker_oldest_hold_seconds{job="locker",instance="a"}', values: 20400+60x60}
    alert_rule_test:
      - {alertname: LockerOldHold, eval_time: 20m, exp_alerts: []}
      - alertname: LockerOldHold
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: info}
            exp_annotations:
              summary: A lock has been held for more than six hours. Find it with locker ls.
  - interval: 1m
    input_series:
      - {series: 'locker_disk_free_bytes{job="locker",instance="a"}', values: 11x20 9x39}
      - {series: 'locker_disk_size_bytes{job="locker",instance="a"}', values: 100x60}
    alert_rule_test:
      - {alertname: LockerDiskAlmostFull, eval_time: 20m, exp_alerts: []}
      - alertname: LockerDiskAlmostFull
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, instance: a, severity: critical}
            exp_annotations:
              summary: Less than a tenth of the disk is free. The node stops when the disk is full.
  - interval: 1m
    input_series:
      - {series: 'locker_fsync_seconds_bucket{job="locker",instance="a",le="0.1"}', values: 0+60x20 1200x39}
      - {series: 'locker_fsync_seconds_bucket{job="locker",instance="a",le="0.25"}', values: 0+60x60}
      - {series: 'locker_fsync_seconds_bucket{job="locker",instance="a",le="+Inf"}', values: 0+60x60}
    alert_rule_test:
      - {alertname: LockerSlowFsync, eval_time: 20m, exp_alerts: []}
      - alertname: LockerSlowFsync
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, instance: a, severity: warning}
            exp_annotations:
              summary: Writes to the log take more than 100 ms, and each acquire waits for one.
  - interval: 1m
    input_series:
      - {series: 'locker_fsync_running_seconds{job="locker",instance="a"}', values: 0.002x20 30+60x39}
    alert_rule_test:
      - {alertname: LockerDiskStalled, eval_time: 20m, exp_alerts: []}
      - alertname: LockerDiskStalled
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, instance: a, severity: critical}
            exp_annotations:
              summary: A write to the log has stalled. Check the disk.
  - interval: 1m
    input_series:
      - {series: 'locker_heap_used_bytes{job="locker",instance="a"}', values: 95x4 30 95x6 30 95x46}
      - {series: 'locker_heap_max_bytes{job="locker",instance="a"}', values: 100x60}
    alert_rule_test:
      - {alertname: LockerHeapAlmostFull, eval_time: 20m, exp_alerts: []}
      - alertname: LockerHeapAlmostFull
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, instance: a, severity: warning}
            exp_annotations:
              summary: Heap usage stays above 85%. Increase the node's heap with -Xmx.
  - interval: 1m
    input_series:
      - {series: 'locker_table_bytes{job="locker",instance="a"}', values: 89x20 91x39}
      - {series: 'locker_table_limit_bytes{job="locker",instance="a"}', values: 100x60}
    alert_rule_test:
      - {alertname: LockerTableAlmostFull, eval_time: 20m, exp_alerts: []}
      - alertname: LockerTableAlmostFull
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: locker, severity: critical}
            exp_annotations:
              summary: The leader will soon refuse new locks. Increase the heap on all nodes.
  - interval: 1m
    input_series:
      - {series: 'locker_job_state{job="shop",instance="a",lock="export",state="died"}', values: 0x20 1x39}
      - {series: 'locker_job_state{job="shop",instance="b",lock="export",state="died"}', values: 0x20 1x39}
      - {series: 'locker_job_state{job="shop",instance="a",lock="report",state="failed"}', values: 0x20 1x39}
      - {series: 'locker_job_state{job="shop",instance="a",lock="sync",state="overdue"}', values: 0x20 1x39}
      - {series: 'locker_job_state{job="shop",instance="a",lock="new",state="unknown"}', values: 0x20 1x39}
    alert_rule_test:
      - {alertname: LockerJobNeedsAttention, eval_time: 20m, exp_alerts: []}
      - alertname: LockerJobNeedsAttention
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: shop, lock: export, severity: warning}
            exp_annotations:
              summary: The job export is overdue, has failed or has died. locker jobs shows its runs.
          - exp_labels: {job: shop, lock: report, severity: warning}
            exp_annotations:
              summary: The job report is overdue, has failed or has died. locker jobs shows its runs.
          - exp_labels: {job: shop, lock: sync, severity: warning}
            exp_annotations:
              summary: The job sync is overdue, has failed or has died. locker jobs shows its runs.
  # The instance of "restarted" is down while the tick is missed, and "caught-up" runs its tick after the restart.
  - interval: 1m
    input_series:
      - {series: 'locker_job_missed_age_seconds{job="shop",instance="a",lock="restarted"}', values: _x30 600+60x99}
      - {series: 'locker_job_missed_age_seconds{job="shop",instance="a",lock="caught-up"}', values: _x44 600 NaN NaN}
      - {series: 'locker_job_missed_age_seconds{job="shop",instance="a",lock="old"}', values: 9000+60x99}
      - {series: 'locker_job_missed_age_seconds{job="shop",instance="a",lock="never"}', values: _x42 NaN NaN NaN NaN}
    alert_rule_test:
      - {alertname: LockerJobMissedTick, eval_time: 20m, exp_alerts: []}
      - alertname: LockerJobMissedTick
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: shop, lock: restarted, severity: warning}
            exp_annotations:
              summary: The job restarted has missed a tick within the last hour. locker jobs lists the ticks.
      - {alertname: LockerJobMissedTick, eval_time: 90m, exp_alerts: []}
  # A short outage is silent, and so is a job that one instance can still read.
  - interval: 1m
    input_series:
      - {series: 'locker_job_state{job="shop",instance="a",lock="export",state="died"}',
         values: 0x17 NaN NaN NaN 0x18 NaN NaN NaN NaN NaN NaN}
      - {series: 'locker_job_state{job="shop",instance="a",lock="report",state="died"}',
         values: 0x39 NaN NaN NaN NaN NaN NaN}
      - {series: 'locker_job_state{job="shop",instance="b",lock="report",state="died"}', values: 0x60}
    alert_rule_test:
      - {alertname: LockerJobStateUnreadable, eval_time: 20m, exp_alerts: []}
      - alertname: LockerJobStateUnreadable
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: shop, lock: export, severity: warning}
            exp_annotations:
              summary: No instance can read the state of the job export. Check the backend with locker doctor.
  # No scrape sees "sync" dead. "late" only seems dead until an outage ends, and "old" lacks the gauge of the age.
  - interval: 1m
    input_series:
      - {series: 'locker_job_state{job="shop",instance="a",lock="sync",state="died"}', values: 0x120}
      - {series: 'locker_job_died_age_seconds{job="shop",instance="a",lock="sync"}', values: _x29 NaN 70+60x89}
      - {series: 'locker_job_state{job="shop",instance="a",lock="late",state="died"}', values: 0x30 1 0x89}
      - {series: 'locker_job_died_age_seconds{job="shop",instance="a",lock="late"}', values: _x30 NaN 40 NaN}
      - {series: 'locker_job_state{job="shop",instance="a",lock="old",state="died"}', values: 0x30 1 0x89}
    alert_rule_test:
      - {alertname: LockerJobRunDied, eval_time: 20m, exp_alerts: []}
      - alertname: LockerJobRunDied
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: shop, lock: sync, severity: warning}
            exp_annotations:
              summary: A run of the job sync has died within the last hour. locker jobs shows its runs.
          - exp_labels: {job: shop, lock: old, severity: warning}
            exp_annotations:
              summary: A run of the job old has died within the last hour. locker jobs shows its runs.
      - {alertname: LockerJobRunDied, eval_time: 100m, exp_alerts: []}
  # "shop" goes down for good. "mail" restarts under another name and with another job, and "docs" loses its only job.
  - interval: 1m
    input_series:
      - {series: 'locker_job_state{job="shop",instance="a",lock="export",state="died"}', values: 0x20 stale}
      - {series: 'locker_job_state{job="shop",instance="b",lock="export",state="died"}', values: 0x10 stale}
      - {series: 'up{job="shop",instance="a"}', values: 1x20 0x39}
      - {series: 'locker_job_state{job="mail",instance="a",lock="send",state="died"}', values: 0x16 stale}
      - {series: 'locker_job_state{job="mail",instance="b",lock="post",state="died"}', values: _x21 0x1500}
      - {series: 'locker_job_state{job="docs",instance="a",lock="index",state="died"}', values: 0x10 stale}
      - {series: 'up{job="docs",instance="a"}', values: 1x1500}
    alert_rule_test:
      - {alertname: LockerJobsNotReported, eval_time: 20m, exp_alerts: []}
      - alertname: LockerJobsNotReported
        eval_time: 45m
        exp_alerts: &down
          - exp_labels: {job: shop, severity: warning}
            exp_annotations:
              summary: No instance of shop reports its jobs, so they may not be running. Check that it is up.
      - {alertname: LockerJobsNotReported, eval_time: 25h, exp_alerts: *down}
  # "outbox" fails again and again, "feed" fails once and passes the lead on, and all candidates have left "tenant".
  - interval: 1m
    input_series:
      - {series: 'locker_election_failed_leads_total{job="shop",instance="a",lock="outbox"}', values: 0x10 2+2x20}
      - {series: 'locker_election_failed_leads_total{job="shop",instance="a",lock="feed"}', values: 0x10 1x20}
      - {series: 'locker_election_leading{job="shop",instance="a",lock="outbox"}', values: 1x10 0x20}
      - {series: 'locker_election_leading{job="shop",instance="a",lock="feed"}', values: 1x10 0x20}
      - {series: 'locker_election_leading{job="shop",instance="b",lock="feed"}', values: 0x10 1x20}
      - {series: 'locker_election_leading{job="shop",instance="a",lock="tenant"}', values: 1x16 NaN NaN NaN NaN}
    alert_rule_test:
      - {alertname: LockerLeaderFailing, eval_time: 10m, exp_alerts: []}
      - {alertname: LockerElectionWithoutLeader, eval_time: 10m, exp_alerts: []}
      - alertname: LockerLeaderFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: shop, lock: outbox, severity: warning}
            exp_annotations:
              summary: The leader of outbox keeps failing. The logger io.locker.elections has the exceptions.
      - alertname: LockerElectionWithoutLeader
        eval_time: 23m
        exp_alerts:
          - exp_labels: {job: shop, lock: outbox, severity: warning}
            exp_annotations:
              summary: No instance has led outbox for five minutes. locker show says who has the lock.

# Alerts for the lock server. Scrape each cluster as one job with "locker" in its name, at least once a minute.
# The thresholds for waits, queues and holds depend on your programs: the leader of an election holds its lock for days.
groups:
  - name: locker
    rules:
      - alert: LockerNoLeader
        expr: max by (job) (locker_serves) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No node is serving clients. Bring a majority of the nodes back online.
      - alert: LockerNodeDown
        expr: up{job=~".*locker.*"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot reach the node.
      - alert: LockerClusterDown
        expr: max by (job) (up{job=~".*locker.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot reach any node.
      - alert: LockerMemberUnreachable
        expr: max by (job) (locker_raft_unreachable_members) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A member is not responding to the leader. The leader's log names the member.
      - alert: LockerFrequentElections
        expr: max by (job) (changes(locker_raft_term[15m])) > 4
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The leader keeps changing. Check the network, the disks and the election timeout.
      - alert: LockerLongWaits
        expr: histogram_quantile(0.9, sum by (job, le) (rate(locker_wait_seconds_bucket[5m]))) > 30
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A tenth of the queued claims wait for more than 30 seconds.
      - alert: LockerLongQueue
        expr: max by (job) (locker_longest_queue) > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 100 claims are waiting for one lock. Find it with locker ls.
      - alert: LockerOldHold
        expr: max by (job) (locker_oldest_hold_seconds) > 6 * 3600
        for: 5m
        labels: {severity: info}
        annotations:
          summary: A lock has been held for more than six hours. Find it with locker ls.
      - alert: LockerDiskAlmostFull
        expr: locker_disk_free_bytes / locker_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Less than a tenth of the disk is free. The node stops when the disk is full.
      - alert: LockerSlowFsync
        expr: histogram_quantile(0.99, rate(locker_fsync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Writes to the log take more than 100 ms, and each acquire waits for one.
      - alert: LockerDiskStalled
        expr: locker_fsync_running_seconds > 10
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A write to the log has stalled. Check the disk.
      - alert: LockerHeapAlmostFull
        expr: min_over_time(locker_heap_used_bytes[10m]) / locker_heap_max_bytes > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Heap usage stays above 85%. Increase the node's heap with -Xmx.
      - alert: LockerTableAlmostFull
        expr: max by (job) (locker_table_bytes / locker_table_limit_bytes) > 0.9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The leader will soon refuse new locks. Increase the heap on all nodes.

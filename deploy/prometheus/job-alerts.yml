# An alert for the jobs of applications, from the gauges of locker-micrometer. Every instance reports every job.
groups:
  - name: locker-jobs
    rules:
      - alert: LockerJobNeedsAttention
        expr: max by (job, lock) (locker_job_state{state=~"overdue|failed|died"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The job {{ $labels.lock }} is overdue, has failed or has died. locker jobs shows its runs.

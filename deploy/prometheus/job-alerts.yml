# Alerts for the jobs of applications, from the gauges of locker-micrometer. Every instance reports every job.
groups:
  - name: locker-jobs
    rules:
      - alert: LockerJobNeedsAttention
        expr: max by (job, lock) (locker_job_state{state=~"overdue|failed|died"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The job {{ $labels.lock }} is overdue, has failed or has died. locker jobs shows its runs.
      # The age also shows a tick that was missed while no instance was up, which no increase of the count would.
      - alert: LockerJobMissedTick
        expr: min by (job, lock) (locker_job_missed_age_seconds) < 3600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The job {{ $labels.lock }} has missed a tick within the last hour. locker jobs lists the ticks.
      # Only NaN differs from itself. The state is NaN in every version of the gauges if it cannot be read.
      - alert: LockerJobStateUnreadable
        expr: max by (job, lock) (locker_job_state) != max by (job, lock) (locker_job_state)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: No instance can read the state of the job {{ $labels.lock }}. Check the backend with locker doctor.

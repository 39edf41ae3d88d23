# Alerts for the jobs and elections of applications, from locker-micrometer. Every instance reports every job.
# Give each application a label "job" of its own, and scrape it at least once a minute.
groups:
  - name: locker-jobs
    rules:
      - alert: LockerJobNeedsAttention
        expr: max by (job, lock) (locker_job_state{state=~"overdue|failed|died"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The job {{ $labels.lock }} is overdue, has failed or has died. locker jobs shows its runs.
      # The next run of a frequent job soon ends the state. Only the state shows a death in versions without the age.
      - alert: LockerJobRunDied
        expr: >-
          min by (job, lock) (locker_job_died_age_seconds) < 3600
          or max by (job, lock) (max_over_time(locker_job_state{state="died"}[1h])) == 1
          unless on (job, lock) last_over_time(locker_job_died_age_seconds[1h])
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A run of the job {{ $labels.lock }} has died within the last hour. locker jobs shows its runs.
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
      - record: job:locker_job_state:present
        expr: group by (job) (locker_job_state)
      # An application that is up and has no jobs any more is silent. Silence one that you retire for a week.
      - alert: LockerJobsNotReported
        expr: last_over_time(job:locker_job_state:present[7d]) unless on (job) (locker_job_state or up == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: No instance of {{ $labels.job }} reports its jobs, so they may not be running. Check that it is up.
  # Each instance reports only its own candidates.
  - name: locker-elections
    rules:
      - alert: LockerLeaderFailing
        expr: sum by (job, lock) (increase(locker_election_failed_leads_total[10m])) >= 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The leader of {{ $labels.lock }} keeps failing. The logger io.locker.elections has the exceptions.
      # If several applications take part in one election, remove "job" from the grouping.
      - alert: LockerElectionWithoutLeader
        expr: max by (job, lock) (max_over_time(locker_election_leading[3m])) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: No instance has led {{ $labels.lock }} for five minutes. locker show says who has the lock.

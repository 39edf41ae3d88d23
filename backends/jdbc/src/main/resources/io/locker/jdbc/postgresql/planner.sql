-- Settings that keep the functions on plain index scans. They only save time.
--
-- A busy lock leaves dead rows under its name until the next vacuum. A plain index scan marks their entries, and later
-- scans skip them. The bitmap and sequential scans that the planner prefers for small tables visit them all each time.
-- Without sequential scans, the plan for locker_epoch looks costly enough for the JIT compiler, so that is off too.
alter function @schema@.locker_read
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off;
alter function @schema@.locker_swap
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off;
alter function @schema@.locker_swap_uncontended
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off;
alter function @schema@.locker_splice
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off;


-- Refuses every change of $protected whose transaction has not shown a token, or one that is too old.
-- To be run by the owner of $guard, with its schema first in the search path.
-- It is one statement, so that its lock makes instances that start together take turns, also under psql.
do $install$ begin
perform pg_advisory_xact_lock(hashtextextended('locker trigger ' || current_schema(), 0));

-- Waits for the transaction that has a resource's row. Returns the row's token, or null once it has added the row.
create or replace function $guard_await(wanted text, offered bigint) returns bigint
language plpgsql security definer as $body$
declare
  seen bigint;
  blocker text;
begin
  loop
    select token into seen from $guard where resource = wanted for update;
    if found then
      return seen;
    end if;
    insert into $guard (resource, token, seen_at)
      values (wanted, offered, extract(epoch from clock_timestamp())::bigint) on conflict (resource) do nothing;
    if found then
      return null;
    end if;
  end loop;
exception when lock_not_available then
  select format('session=%s end="select pg_terminate_backend(%1$s) from pg_locks where pid = %1$s'
      || ' and transactionid = %L"', pid, transactionid) into blocker
    from pg_locks where locktype = 'transactionid' and mode = 'ExclusiveLock' and pid <> pg_backend_pid()
      and (transactionid = (select xmax from $guard where resource = wanted) or pid in (
        select pid from pg_locks where locktype = 'advisory' and granted and objsubid = 1
          and database = (select oid from pg_database where datname = current_database())
          and ((classid::bigint << 32) | objid::bigint) = hashtextextended(wanted, '$guard'::regclass::oid::bigint)));
  raise exception using errcode = 'lock_not_available',
    message = 'An earlier holder''s transaction is still open, so the guard has stopped waiting for it, and nothing was'
      || ' changed. If that transaction hangs, end its database session or its process. resource=' || wanted || ' '
      || coalesce(blocker, 'session=unknown end="select pg_terminate_backend(SESSION)"');
end $body$;

-- A handler of exceptions costs a subtransaction, so only a row that is known to be taken goes to the function above.
-- A new row cannot be seen before its commit. An advisory lock tells of it, for the first 16 rows of a transaction.
create or replace function $guard_admit(wanted text, offered bigint) returns void
language plpgsql security definer as $body$
declare
  seen bigint;
  own_timeout text;
  marks text;
  unused text;
  added boolean := false;
begin
  -- A token that was shown for this resource takes precedence over the one that was shown last.
  offered := coalesce(nullif(split_part(split_part(
    current_setting($tokens, true), chr(10) || wanted || chr(9), 2), chr(9), 1), '')::bigint, offered);
  select token into seen from $guard where resource = wanted for update skip locked;
  if not found then
    own_timeout := current_setting('lock_timeout');
    unused := set_config('lock_timeout', least(nullif(1000 * extract(epoch from own_timeout::interval), 0),
      greatest(200, coalesce(nullif(current_setting('$wait', true), '')::bigint, 5000)))::int::text, true);
    marks := concat(current_setting('locker.marks', true), '.');
    insert into $guard (resource, token, seen_at)
      select wanted, offered, extract(epoch from clock_timestamp())::bigint
      where case when exists (select from $guard where resource = wanted) then false when length(marks) > 16 then true
        else set_config('locker.marks', marks, true) <> ''
          and pg_try_advisory_xact_lock(hashtextextended(wanted, '$guard'::regclass::oid::bigint)) end
      on conflict (resource) do nothing;
    if not found then
      seen := $guard_await(wanted, offered);
    end if;
    added := seen is null;
    if added then
      select token into strict seen from $guard where resource = ' floor' for share;
    end if;
    unused := set_config('lock_timeout', own_timeout, true);
  end if;
  if seen > offered then
    raise exception using errcode = 'LK001',
      message = 'A later holder of the lock has accessed the resource, and nothing was changed. resource=' || wanted
        || ' offered=' || offered || ' seen=' || seen;
  elsif seen < offered and not added then
    update $guard set token = offered, seen_at = extract(epoch from clock_timestamp())::bigint where resource = wanted;
  end if;
end $body$;

create or replace function $protected_locker_guard() returns trigger
language plpgsql security definer as $body$
declare
  offered bigint := nullif(current_setting('$setting', true), '')::bigint;
  r record;
begin
  if tg_op = 'TRUNCATE' and (tg_relid = to_regclass('$protected')
      or to_regclass('$protected') in (select relid from pg_partition_ancestors(tg_relid))) is false then
    -- It was a partition, and is a table of its own now.
    return null;
  end if;
  if offered is null or tg_op = 'TRUNCATE' then
    raise exception using errcode = 'LK002',
      message = 'This table must be changed row by row under a lock, with the token in $setting; nothing was changed.'
        || ' table=' || tg_table_name || ' operation=' || tg_op;
  end if;
  if tg_op <> 'INSERT' then
    r := old;
    perform $guard_admit($resource, offered);
  end if;
  if tg_op = 'DELETE' then
    return old;
  end if;
  r := new;
  perform $guard_admit($resource, offered);
  return new;
end $body$;

-- What changes a row finds the trigger on every partition. One that is truncated by itself has none for that of the whole
-- table, so it gets its own.
create or replace function $protected_locker_guard_parts() returns void
language plpgsql security definer as $body$
declare
  part regclass;
begin
  for part in
    select t.relid from pg_partition_tree(to_regclass('$protected')) t join pg_class c on c.oid = t.relid
      where t.level > 0 and c.relkind in ('r', 'p') and not exists (
        select from pg_trigger g where g.tgrelid = t.relid and g.tgname = 'locker_guard_truncate')
  loop
    begin
      execute format('create trigger locker_guard_truncate before truncate on %s
        for each statement execute function $protected_locker_guard()', part);
    exception when duplicate_object then
      null; -- It is newer than this transaction's snapshot.
    when insufficient_privilege then
      raise warning 'This partition is owned by another role, and can be truncated without a token. table=%', part;
    end;
  end loop;
end $body$;

-- For partitions that come later. Other tables are of no matter to it.
create or replace function $protected_locker_guard_later() returns event_trigger
language plpgsql security definer as $body$
declare
  whole oid := to_regclass('$protected');
begin
  if exists (select from pg_event_trigger_ddl_commands() c
      where c.objid = whole or whole in (select relid from pg_partition_ancestors(c.objid))) then
    perform $protected_locker_guard_parts();
  end if;
end $body$;

-- The functions act for their owner: they look into this schema, and into nobody's temporary tables.
do $body$ begin
  execute format('alter function $guard_await(text, bigint) set search_path = %I, pg_temp', current_schema());
  execute format('alter function $guard_admit(text, bigint) set search_path = %I, pg_temp', current_schema());
  execute format('alter function $protected_locker_guard() set search_path = %I, pg_temp', current_schema());
  execute format('alter function $protected_locker_guard_parts() set search_path = %I, pg_temp', current_schema());
  execute format('alter function $protected_locker_guard_later() set search_path = %I, pg_temp', current_schema());
end $body$;
revoke all on function $guard_await(text, bigint) from public;
revoke all on function $guard_admit(text, bigint) from public;
revoke all on function $protected_locker_guard_parts() from public;

drop trigger if exists locker_guard on $protected;
create trigger locker_guard before insert or update or delete on $protected
  for each row execute function $protected_locker_guard();
drop trigger if exists locker_guard_truncate on $protected;
create trigger locker_guard_truncate before truncate on $protected
  for each statement execute function $protected_locker_guard();
do $body$ begin
  perform $protected_locker_guard_parts();
end $body$;

-- Only a superuser may have the server tell of new partitions.
do $body$
declare
  name text := 'locker_guard_' || '$protected'::regclass::oid;
begin
  if exists (select from pg_class where oid = '$protected'::regclass and relkind = 'p')
      and not exists (select from pg_event_trigger where evtname = name) then
    execute format('create event trigger %I on ddl_command_end when tag in (''CREATE TABLE'', ''ALTER TABLE'')
      execute function $protected_locker_guard_later()', name);
  end if;
exception when duplicate_object then
  null; -- It is newer than this transaction's snapshot.
when insufficient_privilege then
  raise notice 'Run this again after a partition was added to $protected: until then it can be truncated without a token.';
end $body$;

end $install$;

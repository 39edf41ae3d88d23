-- Refuses every change of $protected whose transaction has not shown a token, or one that is too old.
-- To be run by the owner of $guard, with its schema first in the search path.
-- It is one statement, so that its lock makes instances that start together take turns, also under psql.
do $install$ begin
perform pg_advisory_xact_lock(hashtextextended('locker trigger ' || current_schema(), 0));

create or replace function $guard_admit(wanted text, offered bigint) returns void
language plpgsql security definer as $body$
declare
  seen bigint;
begin
  loop
    select token into seen from $guard where resource = wanted for update;
    if found and seen = offered then
      return;
    elsif found and seen < offered then
      update $guard set token = offered, seen_at = extract(epoch from clock_timestamp())::bigint
        where resource = wanted;
      return;
    elsif not found then
      insert into $guard (resource, token, seen_at)
        values (wanted, offered, extract(epoch from clock_timestamp())::bigint) on conflict (resource) do nothing;
      continue when not found;
      select token into strict seen from $guard where resource = ' floor' for share;
      if seen <= offered then
        return;
      end if;
    end if;
    raise exception using errcode = 'LK001',
      message = 'A later holder of the lock has accessed the resource, and nothing was changed. resource=' || wanted
        || ' offered=' || offered || ' seen=' || seen;
  end loop;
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
  execute format('alter function $guard_admit(text, bigint) set search_path = %I, pg_temp', current_schema());
  execute format('alter function $protected_locker_guard() set search_path = %I, pg_temp', current_schema());
  execute format('alter function $protected_locker_guard_parts() set search_path = %I, pg_temp', current_schema());
  execute format('alter function $protected_locker_guard_later() set search_path = %I, pg_temp', current_schema());
end $body$;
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

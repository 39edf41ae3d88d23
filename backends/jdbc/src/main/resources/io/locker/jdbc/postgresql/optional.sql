-- Optional functions that only improve performance. A client uses them if all exist and it may execute them.

-- Swaps different locks in one transaction; each element of the arrays is an argument of locker_swap. The function
-- never waits for an advisory lock, so two calls cannot deadlock: if another transaction has the advisory lock for a
-- name, the result has no row for it. Most swaps create or remove a document whose inbox is empty, and one statement
-- handles all swaps of each kind. The settings keep the plans on the indexes, however small the tables were at planning
-- time.
create or replace function @schema@.locker_swap_batch(
  names text[], expected bigint[], documents text[], taken text[], take_all boolean[], wake text[],
  flush boolean, patience integer)
returns table (
  place integer, applied boolean, revision bigint, written_at bigint, document text,
  inbox_ids bigint[], inbox_requests text[], at bigint)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off
  set jit = off as $$
declare
  ignored text := @schema@.locker_begin(patience);
  turns integer[] := '{}';
  to_make integer[];
  to_remove text[];
  made text[];
  removed text[];
  revisions bigint[];
  epoch bigint;
  clock timestamptz;
  micros bigint;
begin
  for n in 1 .. cardinality(names) loop
    continue when not pg_try_advisory_xact_lock(hashtextextended('locker:' || names[n], 0));
    turns := turns || n;
    continue when taken[n] <> '{}' or wake[n] <> '{}';
    if documents[n] is null then
      to_remove := to_remove || names[n];
    elsif expected[n] = 0 then
      to_make := to_make || n;
    end if;
  end loop;
  clock := clock_timestamp();
  micros := @schema@.locker_micros(clock);
  if to_make is not null then
    epoch := @schema@.locker_draw() >> 42;
    with done as (
      insert into @schema@.locker_lock as l (name, revision, written_at, document)
        select names[n], (epoch << 42) + nextval('@schema@.locker_revision'), clock, documents[n]
          from unnest(to_make) n
          where (select i.id from @schema@.locker_inbox i where i.name = names[n] limit 1) is null
        on conflict do nothing returning l.name, l.revision)
    select array_agg(d.name), array_agg(d.revision) into made, revisions from done d;
  end if;
  if to_remove is not null then
    with done as (
      delete from @schema@.locker_lock l
        where l.name = any (to_remove) and l.revision = expected[array_position(names, l.name)]
          and (select i.id from @schema@.locker_inbox i where i.name = l.name limit 1) is null
        returning l.name)
    select array_agg(d.name) into removed from done d;
  end if;
  foreach place in array turns loop
    revision := revisions[array_position(made, names[place])];
    if revision is not null or names[place] = any (removed) then
      applied := true;
      written_at := case when revision is not null then micros end;
      document := null;
      inbox_ids := null;
      inbox_requests := null;
      at := micros;
    else
      select s.* into applied, revision, written_at, document, inbox_ids, inbox_requests, at
        from @schema@.locker_swap(names[place], expected[place], documents[place], taken[place]::bigint[],
          take_all[place], wake[place]::text[], patience) s;
      flush := flush or not applied;
    end if;
    return next;
  end loop;
  if not flush then
    ignored := set_config('synchronous_commit', 'off', true);
  end if;
end $$;

-- Equivalent to locker_swap for a swap that creates or removes a document, takes no request and wakes no session. An
-- uncontended lock needs only one statement, and an array costs the server less than a row. If that statement applied
-- the swap, the array contains the revision and the time. Otherwise it contains applied, revision, written_at, document
-- and at, then the ids of the inbox, then its requests. If commits wait for standbys, the function does nothing and
-- returns an empty array.
create or replace function @schema@.locker_swap_uncontended(
  lock_name text, expected bigint, next text, take_all boolean, flush boolean, patience integer) returns text[]
language plpgsql as $$
declare
  answer text[];
  ignored text;
begin
  if current_setting('synchronous_standby_names') <> '' then
    return '{}';
  end if;
  if current_setting('transaction_isolation') = 'read committed' and current_setting('synchronous_commit') <> 'off'
      and pg_try_advisory_xact_lock(hashtextextended('locker:' || lock_name, 0)) then
    if next is null then
      delete from @schema@.locker_lock l
        where l.name = lock_name and l.revision = expected
          and not exists (select from @schema@.locker_inbox i where i.name = lock_name)
        returning array['0', @schema@.locker_micros(clock_timestamp())::text] into answer;
    else
      -- The epoch must be the present one, as in locker_present_epoch and locker_draw.
      insert into @schema@.locker_lock as l (name, revision, written_at, document)
        select lock_name, ((e.base + e.timeline)::bigint << 42) + nextval('@schema@.locker_revision'),
            clock_timestamp(), next
          from @schema@.locker_epoch e
          where e.started = pg_postmaster_start_time() and e.base + e.timeline <= 2047
            and e.timeline = ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer
            and not exists (select from @schema@.locker_inbox i where i.name = lock_name)
        on conflict do nothing
        returning array[l.revision::text, @schema@.locker_micros(l.written_at)::text] into answer;
    end if;
  end if;
  if answer is null then
    if current_setting('transaction_read_only') = 'on' then
      raise exception 'The transaction is read only.' using errcode = 'read_only_sql_transaction';
    end if;
    select array[s.applied::text, coalesce(s.revision, 0)::text, coalesce(s.written_at, 0)::text, s.document, s.at::text]
        || s.inbox_ids::text[] || s.inbox_requests, flush or not s.applied
      into answer, flush
      from @schema@.locker_swap(lock_name, expected, next, '{}', take_all, '{}', patience) s;
  end if;
  if not flush then
    ignored := set_config('synchronous_commit', 'off', true);
  end if;
  return answer;
end $$;

-- Encodes a document as a difference from an earlier one that the client has. The class KnownDocument defines the
-- formats.
create or replace function @schema@.locker_delta(document text, is_known boolean, anchor text) returns text
language plpgsql stable strict as $$
declare
  bytes bytea;
  start integer;
  length integer;
begin
  if is_known then
    return '=';
  end if;
  bytes := convert_to(document, 'UTF8');
  length := position(convert_to(anchor, 'UTF8') in bytes);
  if length = 0 then
    return '*' || document;
  end if;
  start := position(convert_to(chr(10) || 'wait ', 'UTF8') in bytes);
  length := length + octet_length(anchor) - start;
  return format('+%s %s %s %s', start - 1, length, encode(sha256(substr(bytes, start, length)), 'hex'),
    convert_from(substr(bytes, 1, start - 1) || substr(bytes, start + length), 'UTF8'));
end $$;

-- Builds the arguments of locker_swap from a head, a range of the known document and a tail. If the lock has a
-- different document, the expected revision is set to one that never matches. If the range is empty, the head is the
-- whole document.
create or replace function @schema@.locker_splice(
  lock_name text, known text, inout expected bigint, inout next text, skipped integer, length integer, tail text)
language plpgsql stable as $$
declare
  run text;
begin
  if length > 0 then
    select convert_from(substr(convert_to(l.document, 'UTF8'), skipped + 1, length), 'UTF8') into run
      from @schema@.locker_lock l
      where l.name = lock_name and l.revision || ' ' || @schema@.locker_micros(l.written_at) = known;
    if found then
      next := next || run || tail;
    else
      expected := -1;
    end if;
  end if;
end $$;


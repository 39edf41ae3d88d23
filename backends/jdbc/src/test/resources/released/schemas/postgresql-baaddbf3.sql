--
-- PostgreSQL database dump
--

-- rows

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: released_${release}; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA released_${release};


--
-- Name: locker_beat(text, boolean, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_beat(session text, sweep boolean, patience integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
declare
  until timestamptz;
  alive boolean;
begin
  perform "released_${release}".locker_begin(patience);
  perform "released_${release}".locker_present_epoch();
  select s.expires_at into until from "released_${release}".locker_session s where s.id = session for update;
  alive := found and until > clock_timestamp();
  if alive then
    update "released_${release}".locker_session s set expires_at = clock_timestamp() + s.time_to_live where s.id = session;
  elsif until is not null then
    delete from "released_${release}".locker_session s where s.id = session;
  end if;
  if sweep then
    delete from "released_${release}".locker_session s where s.id in (
      select d.id from "released_${release}".locker_session d
        where d.expires_at <= clock_timestamp() limit 1000 for update skip locked);
  end if;
  return alive;
end $$;


--
-- Name: locker_begin(integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_begin(patience integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  if current_setting('transaction_isolation') <> 'read committed' then
    raise exception 'A request of Locker runs under READ COMMITTED.' using errcode = 'LK001';
  end if;
  if current_setting('synchronous_commit') = 'off' then
    perform set_config('synchronous_commit', 'on', true);
  end if;
  perform set_config('lock_timeout', patience::text, true);
end $$;


--
-- Name: locker_bury(text[], integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_bury(suspects text[], patience integer) RETURNS SETOF text
    LANGUAGE plpgsql
    AS $$
declare
  suspect text;
  until timestamptz;
begin
  perform "released_${release}".locker_begin(patience);
  perform "released_${release}".locker_present_epoch();
  for suspect in select distinct u collate "C" from unnest(suspects) u order by 1 loop
    select s.expires_at into until from "released_${release}".locker_session s where s.id = suspect;
    if found and until <= clock_timestamp() then
      select s.expires_at into until from "released_${release}".locker_session s where s.id = suspect for update;
      if found and until <= clock_timestamp() then
        delete from "released_${release}".locker_session s where s.id = suspect;
      end if;
    end if;
    if not exists (select from "released_${release}".locker_session s where s.id = suspect) then
      return next suspect;
    end if;
  end loop;
end $$;


--
-- Name: locker_delta(text, boolean, text); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_delta(document text, is_known boolean, anchor text) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    AS $$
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


--
-- Name: locker_draw(); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_draw() RETURNS bigint
    LANGUAGE plpgsql
    AS $$
declare
  epoch integer := "released_${release}".locker_present_epoch();
begin
  if epoch > 2047 then
    raise exception 'The epochs of Locker are used up.' using errcode = 'LK002';
  end if;
  return (epoch::bigint << 42) + nextval('"released_${release}".locker_revision');
end $$;


--
-- Name: locker_end(text, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_end(session text, patience integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  perform "released_${release}".locker_begin(patience);
  delete from "released_${release}".locker_session s where s.id = session;
end $$;


--
-- Name: locker_micros(timestamp with time zone); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_micros(at timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$
  select (extract(epoch from at) * 1000000)::bigint
$$;


--
-- Name: locker_names(text, text, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_names(prefix text, after text, most integer) RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    AS $$
begin
  perform "released_${release}".locker_refuse_standby();
  return query
    (select l.name from "released_${release}".locker_lock l
      where l.name > after collate "C" and l.name >= prefix collate "C" order by l.name limit most)
    union
    (select distinct i.name from "released_${release}".locker_inbox i
      where i.name > after collate "C" and i.name >= prefix collate "C" order by i.name limit most)
    order by 1 limit most;
end $$;


--
-- Name: locker_open(text, bigint, text, text, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_open(session text, millis bigint, who text, hears text, patience integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
declare
  life interval := millis * interval '1 millisecond';
begin
  perform "released_${release}".locker_begin(patience);
  perform "released_${release}".locker_present_epoch();
  insert into "released_${release}".locker_session (id, time_to_live, opened_at, expires_at, holder, channel)
    values (session, life, clock_timestamp(), clock_timestamp() + life, who, hears)
    on conflict (id) do nothing;
  return found;
end $$;


--
-- Name: locker_post(text, text[], text[], integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_post(lock_name text, requests text[], wake text[], patience integer, OUT revision bigint, OUT written_at bigint, OUT document text, OUT inbox_ids bigint[], OUT inbox_requests text[], OUT at bigint) RETURNS record
    LANGUAGE plpgsql
    AS $$
declare
  request text;
begin
  perform "released_${release}".locker_take_turn(lock_name, false, patience);
  foreach request in array requests loop
    insert into "released_${release}".locker_inbox (name, id, request) values (lock_name, "released_${release}".locker_draw(), request);
  end loop;
  if cardinality(wake) > 0 then
    perform "released_${release}".locker_tell(lock_name, wake);
  end if;
  select r.* into revision, written_at, document, inbox_ids, inbox_requests, at
    from "released_${release}".locker_read(lock_name) r;
end $$;


--
-- Name: locker_present_epoch(); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_present_epoch() RETURNS integer
    LANGUAGE plpgsql
    AS $$
declare
  epoch integer;
  known integer;
begin
  select e.base + e.timeline, e.timeline into epoch, known from "released_${release}".locker_epoch e
    where e.started = pg_postmaster_start_time();
  -- A standby that is promoted is not started anew.
  if found and not pg_is_in_recovery()
      and known = ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer then
    return epoch;
  end if;
  return "released_${release}".locker_renew_epoch();
end $$;


--
-- Name: locker_read(text); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_read(lock_name text, OUT revision bigint, OUT written_at bigint, OUT document text, OUT inbox_ids bigint[], OUT inbox_requests text[], OUT at bigint) RETURNS record
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  ignored text := "released_${release}".locker_refuse_standby();
begin
  select l.revision, "released_${release}".locker_micros(l.written_at), l.document
    into revision, written_at, document
    from "released_${release}".locker_lock l where l.name = lock_name;
  inbox_ids := array(select i.id from "released_${release}".locker_inbox i where i.name = lock_name order by i.id);
  if cardinality(inbox_ids) > 0 then
    inbox_requests := array(select i.request from "released_${release}".locker_inbox i where i.name = lock_name order by i.id);
  end if;
  at := "released_${release}".locker_micros(clock_timestamp());
end $$;


--
-- Name: locker_refuse_standby(); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_refuse_standby() RETURNS void
    LANGUAGE plpgsql STABLE
    AS $$
begin
  if pg_is_in_recovery() then
    raise exception 'The server is a standby.' using errcode = 'read_only_sql_transaction';
  end if;
end $$;


--
-- Name: locker_renew_epoch(); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_renew_epoch() RETURNS integer
    LANGUAGE plpgsql
    AS $$
declare
  present integer;
  here bigint;
  e "released_${release}".locker_epoch;
begin
  perform "released_${release}".locker_refuse_standby();
  select * into e from "released_${release}".locker_epoch for update;
  -- Neither of the two can change while the server runs, once it writes.
  present := ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer;
  select system_identifier into here from pg_control_system();
  if present < e.timeline or (here <> e.system and e.timeline <> 0) then
    e.base := e.base + e.timeline;
  end if;
  if present <> e.timeline or here <> e.system then
    -- Another server has another clock, and the last heartbeats may not have reached it.
    update "released_${release}".locker_session set expires_at = clock_timestamp() + time_to_live;
  end if;
  update "released_${release}".locker_epoch
    set base = e.base, timeline = present, system = here, started = pg_postmaster_start_time();
  return e.base + present;
end $$;


--
-- Name: locker_splice(text, text, bigint, text, integer, integer, text); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_splice(lock_name text, known text, INOUT expected bigint, INOUT next text, skipped integer, length integer, tail text) RETURNS record
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  run text;
begin
  if length > 0 then
    select convert_from(substr(convert_to(l.document, 'UTF8'), skipped + 1, length), 'UTF8') into run
      from "released_${release}".locker_lock l
      where l.name = lock_name and l.revision || ' ' || "released_${release}".locker_micros(l.written_at) = known;
    if found then
      next := next || run || tail;
    else
      expected := -1;
    end if;
  end if;
end $$;


--
-- Name: locker_swap(text, bigint, text, bigint[], boolean, text[], integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_swap(lock_name text, expected bigint, next text, taken bigint[], take_all boolean, wake text[], patience integer, OUT applied boolean, OUT revision bigint, OUT written_at bigint, OUT document text, OUT inbox_ids bigint[], OUT inbox_requests text[], OUT at bigint) RETURNS record
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  clock timestamptz;
  wrote timestamptz;
  ignored text := "released_${release}".locker_take_turn(lock_name, true, patience);
begin
  inbox_ids := array(select i.id from "released_${release}".locker_inbox i where i.name = lock_name order by i.id);
  clock := clock_timestamp();
  applied := inbox_ids @> taken and (not take_all or cardinality(inbox_ids) = cardinality(taken));
  if applied then
    if expected = 0 and next is null then
      perform from "released_${release}".locker_lock l where l.name = lock_name;
      applied := not found;
    elsif expected = 0 then
      insert into "released_${release}".locker_lock as l (name, revision, written_at, document)
        values (lock_name, "released_${release}".locker_draw(), clock, next) on conflict do nothing
        returning l.revision into revision;
      applied := found;
    elsif next is null then
      delete from "released_${release}".locker_lock l where l.name = lock_name and l.revision = expected;
      applied := found;
    else
      update "released_${release}".locker_lock l set revision = "released_${release}".locker_draw(), written_at = clock, document = next
        where l.name = lock_name and l.revision = expected returning l.revision into revision;
      applied := found;
    end if;
  end if;
  if not applied then
    select l.revision, l.written_at, l.document into revision, wrote, document
      from "released_${release}".locker_lock l where l.name = lock_name;
  else
    if next is not null then
      wrote := clock;
    end if;
    if cardinality(taken) > 0 then
      delete from "released_${release}".locker_inbox i where i.name = lock_name and i.id = any (taken);
      inbox_ids := array(select i.id from "released_${release}".locker_inbox i where i.name = lock_name order by i.id);
    end if;
    if cardinality(wake) > 0 then
      ignored := "released_${release}".locker_tell(lock_name, wake);
    end if;
  end if;
  written_at := "released_${release}".locker_micros(wrote);
  at := "released_${release}".locker_micros(clock);
  if cardinality(inbox_ids) > 0 then
    inbox_requests := array(select i.request from "released_${release}".locker_inbox i where i.name = lock_name order by i.id);
  end if;
end $$;


--
-- Name: locker_swap_batch(text[], bigint[], text[], text[], boolean[], text[], boolean, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_swap_batch(names text[], expected bigint[], documents text[], taken text[], take_all boolean[], wake text[], flush boolean, patience integer) RETURNS TABLE(place integer, applied boolean, revision bigint, written_at bigint, document text, inbox_ids bigint[], inbox_requests text[], at bigint)
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  ignored text := "released_${release}".locker_begin(patience);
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
  micros := "released_${release}".locker_micros(clock);
  if to_make is not null then
    epoch := "released_${release}".locker_draw() >> 42;
    with done as (
      insert into "released_${release}".locker_lock as l (name, revision, written_at, document)
        select names[n], (epoch << 42) + nextval('"released_${release}".locker_revision'), clock, documents[n]
          from unnest(to_make) n
          where (select i.id from "released_${release}".locker_inbox i where i.name = names[n] limit 1) is null
        on conflict do nothing returning l.name, l.revision)
    select array_agg(d.name), array_agg(d.revision) into made, revisions from done d;
  end if;
  if to_remove is not null then
    with done as (
      delete from "released_${release}".locker_lock l
        where l.name = any (to_remove) and l.revision = expected[array_position(names, l.name)]
          and (select i.id from "released_${release}".locker_inbox i where i.name = l.name limit 1) is null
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
        from "released_${release}".locker_swap(names[place], expected[place], documents[place], taken[place]::bigint[],
          take_all[place], wake[place]::text[], patience) s;
      flush := flush or not applied;
    end if;
    return next;
  end loop;
  if not flush then
    ignored := set_config('synchronous_commit', 'off', true);
  end if;
end $$;


--
-- Name: locker_swap_uncontended(text, bigint, text, boolean, boolean, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_swap_uncontended(lock_name text, expected bigint, next text, take_all boolean, flush boolean, patience integer) RETURNS text[]
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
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
      delete from "released_${release}".locker_lock l
        where l.name = lock_name and l.revision = expected
          and not exists (select from "released_${release}".locker_inbox i where i.name = lock_name)
        returning array['0', "released_${release}".locker_micros(clock_timestamp())::text] into answer;
    else
      -- The epoch must be the present one, as in locker_present_epoch and locker_draw.
      insert into "released_${release}".locker_lock as l (name, revision, written_at, document)
        select lock_name, ((e.base + e.timeline)::bigint << 42) + nextval('"released_${release}".locker_revision'),
            clock_timestamp(), next
          from "released_${release}".locker_epoch e
          where e.started = pg_postmaster_start_time() and e.base + e.timeline <= 2047
            and e.timeline = ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer
            and not exists (select from "released_${release}".locker_inbox i where i.name = lock_name)
        on conflict do nothing
        returning array[l.revision::text, "released_${release}".locker_micros(l.written_at)::text] into answer;
    end if;
  end if;
  if answer is null then
    if current_setting('transaction_read_only') = 'on' then
      raise exception 'The transaction is read only.' using errcode = 'read_only_sql_transaction';
    end if;
    select array[s.applied::text, coalesce(s.revision, 0)::text, coalesce(s.written_at, 0)::text, s.document, s.at::text]
        || s.inbox_ids::text[] || s.inbox_requests, flush or not s.applied
      into answer, flush
      from "released_${release}".locker_swap(lock_name, expected, next, '{}', take_all, '{}', patience) s;
  end if;
  if not flush then
    ignored := set_config('synchronous_commit', 'off', true);
  end if;
  return answer;
end $$;


--
-- Name: locker_take_turn(text, boolean, integer); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_take_turn(lock_name text, alone boolean, patience integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
  key bigint := hashtextextended('locker:' || lock_name, 0);
begin
  if current_setting('transaction_isolation') <> 'read committed' or current_setting('synchronous_commit') = 'off' then
    perform "released_${release}".locker_begin(patience);
  end if;
  if alone then
    if not pg_try_advisory_xact_lock(key) then
      perform set_config('lock_timeout', patience::text, true);
      perform pg_advisory_xact_lock(key);
    end if;
  elsif not pg_try_advisory_xact_lock_shared(key) then
    perform set_config('lock_timeout', patience::text, true);
    perform pg_advisory_xact_lock_shared(key);
  end if;
end $$;


--
-- Name: locker_tell(text, text[]); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_tell(lock_name text, wake text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  perform pg_notify(s.channel, s.id || ' ' || lock_name)
    from "released_${release}".locker_session s
    where s.id = any (wake) and s.channel is not null;
end $$;


--
-- Name: locker_tell_signed(text, text[], text, bigint, bigint, text, bigint[], text[]); Type: FUNCTION; Schema: released_${release}; Owner: -
--

CREATE FUNCTION released_${release}.locker_tell_signed(lock_name text, wake text[], key text, revision bigint, at bigint, document text, inbox_ids bigint[], inbox_requests text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
  -- Half of what a notification can hold. A longer record is cheaper to read as a difference.
  longest constant integer := 4000;
  message text;
begin
  if octet_length(document) <= longest and current_setting('synchronous_standby_names') = '' then
    message := lock_name || chr(10) || at || ' ' || revision || ' ' || octet_length(document) || ':' || document;
    for n in 1 .. cardinality(inbox_ids) loop
      exit when octet_length(message) > longest;
      message := message || inbox_ids[n] || ' ' || octet_length(inbox_requests[n]) || ':' || inbox_requests[n];
    end loop;
    message := case when octet_length(message) <= longest then
      message || chr(10) || encode(sha256(convert_to(key || message || key, 'UTF8')), 'hex') end;
  end if;
  perform pg_notify(s.channel, s.id || ' ' || coalesce(message, lock_name))
    from "released_${release}".locker_session s
    where s.id = any (wake) and s.channel is not null;
end $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: locker_epoch; Type: TABLE; Schema: released_${release}; Owner: -
--

CREATE TABLE released_${release}.locker_epoch (
    one boolean DEFAULT true NOT NULL,
    base integer NOT NULL,
    timeline integer NOT NULL,
    system bigint NOT NULL,
    started timestamp with time zone NOT NULL,
    CONSTRAINT locker_epoch_one_check CHECK (one)
);


--
-- Name: locker_inbox; Type: TABLE; Schema: released_${release}; Owner: -
--

CREATE TABLE released_${release}.locker_inbox (
    name text NOT NULL COLLATE pg_catalog."C",
    id bigint NOT NULL,
    request text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');


--
-- Name: locker_lock; Type: TABLE; Schema: released_${release}; Owner: -
--

CREATE TABLE released_${release}.locker_lock (
    name text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    written_at timestamp with time zone NOT NULL,
    document text NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');


--
-- Name: locker_revision; Type: SEQUENCE; Schema: released_${release}; Owner: -
--

CREATE SEQUENCE released_${release}.locker_revision
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    MAXVALUE 4398046511103
    CACHE 1;


--
-- Name: locker_schema; Type: TABLE; Schema: released_${release}; Owner: -
--

CREATE TABLE released_${release}.locker_schema (
    one boolean DEFAULT true NOT NULL,
    version integer NOT NULL,
    CONSTRAINT locker_schema_one_check CHECK (one)
);


--
-- Name: locker_session; Type: TABLE; Schema: released_${release}; Owner: -
--

CREATE TABLE released_${release}.locker_session (
    id text NOT NULL COLLATE pg_catalog."C",
    time_to_live interval NOT NULL,
    opened_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    holder text NOT NULL,
    channel text
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');


--
-- Name: locker_wake_key; Type: SEQUENCE; Schema: released_${release}; Owner: -
--

CREATE SEQUENCE released_${release}.locker_wake_key
    START WITH -9223372036854775808
    INCREMENT BY 1
    MINVALUE -9223372036854775808
    NO MAXVALUE
    CACHE 1;


--
-- Data for Name: locker_epoch; Type: TABLE DATA; Schema: released_${release}; Owner: -
--

-- rows


--
-- Data for Name: locker_inbox; Type: TABLE DATA; Schema: released_${release}; Owner: -
--



--
-- Data for Name: locker_lock; Type: TABLE DATA; Schema: released_${release}; Owner: -
--

-- rows


--
-- Data for Name: locker_schema; Type: TABLE DATA; Schema: released_${release}; Owner: -
--

-- rows


--
-- Data for Name: locker_session; Type: TABLE DATA; Schema: released_${release}; Owner: -
--

-- rows


--
-- Name: locker_revision; Type: SEQUENCE SET; Schema: released_${release}; Owner: -
--

-- rows


--
-- Name: locker_wake_key; Type: SEQUENCE SET; Schema: released_${release}; Owner: -
--

-- rows


--
-- Name: locker_epoch locker_epoch_pkey; Type: CONSTRAINT; Schema: released_${release}; Owner: -
--

ALTER TABLE ONLY released_${release}.locker_epoch
    ADD CONSTRAINT locker_epoch_pkey PRIMARY KEY (one);


--
-- Name: locker_inbox locker_inbox_pkey; Type: CONSTRAINT; Schema: released_${release}; Owner: -
--

ALTER TABLE ONLY released_${release}.locker_inbox
    ADD CONSTRAINT locker_inbox_pkey PRIMARY KEY (name, id);


--
-- Name: locker_lock locker_lock_pkey; Type: CONSTRAINT; Schema: released_${release}; Owner: -
--

ALTER TABLE ONLY released_${release}.locker_lock
    ADD CONSTRAINT locker_lock_pkey PRIMARY KEY (name);


--
-- Name: locker_schema locker_schema_pkey; Type: CONSTRAINT; Schema: released_${release}; Owner: -
--

ALTER TABLE ONLY released_${release}.locker_schema
    ADD CONSTRAINT locker_schema_pkey PRIMARY KEY (one);


--
-- Name: locker_session locker_session_pkey; Type: CONSTRAINT; Schema: released_${release}; Owner: -
--

ALTER TABLE ONLY released_${release}.locker_session
    ADD CONSTRAINT locker_session_pkey PRIMARY KEY (id);


--
-- PostgreSQL database dump complete
--

-- rows


-- The tables and procedures of Locker's backend for MySQL and MariaDB, version 1. Running this again changes nothing.
--
-- Each request is one call and one transaction. All text is stored as UTF-8 bytes, because collations treat different
-- names as equal. Times are microseconds since 1970 on the server's clock. The procedures run with the caller's rights.

-- A writer first locks the stripe of the lock's name. That orders the writes of a name that has no row, without gap
-- locks. The stripe also issues revisions and inbox ids, which always rise and are never behind the clock.
create table if not exists @database@@prefix@_stripe (
  id smallint primary key,
  issued bigint not null
) engine = InnoDB$$

-- The locks that are held, awaited, or keep a value.
create table if not exists @database@@prefix@_lock (
  name varbinary(512) primary key,
  revision bigint not null,
  written_at bigint not null,
  document longblob not null
) engine = InnoDB$$

-- Requests that are in no document yet.
create table if not exists @database@@prefix@_inbox (
  name varbinary(512) not null,
  id bigint not null,
  request longblob not null,
  primary key (name, id)
) engine = InnoDB$$

create table if not exists @database@@prefix@_session (
  id varbinary(64) primary key,
  time_to_live bigint not null,
  expires_at bigint not null,
  holder blob not null
) engine = InnoDB$$

-- The latest wake-up for each session and lock. A client polls the rows of its sessions.
create table if not exists @database@@prefix@_wake (
  session_id varbinary(64) not null,
  name varbinary(512) not null,
  id bigint not null,
  primary key (session_id, name)
) engine = InnoDB$$

-- Locks the stripe of a name, and issues its next number.
--
-- It also keeps writers out of a table that a restore has created but not yet loaded, because the restore would stop at
-- a duplicate key. Such a table lacks its marker row. The markers are inserted again if no table is new, or if all
-- tables were emptied.
create procedure if not exists @database@@prefix@_issue(p_name varbinary(512), out p_issued bigint)
sql security invoker
begin
  declare v_markers int;
  insert into @prefix@_stripe (id, issued) values (crc32(p_name) % 256, @now@)
    on duplicate key update issued = greatest(issued + 1, @now@);
  select issued, (select count(*) from @prefix@_stripe where id = -1)
      + (select count(*) from @prefix@_lock where name = '')
      + (select count(*) from @prefix@_wake where session_id = '' and name = '')
    into p_issued, v_markers from @prefix@_stripe where id = crc32(p_name) % 256;
  if v_markers < 3 then
    if (select count(*) from @prefix@_stripe) + (select count(*) from @prefix@_schema) = 1 then
      insert ignore into @prefix@_schema (id, version) values (1, 1);
    elseif exists (select 1 from information_schema.tables
        where table_schema = database() and table_name in ('@prefix@_stripe', '@prefix@_lock', '@prefix@_wake')
          and abs(timestampdiff(second, create_time, now())) < @quiet@) then
      signal sqlstate '42S02' set mysql_errno = 1146, message_text = 'A restore has not yet loaded a new table.';
    end if;
    insert ignore into @prefix@_stripe (id, issued) values (-1, 0);
    insert ignore into @prefix@_lock (name, revision, written_at, document) values ('', 0, 0, '');
    insert ignore into @prefix@_wake (session_id, name, id) values ('', '', 0);
  end if;
end$$

-- Returns a record as rows of (kind, revision or id, written_at, text, now). Kind 0 starts a record, kind 1 starts the
-- record of an applied swap, and kind 2 is an inbox entry.
create procedure if not exists @database@@prefix@_show(p_name varbinary(512))
sql security invoker
begin
  select 0, l.revision, l.written_at, l.document, @now@
    from (select 1) d left join @prefix@_lock l on l.name = p_name;
  select 2, id, 0, request, 0 from @prefix@_inbox where name = p_name order by id;
end$$

-- Each item of a list of sessions ends with a comma.
create procedure if not exists @database@@prefix@_notify(p_name varbinary(512), p_sessions longblob, p_id bigint)
sql security invoker
begin
  declare v_session varbinary(64);
  declare v_alive int;
  while length(p_sessions) > 0 do
    set v_session = substring_index(p_sessions, ',', 1);
    set p_sessions = substring(p_sessions, length(v_session) + 2);
    select count(*) into v_alive from @prefix@_session where id = v_session;
    if v_alive then
      insert into @prefix@_wake (session_id, name, id) values (v_session, p_name, p_id)
        on duplicate key update id = p_id;
    end if;
  end while;
end$$

create procedure if not exists @database@@prefix@_remove(p_session varbinary(64))
sql security invoker
begin
  delete from @prefix@_session where id = p_session;
  delete from @prefix@_wake where session_id = p_session;
end$$

-- Each item of a list of names or requests starts with its length in ten digits.
create procedure if not exists @database@@prefix@_read(p_names longblob, p_timeout int)
sql security invoker
begin
  declare v_at, v_length int default 1;
  @begin repeatable read@
    while v_at <= length(p_names) do
      set v_length = cast(substring(p_names, v_at, 10) as unsigned);
      call @prefix@_show(substring(p_names, v_at + 10, v_length));
      set v_at = v_at + 10 + v_length;
    end while;
  @commit@
end$$

create procedure if not exists @database@@prefix@_names(
  p_prefix blob, p_after blob, p_limit int, p_timeout int)
sql security invoker
begin
  @begin repeatable read@
    (select name from @prefix@_lock where name > p_after and name >= p_prefix order by name limit p_limit)
    union
    (select distinct name from @prefix@_inbox where name > p_after and name >= p_prefix order by name limit p_limit)
    order by name limit p_limit;
  @commit@
end$$

create procedure if not exists @database@@prefix@_post(
  p_name varbinary(512), p_requests longblob, p_wake longblob, p_timeout int)
sql security invoker
begin
  declare v_at, v_length int default 1;
  declare v_id bigint;
  @begin read committed@
    repeat
      call @prefix@_issue(p_name, v_id);
      if v_at <= length(p_requests) then
        set v_length = cast(substring(p_requests, v_at, 10) as unsigned);
        insert into @prefix@_inbox (name, id, request)
          values (p_name, v_id, substring(p_requests, v_at + 10, v_length));
        set v_at = v_at + 10 + v_length;
      end if;
    until v_at > length(p_requests) end repeat;
    call @prefix@_notify(p_name, p_wake, v_id);
    call @prefix@_show(p_name);
  @commit@
end$$

-- p_taken has p_count inbox ids, separated by commas. An applied swap does not return the document.
create procedure if not exists @database@@prefix@_swap(
  p_name varbinary(512), p_expected bigint, p_document longblob, p_taken longblob, p_count int, p_all boolean,
  p_wake longblob, p_timeout int)
sql security invoker
begin
  declare v_issued, v_now, v_revision, v_waiting, v_found bigint default 0;
  @begin read committed@
    call @prefix@_issue(p_name, v_issued);
    select @now@, coalesce((select revision from @prefix@_lock where name = p_name), 0),
        count(*), coalesce(sum(find_in_set(id, p_taken) > 0), 0)
      into v_now, v_revision, v_waiting, v_found
      from @prefix@_inbox where name = p_name;
    if v_revision <> p_expected or v_found <> p_count or (p_all and v_waiting <> p_count) then
      call @prefix@_show(p_name);
      rollback and no chain no release;
    else
      if p_document is null then
        delete from @prefix@_lock where name = p_name;
      elseif p_expected = 0 then
        insert into @prefix@_lock (name, revision, written_at, document) values (p_name, v_issued, v_now, p_document);
      else
        update @prefix@_lock set revision = v_issued, written_at = v_now, document = p_document where name = p_name;
      end if;
      select 1, if(p_document is null, 0, v_issued), if(p_document is null, 0, v_now), null, v_now;
      if p_count > 0 then
        delete from @prefix@_inbox where name = p_name and find_in_set(id, p_taken);
      end if;
      if v_waiting > p_count then
        select 2, id, 0, request, 0 from @prefix@_inbox where name = p_name order by id;
      end if;
      if length(p_wake) > 0 then
        call @prefix@_notify(p_name, p_wake, v_issued);
      end if;
    end if;
  @commit@
end$$

-- Removes wake-ups that a client has delivered.
create procedure if not exists @database@@prefix@_forget(p_session varbinary(64), p_ids longblob, p_timeout int)
sql security invoker
begin
  @begin read committed@
    delete from @prefix@_wake where session_id = p_session and find_in_set(id, p_ids);
  @commit@
end$$

create procedure if not exists @database@@prefix@_open(
  p_session varbinary(64), p_micros bigint, p_holder blob, p_timeout int)
sql security invoker
begin
  @begin read committed@
    insert into @prefix@_session (id, time_to_live, expires_at, holder)
      values (p_session, p_micros, @now@ + p_micros, p_holder);
  @commit@
end$$

-- The clock is read in a statement after the row lock, because a statement sees the time at which it started.
create procedure if not exists @database@@prefix@_beat(p_session varbinary(64), p_sweep boolean, p_timeout int)
sql security invoker
begin
  declare v_until bigint;
  declare v_dead varbinary(64);
  declare v_left int default if(p_sweep, 100, 0);
  @begin read committed@
    select expires_at into v_until from @prefix@_session where id = p_session for update;
    if v_until > @now@ then
      update @prefix@_session set expires_at = @now@ + time_to_live where id = p_session;
      select 1;
    else
      call @prefix@_remove(p_session);
      select 0;
    end if;
    sweep: while v_left > 0 do
      set v_dead = null, v_left = v_left - 1;
      select id into v_dead from @prefix@_session where expires_at <= @now@ limit 1 for update skip locked;
      if v_dead is null then
        select w.session_id into v_dead from @prefix@_wake w left join @prefix@_session s on s.id = w.session_id
          where s.id is null and w.session_id <> '' limit 1;
      end if;
      if v_dead is null then
        leave sweep;
      end if;
      call @prefix@_remove(v_dead);
    end while;
  @commit@
end$$

create procedure if not exists @database@@prefix@_end(p_session varbinary(64), p_timeout int)
sql security invoker
begin
  @begin read committed@
    call @prefix@_remove(p_session);
  @commit@
end$$

-- Returns the suspects that are absent, or expired and removed by this call. Callers sort them, to avoid deadlocks.
create procedure if not exists @database@@prefix@_bury(p_suspects longblob, p_timeout int)
sql security invoker
begin
  declare v_session varbinary(64);
  declare v_until bigint;
  @begin read committed@
    while length(p_suspects) > 0 do
      set v_session = substring_index(p_suspects, ',', 1);
      set p_suspects = substring(p_suspects, length(v_session) + 2);
      select max(expires_at) into v_until from @prefix@_session where id = v_session;
      if v_until <= @now@ then
        select max(expires_at) into v_until from @prefix@_session where id = v_session for update;
        if v_until <= @now@ then
          call @prefix@_remove(v_session);
          set v_until = null;
        end if;
      end if;
      if v_until is null then
        select v_session;
      end if;
    end while;
  @commit@
end$$

-- Comes last, so that its row shows a complete installation.
create table if not exists @database@@prefix@_schema (
  id tinyint primary key,
  version int not null
) engine = InnoDB$$

-- The marker rows, whose keys belong to no stripe, lock or session.
insert ignore into @database@@prefix@_stripe (id, issued) values (-1, 0)$$
insert ignore into @database@@prefix@_lock (name, revision, written_at, document) values ('', 0, 0, '')$$
insert ignore into @database@@prefix@_wake (session_id, name, id) values ('', '', 0)$$

-- The place of the server's record. It tells a new inbox from one that a restore is about to load.
insert ignore into @database@@prefix@_inbox (name, id, request) values ('', 0, 'no server')$$

insert ignore into @database@@prefix@_schema (id, version) values (1, 1)$$

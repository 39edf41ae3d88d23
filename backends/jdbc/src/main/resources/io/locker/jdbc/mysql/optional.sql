-- Optional procedures that only improve performance. A client uses them if they exist and it may execute them. Like
-- swap, those that write lock the stripe of a name before they read or write its rows, so they are ordered with every
-- other writer. They leave a swap to swap if its stripe is missing, and create no row in a table of locks that lacks
-- its marker, so they keep out of a restore.

-- Equivalent to swap for a swap that creates or removes a document, takes no request and wakes no session. An
-- uncontended lock needs two statements; any other is left to swap. A removal needs no revision, and a creation takes
-- the time as its revision if the stripe is behind the clock.
create procedure if not exists @database@@prefix@_swap_uncontended(
  p_name varbinary(512), p_expected bigint, p_document longblob, p_all boolean, p_timeout int)
sql security invoker
begin
  declare v_now bigint default @now@;
  declare v_done int default 0;
  @begin read committed@
    if p_document is null then
      select count(*) into v_done from @prefix@_stripe where id = crc32(p_name) % 256 for update;
      if v_done then
        delete from @prefix@_lock where name = p_name and revision = p_expected
          and not exists (select 1 from @prefix@_inbox i where i.name = p_name);
        set v_done = row_count();
      end if;
    else
      update @prefix@_stripe set issued = v_now where id = crc32(p_name) % 256 and issued < v_now
        and exists (select 1 from @prefix@_lock m where m.name = '');
      if row_count() then
        insert ignore into @prefix@_lock (name, revision, written_at, document)
          select p_name, v_now, v_now, p_document from dual
            where not exists (select 1 from @prefix@_inbox i where i.name = p_name);
        set v_done = row_count();
      end if;
    end if;
    if not v_done then
      rollback and no chain no release;
    end if;
  @commit@
  if v_done then
    select 1, if(p_document is null, 0, v_now), if(p_document is null, 0, v_now), null, v_now;
  else
    call @prefix@_swap(p_name, p_expected, p_document, '', 0, p_all, '',
      greatest(1, p_timeout - (@now@ - v_now) div 1000000));
  end if;
end$$

-- Applies, in one transaction, swaps of different locks that take no request and wake no session. p_names has their
-- names, separated by line feeds. Each item of p_swaps has the expected revision in 19 digits, the length of the
-- document in ten, and the document, which is empty for a removal. The result lists the new revisions, with 0 for a
-- removal, and -1 for a swap that changed nothing because its stripe was locked or missing, its revision differed, or
-- its inbox had requests.
--
-- A statement costs the server far more than a row, so each swap has only one, without a subquery. Three others serve a
-- group of swaps: they lock its stripes, look into its inboxes, and advance its stripes to the one revision that all
-- its new documents get.
--
-- The procedure never waits for a stripe, so it cannot deadlock, and a blocked lock delays no other. After an error,
-- the list is empty and nothing has changed; the client then finds the swap at fault by sending each alone.
create procedure if not exists @database@@prefix@_swap_batch(p_names blob, p_swaps longblob, p_timeout int)
sql security invoker
begin
  declare v_now bigint default @now@;
  declare v_marked, v_any_awaited, v_awaited, v_left, v_length int default 0;
  declare v_at int default 1;
  declare v_expected, v_revision, v_result bigint;
  declare v_name varbinary(512);
  declare v_locked, v_written, v_results blob default '';
  @begin read committed@
    begin
      declare exit handler for sqlexception begin
        rollback and no chain no release;
        set v_results = '';
      end;
      set session innodb_lock_wait_timeout = 1;
      while length(p_names) > 0 do
        -- Each id is between commas, so one that group_concat_max_len has cut matches no stripe.
        select group_concat(',', id, ',' separator ''), greatest(max(issued) + 1, v_now) into v_locked, v_revision
          from @prefix@_stripe force index (primary) where id in (@stripes in p_names@)
          for update skip locked;
        select count(*), exists (select 1 from @prefix@_inbox force index (primary) where name in (@names in p_names@))
          into v_marked, v_any_awaited from @prefix@_lock where name = '';
        set v_left = @group size@, v_awaited = 0, v_written = '';
        repeat
          set v_name = substring_index(p_names, x'0a', 1),
            p_names = substring(p_names, length(v_name) + 2),
            v_expected = cast(substring(p_swaps, v_at, 19) as signed),
            v_length = cast(substring(p_swaps, v_at + 19, 10) as signed),
            v_at = v_at + 29 + v_length,
            v_left = v_left - 1,
            v_result = -1;
          if v_any_awaited then
            select count(*) into v_awaited from @prefix@_inbox where name = v_name;
          end if;
          if v_marked and not v_awaited and locate(concat(',', crc32(v_name) % 256, ','), v_locked) then
            if v_length = 0 then
              delete from @prefix@_lock where name = v_name and revision = v_expected;
            elseif v_expected = 0 then
              insert ignore into @prefix@_lock (name, revision, written_at, document)
                values (v_name, v_revision, v_now, substring(p_swaps, v_at - v_length, v_length));
            else
              update @prefix@_lock
                set revision = v_revision, written_at = v_now, document = substring(p_swaps, v_at - v_length, v_length)
                where name = v_name and revision = v_expected;
            end if;
            set v_result = if(row_count() = 0, -1, if(v_length = 0, 0, v_revision));
            if v_result > 0 then
              set v_written = concat_ws(x'0a', nullif(v_written, ''), v_name);
            end if;
          end if;
          set v_results = concat(v_results, v_result, ',');
        until v_left = 0 or length(p_names) = 0 end repeat;
        if length(v_written) > 0 then
          update @prefix@_stripe force index (primary) set issued = v_revision where id in (@stripes in v_written@);
        end if;
      end while;
    end;
    select v_results, v_now;
  @commit@
end$$

-- An installed schema may lack the marker.
insert ignore into @database@@prefix@_lock (name, revision, written_at, document) values ('', 0, 0, '')$$

-- Waits for about p_micros at most until a session has a wake-up whose id is not in the list p_seen. It locks no row.
-- Its pauses grow with the time since the client's locks last changed, which was p_quiet microseconds before the call.
--
-- It returns all wake-ups of the session, as the rows of show in any order, each followed by the name and the id. A
-- swap's wake-up has the revision as its id. If a new one still matches the document, its rows have the record, whose
-- time is that of the swap; otherwise the revision is null. One statement reads all rows, so they have one snapshot.
create procedure if not exists @database@@prefix@_wait(
  p_session varbinary(64), p_seen blob, p_quiet int, p_micros int, p_timeout int)
sql security invoker
begin
  declare v_new, v_slept, v_pause int default 0;
  declare v_until bigint default @now@ + p_micros;
  @begin read committed@
    waiting: loop
      select count(*) into v_new from @prefix@_wake where session_id = p_session and not find_in_set(id, p_seen);
      -- The sum of the pauses ends the wait even if the clock is set back.
      if v_new or v_slept >= p_micros or @now@ >= v_until then
        leave waiting;
      end if;
      set v_pause = greatest(1000, (p_quiet + v_slept) div 16), v_slept = v_slept + v_pause;
      do sleep(v_pause / 1e6);
    end loop;
    select 0, l.revision, l.written_at, l.document, l.written_at, w.name, w.id
      from @prefix@_wake w
        left join @prefix@_lock l on l.name = w.name and l.revision = w.id and not find_in_set(w.id, p_seen)
      where w.session_id = p_session
    union all
    select 2, i.id, 0, i.request, 0, w.name, w.id
      from @prefix@_wake w
        straight_join @prefix@_lock l on l.name = w.name and l.revision = w.id
        straight_join @prefix@_inbox i on i.name = w.name
      where w.session_id = p_session and not find_in_set(w.id, p_seen);
  @commit@
end$$

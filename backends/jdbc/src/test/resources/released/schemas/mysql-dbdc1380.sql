/*M!999999\- enable the sandbox mode */ 

CREATE DATABASE /*!32312 IF NOT EXISTS*/ `released_${release}` /*!40100 DEFAULT CHARACTER SET latin1 COLLATE latin1_swedish_ci */;

USE `released_${release}`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `locker_inbox` (
  `name` varbinary(512) NOT NULL,
  `id` bigint(20) NOT NULL,
  `request` longblob NOT NULL,
  PRIMARY KEY (`name`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `locker_lock` (
  `name` varbinary(512) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `written_at` bigint(20) NOT NULL,
  `document` longblob NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
-- rows
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `locker_schema` (
  `id` tinyint(4) NOT NULL,
  `version` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
-- rows
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `locker_session` (
  `id` varbinary(64) NOT NULL,
  `time_to_live` bigint(20) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `holder` blob NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
-- rows
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `locker_stripe` (
  `id` smallint(6) NOT NULL,
  `issued` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
-- rows
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `locker_wake` (
  `session_id` varbinary(64) NOT NULL,
  `name` varbinary(512) NOT NULL,
  `id` bigint(20) NOT NULL,
  PRIMARY KEY (`session_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
-- rows
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_beat`(p_session varbinary(64), p_sweep boolean, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_until bigint;
  declare v_dead varbinary(64);
  declare v_left int default if(p_sweep, 100, 0);
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    select expires_at into v_until from locker_session where id = p_session for update;
    if v_until > timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) then
      update locker_session set expires_at = timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) + time_to_live where id = p_session;
      select 1;
    else
      call locker_remove(p_session);
      select 0;
    end if;
    sweep: while v_left > 0 do
      set v_dead = null, v_left = v_left - 1;
      select id into v_dead from locker_session where expires_at <= timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) limit 1 for update skip locked;
      if v_dead is null then
        select w.session_id into v_dead from locker_wake w left join locker_session s on s.id = w.session_id
          where s.id is null and w.session_id <> '' limit 1;
      end if;
      if v_dead is null then
        leave sweep;
      end if;
      call locker_remove(v_dead);
    end while;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_bury`(p_suspects longblob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_session varbinary(64);
  declare v_until bigint;
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    while length(p_suspects) > 0 do
      set v_session = substring_index(p_suspects, ',', 1);
      set p_suspects = substring(p_suspects, length(v_session) + 2);
      select max(expires_at) into v_until from locker_session where id = v_session;
      if v_until <= timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) then
        select max(expires_at) into v_until from locker_session where id = v_session for update;
        if v_until <= timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) then
          call locker_remove(v_session);
          set v_until = null;
        end if;
      end if;
      if v_until is null then
        select v_session;
      end if;
    end while;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_end`(p_session varbinary(64), p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    call locker_remove(p_session);
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_forget`(p_session varbinary(64), p_ids longblob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    delete from locker_wake where session_id = p_session and find_in_set(id, p_ids);
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_issue`(p_name varbinary(512), out p_issued bigint)
    SQL SECURITY INVOKER
begin
  declare v_markers int;
  insert into locker_stripe (id, issued) values (crc32(p_name) % 256, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)))
    on duplicate key update issued = greatest(issued + 1, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)));
  select issued, (select count(*) from locker_stripe where id = -1)
      + (select count(*) from locker_lock where name = '')
      + (select count(*) from locker_wake where session_id = '' and name = '')
    into p_issued, v_markers from locker_stripe where id = crc32(p_name) % 256;
  if v_markers < 3 then
    if (select count(*) from locker_stripe) + (select count(*) from locker_schema) = 1 then
      insert ignore into locker_schema (id, version) values (1, 1);
    elseif exists (select 1 from information_schema.tables
        where table_schema = database() and table_name in ('locker_stripe', 'locker_lock', 'locker_wake')
          and abs(timestampdiff(second, create_time, now())) < 10) then
      signal sqlstate '42S02' set mysql_errno = 1146, message_text = 'A restore has not yet loaded a new table.';
    end if;
    insert ignore into locker_stripe (id, issued) values (-1, 0);
    insert ignore into locker_lock (name, revision, written_at, document) values ('', 0, 0, '');
    insert ignore into locker_wake (session_id, name, id) values ('', '', 0);
  end if;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_names`(
  p_prefix blob, p_after blob, p_limit int, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level repeatable read;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    (select name from locker_lock where name > p_after and name >= p_prefix order by name limit p_limit)
    union
    (select distinct name from locker_inbox where name > p_after and name >= p_prefix order by name limit p_limit)
    order by name limit p_limit;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_notify`(p_name varbinary(512), p_sessions longblob, p_id bigint)
    SQL SECURITY INVOKER
begin
  declare v_session varbinary(64);
  declare v_alive int;
  while length(p_sessions) > 0 do
    set v_session = substring_index(p_sessions, ',', 1);
    set p_sessions = substring(p_sessions, length(v_session) + 2);
    select count(*) into v_alive from locker_session where id = v_session;
    if v_alive then
      insert into locker_wake (session_id, name, id) values (v_session, p_name, p_id)
        on duplicate key update id = p_id;
    end if;
  end while;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_open`(
  p_session varbinary(64), p_micros bigint, p_holder blob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    insert into locker_session (id, time_to_live, expires_at, holder)
      values (p_session, p_micros, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) + p_micros, p_holder);
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_post`(
  p_name varbinary(512), p_requests longblob, p_wake longblob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_at, v_length int default 1;
  declare v_id bigint;
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    repeat
      call locker_issue(p_name, v_id);
      if v_at <= length(p_requests) then
        set v_length = cast(substring(p_requests, v_at, 10) as unsigned);
        insert into locker_inbox (name, id, request)
          values (p_name, v_id, substring(p_requests, v_at + 10, v_length));
        set v_at = v_at + 10 + v_length;
      end if;
    until v_at > length(p_requests) end repeat;
    call locker_notify(p_name, p_wake, v_id);
    call locker_show(p_name);
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_read`(p_names longblob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_at, v_length int default 1;
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level repeatable read;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    while v_at <= length(p_names) do
      set v_length = cast(substring(p_names, v_at, 10) as unsigned);
      call locker_show(substring(p_names, v_at + 10, v_length));
      set v_at = v_at + 10 + v_length;
    end while;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_remove`(p_session varbinary(64))
    SQL SECURITY INVOKER
begin
  delete from locker_session where id = p_session;
  delete from locker_wake where session_id = p_session;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_show`(p_name varbinary(512))
    SQL SECURITY INVOKER
begin
  select 0, l.revision, l.written_at, l.document, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))
    from (select 1) d left join locker_lock l on l.name = p_name;
  select 2, id, 0, request, 0 from locker_inbox where name = p_name order by id;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_swap`(
  p_name varbinary(512), p_expected bigint, p_document longblob, p_taken longblob, p_count int, p_all boolean,
  p_wake longblob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_issued, v_now, v_revision, v_waiting, v_found bigint default 0;
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    call locker_issue(p_name, v_issued);
    select timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)), coalesce((select revision from locker_lock where name = p_name), 0),
        count(*), coalesce(sum(find_in_set(id, p_taken) > 0), 0)
      into v_now, v_revision, v_waiting, v_found
      from locker_inbox where name = p_name;
    if v_revision <> p_expected or v_found <> p_count or (p_all and v_waiting <> p_count) then
      call locker_show(p_name);
      rollback and no chain no release;
    else
      if p_document is null then
        delete from locker_lock where name = p_name;
      elseif p_expected = 0 then
        insert into locker_lock (name, revision, written_at, document) values (p_name, v_issued, v_now, p_document);
      else
        update locker_lock set revision = v_issued, written_at = v_now, document = p_document where name = p_name;
      end if;
      select 1, if(p_document is null, 0, v_issued), if(p_document is null, 0, v_now), null, v_now;
      if p_count > 0 then
        delete from locker_inbox where name = p_name and find_in_set(id, p_taken);
      end if;
      if v_waiting > p_count then
        select 2, id, 0, request, 0 from locker_inbox where name = p_name order by id;
      end if;
      if length(p_wake) > 0 then
        call locker_notify(p_name, p_wake, v_issued);
      end if;
    end if;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_swap_batch`(p_names blob, p_swaps longblob, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_now bigint default timestampdiff(microsecond, '1970-01-01', utc_timestamp(6));
  declare v_marked, v_any_awaited, v_awaited, v_left, v_length int default 0;
  declare v_at int default 1;
  declare v_expected, v_revision, v_result bigint;
  declare v_name varbinary(512);
  declare v_locked, v_written, v_results blob default '';
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    begin
      declare exit handler for sqlexception begin
        rollback and no chain no release;
        set v_results = '';
      end;
      set session innodb_lock_wait_timeout = 1;
      while length(p_names) > 0 do
        -- Each id is between commas, so one that group_concat_max_len has cut matches no stripe.
        select group_concat(',', id, ',' separator ''), greatest(max(issued) + 1, v_now) into v_locked, v_revision
          from locker_stripe force index (primary) where id in (
            crc32(substring_index(substring_index(p_names, x'0a', 1), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 2), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 3), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 4), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 5), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 6), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 7), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 8), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 9), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 10), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 11), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 12), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 13), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 14), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 15), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(p_names, x'0a', 16), x'0a', -1)) % 256)
          for update skip locked;
        select count(*), exists (select 1 from locker_inbox force index (primary) where name in (
            substring_index(substring_index(p_names, x'0a', 1), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 2), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 3), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 4), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 5), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 6), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 7), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 8), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 9), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 10), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 11), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 12), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 13), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 14), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 15), x'0a', -1),
            substring_index(substring_index(p_names, x'0a', 16), x'0a', -1)))
          into v_marked, v_any_awaited from locker_lock where name = '';
        set v_left = 16, v_awaited = 0, v_written = '';
        repeat
          set v_name = substring_index(p_names, x'0a', 1),
            p_names = substring(p_names, length(v_name) + 2),
            v_expected = cast(substring(p_swaps, v_at, 19) as signed),
            v_length = cast(substring(p_swaps, v_at + 19, 10) as signed),
            v_at = v_at + 29 + v_length,
            v_left = v_left - 1,
            v_result = -1;
          if v_any_awaited then
            select count(*) into v_awaited from locker_inbox where name = v_name;
          end if;
          if v_marked and not v_awaited and locate(concat(',', crc32(v_name) % 256, ','), v_locked) then
            if v_length = 0 then
              delete from locker_lock where name = v_name and revision = v_expected;
            elseif v_expected = 0 then
              insert ignore into locker_lock (name, revision, written_at, document)
                values (v_name, v_revision, v_now, substring(p_swaps, v_at - v_length, v_length));
            else
              update locker_lock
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
          update locker_stripe force index (primary) set issued = v_revision where id in (
            crc32(substring_index(substring_index(v_written, x'0a', 1), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 2), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 3), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 4), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 5), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 6), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 7), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 8), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 9), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 10), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 11), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 12), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 13), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 14), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 15), x'0a', -1)) % 256,
            crc32(substring_index(substring_index(v_written, x'0a', 16), x'0a', -1)) % 256);
        end if;
      end while;
    end;
    select v_results, v_now;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'IGNORE_SPACE,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`root`@`127.0.0.1` PROCEDURE `locker_swap_uncontended`(
  p_name varbinary(512), p_expected bigint, p_document longblob, p_all boolean, p_timeout int)
    SQL SECURITY INVOKER
begin
  declare v_now bigint default timestampdiff(microsecond, '1970-01-01', utc_timestamp(6));
  declare v_done int default 0;
  declare v_timeout int default @@session.innodb_lock_wait_timeout;
  if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
    signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
  end if;
  set transaction isolation level read committed;
  begin
    declare exit handler for sqlexception begin
      rollback and no chain no release;
      set session innodb_lock_wait_timeout = v_timeout;
      resignal;
    end;
    set session innodb_lock_wait_timeout = p_timeout;
    start transaction;
    if p_document is null then
      select count(*) into v_done from locker_stripe where id = crc32(p_name) % 256 for update;
      if v_done then
        delete from locker_lock where name = p_name and revision = p_expected
          and not exists (select 1 from locker_inbox i where i.name = p_name);
        set v_done = row_count();
      end if;
    else
      update locker_stripe set issued = v_now where id = crc32(p_name) % 256 and issued < v_now
        and exists (select 1 from locker_lock m where m.name = '');
      if row_count() then
        insert ignore into locker_lock (name, revision, written_at, document)
          select p_name, v_now, v_now, p_document from dual
            where not exists (select 1 from locker_inbox i where i.name = p_name);
        set v_done = row_count();
      end if;
    end if;
    if not v_done then
      rollback and no chain no release;
    end if;
    commit and no chain no release;
    set session innodb_lock_wait_timeout = v_timeout;
  end;
  if v_done then
    select 1, if(p_document is null, 0, v_now), if(p_document is null, 0, v_now), null, v_now;
  else
    call locker_swap(p_name, p_expected, p_document, '', 0, p_all, '',
      greatest(1, p_timeout - (timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) - v_now) div 1000000));
  end if;
end
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;

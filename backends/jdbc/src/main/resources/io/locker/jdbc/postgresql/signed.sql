-- Wake-ups that carry the record of their swap. They only improve performance.

-- Every user of a database may notify, so the record is signed. The key is the value of this sequence, which users that
-- only inspect locks cannot read.
create sequence if not exists @schema@.locker_wake_key as bigint minvalue -9223372036854775808;
do $key$ begin
  perform setval('@schema@.locker_wake_key',
    ('x' || left(encode(sha256(uuid_send(gen_random_uuid())), 'hex'), 16))::bit(64)::bigint);
end $key$;

-- Like locker_tell, but adds the record; the class WakeUpMessage defines the format. A notification arrives only after
-- the commit, like the result of a read. However, a commit whose wait for standbys was cancelled also notifies, and
-- only a read waits for the standbys again.
create or replace function @schema@.locker_tell_signed(
  lock_name text, wake text[], key text, revision bigint, at bigint, document text,
  inbox_ids bigint[], inbox_requests text[]) returns void
language plpgsql as $$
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
    from @schema@.locker_session s
    where s.id = any (wake) and s.channel is not null;
end $$;

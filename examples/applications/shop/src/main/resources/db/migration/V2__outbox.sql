create table outbox (
    id bigint primary key,
    token bigint
);

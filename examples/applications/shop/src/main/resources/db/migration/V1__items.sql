create table item (
    name text primary key,
    quantity integer not null
);

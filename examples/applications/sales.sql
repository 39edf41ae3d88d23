-- The tables of box-office and kiosk. A show's count must always equal the number of its sales.
create table shows as select id, 0 as sold from generate_series(1, 4) as id;
create table sales (show_id int not null);
create table reports (tick timestamp not null default date_trunc('second', now()));

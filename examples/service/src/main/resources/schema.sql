create table film (id int primary key, title varchar(100) not null, tickets int default 0);
create table seat (name varchar(3) primary key, cents int not null);

insert into film (id, title) values (1, 'Metropolis'), (2, 'The General');
insert into seat values ('A1', 800), ('A2', 800), ('B1', 1100), ('B2', 1100);

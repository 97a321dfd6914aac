CREATE TABLE entries (transfer int, amount int);

CREATE TABLE orders (id serial PRIMARY KEY, cart text UNIQUE);

-- The database of a store's old till.
CREATE TABLE products (code TEXT PRIMARY KEY, name TEXT, price NUMERIC, on_hand INTEGER);
CREATE TABLE movements (id INTEGER PRIMARY KEY, code TEXT, kind TEXT, qty NUMERIC, price NUMERIC, receipt TEXT, web_order TEXT);

CREATE TRIGGER keep_stock AFTER INSERT ON movements BEGIN
    UPDATE products SET on_hand = on_hand + iif(new.kind = 'S', -new.qty, new.qty) WHERE code = new.code;
END;

INSERT INTO products VALUES ('earl-grey', 'Earl Grey, 100 g', 4.50, 12), ('teapot', 'Teapot, 1 l', 25.00, 3);

-- The only table that is added for Estoque: the web orders that customers will collect.
CREATE TABLE web_orders (order_no TEXT, code TEXT, qty INTEGER, paid INTEGER, PRIMARY KEY (order_no, code));

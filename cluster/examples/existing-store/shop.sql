-- The database of the chain's old web shop, to which nothing is added for Estoque.
CREATE TABLE articles (code TEXT PRIMARY KEY, price NUMERIC, stock INTEGER);
CREATE TABLE sales (id INTEGER PRIMARY KEY, status TEXT DEFAULT 'open', paid NUMERIC,
                    created TEXT DEFAULT CURRENT_TIMESTAMP, updated TEXT DEFAULT CURRENT_TIMESTAMP);
CREATE TABLE sale_lines (sale INTEGER, code TEXT, qty INTEGER, amount NUMERIC);

CREATE TRIGGER keep_stock AFTER INSERT ON sale_lines BEGIN
    UPDATE articles SET stock = stock - new.qty WHERE code = new.code;
END;

-- These numbers are from last night's export.
INSERT INTO articles VALUES ('earl-grey', 4.50, 12), ('teapot', 25.00, 3);

import Ledger

extension Schema {
    private static let kindNames = JournalRow.Kind.allCases.map {
        "WHEN \($0.rawValue) THEN '\($0.word)'"
    }

    /// Views for people who inspect the database with a SQLite tool; Estoque itself never reads them.
    static let views = """
        DROP VIEW IF EXISTS stock; DROP VIEW IF EXISTS catalogue; DROP VIEW IF EXISTS history;
        DROP VIEW IF EXISTS stores; DROP VIEW IF EXISTS conflicts;
        CREATE VIEW stock AS
        WITH last (key, number) AS (SELECT key, max(number) FROM level_pending GROUP BY key),
        newest AS (
            SELECT v.key, v.item, v.on_hand, v.reserved, v.allotted, v.unavailable, v.incoming,
                v.safety_stock, v.backorder_limit, v.version
            FROM level v LEFT JOIN last ON last.key = v.key WHERE last.key IS NULL
            UNION ALL
            SELECT p.key, v.item, p.on_hand, p.reserved, p.allotted, p.unavailable, p.incoming,
                p.safety_stock, p.backorder_limit, p.version
            FROM last JOIN level_pending p ON p.number = last.number JOIN level v ON v.key = p.key
        )
        SELECT i.sku, l.id AS location,
            v.on_hand - v.reserved - v.allotted - v.unavailable AS available,
            v.on_hand, v.reserved, v.allotted, v.unavailable, v.incoming,
            v.safety_stock, v.backorder_limit, v.version
        FROM newest v JOIN item i ON i.key = v.item JOIN location l ON l.key = v.key >> 32;
        CREATE VIEW catalogue AS
        SELECT sku, title, price, currency,
            CASE state WHEN 1 THEN 'ACTIVE' WHEN 2 THEN 'ARCHIVED' END AS state, version,
            (SELECT json_group_object(name, value) FROM item_attribute a WHERE a.item = i.key)
                AS attributes
        FROM item i;
        CREATE VIEW history AS
        SELECT sequence, position,
            strftime('%Y-%m-%dT%H:%M:%fZ', log_time / 1000000.0, 'unixepoch') AS time,
            CASE kind \(kindNames.joined(separator: " ")) ELSE kind END AS kind,
            length(body) AS bytes
        FROM journal;
        CREATE VIEW stores AS
        SELECT l.id AS location,
            (SELECT count(*) FROM store_record r WHERE r.kind = 3
                AND r.place BETWEEN l.key << 32 AND (l.key << 32) + 4294967295) AS allotments,
            (SELECT count(*) FROM store_record r WHERE r.kind BETWEEN 5 AND 9
                AND r.place >> 32 = l.key) AS conflicts,
            (SELECT count(*) FROM store_record r WHERE r.kind = 10
                AND r.place BETWEEN l.key << 32 AND (l.key << 32) + 4294967295) AS quarantined
        FROM store_record a JOIN location l ON l.key = a.place >> 32 WHERE a.kind = 1;
        CREATE VIEW conflicts AS
        SELECT printf('%x-%x-%x-%x', r.kind, r.place, r.sequence, r.line) AS name,
            CASE r.kind
                WHEN 5 THEN 'OVERSOLD' WHEN 6 THEN 'NEGATIVE_ON_HAND' WHEN 7 THEN 'FACT'
                WHEN 8 THEN 'EDIT' WHEN 9 THEN 'FORK' END AS kind,
            l.id AS location,
            CASE WHEN r.kind IN (5, 6, 8) THEN i.sku END AS sku,
            CASE WHEN r.kind = 7 THEN r.place & 4294967295 END AS epoch,
            CASE WHEN r.kind = 7 THEN r.sequence END AS sequence
        FROM store_record r JOIN location l ON l.key = r.place >> 32
            LEFT JOIN item i ON i.key = r.place & 4294967295
        WHERE r.kind BETWEEN 5 AND 9;
        """
}

import SQLiteSupport

/// The full-text index by which items are found: their titles, their products' titles and the values of their options.
///
/// Triggers on `item` maintain it. They read `item_field`, so an item's fields must be written before its row. Triggers
/// on `item_field` would need no such order, but FTS5 flushes after each statement, and each field has a statement of
/// its own.
enum SearchIndex {
    /// The index, and the view that computes its rows.
    ///
    /// The view splits `Size=M|Colour=Blue` by rewriting it as a JSON array. It leaves out the options' names, because
    /// every variant would match them.
    static let schema = """
        CREATE VIEW item_words (key, titles, options) AS
        SELECT key,
            title || coalesce((SELECT ' ' || value FROM item_field
                WHERE item = i.key AND name = 'product_title' AND NOT instr(i.title, value)), ''),
            (SELECT group_concat(substr(o.value, instr(o.value, '=') + 1), ' ')
                FROM item_field f, json_each('[' || replace(json_quote(f.value), '|', '","') || ']') o
                WHERE f.item = i.key AND f.name = 'options')
        FROM item i;
        CREATE VIRTUAL TABLE item_search USING fts5(
            titles, options, tokenize = 'unicode61 remove_diacritics 2', prefix = '1 2 3', columnsize = 0
        );
        CREATE TRIGGER item_search_insert AFTER INSERT ON item BEGIN
            INSERT INTO item_search (rowid, titles, options) SELECT * FROM item_words WHERE key = new.key;
        END;
        CREATE TRIGGER item_search_update AFTER UPDATE OF title ON item
            WHEN (SELECT titles, options FROM item_words WHERE key = new.key)
                IS NOT (SELECT titles, options FROM item_search WHERE rowid = new.key)
        BEGIN
            DELETE FROM item_search WHERE rowid = new.key;
            INSERT INTO item_search (rowid, titles, options) SELECT * FROM item_words WHERE key = new.key;
        END;
        """

    /// Brings the index of a stored database up to date, so that its items are found by their options.
    ///
    /// A file from 0.3.0 has an index of titles alone. If 0.3.0 has written to the file since its first migration, the
    /// index has stale options, because that release writes an item's fields after its row.
    static func migrate(
        on connection: Connection,
        afterOlderRelease: Bool
    ) throws(DatabaseError) {
        let hasOnlyTitles =
            try connection.integer("SELECT count(*) FROM sqlite_schema WHERE name = 'item_words'")
            == 0
        guard hasOnlyTitles || afterOlderRelease else { return }
        try connection.transaction { () throws(DatabaseError) in
            if hasOnlyTitles {
                try connection.execute(
                    """
                    DROP TRIGGER item_search_insert; DROP TRIGGER item_search_update; DROP TABLE item_search;
                    \(schema)
                    """
                )
            }
            // This changes no item, and runs the trigger for each.
            try connection.execute("UPDATE item SET title = title")
        }
    }
}

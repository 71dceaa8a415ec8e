import Ledger

/// The tables of the ledger's database.
///
/// A simple reservation appends one row to `journal` and one to `level_pending`, and later shares a page write of
/// `level`. The other tables store only data that must be found by another key, mostly in packed form.
/// ```
/// journal           every request with its sender, movements and answer, encoded in `body`
/// reservation       for each reservation that has changed, where its newest state is. The key is the
///                   sequence number of the journal row that created the reservation
/// document          the same for sales and transfers that have changed
/// level_pending     level changes that are not in `level` yet, in order; a level's last change is current
/// offer             an item's price and attributes at one location, under the level's key
/// store_record      small records about store agents, grants and retention, looked up by key
/// settings          the ledger's time zone and currency, in one row
/// hold              the open reservations (HELD, CONFIRMED), with one row per 64 journal rows
/// identity          hash of a request, reservation, sale or transfer id → journal sequence number. Each
///                   row is a sorted range of hashes; the entries of requests expire
/// identity_pending  entries that are not merged into `identity` yet, with one row per write batch
/// item_field        barcodes and other item fields that were added after the first feature version
/// location_field    the same for locations' numbers
/// location_text     the same for locations' texts
/// recipient, …      the text of orders' recipients: see ``RecipientTables``
/// unpaid_order      the orders that have a deadline: for their payment, or for the decision of a request
/// unsettled_order   the orders with money owed, or due for goods that have left
/// old_rows, …       the rows from before feature version 9: see ``OldRows``
/// item_search       the words by which items are found: see ``SearchIndex``
/// trace             the journal index: the rows that concern each level, location or identifier. It is
///                   sorted within each segment, with one leaf per row
/// trace_segment     the range of journal rows that each segment covers
/// trace_pending     index entries that are not in a segment yet, with one block per row
/// volume, …         the records of archived journal rows: see ``VolumeTables``
/// meta              one checksummed row with the counters and the position from which the log is replayed
/// ```
package enum Schema {
    /// The SQLite application id, "ESTQ", which distinguishes the file from other programs' databases.
    static let applicationID: Int64 = 0x4553_5451
    /// The schema version, which rises only if the previous release would misread the file.
    ///
    /// Nodes of two releases send each other this file as a snapshot, and a node refuses a version that it doesn't
    /// know. So a new table or index goes into ``additions`` instead.
    static let version: Int64 = 6
    /// The oldest schema version that a release wrote.
    static let oldestVersion: Int64 = 5

    static let tables = """
        CREATE TABLE meta (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            cluster TEXT NOT NULL,
            position INTEGER NOT NULL,
            term INTEGER NOT NULL,
            log_time INTEGER NOT NULL,
            journal_sequence INTEGER NOT NULL,
            last_item INTEGER NOT NULL,
            last_location INTEGER NOT NULL,
            membership BLOB NOT NULL,
            checksum INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE item (
            key INTEGER PRIMARY KEY,
            sku TEXT NOT NULL UNIQUE,
            title TEXT NOT NULL,
            price INTEGER NOT NULL,
            currency TEXT NOT NULL,
            state INTEGER NOT NULL,
            version INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE item_attribute (
            item INTEGER NOT NULL,
            name TEXT NOT NULL,
            value TEXT NOT NULL,
            PRIMARY KEY (item, name)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE location (
            key INTEGER PRIMARY KEY,
            id TEXT NOT NULL UNIQUE,
            name TEXT NOT NULL,
            kind INTEGER NOT NULL,
            priority INTEGER NOT NULL,
            sells_online INTEGER NOT NULL,
            state INTEGER NOT NULL,
            version INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE level (
            key INTEGER PRIMARY KEY,
            item INTEGER NOT NULL,
            \(levelColumns)
        ) STRICT;
        CREATE INDEX level_item ON level (item);
        CREATE TABLE level_pending (
            number INTEGER PRIMARY KEY,
            key INTEGER NOT NULL,
            \(levelColumns)
        ) STRICT;
        CREATE TABLE journal (
            sequence INTEGER PRIMARY KEY,
            position INTEGER NOT NULL,
            log_time INTEGER NOT NULL,
            kind INTEGER NOT NULL,
            body BLOB NOT NULL
        ) STRICT;
        CREATE TABLE reservation (
            key INTEGER PRIMARY KEY,
            state INTEGER NOT NULL,
            carrier INTEGER,
            body BLOB
        ) STRICT;
        CREATE TABLE document (
            key INTEGER PRIMARY KEY,
            carrier INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE offer (
            key INTEGER PRIMARY KEY,
            body BLOB NOT NULL
        ) STRICT;
        CREATE TABLE store_record (
            kind INTEGER NOT NULL,
            place INTEGER NOT NULL,
            sequence INTEGER NOT NULL,
            line INTEGER NOT NULL,
            body BLOB NOT NULL,
            PRIMARY KEY (kind, place, sequence, line)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE hold (
            chunk INTEGER PRIMARY KEY,
            entries BLOB NOT NULL
        ) STRICT;
        CREATE TABLE identity (
            first INTEGER PRIMARY KEY,
            entries BLOB NOT NULL
        ) STRICT;
        CREATE TABLE identity_pending (
            number INTEGER PRIMARY KEY,
            entries BLOB NOT NULL
        ) STRICT;
        INSERT INTO identity VALUES (0, x'');
        CREATE TABLE trace (
            key INTEGER PRIMARY KEY,
            entries BLOB NOT NULL
        ) STRICT;
        CREATE TABLE trace_segment (
            first INTEGER PRIMARY KEY,
            last INTEGER NOT NULL,
            number INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE trace_pending (
            first INTEGER PRIMARY KEY,
            entries BLOB NOT NULL
        ) STRICT;
        """

    /// The column definitions that all tables of stock levels share.
    static let levelColumns = """
        on_hand INTEGER NOT NULL,
        reserved INTEGER NOT NULL,
        allotted INTEGER NOT NULL,
        unavailable INTEGER NOT NULL,
        incoming INTEGER NOT NULL,
        safety_stock INTEGER NOT NULL,
        backorder_limit INTEGER NOT NULL,
        version INTEGER NOT NULL
        """

    /// Tables and indexes that a file of an older release may lack, and that the ``Migration`` adds.
    ///
    /// `offer_item` indexes the lower half of an offer's key, which is the item. `journal_transfer` is a partial index
    /// of the few rows that create transfers, and `level_sold_out` is one of the levels that have nothing to sell.
    static let additions = """
        \(LaterFields.schema)
        \(LocationFields.schema)
        \(SettingsTable.schema)
        \(IndexedRequests.schema)
        \(OrderNumbers.schema)
        \(VolumeTables.schema)
        \(OrderWriter.schema)
        \(OldRows.schema)
        CREATE INDEX IF NOT EXISTS offer_item ON offer (key & 4294967295);
        CREATE INDEX IF NOT EXISTS journal_transfer ON journal (sequence)
            WHERE kind = \(transferKind);
        CREATE INDEX IF NOT EXISTS level_sold_out ON level (key) WHERE \(isSoldOut);
        """
    /// The condition of the index `level_sold_out`, which a query must repeat exactly to use it.
    package static let isSoldOut = "on_hand - reserved - unavailable <= 0"
    /// The kind of the journal rows that create transfers; a query must inline it to use their partial index.
    package static let transferKind = JournalRow.Kind.createTransfer.rawValue
}

import CSQLite

/// What is set for the whole process.
enum SQLiteLibrary {
    /// To count its memory SQLite takes one lock at each allocation, in all threads: the loop would wait for the writer
    /// and the readers, which run at a lower priority.
    private static let isConfigured: Void = estoque_sqlite3_count_no_memory()

    /// To be called before anything else of SQLite.
    static func configure() { isConfigured }
}

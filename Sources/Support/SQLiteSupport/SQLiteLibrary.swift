import CLinux
import CSQLite

/// What is set for the whole process.
enum SQLiteLibrary {
    private static let isConfigured: Void = {
        // To count its memory SQLite takes one lock at each allocation, in all threads: the loop would wait for the writer
        // and the readers, which run at a lower priority.
        estoque_sqlite3_count_no_memory()
        // SQLite maps the index of each write-ahead log, the `-shm` file.
        estoque_retry_refused_mapped_writes()
    }()

    /// To be called before anything else of SQLite.
    static func configure() { isConfigured }
}

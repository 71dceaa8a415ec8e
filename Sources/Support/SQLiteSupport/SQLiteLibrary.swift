import CLinux
import CSQLite

/// The process-wide configuration of SQLite.
enum SQLiteLibrary {
    private static let isConfigured: Void = {
        // Memory statistics make SQLite take a global lock on every allocation. The event loop would then wait for the
        // writer and reader threads, which run at a lower priority.
        estoque_sqlite3_count_no_memory()
        // Wait and retry, instead of crashing, if a write to SQLite's memory-mapped `-shm` file raises SIGBUS.
        // That happens when a copy-on-write file system is full.
        estoque_retry_refused_mapped_writes()
    }()

    /// Configures SQLite once; call it before any other SQLite function.
    static func configure() { isConfigured }
}

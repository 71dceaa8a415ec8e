import Threads

/// A registry of which databases are open in this process, and by whom.
///
/// SQLite finds a database's `-wal` and `-shm` files by name alone. So code that deletes or replaces a database must
/// first wait here until no connection has it open. Each connection is registered from before it opens the file until
/// SQLite has closed it.
package enum DatabaseUsers {
    private static let names = Monitor<[String: [String]]>([:])

    static func add(_ name: String, of path: String) {
        names.update { $0[path, default: []].append(name) }
    }

    static func remove(_ name: String, of path: String) {
        names.update { names in
            guard let index = names[path]?.firstIndex(of: name) else { return }
            names[path]?.remove(at: index)
            if names[path]?.isEmpty == true { names[path] = nil }
        }
    }

    /// Waits until no connection has the database open; on a timeout, returns the names of those that still do.
    package static func wait(for path: String, within limit: Duration) -> [String] {
        let isFree = names.wait(timeout: limit) { $0[path] == nil ? true : nil }
        return isFree == true ? [] : names.current[path] ?? []
    }
}

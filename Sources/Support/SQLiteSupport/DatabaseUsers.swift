import Threads

/// Who in this process has which database open.
///
/// SQLite knows the files beside a database by their names alone. Whoever removes a database, or gives its name
/// to another, asks here first whether anybody still has it open: every connection is listed from before it
/// opens the file until SQLite has closed it.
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

    /// Waits until nobody has the file open.
    ///
    /// - Returns: Who still has, when the time was over before.
    package static func wait(for path: String, within limit: Duration) -> [String] {
        let isFree = names.wait(timeout: limit) { $0[path] == nil ? true : nil }
        return isFree == true ? [] : names.current[path] ?? []
    }
}

import Foundation

/// Finds the other processes that have a transaction open on a database, by reading `/proc/locks`.
///
/// In WAL mode, SQLite locks byte ranges of the `-shm` file. This process is left out, because the kernel doesn't
/// distinguish its threads.
enum FileHolders {
    /// The bytes of the `-shm` file that SQLite locks: for writing, checkpointing and recovery, and then for readers.
    private static let transactionBytes = 120...127

    /// Returns text such as `process 4711 (sqlite3)`, or nil if no other process is known to hold a lock.
    static func describe(database path: String) -> String? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path + "-shm")
        guard let inode = attributes?[.systemFileNumber] as? NSNumber,
            let locks = try? String(contentsOfFile: "/proc/locks", encoding: .utf8)
        else { return nil }
        let own = ProcessInfo.processInfo.processIdentifier
        let found = processes(in: locks, inode: inode.uint64Value).filter { $0 != own }
        return found.isEmpty ? nil : found.map(name).joined(separator: ", ")
    }

    /// Returns the ids of the locking processes, from lines such as `7: POSIX  ADVISORY  READ 4711 fe:01:262157 123
    /// 123`.
    static func processes(in locks: String, inode: UInt64) -> [Int32] {
        var found: Set<Int32> = []
        for line in locks.split(separator: "\n") {
            let fields = line.split(separator: " ")
            guard fields.count == 8, let process = Int32(fields[4]), process > 0,
                fields[5].split(separator: ":").last == "\(inode)",
                let first = Int(fields[6]), let last = Int(fields[7]),
                transactionBytes.overlaps(first...max(first, last))
            else { continue }
            found.insert(process)
        }
        return found.sorted()
    }

    private static func name(_ process: Int32) -> String {
        let command = try? String(contentsOfFile: "/proc/\(process)/comm", encoding: .utf8)
        guard let command else { return "process \(process)" }
        return "process \(process) (\(command.trimmingCharacters(in: .whitespacesAndNewlines)))"
    }
}

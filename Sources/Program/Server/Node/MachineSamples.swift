import Foundation
import NodeInterface

/// Metrics for the node's memory and disk usage.
///
/// A value that can't be read is omitted.
enum MachineSamples {
    static func read(disk directory: String) -> [NodeMetrics.Sample] {
        memory + disk(of: directory)
    }

    private static var memory: [NodeMetrics.Sample] {
        let sizes = try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8)
        let resident = sizes?.split(separator: " ").dropFirst().first
        guard let pages = resident.flatMap({ Double($0) }) else { return [] }
        return [
            .init(
                "estoque_memory_bytes",
                .gauge,
                pages * Double(getpagesize()),
                help: "Resident memory of the process."
            )
        ]
    }

    private static func disk(of directory: String) -> [NodeMetrics.Sample] {
        var status = statvfs()
        guard statvfs(directory, &status) == 0 else { return [] }
        let block = Double(status.f_frsize)
        return [
            .init(
                "estoque_disk_free_bytes",
                .gauge,
                Double(status.f_bavail) * block,
                help: "Free space on the data directory's file system."
            ),
            .init(
                "estoque_disk_size_bytes",
                .gauge,
                Double(status.f_blocks) * block,
                help: "Size of the data directory's file system."
            ),
        ]
    }
}

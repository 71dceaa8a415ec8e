import Foundation

/// How much memory this process may have: the machine's, or what a container or a service is allowed.
enum MemoryLimit {
    static func bytes(
        ofMachine: Int = Int(clamping: ProcessInfo.processInfo.physicalMemory),
        reading read: (String) -> String? = { try? String(contentsOfFile: $0, encoding: .utf8) }
    ) -> Int {
        (read("/proc/self/cgroup") ?? "").split(separator: "\n").flatMap(files)
            .compactMap { read($0).flatMap { Int($0.prefix(while: \.isNumber)) } }
            .reduce(ofMachine, min)
    }

    /// Where the limits of a control group stand, and those of each group above it (cgroups(7)).
    private static func files(of line: Substring) -> [String] {
        let fields = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
        guard fields.count == 3, ["", "memory"].contains(fields[1]) else { return [] }
        let (root, names) =
            fields[1].isEmpty
            ? ("/sys/fs/cgroup", ["memory.max", "memory.high"])
            : ("/sys/fs/cgroup/memory", ["memory.limit_in_bytes"])
        let groups = fields[2].split(separator: "/").map(String.init)
        return (0...groups.count).flatMap { depth in
            let directory = ([root] + groups.prefix(depth)).joined(separator: "/")
            return names.map { "\(directory)/\($0)" }
        }
    }
}

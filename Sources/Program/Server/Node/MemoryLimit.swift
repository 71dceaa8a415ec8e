import Foundation

/// Finds the memory available to this process: the machine's memory, or a lower cgroup limit.
enum MemoryLimit {
    static func bytes(
        ofMachine: Int = Int(clamping: ProcessInfo.processInfo.physicalMemory),
        reading read: (String) -> String? = { try? String(contentsOfFile: $0, encoding: .utf8) }
    ) -> Int {
        (read("/proc/self/cgroup") ?? "").split(separator: "\n").flatMap(files)
            .compactMap { read($0).flatMap { Int($0.prefix(while: \.isNumber)) } }
            .reduce(ofMachine, min)
    }

    /// Returns the paths of the memory limit files of a control group and all its ancestors (see cgroups(7)).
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

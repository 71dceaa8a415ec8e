package import RaftLog

/// Small files that are read and written as a whole.
extension FileSystem {
    package func contents(of path: String) throws(FileSystemError) -> [UInt8] {
        let file = try open(path, create: false)
        return try file.read(at: 0, count: try file.size())
    }

    /// Replaces a file atomically and durably, so that a power cut leaves either the old or the new contents.
    package func replace(
        _ path: String,
        in directory: String,
        with bytes: [UInt8]
    ) throws(FileSystemError) {
        let draft = DataDirectory.draft(of: path)
        let file = try open(draft, create: true)
        try file.truncate(to: 0)
        try file.write(bytes.span.bytes, at: 0)
        try file.sync()
        try rename(draft, to: path)
        try syncDirectory(directory)
    }
}

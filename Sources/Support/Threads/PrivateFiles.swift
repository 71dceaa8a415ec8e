import Glibc

/// Keeps files that contain customer data from being read by the machine's other users.
///
/// The permissions of the owner and the group are left as they are.
package enum PrivateFiles {
    private static let others: mode_t = 0o007

    /// Denies other users access to every file that this process and its children create from now on.
    package static func restrictNewFiles() { umask(umask(0o077) | others) }

    /// Denies other users access to the directory's entries that match one of the shell patterns, recursively.
    /// - Returns: The paths that are still open to other users, usually because another user owns them.
    package static func restrict(_ patterns: [String], in directory: String) -> [String] {
        names(in: directory).filter { matches($0, patterns) }
            .flatMap { restrictTree("\(directory)/\($0)") }
    }

    /// Denies other users access to the matching entries, and to the directory itself unless other programs share it.
    ///
    /// A mistaken `--data /tmp` or `--data /var/lib` must not lock everybody out. The directory may also belong to
    /// root, as a volume in Kubernetes does. In both cases its entries are protected by their own modes.
    ///
    /// - Returns: The entries that are still open to other users.
    package static func restrictDataDirectory(
        _ directory: String,
        owning patterns: [String]
    ) -> [String] {
        let hasForeignDirectory = names(in: directory).contains { name in
            !matches(name, patterns + ["lost+found"])
                && Self.mode(of: "\(directory)/\(name)") & S_IFMT == S_IFDIR
        }
        let mode = mode(of: directory + "/.")
        if mode & others != 0, mode & S_ISVTX == 0, !hasForeignDirectory {
            chmod(directory, mode & ~(S_IFMT | others))
        }
        return restrict(patterns, in: directory)
    }

    private static func restrictTree(_ path: String) -> [String] {
        let mode = mode(of: path)
        // A link may point at files that are not ours.
        guard mode & S_IFMT != S_IFLNK else { return [] }
        let isPrivate = mode & others == 0 || chmod(path, mode & ~(S_IFMT | others)) == 0
        return (isPrivate ? [] : [path])
            + (mode & S_IFMT == S_IFDIR ? restrict(["*"], in: path) : [])
    }

    private static func matches(_ name: String, _ patterns: [String]) -> Bool {
        patterns.contains { fnmatch($0, name, 0) == 0 }
    }

    /// Returns 0 for a path that doesn't exist.
    private static func mode(of path: String) -> mode_t {
        var status = stat()
        return lstat(path, &status) == 0 ? status.st_mode : 0
    }

    private static func names(in directory: String) -> [String] {
        guard let stream = opendir(directory) else { return [] }
        defer { closedir(stream) }
        var names: [String] = []
        while let entry = readdir(stream) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { bytes in
                String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
            }
            if name != ".", name != ".." { names.append(name) }
        }
        return names
    }
}

import Foundation
package import SystemPackage

/// A file that gets all of its new content at once, or stays unchanged.
///
/// The content is written to an unnamed file in the same directory, which then replaces the old file. That is
/// impossible if the directory takes no new files, or the old file has several links or an owner that can't be kept.
/// The content is then written elsewhere, and copied into the old file once the space is allocated.
/// A target that is not a regular file, such as a pipe, is written to directly.
package final class AtomicFile {
    /// The file descriptor to which the caller writes the new content.
    package let descriptor: FileDescriptor
    private let path: String
    private let end: End
    private var isFinished = false

    private enum End {
        /// The descriptor was already open, such as standard output, and stays open.
        case leave
        case close
        /// The new file replaces `old`, if there is one.
        ///
        /// `draft` is the new file's temporary name, if it has one.
        case rename(draft: String?, old: FileDescriptor?)
        case copy(into: FileDescriptor)
    }

    /// Opens a file for writing.
    ///
    /// `-`, or a path such as `/dev/stdout`, means standard output.
    /// With `isPrivate`, other users can't read the new file, even if they could read the file that it replaces.
    package init(_ path: String, isPrivate: Bool = false) throws(FileError) {
        guard path != "-" else {
            (self.path, descriptor, end) = (path, .standardOutput, .leave)
            return
        }
        let destination: String
        let begun: (FileDescriptor, End)
        do {
            destination = try Self.destination(of: path)
            begun = try Self.begin(destination)
        } catch {
            throw FileError("\(path) can't be written: \(error)")
        }
        self.path = destination
        (descriptor, end) = begun
        guard isPrivate else { return }
        switch end {
        case .leave, .close: break
        case .rename: Self.hideFromOthers(descriptor)
        case .copy(let old): Self.hideFromOthers(old)
        }
    }

    /// Discards the new content if `finish` was never called.
    deinit {
        guard !isFinished else { return }
        if case .rename(let draft?, _) = end { unlink(draft) }
        close()
    }

    /// Discards what has been written so far.
    ///
    /// Returns false if that is impossible, as with a pipe.
    package func restart() -> Bool {
        switch end {
        case .leave, .close: false
        case .rename, .copy:
            ftruncate(descriptor.rawValue, 0) == 0 && lseek(descriptor.rawValue, 0, SEEK_SET) == 0
        }
    }

    /// Syncs the new content, and puts it in place of the old file.
    package func finish() throws(FileError) {
        do {
            switch end {
            case .leave, .close: break
            case .rename(let draft, let old): try replaceFile(draft, of: old)
            case .copy(let old): try copy(into: old)
            }
        } catch {
            throw FileError("\(path) can't be written: \(error)")
        }
        isFinished = true
        close()
    }

    private func close() {
        // Errors from closing don't matter, because everything that must be durable has been synced.
        if case .leave = end { return }
        try? descriptor.close()
        switch end {
        case .leave, .close: break
        case .rename(_, let old): try? old?.close()
        case .copy(let old): try? old.close()
        }
    }

    // MARK: - Beginning

    /// Follows symbolic links to their final target, even a missing one, so that the target is replaced and not the
    /// link.
    private static func destination(of path: String) throws -> String {
        var path = path
        for _ in 0..<linksMax {
            guard let link = try? FileManager.default.destinationOfSymbolicLink(atPath: path),
                // Don't follow links in /proc/self/fd: they stand for open descriptors.
                ownDescriptor(path) == nil
            else { return path }
            path = link.hasPrefix("/") ? link : directory(of: path) + "/" + link
        }
        throw Errno.tooManySymbolicLinkLevels
    }

    private static let linksMax = 40

    private static func begin(_ path: String) throws -> (FileDescriptor, End) {
        if let own = ownDescriptor(path) { return (own, .leave) }
        let old: FileDescriptor
        do {
            // Open the old file for writing, so that a user who can't write to it can't replace it either.
            old = try FileDescriptor.open(FilePath(path), .writeOnly, options: .closeOnExec)
        } catch Errno.noSuchFileOrDirectory {
            let (file, draft) = try draft(
                in: directory(of: path),
                [.ownerReadWrite, .groupRead, .otherRead]
            )
            return (file, .rename(draft: draft, old: nil))
        }
        guard let status = try? old.stat(), status.type == .regular else { return (old, .close) }
        if status.linkCount == 1,
            let (file, draft) = try? draft(in: directory(of: path), .ownerReadWrite)
        {
            if adopt(status, file) { return (file, .rename(draft: draft, old: old)) }
            if let draft { unlink(draft) }
            try? file.close()
        }
        return (try nameless(), .copy(into: old))
    }

    /// Returns this process's file descriptor for a path such as `/dev/fd/3`, or nil for an ordinary path.
    private static func ownDescriptor(_ path: String) -> FileDescriptor? {
        guard let number = CInt(path.split(separator: "/").last ?? ""),
            let parent = realPath(directory(of: path)), parent == realPath("/proc/self/fd")
        else { return nil }
        return FileDescriptor(rawValue: number)
    }

    private static func realPath(_ path: String) -> String? {
        guard let found = realpath(path, nil) else { return nil }
        defer { free(found) }
        return String(cString: found)
    }

    private static func directory(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    /// Creates a temporary file in a directory, without a name (`O_TMPFILE`) if possible.
    ///
    /// On file systems that lack unnamed files it gets a name, and a killed process then leaves it behind.
    private static func draft(
        in directory: String,
        _ permissions: FilePermissions
    ) throws -> (FileDescriptor, name: String?) {
        let nameless = open(directory, temporaryFileFlag | O_RDWR | O_CLOEXEC, permissions.rawValue)
        if nameless >= 0 {
            if access(link(to: nameless), F_OK) == 0 {
                return (FileDescriptor(rawValue: nameless), nil)
            }
            Glibc.close(nameless)
        }
        let name = draftName(in: directory)
        let file = try FileDescriptor.open(
            FilePath(name),
            .readWrite,
            options: [.create, .exclusiveCreate, .closeOnExec],
            permissions: permissions
        )
        return (file, name)
    }

    /// `O_TMPFILE`, a macro that Swift does not import.
    private static let temporaryFileFlag = O_DIRECTORY | 0o20_000_000

    private static func draftName(in directory: String) -> String {
        directory + "/.estoque-" + String(UInt64.random(in: .min ... .max), radix: 16) + ".tmp"
    }

    /// Returns the `/proc` path through which `linkat` can give a name to an unnamed file.
    private static func link(to descriptor: CInt) -> String { "/proc/self/fd/\(descriptor)" }

    /// Gives the old file's owner and permissions to the new file.
    ///
    /// Returns false if that isn't allowed.
    private static func adopt(_ status: Stat, _ file: FileDescriptor) -> Bool {
        guard let own = try? file.stat() else { return false }
        let isOwned =
            (own.userID, own.groupID) == (status.userID, status.groupID)
            || fchown(file.rawValue, status.userID.rawValue, status.groupID.rawValue) == 0
        return isOwned && fchmod(file.rawValue, status.permissions.rawValue) == 0
    }

    /// Removes other users' permissions.
    ///
    /// Failure is ignored, because file systems such as FAT have no permissions.
    private static func hideFromOthers(_ file: FileDescriptor) {
        guard let status = try? file.stat() else { return }
        fchmod(file.rawValue, status.permissions.subtracting(.otherReadWriteExecute).rawValue)
    }

    /// Creates an unnamed file in the temporary directory, which disappears when its descriptor is closed.
    private static func nameless() throws -> FileDescriptor {
        let (file, name) = try draft(
            in: FileManager.default.temporaryDirectory.path,
            .ownerReadWrite
        )
        if let name { unlink(name) }
        return file
    }

    // MARK: - The end

    private func replaceFile(_ draft: String?, of old: FileDescriptor?) throws {
        try check(fsync(descriptor.rawValue))
        let directory = Self.directory(of: path)
        let name = draft ?? Self.draftName(in: directory)
        if draft == nil {
            try check(
                linkat(
                    AT_FDCWD,
                    Self.link(to: descriptor.rawValue),
                    AT_FDCWD,
                    name,
                    AT_SYMLINK_FOLLOW
                )
            )
        }
        guard rename(name, path) != 0 else {
            // Syncing the directory may fail: after a power cut, the file has either its old or its new content.
            if let parent = try? FileDescriptor.open(FilePath(directory), .readOnly) {
                fsync(parent.rawValue)
                try? parent.close()
            }
            return
        }
        let reason = Errno(rawValue: errno)
        unlink(name)
        // Some files, such as bind mounts, can't be replaced but can be overwritten.
        guard let old else { throw reason }
        try copy(into: old)
    }

    private func copy(into old: FileDescriptor) throws {
        let size = try descriptor.seek(offset: 0, from: .end)
        let sizeBefore = try old.seek(offset: 0, from: .end)
        if size > 0 {
            let reason = posix_fallocate(old.rawValue, 0, off_t(size))
            guard reason == 0 else {
                try check(ftruncate(old.rawValue, off_t(sizeBefore)))
                throw Errno(rawValue: reason)
            }
        }
        var buffer = [UInt8](repeating: 0, count: 1 << 20)
        try descriptor.seek(offset: 0, from: .start)
        try old.seek(offset: 0, from: .start)
        while true {
            let count = try buffer.withUnsafeMutableBytes { try descriptor.read(into: $0) }
            guard count > 0 else { break }
            try old.writeAll(buffer[..<count])
        }
        try check(ftruncate(old.rawValue, off_t(size)))
        try check(fsync(old.rawValue))
    }

    private func check(_ result: CInt) throws {
        guard result == 0 else { throw Errno(rawValue: errno) }
    }
}

import Foundation
package import SystemPackage

/// A file that gets all of its new content at once, or stays unchanged.
///
/// The content is written to a temporary file in the same directory, which then replaces the old file, and takes its
/// owner and permissions. A target that is not a regular file, such as a pipe, is written to directly.
package final class AtomicFile {
    /// The file descriptor to which the caller writes the new content.
    package let descriptor: FileDescriptor
    private let path: String
    /// The name from which the temporary file is renamed, or nil if the target is written to directly.
    private let draft: String?

    /// Opens a file for writing.
    ///
    /// `-`, or a path such as `/dev/stdout`, means standard output.
    /// With `isPrivate`, other users can't read the new file, even if they could read the file that it replaces.
    package init(_ path: String, isPrivate: Bool = false) throws(FileError) {
        let (destination, descriptor, draft): (String, FileDescriptor, String?)
        do {
            destination = try Self.destination(of: path)
            (descriptor, draft) = try Self.begin(destination, isPrivate: isPrivate)
        } catch {
            throw FileError("\(path) can't be written: \(error)")
        }
        (self.path, self.descriptor, self.draft) = (destination, descriptor, draft)
    }

    /// Discards the new content if `finish` was never called.
    deinit {
        if let draft { unlink(draft) }
        // Errors from closing don't matter, because everything that must be durable has been synced.
        try? descriptor.close()
    }

    /// Discards what has been written so far.
    ///
    /// Returns false if that is impossible, as with a pipe.
    package func restart() -> Bool {
        draft != nil && ftruncate(descriptor.rawValue, 0) == 0
            && lseek(descriptor.rawValue, 0, SEEK_SET) == 0
    }

    /// Syncs the new content, and puts it in place of the old file.
    package func finish() throws(FileError) {
        guard let draft else { return }
        let link = Self.link(to: descriptor.rawValue)
        guard fsync(descriptor.rawValue) == 0,
            access(draft, F_OK) == 0
                || linkat(AT_FDCWD, link, AT_FDCWD, draft, AT_SYMLINK_FOLLOW) == 0,
            rename(draft, path) == 0
        else {
            let cause = Errno(rawValue: errno)
            let remedy = cause == .resourceBusy ? "; if it is a mount, mount its directory" : ""
            throw FileError("\(path) can't be written: \(cause)\(remedy)")
        }
        // Syncing the directory may fail: after a power cut, the file has either its old or its new content.
        if let parent = try? FileDescriptor.open(FilePath(Self.directory(of: path)), .readOnly) {
            fsync(parent.rawValue)
            try? parent.close()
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

    private static func begin(
        _ path: String,
        isPrivate: Bool
    ) throws -> (FileDescriptor, draft: String?) {
        if let own = ownDescriptor(path) { return (try own.duplicate(), nil) }
        var old: Stat?
        do {
            // Open the old file for writing, so that a user who can't write to it can't replace it either.
            let file = try FileDescriptor.open(FilePath(path), .writeOnly, options: .closeOnExec)
            old = try file.stat()
            guard old?.type == .regular else { return (file, nil) }
            try file.close()
        } catch Errno.noSuchFileOrDirectory {}
        let hidden: mode_t = isPrivate ? 0o007 : 0
        let (file, name) = try draft(in: directory(of: path), old == nil ? 0o644 & ~hidden : 0o600)
        if let old, !adopt(old, file, hiding: hidden) {
            unlink(name)
            try? file.close()
            throw FileError("its owner can't be kept; delete the file, or choose another name")
        }
        return (file, name)
    }

    /// Returns this process's file descriptor for a path such as `/dev/fd/3`, or nil for an ordinary path.
    private static func ownDescriptor(_ path: String) -> FileDescriptor? {
        if path == "-" { return .standardOutput }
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

    /// Creates a temporary file in a directory, which gets its name only when it is finished (`O_TMPFILE`).
    ///
    /// On file systems that lack unnamed files, such as NFS, it gets the name at once, and a killed process then leaves
    /// it behind.
    private static func draft(
        in directory: String,
        _ mode: mode_t
    ) throws -> (FileDescriptor, name: String) {
        let name = "\(directory)/.estoque-\(UUID().uuidString).tmp"
        var file = open(directory, temporaryFileFlag | O_RDWR | O_CLOEXEC, mode)
        if file < 0 || access(link(to: file), F_OK) != 0 {
            close(file)
            file = open(name, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, mode)
        }
        guard file >= 0 else {
            throw FileError("no file can be created in \(directory): \(Errno(rawValue: errno))")
        }
        return (FileDescriptor(rawValue: file), name)
    }

    /// `O_TMPFILE`, a macro that Swift does not import.
    private static let temporaryFileFlag = O_DIRECTORY | 0o20_000_000

    /// Returns the `/proc` path through which `linkat` can give a name to an unnamed file.
    private static func link(to descriptor: CInt) -> String { "/proc/self/fd/\(descriptor)" }

    /// Gives the old file's owner and permissions, without the `hidden` ones, to the new file.
    ///
    /// Returns false if that isn't allowed.
    private static func adopt(_ old: Stat, _ file: FileDescriptor, hiding hidden: mode_t) -> Bool {
        guard let own = try? file.stat() else { return false }
        // Failure is ignored, because file systems such as FAT have no permissions.
        defer { fchmod(file.rawValue, old.permissions.rawValue & ~hidden) }
        return (own.userID, own.groupID) == (old.userID, old.groupID)
            || fchown(file.rawValue, old.userID.rawValue, old.groupID.rawValue) == 0
    }
}

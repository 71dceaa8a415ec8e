import CSQLite
import Glibc
import Synchronization
import Threads

/// Stands between SQLite and the files of one database, as a VFS: pages are summed as they are written, and checked
/// as they are read.
package final class PageGuard: @unchecked Sendable {
    // Proof for @unchecked Sendable: what `vfs` points at is changed by SQLite alone, under its own lock.
    private let vfs = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
    private let current = Mutex<PageSums?>(nil)

    /// By which a connection asks for it.
    var name: UnsafePointer<CChar> { vfs.pointee.zName }

    /// Those of the file that is the database now; a connection keeps the ones that it began with.
    var sums: PageSums? {
        get { current.withLock { $0 } }
        set { current.withLock { $0 = newValue } }
    }

    package init() {
        vfs.initialize(to: sqlite3_vfs_find(nil).pointee)
        vfs.pointee.zName = UnsafePointer(strdup("estoque-\(vfs)"))
        vfs.pointee.pAppData = Unmanaged.passUnretained(self).toOpaque()
        vfs.pointee.xOpen = { vfs, name, file, flags, granted in
            guard let vfs, let file, let plain = sqlite3_vfs_find(nil) else { return SQLITE_MISUSE }
            let code = plain.pointee.xOpen(plain, name, file, flags, granted)
            let owner = Unmanaged<PageGuard>.fromOpaque(vfs.pointee.pAppData).takeUnretainedValue()
            let hasPages = flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL) != 0
            if code == SQLITE_OK, hasPages, let sums = owner.sums {
                GuardedFile.wrap(file, sums, isLog: flags & SQLITE_OPEN_WAL != 0)
            }
            return code
        }
        sqlite3_vfs_register(vfs, 0)
    }

    deinit {
        sqlite3_vfs_unregister(vfs)
        free(UnsafeMutablePointer(mutating: name))
        vfs.deallocate()
    }
}

/// An open file of SQLite's with four of its methods replaced.
struct GuardedFile {
    typealias Handle = UnsafeMutablePointer<sqlite3_file>

    /// The file points at these, and so leads to the rest.
    private var methods: sqlite3_io_methods
    private let plain: UnsafePointer<sqlite3_io_methods>
    private let file: Handle
    private let sums: PageSums
    private let isLog: Bool

    fileprivate static func wrap(_ file: Handle, _ sums: PageSums, isLog: Bool) {
        precondition(MemoryLayout<Self>.offset(of: \.methods) == 0, "the methods come first")
        let plain: UnsafePointer<sqlite3_io_methods> = file.pointee.pMethods
        var methods = plain.pointee
        methods.xRead = {
            GuardedFile.of($0).pointee.read(.init(start: $1, count: Int($2)), at: Int($3))
        }
        methods.xWrite = {
            GuardedFile.of($0).pointee.write(.init(start: $1, count: Int($2)), at: Int($3))
        }
        methods.xSync = { GuardedFile.of($0).pointee.sync($1) }
        methods.xClose = {
            let guarded = GuardedFile.of($0)
            defer { guarded.deinitialize(count: 1).deallocate() }
            return guarded.pointee.plain.pointee.xClose($0)
        }
        let guarded = UnsafeMutablePointer<Self>.allocate(capacity: 1)
        guarded.initialize(
            to: Self(methods: methods, plain: plain, file: file, sums: sums, isLog: isLog)
        )
        file.pointee.pMethods = UnsafePointer(guarded).pointer(to: \.methods)
    }

    static func of(_ file: Handle?) -> UnsafeMutablePointer<GuardedFile> {
        guard let methods = file?.pointee.pMethods else { preconditionFailure("the file is open") }
        return UnsafeMutableRawPointer(mutating: methods).assumingMemoryBound(to: Self.self)
    }

    var byteCount: Int {
        var count: sqlite3_int64 = 0
        return plain.pointee.xFileSize(file, &count) == SQLITE_OK ? Int(count) : 0
    }

    func readUnchecked(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Int32 {
        plain.pointee.xRead(file, bytes.baseAddress, Int32(bytes.count), Int64(offset))
    }

    func read(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Int32 {
        var code = readUnchecked(bytes, at: offset)
        // All else is a header. A page that can't be read is no more sound than one that has changed.
        guard bytes.count == sums.pageBytes else { return code }
        let page = UnsafeRawBufferPointer(bytes)
        let isSound =
            isLog
            ? sums.isSoundFrame(page, at: offset)
            : sums.isSound(page, at: offset) { code = readUnchecked(bytes, at: offset) }
        return isSound ? code : SQLITE_CORRUPT
    }

    private func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) -> Int32 {
        var code = SQLITE_OK
        func pass() -> Bool {
            code = plain.pointee.xWrite(file, bytes.baseAddress, Int32(bytes.count), Int64(offset))
            return code == SQLITE_OK
        }
        guard !isLog else {
            if pass(), bytes.count == sums.pageBytes { sums.wroteFrame(bytes, at: offset) }
            return code
        }
        do throws(StoreError) {
            try sums.writing(bytes, at: offset, write: pass)
            return code
        } catch {
            return error.code == .full ? SQLITE_FULL : SQLITE_IOERR
        }
    }

    private func sync(_ flags: Int32) -> Int32 {
        let code = plain.pointee.xSync(file, flags)
        guard code == SQLITE_OK, !isLog else { return code }
        do throws(StoreError) {
            try sums.synced()
            return code
        } catch {
            return error.code == .full ? SQLITE_FULL : StoreError.syncCodes[0]
        }
    }
}

extension StoreFile {
    /// Lets its guard check the file that is there now, which nobody has open.
    package func beginChecking() throws(StoreError) {
        pageGuard?.sums = nil
        do throws(StoreError) {
            pageGuard?.sums = try PageSums(of: self)
        } catch {
            guard error.code == .full else { throw error }
            // A node starts on a full disk too; the next start sums its pages.
            Directory.removeIfThere(Self.sumsPath(of: path))
        }
    }

    /// The first page that was found damaged, by whatever connection.
    package var damage: StoreError? { pageGuard?.sums?.damage.current }
}

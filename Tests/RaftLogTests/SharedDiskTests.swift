import Glibc
import RaftLog
import TestSupport
import Testing

@testable import Threads

/// The room of large files is given back in steps, and only of those that nobody can read any more.
final class SharedDiskTests {
    private let directory: TemporaryDirectory
    private let path: String
    /// Shows the file's size without counting as its user.
    private let witness: CInt
    private let fileSystem = PosixFileSystem()
    private let whole = 5 * ShrinkingFile.stepBytes + 1

    init() throws {
        directory = try TemporaryDirectory()
        path = directory.path("large")
        try PosixFileSystem().open(path, create: true).truncate(to: whole)
        let pathOnly: CInt = 0o10_000_000
        witness = open(path, pathOnly | O_CLOEXEC)
    }

    deinit { close(witness) }

    private var size: Int? {
        var status = stat()
        return fstat(witness, &status) == 0 ? status.st_size : nil
    }

    private func unlinked() throws -> ShrinkingFile {
        let file = try #require(ShrinkingFile(path))
        try #require(unlink(path) == 0)
        return file
    }

    @Test func `a large file's name goes at once, and its room afterwards`() async throws {
        try fileSystem.remove(path)
        #expect(try !fileSystem.exists(path))
        try await eventually("it is empty") { size == 0 }
    }

    @Test func `it stays whole for its last reader, and then shrinks step by step`() throws {
        var reader: (any LogFile)? = try fileSystem.open(path, create: false)
        let file = try unlinked()
        var sizes: [Int?] = []
        let whileRead = file.shrink { sizes.append(size) }
        #expect(try reader.take()?.size() == whole)
        let afterwards = file.shrink { sizes.append(size) }
        #expect(!whileRead && afterwards)
        #expect(sizes == (0...5).reversed().map { $0 * ShrinkingFile.stepBytes })
    }

    @Test func `it stays whole under another name`() throws {
        try #require(link(path, directory.path("kept")) == 0)
        let isDone = try unlinked().shrink {}
        #expect(isDone)
        #expect(size == whole)
    }

    @Test func `a symbolic link is not followed`() throws {
        try #require(symlink(path, directory.path("link")) == 0)
        #expect(ShrinkingFile(directory.path("link")) == nil)
    }
}

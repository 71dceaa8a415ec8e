import Foundation
import SystemPackage
import TestSupport
import Testing

@testable import ProcessSupport

@Suite struct `Replacing a file atomically` {
    private let directory: TemporaryDirectory
    private let path: String

    init() throws {
        directory = try TemporaryDirectory()
        path = directory.path("export.csv")
    }

    private func put(_ text: String, at path: String) throws {
        try Data(text.utf8).write(to: URL(filePath: path))
    }

    private func text(_ path: String) throws -> String {
        try String(contentsOfFile: path, encoding: .utf8)
    }

    private func names() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory.path).sorted()
    }

    private func write(_ text: String, to path: String) throws {
        let file = try AtomicFile(path)
        try file.descriptor.writeAll(text.utf8)
        try file.finish()
    }

    @Test func `an atomic file keeps its old content until it is finished, and if it never is`()
        throws
    {
        try put("good", at: path)
        do {
            let file = try AtomicFile(path)
            try file.descriptor.writeAll("half of".utf8)
            #expect(try text(path) == "good")
        }
        #expect(try text(path) == "good")
        #expect(try names() == ["export.csv"])

        _ = try AtomicFile(directory.path("never.csv"))
        #expect(try names() == ["export.csv"])

        try write("new", to: path)
        #expect(try text(path) == "new")
        #expect(try names() == ["export.csv"])
    }

    @Test func `replacing a file keeps its permissions and owner`() throws {
        try put("old", at: path)
        #expect(chmod(path, 0o640) == 0)
        // Only root can give a file to another user.
        let owner: uid_t = getuid() == 0 ? 1_234 : getuid()
        #expect(chown(path, owner, getgid()) == 0)
        try write("new", to: path)
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        #expect(attributes[.posixPermissions] as? Int == 0o640)
        #expect(attributes[.ownerAccountID] as? Int == Int(owner))
    }

    @Test
    func
        `writing through a symbolic link replaces its target, even if the target doesn't exist yet`()
        throws
    {
        let link = directory.path("latest.csv")
        try FileManager.default.createSymbolicLink(
            atPath: link,
            withDestinationPath: "export.csv"
        )
        for content in ["first", "second"] {
            try write(content, to: link)
            #expect(try text(path) == content)
        }
        #expect(try FileManager.default.destinationOfSymbolicLink(atPath: link) == "export.csv")
    }

    @Test func `another hard link to a replaced file keeps the old content`() throws {
        try put("old", at: path)
        let other = directory.path("other.csv")
        try FileManager.default.linkItem(atPath: path, toPath: other)
        try write("new", to: path)
        #expect(try [text(path), text(other)] == ["new", "old"])
        #expect(try names() == ["export.csv", "other.csv"])
    }

    @Test(arguments: [false, true])
    func `other users can't read a private file`(exists: Bool) throws {
        if exists { try put("old", at: path) }
        if exists { #expect(chmod(path, 0o666) == 0) }
        try AtomicFile(path, isPrivate: true).finish()
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions]
        #expect(try #require(mode as? Int) & 0o607 == 0o600)
    }

    @Test func `writing to one of this process's descriptors leaves the descriptor open`() throws {
        let (readEnd, writeEnd) = try FileDescriptor.pipe()
        defer { try? readEnd.close() }
        try write("one,", to: "/dev/fd/\(writeEnd.rawValue)")
        try write("two", to: "/proc/self/fd/\(writeEnd.rawValue)")
        try writeEnd.close()
        var bytes = [UInt8](repeating: 0, count: 16)
        let count = try bytes.withUnsafeMutableBytes { try readEnd.read(into: $0) }
        #expect(String(decoding: bytes[..<count], as: UTF8.self) == "one,two")
    }

    @Test func `an atomic file can write directly to a device`() throws {
        try write("gone", to: "/dev/null")
        #expect(throws: Errno.noSpace) { try write("x", to: "/dev/full") }
    }

    @Test(arguments: ["", "/nowhere/export.csv"])
    func `an unwritable path gives an error that names it`(path: String) throws {
        let path = path.isEmpty ? directory.path : path
        let error = #expect(throws: FileError.self) { _ = try AtomicFile(path) }
        #expect(error?.description.hasPrefix("\(path) can't be written") == true)
    }

    @Test(.enabled(if: SmallDisk.isAvailable))
    func `a file keeps its old content when the disk is full`() throws {
        let disk = try SmallDisk(bytes: 1 << 20)
        let path = disk.path + "/export.csv"
        try put("good", at: path)
        try disk.fill()
        #expect(throws: (any Error).self) {
            try write(String(repeating: "x", count: 64 << 10), to: path)
        }
        #expect(try text(path) == "good")
    }
}

import Foundation
import Ledger
import TestSupport
import Testing

@testable import ImportExport
@testable import Tabular

@Suite struct `Reading compressed files` {
    /// The formats, named like the programs that write them.
    enum Compression: String, CaseIterable {
        case gzip
        case xz
    }

    private static let text =
        "sku,location,receive\n" + (0..<20_000).map { "a,s1,\($0 * $0 % 99_991 + 1)\n" }.joined()

    /// Runs `body` with the path of a temporary stock file, compressed and truncated as requested.
    private func withFile(
        packedBy compression: Compression?,
        cutBy bytes: Int? = nil,
        _ body: (String) async throws -> Void
    ) async throws {
        let directory = FileManager.default.temporaryDirectory
            .appending(path: "estoque-packed-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: directory) }
        let file = directory.appending(path: "stock.csv")
        try Data(Self.text.utf8).write(to: file)
        guard let compression else { return try await body(file.path) }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = [compression.rawValue, file.path]
        try process.run()
        process.waitUntilExit()
        let packed = file.path + (compression == .gzip ? ".gz" : ".xz")
        if let bytes {
            let whole = try Data(contentsOf: URL(fileURLWithPath: packed))
            try whole.dropLast(bytes).write(to: URL(fileURLWithPath: packed))
        }
        try await body(packed)
    }

    private func records(_ path: String) throws -> (count: Int, progress: [Int], bytes: Int?) {
        let file = try FileSource(path)
        var reader = CSVReader(file)
        var record = TableRow()
        var count = 0
        var progress: [Int] = []
        while try reader.next(&record) {
            count += 1
            progress.append(reader.fileBytesConsumed)
        }
        return (count, progress, file.bytes)
    }

    @Test(arguments: [nil, Compression.gzip, .xz])
    func `a compressed file is read like an uncompressed one, and reports its progress`(
        compression: Compression?
    ) async throws {
        try await withFile(packedBy: compression) { path in
            let read = try records(path)
            #expect(read.count == 20_001)
            let size = try FileManager.default.attributesOfItem(atPath: path)[.size] as? Int
            #expect(read.bytes == size)
            #expect(read.progress.last == size)
            #expect(read.progress == read.progress.sorted())
        }
    }

    @Test(arguments: Compression.allCases)
    func `a file that unpacks to far more than its size is refused early`(
        compression: Compression
    ) throws {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let path = directory.path("bomb")
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/bin/sh")
        process.arguments = ["-c", "head -c 1M /dev/zero | \(compression.rawValue) >\"$0\"", path]
        try process.run()
        process.waitUntilExit()
        let part = try Data(contentsOf: URL(fileURLWithPath: path))
        try Data(repeatElement(part, count: 100).joined()).write(to: URL(fileURLWithPath: path))
        let file = try FileSource(path)
        var (buffer, total) = ([UInt8](), 0)
        let error = #expect(throws: ByteSourceError.self) {
            while try file.read(into: &buffer, max: 65_536) > 0 {
                total += buffer.count
                buffer.removeAll(keepingCapacity: true)
            }
        }
        #expect(error?.description.contains("more than 200 times its size") == true)
        #expect(total < 50 << 20)
    }

    @Test(arguments: Compression.allCases)
    func `a truncated compressed file is an error`(
        compression: Compression
    ) async throws {
        try await withFile(packedBy: compression, cutBy: 2_000) { path in
            let error = #expect(throws: ByteSourceError.self) { _ = try records(path) }
            #expect(error?.description.contains("damaged or truncated") == true)
        }
    }

    @Test(arguments: Compression.allCases)
    func `a compressed file with a wrong checksum is refused before any line is sent`(
        compression: Compression
    ) async throws {
        try await withFile(packedBy: compression) { path in
            var bytes = try Data(contentsOf: URL(fileURLWithPath: path))
            // Both formats have a CRC-32 at this offset of their trailer, so all lines still decompress.
            bytes[bytes.count - (compression == .gzip ? 8 : 12)] ^= 1
            try bytes.write(to: URL(fileURLWithPath: path))
            #expect(throws: ByteSourceError.self) {
                try FileAnalysis<StockRows>(of: try TableFile(path).input)
            }
        }
    }

    @Test func `a gzip file with trailing garbage is read completely`() async throws {
        try await withFile(packedBy: .gzip) { path in
            let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
            try file.seekToEnd()
            try file.write(contentsOf: Data("a signature, say".utf8))
            try file.close()
            #expect(try records(path).count == 20_001)
        }
    }

    @Test(arguments: Compression.allCases)
    func `compressed input from a pipe is read`(compression: Compression) throws {
        let (process, pipe) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: "/bin/sh")
        process.arguments = ["-c", "echo a,b | \(compression.rawValue)"]
        process.standardOutput = pipe
        try process.run()
        defer { process.waitUntilExit() }
        let file = try TableFile("/dev/fd/\(pipe.fileHandleForReading.fileDescriptor)")
        var reader = try file.input.reader(separator: UInt8(ascii: ","))
        var row = TableRow()
        #expect(try reader.next(&row))
        #expect(row.fields == ["a", "b"])
    }
}

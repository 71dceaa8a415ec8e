import Foundation
import Testing

/// Compares samples with one file of pinned bytes, whose every line is a sample's name, a colon and hexadecimal digits.
///
/// A pinned line is never changed, because data with those bytes exists. To add the lines of new samples, run the tests
/// with `PIN_INTO` set to the path of the folder `Pinned`.
struct Pins {
    private static let target = ProcessInfo.processInfo.environment["PIN_INTO"]
    private static let folder =
        target.map { URL(filePath: $0) }
        ?? URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Pinned")

    private var pinned: [String: String] = [:]
    private var names: Set<String> = []
    private var newLines = ""

    /// Lets `body` check its samples, and expects that it has one for each line of the file.
    static func with(_ file: String, _ body: (inout Pins) throws -> Void) throws {
        let url = folder.appending(path: "\(file).txt")
        let exists = FileManager.default.fileExists(atPath: url.path)
        let text = exists ? try String(contentsOf: url, encoding: .utf8) : ""
        var pins = Pins()
        for line in text.split(separator: "\n") {
            let parts = line.components(separatedBy: ": ")
            try #require(parts.count == 2 && pins.pinned[parts[0]] == nil, "\(line)")
            pins.pinned[parts[0]] = parts[1]
        }
        try body(&pins)
        let withoutSample = Set(pins.pinned.keys).subtracting(pins.names)
        #expect(withoutSample == [], "stored data has these forms, so their samples must stay")
        guard !pins.newLines.isEmpty else { return }
        try #require(
            target != nil,
            "to add these lines, set PIN_INTO=\(folder.path) and run again:\n\(pins.newLines)"
        )
        try (text + pins.newLines).write(to: url, atomically: true, encoding: .utf8)
    }

    /// Expects that the value is written as the pinned bytes, and that those are read as the value.
    mutating func check<Value: Equatable>(
        _ name: String,
        _ value: Value,
        write: (Value) throws -> [UInt8],
        read: ([UInt8]) throws -> Value?
    ) throws {
        let bytes = try check(name, bytes: try write(value))
        #expect(throws: Never.self, "\(name)") {
            let found = try read(bytes)
            #expect(found == value, "\(name) is read differently")
        }
    }

    /// Expects that some bytes are the pinned ones, and returns the pinned ones.
    @discardableResult
    mutating func check(_ name: String, bytes: [UInt8]) throws -> [UInt8] {
        let isFirst = names.insert(name).inserted
        try #require(isFirst, "two samples are called \(name)")
        let written = bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
        guard let expected = pinned[name] else {
            newLines += "\(name): \(written)\n"
            return bytes
        }
        #expect(written == expected, "\(name) is written differently")
        let digits = Array(expected)
        return try stride(from: 0, to: digits.count, by: 2).map {
            try #require(UInt8(String(digits[$0...].prefix(2)), radix: 16))
        }
    }
}

/// Values of one type, each under the name of its pinned line.
typealias Named<Value> = [(name: String, value: Value)]

/// The samples, in which no two fields of a record have the same value, so that swapping two changes the bytes.
///
/// A sample is never edited. A new field or form gets a new sample.
enum Sample {}

/// Returns a copy of a value with some changes.
func with<Value>(_ value: Value, _ change: (inout Value) -> Void) -> Value {
    var copy = value
    change(&copy)
    return copy
}

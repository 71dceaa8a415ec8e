import CLIArguments
import Foundation
package import Ledger
import ProcessSupport
import TOMLKit

/// A mistake in the settings file, with the key that it concerns.
package struct SettingsError: Error, Equatable, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }
}

/// One table of the settings file, whose getters name the key in each error.
///
/// The table remembers which keys were read, so that ``rejectUnknownKeys()`` finds misspelled ones.
package final class SettingsTable {
    private let table: TOMLTable
    /// The table's place in the file, such as `webhook[2].`, or empty at the top.
    private let prefix: String
    /// The directory of the settings file, to which its paths are relative.
    private let directory: URL
    private var knownKeys: Set<String> = []
    private var children: [SettingsTable] = []

    private init(_ table: TOMLTable, prefix: String, directory: URL) {
        (self.table, self.prefix, self.directory) = (table, prefix, directory)
    }

    package convenience init(text: String, directory: String) throws(SettingsError) {
        let table: TOMLTable
        do {
            table = try TOMLTable(string: text)
        } catch let error as TOMLParseError {
            throw SettingsError("line \(error.source.begin.line): \(error.description)")
        } catch {
            throw SettingsError("\(error)")
        }
        self.init(
            table,
            prefix: "",
            directory: URL(filePath: directory, directoryHint: .isDirectory)
        )
    }

    package convenience init(file: String) throws(SettingsError) {
        guard let bytes = FileManager.default.contents(atPath: file) else {
            throw SettingsError("the file can't be read: check its name and its permissions")
        }
        guard let text = String(validating: bytes, as: UTF8.self) else {
            throw SettingsError("the file must be saved as UTF-8")
        }
        try self.init(text: text, directory: URL(filePath: file).deletingLastPathComponent().path)
    }

    /// The keys that the file has in this table, sorted.
    package var keys: [String] { table.keys.sorted() }

    /// Returns an error whose message continues the key's full name.
    package func error(_ key: String, _ problem: String) -> SettingsError {
        SettingsError("\(prefix)\(Printable.text(key)) \(problem)")
    }

    /// Reads a key with one of the getters, and fails if it is absent.
    package func required<Value>(
        _ key: String,
        _ getter: (String) throws(SettingsError) -> Value?
    ) throws(SettingsError) -> Value {
        guard let value = try getter(key) else { throw error(key, "is missing") }
        return value
    }

    package func text(_ key: String) throws(SettingsError) -> String? {
        try value(key, "text in quotes") { $0.string }
    }

    package func texts(_ key: String) throws(SettingsError) -> [String]? {
        try value(key, #"a list of texts, such as ["a", "b"]"#) { Self.elements($0) { $0.string } }
    }

    package func flag(_ key: String) throws(SettingsError) -> Bool? {
        try value(key, "true or false, without quotes") { $0.bool }
    }

    package func integer(_ key: String, in range: ClosedRange<Int>) throws(SettingsError) -> Int? {
        try value(key, "a whole number from \(range.lowerBound) to \(range.upperBound)") {
            $0.int.flatMap { range.contains($0) ? $0 : nil }
        }
    }

    package func duration(_ key: String) throws(SettingsError) -> Duration? {
        try value(key, #"a duration above zero, such as "500ms", "5s" or "2h""#) {
            $0.string.flatMap { try? Arguments.duration($0) }.flatMap { $0 > .zero ? $0 : nil }
        }
    }

    /// Reads a path, which may be relative to the settings file.
    package func path(_ key: String) throws(SettingsError) -> String? {
        try text(key).map { URL(filePath: $0, relativeTo: directory).standardizedFileURL.path }
    }

    /// Reads a secret from the file that the key names, so that the settings themselves need no protection.
    package func secret(inFile key: String) throws(SettingsError) -> String? {
        guard let path = try path(key) else { return nil }
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
            throw error(key, "names \(path), which can't be read: check its permissions")
        }
        return text.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Reads one of the words that name the cases of an enumeration.
    package func choice<Choice: RawRepresentable<String> & CaseIterable>(
        _ key: String
    ) throws(SettingsError) -> Choice? {
        let words = Choice.allCases.map { "\"\($0.rawValue)\"" }.joined(separator: ", ")
        return try value(key, "one of \(words)") { $0.string.flatMap(Choice.init) }
    }

    /// Converts a key's text to one of the ledger's identifiers.
    package func identifier<ID: ClientIdentifier>(
        _ text: String,
        of key: String
    ) throws(SettingsError) -> ID {
        do {
            return try Arguments.identifier(text)
        } catch {
            throw self.error(key, "is not valid: \(error)")
        }
    }

    /// Reads the section `[key]`.
    package func section(_ key: String) throws(SettingsError) -> SettingsTable? {
        try value(key, "a section, written as [\(key)]") { $0.table }.map { child($0, key) }
    }

    /// Reads all sections `[[key]]`, which errors number from 1.
    package func sections(_ key: String) throws(SettingsError) -> [SettingsTable] {
        let tables = try value(key, "a list of sections, each written as [[\(key)]]") {
            Self.elements($0) { $0.table }
        }
        return (tables ?? []).enumerated().map { child($1, "\(key)[\($0 + 1)]") }
    }

    /// Fails if this table, or a section that was read from it, has a key that nothing has read.
    package func rejectUnknownKeys() throws(SettingsError) {
        if let key = keys.first(where: { !knownKeys.contains($0) }) {
            let known = knownKeys.sorted().joined(separator: ", ")
            throw error(key, "is not a setting; the keys here are \(known)")
        }
        for child in children { try child.rejectUnknownKeys() }
    }

    private func value<Value>(
        _ key: String,
        _ expected: String,
        _ convert: (any TOMLValueConvertible) -> Value?
    ) throws(SettingsError) -> Value? {
        knownKeys.insert(key)
        guard let found = table[key] else { return nil }
        guard let value = convert(found) else { throw error(key, "must be \(expected)") }
        return value
    }

    private func child(_ table: TOMLTable, _ name: String) -> SettingsTable {
        let child = SettingsTable(table, prefix: "\(prefix)\(name).", directory: directory)
        children.append(child)
        return child
    }

    private static func elements<Element>(
        _ value: any TOMLValueConvertible,
        _ convert: (any TOMLValueConvertible) -> Element?
    ) -> [Element]? {
        guard let array = value.array else { return nil }
        let elements = (0..<array.count).compactMap { convert(array[$0]) }
        return elements.count == array.count ? elements : nil
    }
}

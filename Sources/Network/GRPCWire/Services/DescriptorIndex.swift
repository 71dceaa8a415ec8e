import Foundation
import NIOCore
import SwiftProtobuf

/// Finds the files of a `FileDescriptorSet` by name and by the symbols that they define.
struct DescriptorIndex: Sendable {
    private var files: [String: (serialized: Data, dependencies: [String])] = [:]
    private var fileBySymbol: [String: String] = [:]

    /// Reads a serialized `google.protobuf.FileDescriptorSet`.
    init(fileDescriptorSet: ByteBuffer) throws {
        let bytes = Array(buffer: fileDescriptorSet)
        for file in try Google_Protobuf_FileDescriptorSet(serializedBytes: bytes).file {
            files[file.name] = (try file.serializedData(), file.dependency)
            var symbols = file.messageType.flatMap(Self.names) + file.enumType.flatMap(Self.names)
            symbols += file.service.flatMap { Self.names($0.name, members: $0.method.map(\.name)) }
            for symbol in symbols + file.extension.map(\.name) {
                fileBySymbol[file.package.isEmpty ? symbol : "\(file.package).\(symbol)"] =
                    file.name
            }
        }
    }

    /// Returns the named file, followed by all the files that it imports.
    func files(named name: String) -> [Data]? {
        guard files[name] != nil else { return nil }
        var found: [Data] = []
        var seen: Set<String> = [name]
        var pending: CircularBuffer<String> = [name]
        while let next = pending.popFirst() {
            guard let file = files[next] else { continue }
            found.append(file.serialized)
            for dependency in file.dependencies where seen.insert(dependency).inserted {
                pending.append(dependency)
            }
        }
        return found
    }

    /// Returns the file that defines a fully qualified symbol, followed by all the files that it imports.
    func files(defining symbol: String) -> [Data]? {
        let name = symbol.hasPrefix(".") ? String(symbol.dropFirst()) : symbol
        return fileBySymbol[name].flatMap(files(named:))
    }

    /// Returns a definition's name, and its members' names in the form `Name.member`.
    private static func names(_ name: String, members: [String]) -> [String] {
        [name] + members.map { "\(name).\($0)" }
    }

    /// Returns the names of an enum and its values, which protobuf scopes as siblings of the enum.
    private static func names(of enumeration: Google_Protobuf_EnumDescriptorProto) -> [String] {
        [enumeration.name] + enumeration.value.map(\.name)
    }

    /// Returns the names of a message and of its fields, nested messages and enums, recursively.
    private static func names(of message: Google_Protobuf_DescriptorProto) -> [String] {
        let fields = (message.field + message.extension).map(\.name) + message.oneofDecl.map(\.name)
        let types = message.nestedType.flatMap(names) + message.enumType.flatMap(names)
        return names(message.name, members: fields + types)
    }
}

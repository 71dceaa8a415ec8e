import CExpat
import Glibc

/// Streams an XML document through Expat, within fixed limits.
///
/// Names lose their namespace prefix. Expat's own namespace processing is off, because it copies a namespace's URI for
/// each attribute, so that a small file could take gigabytes.
package final class XMLReader {
    /// A start tag with its attributes, a part of a text, or an end tag.
    package enum Event {
        case start(String, [String: String])
        case text([UInt8])
        case end(String)
    }

    package enum Failure: Error {
        /// The document has a DTD, which could declare entities.
        case hasDoctype
        case tooDeep
        case malformed(line: Int, cause: String)
    }

    /// The maximum size of a tag with the text in front of it.
    private static let tokenBytesMax = 16 << 20

    private let parser: XML_Parser
    private let depthMax: Int
    private let handle: (Event) throws -> Void
    private var depth = 0
    private var bytesSinceTag = 0
    private var failure: (any Error)?

    /// Passes a whole document to `handle`; `next` returns its chunks, and an empty one at the end.
    ///
    /// Throws a `Failure`, or the error of a closure.
    package static func read(
        depthMax: Int,
        from next: () throws -> [UInt8],
        _ handle: (Event) throws -> Void
    ) throws {
        try withoutActuallyEscaping(handle) { handle in
            let reader = XMLReader(depthMax: depthMax, handle)
            while try reader.parse(next()) {}
        }
    }

    private init(depthMax: Int, _ handle: @escaping (Event) throws -> Void) {
        guard let parser = XML_ParserCreate(nil) else { preconditionFailure("out of memory") }
        (self.parser, self.depthMax, self.handle) = (parser, depthMax, handle)
        XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
        // This handler runs before Expat reads the DTD's first declaration.
        XML_SetStartDoctypeDeclHandler(parser) { reader, _, _, _, _ in
            XMLReader.at(reader).stop(Failure.hasDoctype)
        }
        XML_SetElementHandler(
            parser,
            { reader, name, attributes in XMLReader.at(reader).open(name, attributes) },
            { reader, name in XMLReader.at(reader).close(name) }
        )
        XML_SetCharacterDataHandler(parser) { reader, text, count in
            let bytes = UnsafeRawBufferPointer(start: text, count: Int(count))
            XMLReader.at(reader).emit(.text(Array(bytes)))
        }
    }

    deinit { XML_ParserFree(parser) }

    /// Parses the next chunk, and returns false if it was the empty last one.
    private func parse(_ chunk: [UInt8]) throws -> Bool {
        bytesSinceTag += chunk.count
        let status = chunk.withUnsafeBytes { bytes in
            let start = bytes.baseAddress?.assumingMemoryBound(to: CChar.self)
            return XML_Parse(parser, start, Int32(bytes.count), bytes.isEmpty ? 1 : 0)
        }
        if let failure { throw failure }
        guard status == XML_STATUS_OK else {
            throw malformed(String(cString: XML_ErrorString(XML_GetErrorCode(parser))))
        }
        guard bytesSinceTag <= Self.tokenBytesMax else { throw malformed("endless tag or text") }
        return !chunk.isEmpty
    }

    private func malformed(_ cause: String) -> Failure {
        .malformed(line: Int(XML_GetCurrentLineNumber(parser)), cause: cause)
    }

    // MARK: - Expat's callbacks

    private static func at(_ userData: UnsafeMutableRawPointer?) -> XMLReader {
        guard let userData else { preconditionFailure("the parser has no reader") }
        return Unmanaged.fromOpaque(userData).takeUnretainedValue()
    }

    private func open(
        _ name: UnsafePointer<CChar>?,
        _ pairs: UnsafeMutablePointer<UnsafePointer<CChar>?>?
    ) {
        (depth, bytesSinceTag) = (depth + 1, 0)
        guard depth <= depthMax else { return stop(Failure.tooDeep) }
        var attributes: [String: String] = [:]
        var next = pairs
        while let pair = next, let name = pair[0], let value = pair[1] {
            attributes[Self.withoutPrefix(name)] = String(cString: value)
            next = pair + 2
        }
        emit(.start(Self.withoutPrefix(name), attributes))
    }

    private func close(_ name: UnsafePointer<CChar>?) {
        (depth, bytesSinceTag) = (depth - 1, 0)
        emit(.end(Self.withoutPrefix(name)))
    }

    private func emit(_ event: Event) {
        // Some callbacks still arrive after the parser was stopped.
        guard failure == nil else { return }
        do { try handle(event) } catch { stop(error) }
    }

    private func stop(_ error: any Error) {
        failure = error
        XML_StopParser(parser, 0)
    }

    private static func withoutPrefix(_ name: UnsafePointer<CChar>?) -> String {
        guard let name else { return "" }
        guard let colon = strrchr(name, Int32(UInt8(ascii: ":"))) else {
            return String(cString: name)
        }
        return String(cString: colon + 1)
    }
}

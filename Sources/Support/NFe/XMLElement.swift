import CExpat

/// An element of an XML document that Expat has parsed within fixed limits.
///
/// Names lose their namespace prefix. Expat's own namespace processing is off, because it copies a namespace's URI for
/// each attribute, so that a small file could take gigabytes.
struct XMLElement {
    /// The deepest element of an invoice is at level 11.
    static let depthMax = 32
    static let countMax = 250_000

    let name: String
    var attributes: [(name: String, value: String)] = []
    var children: [XMLElement] = []
    fileprivate var bytes: [UInt8] = []

    /// The element's own text, with each run of spaces and control characters reduced to one inner space.
    var text: String {
        String(decoding: bytes, as: UTF8.self).unicodeScalars
            .split { $0.properties.isWhitespace || $0.properties.generalCategory == .control }
            .map(String.init).joined(separator: " ")
    }

    /// Returns the first child with this name.
    subscript(name: Substring) -> XMLElement? { children.first { $0.name == name } }

    func attribute(_ name: String) -> String? { attributes.first { $0.name == name }?.value }

    /// Parses a whole document, and returns its root.
    static func parse(_ document: [UInt8]) throws(InvoiceError) -> XMLElement {
        guard let parser = XML_ParserCreate(nil) else { preconditionFailure("out of memory") }
        defer { XML_ParserFree(parser) }
        let builder = TreeBuilder(parser)
        XML_SetUserData(parser, Unmanaged.passUnretained(builder).toOpaque())
        // Only a DTD can declare entities, and this handler runs before Expat reads the first declaration.
        XML_SetStartDoctypeDeclHandler(parser) { builder, _, _, _, _ in
            TreeBuilder.at(builder).stop(
                .hasDoctype,
                "the file has a DTD, which no invoice has; ask the supplier for the original XML file"
            )
        }
        XML_SetElementHandler(
            parser,
            { builder, name, attributes in TreeBuilder.at(builder).open(name, attributes) },
            { builder, _ in TreeBuilder.at(builder).close() }
        )
        XML_SetCharacterDataHandler(parser) { builder, text, count in
            TreeBuilder.at(builder).append(UnsafeRawBufferPointer(start: text, count: Int(count)))
        }
        // One call for the whole document, because older versions of Expat rescan a long token for each chunk.
        let status = document.withUnsafeBytes { bytes in
            let start = bytes.baseAddress?.assumingMemoryBound(to: CChar.self)
            return XML_Parse(parser, start, Int32(bytes.count), 1)
        }
        if let failure = builder.failure { throw failure }
        guard status == XML_STATUS_OK, let root = builder.root else {
            let cause = String(cString: XML_ErrorString(XML_GetErrorCode(parser)))
            throw InvoiceError(
                .notXML,
                "the file is not valid XML at line \(XML_GetCurrentLineNumber(parser)): \(cause); use the invoice's XML file, not its PDF"
            )
        }
        return root
    }
}

/// Builds the tree from Expat's callbacks, some of which still arrive after the parser was stopped.
private final class TreeBuilder {
    private let parser: XML_Parser
    private var openElements: [XMLElement] = []
    private var count = 0
    private(set) var root: XMLElement?
    private(set) var failure: InvoiceError?

    init(_ parser: XML_Parser) { self.parser = parser }

    static func at(_ userData: UnsafeMutableRawPointer?) -> TreeBuilder {
        guard let userData else { preconditionFailure("the parser has no builder") }
        return Unmanaged.fromOpaque(userData).takeUnretainedValue()
    }

    func stop(_ reason: InvoiceError.Reason, _ message: String) {
        failure = InvoiceError(reason, message)
        XML_StopParser(parser, 0)
    }

    func open(
        _ name: UnsafePointer<CChar>?,
        _ attributes: UnsafeMutablePointer<UnsafePointer<CChar>?>?
    ) {
        guard failure == nil, let name else { return }
        count += 1
        guard openElements.count < XMLElement.depthMax else {
            return stop(
                .tooDeep,
                "the file nests more than \(XMLElement.depthMax) elements, which no invoice does"
            )
        }
        guard count <= XMLElement.countMax else {
            return stop(
                .tooLarge,
                "the file has more than \(XMLElement.countMax) elements, which no invoice has"
            )
        }
        let local = String(cString: name).utf8.split(separator: UInt8(ascii: ":")).last
        var element = XMLElement(name: local.flatMap { String($0) } ?? "")
        var next = attributes
        while let pair = next, let name = pair[0], let value = pair[1] {
            element.attributes.append((String(cString: name), String(cString: value)))
            next = pair + 2
        }
        openElements.append(element)
    }

    func append(_ text: UnsafeRawBufferPointer) {
        guard failure == nil, let last = openElements.indices.last else { return }
        // Text after a child is only indentation.
        if openElements[last].children.isEmpty { openElements[last].bytes += text }
    }

    func close() {
        guard failure == nil, let element = openElements.popLast() else { return }
        if let last = openElements.indices.last {
            openElements[last].children.append(element)
        } else {
            root = element
        }
    }
}

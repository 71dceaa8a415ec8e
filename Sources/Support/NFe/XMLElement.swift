import XML

/// An element of an XML document that was parsed within fixed limits.
struct XMLElement {
    /// The deepest element of an invoice is at level 11.
    static let depthMax = 32
    static let countMax = 250_000

    let name: String
    var attributes: [String: String] = [:]
    var children: [XMLElement] = []
    private var bytes: [UInt8] = []

    /// The element's own text, with each run of spaces and control characters reduced to one inner space.
    var text: String {
        String(decoding: bytes, as: UTF8.self).unicodeScalars
            .split { $0.properties.isWhitespace || $0.properties.generalCategory == .control }
            .map(String.init).joined(separator: " ")
    }

    /// Returns the first child with this name.
    subscript(name: Substring) -> XMLElement? { children.first { $0.name == name } }

    /// Parses a whole document, and returns its root.
    static func parse(_ document: [UInt8]) throws(InvoiceError) -> XMLElement {
        do { return try tree(of: document) } catch let error as InvoiceError {
            throw error
        } catch XMLReader.Failure.hasDoctype {
            throw InvoiceError(
                .hasDoctype,
                "the file has a DTD, which no invoice has; ask the supplier for the original XML file"
            )
        } catch XMLReader.Failure.malformed(let line, let cause) {
            // Expat knows few encodings, and takes a file that declares none for UTF-8.
            let isMislabelled =
                document.first == UInt8(ascii: "<") && cause.hasSuffix("(invalid token)")
                && String(validating: document, as: UTF8.self) == nil
            if isMislabelled || cause.hasSuffix("unknown encoding") { throw otherEncoding }
            let remedy =
                document.starts(with: "%PDF".utf8)
                ? "use the invoice's XML file, not its PDF"
                : "ask the supplier for the original XML file"
            throw InvoiceError(
                .notXML,
                "the file is not valid XML at line \(line): \(cause); \(remedy)"
            )
        } catch {
            throw InvoiceError(
                .tooDeep,
                "the file nests more than \(depthMax) elements, which no invoice does"
            )
        }
    }

    private static let otherEncoding = InvoiceError(
        .otherEncoding,
        "the file is not in UTF-8, as an NF-e must be; ask the supplier for the original XML file"
    )

    private static func tree(of document: [UInt8]) throws -> XMLElement {
        // The first entry stands for the document, whose only child is the root.
        var open = [XMLElement(name: "")]
        var count = 0
        // One chunk for the whole document, because older versions of Expat rescan a long token for each chunk.
        var unread: [UInt8]? = document
        let nextChunk = { unread.take() ?? [] }
        try XMLReader.read(depthMax: depthMax, from: nextChunk) { event in
            let last = open.count - 1
            switch event {
            case .start(let name, let attributes):
                count += 1
                guard count <= countMax else {
                    throw InvoiceError(
                        .tooLarge,
                        "the file has more than \(countMax) elements, which no invoice has"
                    )
                }
                open.append(XMLElement(name: name, attributes: attributes))
            // Text after a child is only indentation.
            case .text(let text): if open[last].children.isEmpty { open[last].bytes += text }
            case .end:
                let element = open.removeLast()
                open[last - 1].children.append(element)
            }
        }
        return open[0].children[0]
    }
}

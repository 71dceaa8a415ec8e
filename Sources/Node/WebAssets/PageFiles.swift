import HTTPSupport
package import NIOCore

/// The embedded web assets, prepared once with their content types, ETags and compressed bodies.
package struct PageFiles: Sendable {
    package struct File: Sendable {
        package let contentType: String
        let tag: EntityTag
        package let body: ByteBuffer
        /// The gzipped body, which nearly every browser accepts.
        let compressed: ByteBuffer?

        init(_ name: String, _ body: ByteBuffer) {
            contentType = PageFiles.contentType(of: name)
            tag = EntityTag(of: body)
            self.body = body
            compressed = Gzip.compress(body)
        }
    }

    /// All files, by name.
    package let files: [String: File]

    /// The languages for which the storefront has a catalogue of texts.
    let languages: [String]

    package static let shared = PageFiles(EmbeddedFile.all)

    init(_ embedded: [EmbeddedFile]) {
        var files: [String: File] = [:]
        for one in embedded {
            let name = "\(one.name)"
            files[name] = File(name, ByteBuffer(staticString: one.text))
        }
        func texts(_ folder: String, _ language: String) -> String {
            files["\(folder)/texts/\(language).json"].map { String(buffer: $0.body) } ?? "{}"
        }
        let catalogues = "shop/texts/"
        languages = files.keys.filter { $0.hasPrefix(catalogues) }
            .map { String($0.dropFirst(catalogues.count).prefix { $0 != "." }) }.sorted()
        // The back office has a file of texts for each screen, and loads them all as one array.
        for language in languages {
            let name = "office/texts/\(language)"
            let parts = embedded.filter { "\($0.name)".hasPrefix(name + "/") }.map { "\($0.text)" }
            let array = ByteBuffer(string: "[\(parts.joined(separator: ","))]")
            files[name + ".json"] = File(name + ".json", array)
        }
        let words = languages.map {
            "\"\($0)\": {\n...\(texts("shared", $0)), ...\(texts("shop", $0))},\n"
        }
        // A shop reads here which texts it can replace. No page loads this file.
        files["words.js"] = File(
            "words.js",
            ByteBuffer(string: "export const words = {\n\(words.joined())};\n")
        )
        // The tag's script gets its texts at once, because it runs on pages of other origins.
        let tagTexts = languages.map { "\"\($0)\": \(texts("tag", $0))" }.joined(separator: ", ")
        let script = files["tag/main.js"].map { String(buffer: $0.body) } ?? ""
        files[Self.tag] = File(Self.tag, ByteBuffer(string: "\(script)define({\(tagTexts)});\n"))
        self.files = files
    }

    /// The file of all the back office's pages.
    package static let office = "office/index.html"
    package static let operations = "ops/index.html"
    /// The script that adds `<estoque-availability>` to the pages of other sites.
    package static let tag = "availability.js"
    static let storefront = "shop/index.html"
    private static let store = Array(storefront.utf8)

    /// Returns the name of the file for the path of a page or of the tag's script, or nil for any other path.
    ///
    /// All storefront pages share one file, whose script chooses the view from the URL.
    package static func page(at path: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
        if path.elementsEqual("/".utf8) || path.elementsEqual("/cart".utf8) { return store[...] }
        if path.elementsEqual("/availability.js".utf8) { return ArraySlice(tag.utf8) }
        if path.elementsEqual("/ops".utf8) { return ArraySlice(operations.utf8) }
        if path.elementsEqual("/office".utf8) || path.starts(with: "/office/".utf8) {
            return ArraySlice(office.utf8)
        }
        guard let start = ["/item/", "/order/"].first(where: { path.starts(with: $0.utf8) }) else {
            return nil
        }
        let name = path.dropFirst(start.utf8.count)
        return name.isEmpty || name.contains(UInt8(ascii: "/")) ? nil : store[...]
    }

    private static func contentType(of name: String) -> String {
        switch name.split(separator: ".").last {
        case "html": "text/html; charset=utf-8"
        case "css": "text/css; charset=utf-8"
        case "js": "text/javascript; charset=utf-8"
        case "json": "application/json"
        case "svg": "image/svg+xml"
        case "png": "image/png"
        case "jpg": "image/jpeg"
        case "webp": "image/webp"
        default: "application/octet-stream"
        }
    }
}

import HTTPCommon
import HTTPSupport
import JSON
import NIOCore

/// A retailer's own name, logo, colours and texts, as files that replace the built-in ones.
package struct Storefront: Sendable {
    /// The reason why the storefront file cannot be used.
    package struct InvalidFile: Error, CustomStringConvertible {
        package let description: String
    }

    package private(set) var name = "Estoque"
    /// The other origins from which the storefront may load images.
    private(set) var imageHosts: [String] = []
    private(set) var files: [String: PageFiles.File] = [:]

    private static let colours: Set = [
        "accent", "accent-ink", "accent-soft", "paper", "surface", "raised", "ink", "muted", "line",
        "field",
    ]

    /// Creates the default storefront, without customization.
    package init() {}

    /// Parses the storefront's JSON settings; `read` loads a file that they refer to, such as the logo.
    package init(_ json: [UInt8], read: (String) -> [UInt8]?) throws(InvalidFile) {
        let value: BodyValue
        do {
            value = try JSONReader.object(in: json)
        } catch {
            throw InvalidFile(description: "must be one JSON object, but \(error)")
        }
        do throws(HTTPProblem) {
            let settings = try BodyMembers(
                value,
                allowing: [
                    "name", "logo", "colours", "texts", "imageHosts", "category", "filters",
                    "delivery", "paymentUrl",
                ]
            )
            name = try settings.text(ifAny: "name") ?? name
            guard (1...60).contains(name.count) else {
                throw settings.problem("name", "must have 1 to 60 characters")
            }
            imageHosts = try settings.texts(ifAny: "imageHosts") ?? []
            // These go into the Content-Security-Policy, where anything but a plain origin could disable it.
            let origin = #/https?://[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?/#
            guard imageHosts.allSatisfy({ $0.wholeMatch(of: origin) != nil }) else {
                throw settings.problem(
                    "imageHosts",
                    "must each be like https://images.example.com, without a path"
                )
            }
            serve("brand.js", try script(settings))
            serve("brand.css", ByteBuffer(string: try Self.sheet(settings)))
            let logo = try serveLogo(settings, read) ?? "icon.svg"
            let escaped = name.unicodeScalars.map { "&#\($0.value);" }.joined()
            let page = Self.text(of: PageFiles.storefront).replacing("icon.svg", with: logo)
            serve(
                PageFiles.storefront,
                ByteBuffer(string: page.replacing("Estoque", with: escaped))
            )
        } catch {
            throw InvalidFile(description: error.detail ?? "can't be read")
        }
    }

    private mutating func serve(_ name: String, _ body: ByteBuffer) {
        files[name] = PageFiles.File(name, body)
    }

    private static func text(of name: String) -> String {
        PageFiles.shared.files[name].map { String(buffer: $0.body) } ?? ""
    }

    private mutating func serveLogo(
        _ settings: BodyMembers,
        _ read: (String) -> [UInt8]?
    ) throws(HTTPProblem) -> String? {
        guard let path = try settings.text(ifAny: "logo") else { return nil }
        guard
            let ending = [".svg", ".png", ".jpg", ".webp"].first(
                where: path.lowercased().hasSuffix
            ),
            let bytes = read(path), bytes.count <= 1 << 20
        else {
            throw settings.problem(
                "logo",
                "must name a readable .svg, .png, .jpg or .webp file of at most 1 MiB"
            )
        }
        serve("logo" + ending, ByteBuffer(bytes: bytes))
        return "logo" + ending
    }

    private func script(_ settings: BodyMembers) throws(HTTPProblem) -> ByteBuffer {
        var members: [JSONValue.Member] = []
        func add(_ name: String, _ value: JSONValue?) {
            if let value { members.append(.init(name: name, value: value)) }
        }
        add("name", .text(name))
        add("imageHosts", .array(imageHosts.map(JSONValue.string)))
        add("category", try settings.text(ifAny: "category").map(JSONValue.string))
        add(
            "filters",
            try settings.texts(ifAny: "filters").map { .array($0.map(JSONValue.string)) }
        )
        switch settings.value("delivery") {
        case nil: break
        case .bool(let delivers): add("delivery", .bool(delivers))
        default: throw settings.problem("delivery", "must be true or false")
        }
        let payment = try settings.text(ifAny: "paymentUrl")
        guard payment?.hasPrefix("https://") ?? true else {
            throw settings.problem("paymentUrl", "must begin with https://")
        }
        add("paymentUrl", payment.map(JSONValue.string))
        let keys = Self.text(of: "words.js").matches(of: #/\n  "(\w+)": /#).map { String($0.1) }
        let languages = Set(PageFiles.shared.languages)
        add("texts", try Self.table(settings, "texts", of: languages, Set(keys)))
        var body = ByteBuffer(string: "export const brand = ")
        body.writeJSON(.object(members))
        body.writeStaticString(";\n")
        return body
    }

    private static func sheet(_ settings: BodyMembers) throws(HTTPProblem) -> String {
        var sheet = ""
        for scheme in try table(settings, "colours", of: ["light", "dark"], colours).members {
            sheet += "@media (prefers-color-scheme: \(scheme.name)) { :root {"
            for colour in scheme.value.members {
                guard let text = colour.value.text,
                    text.wholeMatch(of: #/\x23[0-9a-fA-F]{6}/#) != nil
                else {
                    throw settings.problem(
                        "colours.\(scheme.name).\(colour.name)",
                        "must be like #1d4e9e"
                    )
                }
                sheet += " --\(colour.name): \(text);"
            }
            sheet += " } }\n"
        }
        return sheet
    }

    /// Parses a two-level table of strings, such as texts by language and key, allowing only the given names.
    private static func table(
        _ settings: BodyMembers,
        _ name: String,
        of groups: Set<String>,
        _ keys: Set<String>
    ) throws(HTTPProblem) -> JSONValue {
        let table = try settings.object(ifAny: name, allowing: groups)
        var members: [JSONValue.Member] = []
        for group in groups.sorted() {
            guard let given = try table?.object(ifAny: group, allowing: keys) else { continue }
            let texts = try keys.sorted().filter(given.has).map { key throws(HTTPProblem) in
                JSONValue.Member(name: key, value: .text(try given.text(key)))
            }
            members.append(.init(name: group, value: .object(texts)))
        }
        return .object(members)
    }
}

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
            try BodyMembers.parse(value) { apply($0, read) }
        } catch {
            throw InvalidFile(description: error.detail ?? "can't be read")
        }
    }

    private mutating func apply(_ settings: BodyMembers, _ read: (String) -> [UInt8]?) {
        name = settings.text(ifAny: "name") ?? name
        settings.check((1...60).contains(name.count), "name", "must have 1 to 60 characters")
        imageHosts = settings.texts(ifAny: "imageHosts") ?? []
        // These go into the Content-Security-Policy, where anything but a plain origin could disable it.
        let origin = #/https?://[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?/#
        settings.check(
            imageHosts.allSatisfy({ $0.wholeMatch(of: origin) != nil }),
            "imageHosts",
            "must each be like https://images.example.com, without a path"
        )
        serve("brand.js", script(settings))
        serve("brand.css", ByteBuffer(string: Self.sheet(settings)))
        let logo = serveLogo(settings, read) ?? "icon.svg"
        let escaped = name.unicodeScalars.map { "&#\($0.value);" }.joined()
        let page = Self.text(of: PageFiles.storefront).replacing("icon.svg", with: logo)
        serve(
            PageFiles.storefront,
            ByteBuffer(string: page.replacing("Estoque", with: escaped))
        )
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
    ) -> String? {
        guard let path = settings.text(ifAny: "logo") else { return nil }
        guard
            let ending = [".svg", ".png", ".jpg", ".webp"].first(
                where: path.lowercased().hasSuffix
            ),
            let bytes = read(path), bytes.count <= 1 << 20
        else {
            return settings.fail(
                "logo",
                "must name a readable .svg, .png, .jpg or .webp file of at most 1 MiB"
            )
        }
        serve("logo" + ending, ByteBuffer(bytes: bytes))
        return "logo" + ending
    }

    private func script(_ settings: BodyMembers) -> ByteBuffer {
        var members: [JSONValue.Member] = []
        func add(_ name: String, _ value: JSONValue?) {
            if let value { members.append(.init(name: name, value: value)) }
        }
        add("name", .text(name))
        add("imageHosts", .array(imageHosts.map(JSONValue.string)))
        add("category", settings.text(ifAny: "category").map(JSONValue.string))
        add(
            "filters",
            settings.texts(ifAny: "filters").map { .array($0.map(JSONValue.string)) }
        )
        switch settings.value("delivery") {
        case nil: break
        case .bool(let delivers): add("delivery", .bool(delivers))
        default: settings.check(false, "delivery", "must be true or false")
        }
        let payment = settings.text(ifAny: "paymentUrl")
        settings.check(
            payment?.hasPrefix("https://") ?? true,
            "paymentUrl",
            "must begin with https://"
        )
        add("paymentUrl", payment.map(JSONValue.string))
        let keys = Self.text(of: "words.js").matches(of: #/\n  "(\w+)": /#).map { String($0.1) }
        let languages = Set(PageFiles.shared.languages)
        add("texts", Self.table(settings, "texts", of: languages, Set(keys)))
        var body = ByteBuffer(string: "export const brand = ")
        body.writeJSON(.object(members))
        body.writeStaticString(";\n")
        return body
    }

    private static func sheet(_ settings: BodyMembers) -> String {
        var sheet = ""
        for scheme in table(settings, "colours", of: ["light", "dark"], colours).members {
            sheet += "@media (prefers-color-scheme: \(scheme.name)) { :root {"
            for colour in scheme.value.members {
                let text = colour.value.text ?? ""
                let isColour = text.wholeMatch(of: #/\x23[0-9a-fA-F]{6}/#) != nil
                settings.check(
                    isColour,
                    "colours.\(scheme.name).\(colour.name)",
                    "must be like #1d4e9e"
                )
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
    ) -> JSONValue {
        let table = settings.object(ifAny: name)
        var members: [JSONValue.Member] = []
        for group in groups.sorted() {
            guard let given = table?.object(ifAny: group) else { continue }
            let texts = keys.sorted().filter(given.has).map { key in
                JSONValue.Member(name: key, value: .text(given.text(key)))
            }
            members.append(.init(name: group, value: .object(texts)))
        }
        return .object(members)
    }
}

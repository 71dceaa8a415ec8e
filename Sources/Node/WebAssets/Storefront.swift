import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import NIOCore

/// The contents of the file of `--storefront`: a retailer's colours and texts, and defaults for its ``Brand``.
package struct Storefront: Sendable {
    /// The reason why the storefront file cannot be used.
    package struct InvalidFile: Error, CustomStringConvertible {
        package let description: String
    }

    struct LogoFile: Sendable {
        let name: String
        let file: PageFiles.File

        init(ending: String, _ bytes: [UInt8]) {
            name = "logo." + ending
            file = PageFiles.File(name, ByteBuffer(bytes: bytes))
        }
    }

    package private(set) var name: String?
    private(set) var logo: LogoFile?
    /// The other origins from which the storefront may load images.
    private(set) var imageHosts: [String] = []
    /// The members of `brand.js` that don't depend on the ledger.
    private(set) var script: [JSONValue.Member] = []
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

    /// Returns the storefront for the staff address, whose pages link to the node's address for shoppers.
    package func linked(toHost host: String, port: Int) -> Storefront {
        var linked = self
        let address: JSONValue = ["host": .string(host), "port": .integer(Int64(port))]
        linked.script.append(.init(name: "storefront", value: address))
        return linked
    }

    private mutating func apply(_ settings: BodyMembers, _ read: (String) -> [UInt8]?) {
        name = settings.text(ifAny: "name")
        settings.check((1...60).contains(name?.count ?? 1), "name", "must have 1 to 60 characters")
        imageHosts = settings.texts(ifAny: "imageHosts") ?? []
        settings.check(
            imageHosts.allSatisfy(\.isPlainOrigin),
            "imageHosts",
            "must each be like https://images.example.com, without a path"
        )
        script = Self.script(settings)
        files["brand.css"] = PageFiles.File("brand.css", ByteBuffer(string: Self.sheet(settings)))
        logo = Self.logo(settings, read)
    }

    private static func logo(_ settings: BodyMembers, _ read: (String) -> [UInt8]?) -> LogoFile? {
        guard let path = settings.text(ifAny: "logo") else { return nil }
        guard
            let ending = ["svg", "png", "jpg", "webp"].first(where: {
                path.lowercased().hasSuffix("." + $0)
            }),
            let bytes = read(path), bytes.count <= 1 << 20
        else {
            return settings.fail(
                "logo",
                "must name a readable .svg, .png, .jpg or .webp file of at most 1 MiB"
            )
        }
        return LogoFile(ending: ending, bytes)
    }

    private static func script(_ settings: BodyMembers) -> [JSONValue.Member] {
        var members: [JSONValue.Member] = []
        func add(_ name: String, _ value: JSONValue?) {
            if let value { members.append(.init(name: name, value: value)) }
        }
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
        let keys = PageFiles.shared.text(of: "words.js").matches(of: #/\n  "(\w+)": /#).map {
            String($0.1)
        }
        let languages = Set(PageFiles.shared.languages)
        add("texts", Self.table(settings, "texts", of: languages, Set(keys)))
        return members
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

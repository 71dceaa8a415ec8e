import JSON
import Ledger
import NIOCore

/// The files and the picture hosts that make the pages a shop's own.
///
/// The name, the logo and the hosts each come from the ledger's settings, or else from the node's ``Storefront``.
struct Brand: Sendable {
    let imageHosts: [String]
    /// The files that replace or add to the built-in ones.
    private(set) var files: [String: PageFiles.File]

    init(_ settings: LedgerSettings, _ storefront: Storefront) {
        let ownName = settings.shopName.isEmpty ? nil : settings.shopName
        let ownLogo = settings.logo.fileEnding.map {
            Storefront.LogoFile(ending: $0, settings.logo.bytes)
        }
        let ownHosts = settings.imageOrigins
        let (name, logo) = (ownName ?? storefront.name, ownLogo ?? storefront.logo)
        imageHosts = ownHosts.isEmpty ? storefront.imageHosts : ownHosts
        files = storefront.files
        guard name != nil || logo != nil || !imageHosts.isEmpty || !storefront.script.isEmpty
        else { return }

        if let logo { files[logo.name] = logo.file }
        var fromFile: [JSONValue] = []
        if ownName == nil, name != nil { fromFile.append("name") }
        if ownLogo == nil, logo != nil { fromFile.append("logo") }
        if ownHosts.isEmpty, !imageHosts.isEmpty { fromFile.append("imageHosts") }
        let shown = name ?? Self.productName
        let script: JSONValue = [
            "name": .string(shown), "logo": .text(logo.map { "/assets/" + $0.name }),
            "imageHosts": .array(imageHosts.map(JSONValue.string)), "fromFile": .array(fromFile),
        ]
        serve("brand.js", "export const brand = \(script.adding(storefront.script).rendered);\n")

        guard name != nil || logo != nil else { return }
        let escaped = shown.unicodeScalars.map { "&#\($0.value);" }.joined()
        for page in [PageFiles.storefront, PageFiles.office] {
            let text = PageFiles.shared.text(of: page).replacing(Self.productName, with: escaped)
            serve(page, text.replacing(Self.productIcon, with: logo?.name ?? Self.productIcon))
        }
    }

    private static let productName = "Estoque"
    private static let productIcon = "icon.svg"

    private mutating func serve(_ name: String, _ text: String) {
        files[name] = PageFiles.File(name, ByteBuffer(string: text))
    }
}

extension PageFiles {
    func text(of name: String) -> String { files[name].map { String(buffer: $0.body) } ?? "" }
}

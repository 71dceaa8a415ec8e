/// Validates the settings that the web pages show. Each may be empty.
extension Validation {
    /// The hosts go into a header of each page, and proxies allow about 4 KiB for all headers.
    private static let imageHostsBytesMax = 1_024

    mutating func check(shopName name: String) {
        // The number of characters would depend on the version of Unicode, which can differ between nodes.
        require(
            name.unicodeScalars.count <= 60 && !name.utf8.contains(where: isControl),
            "shop_name",
            "must have at most 60 characters, without control characters"
        )
    }

    mutating func check(logo: Logo) {
        require(
            logo.bytes.isEmpty || logo.fileEnding != nil && logo.bytes.count <= Logo.bytesMax,
            "logo",
            "must be a PNG, JPEG or WebP picture of at most \(Logo.bytesMax / 1_024) KiB"
        )
    }

    mutating func check(imageHosts hosts: String) {
        require(
            hosts.utf8.count <= Self.imageHostsBytesMax && hosts.words.allSatisfy(\.isPlainOrigin),
            "image_hosts",
            "must each be like https://images.example.com, without a path, and have at most \(Self.imageHostsBytesMax) bytes together"
        )
    }
}

extension LedgerSettings {
    /// The origins in ``imageHosts``.
    package var imageOrigins: [String] { imageHosts.words }
}

extension String {
    fileprivate var words: [String] {
        utf8.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Whether the string is `http://` or `https://`, a host in lower case, and perhaps a port.
    ///
    /// Anything else could disable the Content-Security-Policy in which it stands.
    package var isPlainOrigin: Bool {
        guard let scheme = ["https://", "http://"].first(where: { utf8.starts(with: $0.utf8) })
        else { return false }
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        let letters = UInt8(ascii: "a")...UInt8(ascii: "z")
        let parts = Array(utf8.dropFirst(scheme.utf8.count))
            .split(separator: UInt8(ascii: ":"), maxSplits: 1, omittingEmptySubsequences: false)
        let labels = parts[0].split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let isHost = labels.allSatisfy { label in
            !label.isEmpty
                && label.allSatisfy {
                    digits.contains($0) || letters.contains($0) || $0 == UInt8(ascii: "-")
                }
        }
        return isHost
            && parts.dropFirst().allSatisfy { port in
                (1...5).contains(port.count) && port.allSatisfy(digits.contains)
            }
    }
}

/// Converts a variant's options to and from one line of text, such as `Size=M|Colour=Blue`.
extension [Attribute] {
    package var optionsText: String { map { "\($0.name)=\($0.value)" }.joined(separator: "|") }

    /// Parses options, ignoring spaces around names and values; returns nil if a part has no `=`.
    package init?(optionsText text: String) {
        func trimmed(_ bytes: Substring.UTF8View) -> String {
            let reversed = bytes.drop { $0 == 0x20 }.reversed().drop { $0 == 0x20 }
            return String(decoding: Swift.Array<UInt8>(reversed.reversed()), as: UTF8.self)
        }
        self = []
        // Split the bytes, because a combining mark would join a separator into one character.
        for part in text[...].utf8.split(separator: UInt8(ascii: "|")) {
            guard let mark = part.firstIndex(of: UInt8(ascii: "=")) else { return nil }
            append(
                Attribute(name: trimmed(part[..<mark]), value: trimmed(part[mark...].dropFirst()))
            )
        }
    }
}

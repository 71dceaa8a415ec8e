/// Makes untrusted text safe to print on a terminal.
package enum Printable {
    /// The text with its control characters replaced.
    package static func text(_ text: String) -> String {
        guard text.unicodeScalars.contains(where: isControl) else { return text }
        var result = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            result.append(isControl(scalar) ? "\u{FFFD}" : scalar)
        }
        return String(result)
    }

    /// Long and unprintable texts don't go into a message whole.
    package static func shortened(_ text: String) -> String {
        let text = Self.text(text)
        return text.count <= 80 ? text : text.prefix(80) + "…"
    }

    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.generalCategory == .control
    }
}

/// Makes untrusted text safe to print on a terminal.
package enum Printable {
    /// Returns the text with each control character replaced by U+FFFD.
    package static func text(_ text: String) -> String {
        guard text.unicodeScalars.contains(where: isControl) else { return text }
        var result = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            result.append(isControl(scalar) ? "\u{FFFD}" : scalar)
        }
        return String(result)
    }

    /// Returns the text without control characters and cut to 80 characters, for use in a message.
    package static func shortened(_ text: String) -> String {
        let text = Self.text(text)
        return text.count <= 80 ? text : text.prefix(80) + "…"
    }

    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.generalCategory == .control
    }
}

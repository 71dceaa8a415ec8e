/// What `show` printed when somebody last looked at it and found it good.
package struct ScriptGolden: Sendable {
    /// The file, as it was named.
    package let file: String
    private let lines: [Substring]

    /// Takes the content of a golden file.
    package init(file: String, content: String) {
        self.file = file
        var lines = content.split(
            omittingEmptySubsequences: false,
            whereSeparator: \.isNewline
        )
        // The last line ends like every other one.
        if lines.last?.isEmpty == true { lines.removeLast() }
        self.lines = lines
    }

    /// The content of a golden file that holds these lines.
    package static func content(of shown: [String]) -> String {
        shown.map { $0 + "\n" }.joined()
    }

    /// The first difference, in words; nil if there is none.
    func difference(from shown: [String]) -> String? {
        for slot in 0..<max(lines.count, shown.count) {
            let wanted = slot < lines.count ? String(lines[slot]) : nil
            let found = slot < shown.count ? shown[slot] : nil
            guard wanted != found else { continue }
            return """
                \(file):\(slot + 1): \(wanted ?? "(the end)")
                  found: \(found ?? "(the end)")
                """
        }
        return nil
    }
}

/// A golden file: the approved output of a script's `show` commands.
package struct ScriptGolden: Sendable {
    /// The file's name as the user gave it.
    package let file: String
    private let lines: [Substring]

    package init(file: String, content: String) {
        self.file = file
        var lines = content.split(
            omittingEmptySubsequences: false,
            whereSeparator: \.isNewline
        )
        // The file ends in a newline, which doesn't start another line.
        if lines.last?.isEmpty == true { lines.removeLast() }
        self.lines = lines
    }

    /// Returns the content of a golden file that holds these lines.
    package static func content(of shown: [String]) -> String {
        shown.map { $0 + "\n" }.joined()
    }

    /// Describes the first line that differs from the golden file, or returns nil if none does.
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

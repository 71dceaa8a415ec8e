import CLIOutput
import Foundation
import ProcessSupport

/// A progress bar for a long import or export, on one line of the terminal.
package struct ProgressLine {
    private let total: Int?
    private let start = ContinuousClock.now
    private var shownAt: ContinuousClock.Instant?
    private let isShown: Bool
    private let file: String?

    /// The minimum time between updates.
    private static let interval = Duration.milliseconds(100)

    /// Creates a progress line.
    /// - Parameters:
    ///   - total: The file's size in bytes, or nil if it is unknown.
    ///   - isShown: Whether there is a terminal to show the line on.
    ///   - file: A file to which the numbers are also written, for another process to display.
    package init(total: Int?, isShown: Bool, file: String? = nil) {
        self.total = total
        self.isShown = isShown
        self.file = file
    }

    package var elapsed: Duration { ContinuousClock.now - start }

    package mutating func show(bytes: Int, lines: Int) {
        guard isShown || file != nil else { return }
        let now = ContinuousClock.now
        if let shownAt, now - shownAt < Self.interval { return }
        shownAt = now
        if let file {
            // Ignore errors, because progress is optional for the process that displays it.
            try? "\(bytes) \(total ?? 0) \(lines)"
                .write(toFile: file, atomically: true, encoding: .utf8)
        }
        guard isShown else { return }
        Terminal.rewriteLine(
            Self.text(bytes: bytes, total: total, lines: lines, elapsed: now - start)
        )
    }

    /// Clears the progress line, so that other output can follow.
    package func clear() {
        if isShown, shownAt != nil { Terminal.rewriteLine("") }
    }

    /// Formats the line, such as `[#########                     ]  31 %  170000 lines  24100/s  0:15 left`.
    static func text(bytes: Int, total: Int?, lines: Int, elapsed: Duration) -> String {
        let seconds = max(Double(elapsed.milliseconds) / 1_000, 0.001)
        let rate = "\(lines) lines  \(Int(Double(lines) / seconds))/s"
        guard let total, total > 0 else { return rate }
        let part = min(1, Double(bytes) / Double(total))
        let filled = Int(part * 30)
        let bar =
            String(repeating: "#", count: filled) + String(repeating: " ", count: 30 - filled)
        let percent = String(Int(part * 100))
        var text =
            "[\(bar)] \(String(repeating: " ", count: 3 - percent.count))\(percent) %  \(rate)"
        if part > 0, part < 1 {
            let left = Int((seconds * (1 - part) / part).rounded(.up))
            let rest = left % 60
            text += "  \(left / 60):\(rest < 10 ? "0" : "")\(rest) left"
        }
        return text
    }
}

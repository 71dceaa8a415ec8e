import Foundation

/// Formats numbers and times for the demo's output.
enum DemoText {
    /// Formats `12345` as `12,345`.
    static func number(_ value: Int) -> String {
        let digits = String(value.magnitude)
        var text = ""
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.count - index).isMultiple(of: 3) { text.append(",") }
            text.append(digit)
        }
        return value < 0 ? "-" + text : text
    }

    /// Formats a duration like `0.48 s`.
    static func seconds(_ duration: Duration) -> String {
        String(format: "%.2f s", duration.inSeconds)
    }

    /// Formats a duration as minutes and seconds, like `1:05.3`.
    static func clock(_ duration: Duration) -> String {
        let tenths = Int((duration.inSeconds * 10).rounded(.down))
        return String(format: "%d:%02d.%d", tenths / 600, tenths / 10 % 60, tenths % 10)
    }

    /// Describes a node's state as its HTTP reader sees it.
    static func reading(_ reading: Score.Reading) -> String {
        switch reading {
        case .none: "–"
        case .leads: "leads"
        case .staleness(let milliseconds?): "≤ \(milliseconds) ms old"
        case .staleness(nil): "staleness unknown"
        case .down: "down"
        }
    }
}

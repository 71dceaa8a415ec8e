import ProcessSupport
import Tabular

/// Collects the lines that were not imported, so that a terminal shows each error once.
struct FailureGroups {
    /// The entries that failed in the same way.
    private struct Group {
        var reason: String
        /// The message of all the entries, or nil for those beyond the reason's first few messages.
        var message: String?
        var lines = LineRanges()
        /// The names of the entries that come from no line, such as `item TEA`.
        var names: [String] = []
    }

    private var groups: [Group] = []
    /// The indexes in `groups` for each reason.
    private var indexes: [String: [Int]] = [:]

    /// The maximum number of different messages that are shown for one reason.
    private static let messagesMax = 5

    /// Adds an entry, which has a `name` if it doesn't come from one line.
    mutating func add(line: Int, name: String? = nil, reason: String, message: String) {
        let known = indexes[reason] ?? []
        var index = known.first { groups[$0].message == message || groups[$0].message == nil }
        if index == nil {
            index = groups.count
            indexes[reason, default: []].append(groups.count)
            groups.append(
                Group(reason: reason, message: known.count < Self.messagesMax ? message : nil)
            )
        }
        guard let index else { return }
        if let name { groups[index].names.append(name) } else { groups[index].lines.add(line) }
    }

    /// One line of text for each group, such as `lines 2-19: INVALID_PRICE: the price has no currency`.
    var texts: [String] {
        groups.map { group in
            let places = (group.names + [group.lines.text].compactMap(\.self)).joined(
                separator: ", "
            )
            let message = group.message ?? "similar errors; --rejects FILE lists each of them"
            return "\(places): \(group.reason): \(Printable.text(message))"
        }
    }
}

extension LineRanges {
    /// The lines as in `line 7`, `lines 2-19` or `lines 2, 4-6 and 31 more`, or nil if there are none.
    fileprivate var text: String? {
        guard count > 0 else { return nil }
        let shown = ranges.map {
            $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)"
        }
        return (count == 1 ? "line " : "lines ") + shown.joined(separator: ", ")
            + (unlisted > 0 ? " and \(unlisted) more" : "")
    }
}

import CLIOutput
import Foundation

/// The status that a store's agent reports over HTTP.
package struct AgentReport: Decodable {
    package struct Counts: Decodable {
        package let sales: UInt64
        package let refused: UInt64
        let conflicts: UInt64
        package let overdrawnUnits: UInt64
    }

    package let location: String
    package let state: String
    package let reason: String?
    /// A sentence that explains why the agent can't work.
    let detail: String?
    let policy: String
    let epoch: UInt32
    package let time: String
    package let cutOffSince: String?
    let cutOffBy: String?
    package let outboxDepth: UInt64
    /// The sequence number of the last fact that the agent recorded.
    package let sequence: UInt64
    /// The sequence number of the last fact that the cluster has acknowledged.
    package let acknowledged: UInt64
    let oldestUnacknowledged: String?
    package let unitsAllotted: Int64
    package let sinceStart: Counts

    /// The name and value of each line that `estoque store status` prints.
    var lines: [(name: String, value: Table.Cell)] {
        [
            ("state", .init([state, reason].compactMap(\.self).joined(separator: ": "), tone)),
            ("why", .init(detail ?? "-")),
            ("policy", .init(policy)),
            ("epoch", .init("\(epoch)")),
            ("cut off since", .init(moment(cutOffSince))),
            ("cut off by", .init(cutOffBy ?? "-")),
            ("outbox", .init("\(outboxDepth)", outboxDepth == 0 ? .plain : .warning)),
            ("oldest", .init(moment(oldestUnacknowledged))),
            ("units allotted", .init("\(unitsAllotted)")),
            ("sales", .init("\(sinceStart.sales)")),
            ("refused", .init("\(sinceStart.refused)")),
            ("conflicts", .init("\(sinceStart.conflicts)")),
            ("overdrawn", .init("\(sinceStart.overdrawnUnits)")),
        ]
    }

    private var tone: Table.Tone {
        switch state {
        case "CONNECTED": .good
        case "CUT_OFF": .warning
        default: .bad
        }
    }

    /// Formats a timestamp together with its age, measured on the agent's own clock.
    private func moment(_ text: String?) -> String {
        guard let text else { return "-" }
        guard let then = Self.seconds(text), let now = Self.seconds(time) else { return text }
        return "\(text) (\(Int(max(0, now - then))) s ago)"
    }

    private static func seconds(_ text: String) -> Double? {
        let format = ISO8601DateFormatter()
        format.formatOptions = [.withInternetDateTime]
        // Drop fractional seconds: they aren't needed, and not every platform's formatter parses them.
        let whole = text.split(separator: ".").first.map { $0.hasSuffix("Z") ? $0 : $0 + "Z" }
        return whole.flatMap { format.date(from: String($0)) }?.timeIntervalSince1970
    }
}

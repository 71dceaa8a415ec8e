import Foundation
import JSON
package import Logging
import Synchronization

/// Writes each log event as one line on standard error.
package struct LineLogHandler: LogHandler {
    package var metadata: Logger.Metadata = [:]
    package var logLevel: Logger.Level
    private let isJSON: Bool

    package init(level: Logger.Level, isJSON: Bool = false) {
        logLevel = level
        self.isJSON = isJSON
    }

    package subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    package func log(event: LogEvent) { LogOutput.write(event, as: isJSON ? json : text) }

    /// The current time, in UTC with milliseconds.
    private var time: String {
        Date().formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))
    }

    /// Formats an event for people: time, level, message, and then the metadata.
    private func text(_ event: LogEvent) -> String {
        let facts = metadata.merging(event.metadata ?? [:]) { $1 }
            .sorted { $0.key < $1.key }
            .map { "\($0.key)=\($0.value)" }
            .joined(separator: " ")
        return "\(time) \(event.level) \(event.message) \(facts)"
    }

    /// Formats an event as one JSON object.
    private func json(_ event: LogEvent) -> String {
        var fields = metadata.merging(event.metadata ?? [:]) { $1 }.mapValues { "\($0)" }
        fields["time"] = time
        fields["level"] = event.level.rawValue
        fields["message"] = "\(event.message)"
        let members = fields.map { JSONValue.Member(name: $0.key, value: .string($0.value)) }
        return JSONValue.object(members.sorted { $0.name < $1.name }).rendered
    }
}

/// Writes log lines to standard error, and drops them while it is blocked.
///
/// The threads that serve requests write these lines, so a hung log collector would otherwise stop all nodes at once.
private enum LogOutput {
    /// The number of lines dropped since the last line that was written.
    private static let dropped = Mutex(0)
    private static let timeoutMilliseconds: Int32 = 100

    static func write(_ event: LogEvent, as line: (LogEvent) -> String) {
        dropped.withLock { dropped in
            var output = pollfd(fd: STDERR_FILENO, events: Int16(POLLOUT), revents: 0)
            guard poll(&output, 1, dropped > 0 ? 0 : timeoutMilliseconds) != 0 else {
                dropped += 1
                return
            }
            var event = event
            if dropped > 0 {
                event.metadata = (event.metadata ?? [:])
                    .merging(["log.dropped": "\(dropped)"]) { $1 }
            }
            dropped = 0
            Terminal.err(line(event))
        }
    }
}

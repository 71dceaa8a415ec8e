import Foundation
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

    /// The line for people: time, level, message, then the metadata.
    private func text(_ event: LogEvent) -> String {
        let facts = metadata.merging(event.metadata ?? [:]) { $1 }
            .sorted { $0.key < $1.key }
            .map { "\($0.key)=\($0.value)" }
            .joined(separator: " ")
        return "\(LogTimes.now()) \(event.level) \(event.message) \(facts)"
    }

    /// The line for machines: one JSON object.
    private func json(_ event: LogEvent) -> String {
        var fields = metadata.merging(event.metadata ?? [:]) { $1 }.mapValues { "\($0)" }
        fields["time"] = LogTimes.now()
        fields["level"] = event.level.rawValue
        fields["message"] = "\(event.message)"
        let data = try? JSONSerialization.data(
            withJSONObject: fields,
            options: [.sortedKeys, .withoutEscapingSlashes]
        )
        return data.map { String(decoding: $0, as: UTF8.self) } ?? "{}"
    }
}

/// Standard error, for as long as somebody takes what is there: lines come from the threads that serve, and a
/// collector of logs that hangs would stop all nodes at once.
private enum LogOutput {
    /// Lines that were left out since the last one that wasn't.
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

/// The time in a log line: UTC, milliseconds.
enum LogTimes {
    static func now() -> String {
        Date().formatted(
            Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        )
    }
}

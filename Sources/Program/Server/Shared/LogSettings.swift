import ArgumentParser
import Logging
import ProcessSupport

/// The log level and log format of a node or a store's agent.
struct LogSettings {
    let level: Logger.Level
    let isJSON: Bool

    /// Checks the values of `--log-level` and `--log-format`.
    init(level: String, format: String) throws {
        guard let known = Logger.Level(rawValue: level) else {
            throw ValidationError(
                "--log-level '\(level)' is not one of "
                    + Logger.Level.allCases.map(\.rawValue).joined(separator: ", ")
            )
        }
        guard ["text", "json"].contains(format) else {
            throw ValidationError("--log-format '\(format)' must be text or json")
        }
        self.level = known
        isJSON = format == "json"
    }

    /// Sets up logging for the process, which can be done only once.
    func bootstrap() -> Logger {
        LoggingSystem.bootstrap { _ in LineLogHandler(level: level, isJSON: isJSON) }
        return Logger(label: "estoque")
    }
}

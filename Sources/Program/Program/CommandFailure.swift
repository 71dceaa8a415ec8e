import LedgerClient

/// A command that was understood and could not be done.
package struct CommandFailure: Error, CustomStringConvertible {
    package var description: String
    package var status: ExitStatus
    /// What a program can go by.
    package var json: JSONValue
    /// The one who asked is a program, and has been told nothing yet.
    var isForPrograms = false

    package init(_ description: String, _ status: ExitStatus = .failed, json: JSONValue? = nil) {
        self.description = description
        self.status = status
        self.json =
            json
            ?? [
                "outcome": .string(status == .unavailable ? "unavailable" : "failed"),
                "reason": .null,
                "message": .string(description),
            ]
    }

    package init(_ description: String, isUnavailable: Bool, json: JSONValue? = nil) {
        self.init(description, isUnavailable ? .unavailable : .failed, json: json)
    }

    var isUnavailable: Bool { status == .unavailable }

    /// Whether an error means that nothing answered, so that a later try may succeed.
    static func isUnavailability(_ error: any Error) -> Bool {
        (error as? EstoqueError)?.isUnavailable ?? (error as? Self)?.isUnavailable ?? false
    }
}

extension OutputFormat {
    /// Does what ends with one report; for programs, a failure is one too.
    func reportingFailures<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch var failure as CommandFailure {
            failure.isForPrograms = self == .json
            throw failure
        }
    }
}

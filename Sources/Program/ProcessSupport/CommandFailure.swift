package import JSON

/// The error of a command whose arguments were valid, but which failed or was refused.
package struct CommandFailure: Error, CustomStringConvertible {
    package var description: String
    package var status: ExitStatus
    /// The failure as a JSON object, for `--output json`.
    package var json: JSONValue
    /// Whether to print `json` on standard output, because the user chose JSON and no report has been printed.
    package var printsJSON = false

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

    package var isUnavailable: Bool { status == .unavailable }

}

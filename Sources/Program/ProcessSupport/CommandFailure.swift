package import JSON

/// A command that was understood and could not be done.
package struct CommandFailure: Error, CustomStringConvertible {
    package var description: String
    package var status: ExitStatus
    /// What a program can go by.
    package var json: JSONValue
    /// The one who asked is a program, and has been told nothing yet.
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

/// An error in a script, which prevents the whole script from running.
package struct ScriptError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The file's name as the user gave it.
    package var file: String
    /// The line number, counted from 1.
    package var line: Int
    package var message: String

    /// The error in the compilers' format, `FILE:LINE: MESSAGE`.
    package var description: String { "\(file):\(line): \(message)" }
}

/// An error in a line of a script, before the line number is attached.
struct ScriptLineError: Error, Hashable {
    let message: String

    init(_ message: String) { self.message = message }
}

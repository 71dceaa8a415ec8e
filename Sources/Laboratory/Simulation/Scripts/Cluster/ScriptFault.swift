/// A failure that ends a scenario: a command was impossible, or an expectation or an invariant didn't hold.
struct ScriptFault: Error, Hashable {
    let message: String

    init(_ message: String) { self.message = message }
}

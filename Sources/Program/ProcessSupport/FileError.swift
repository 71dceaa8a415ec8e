/// An error that prevents a whole file from being read, parsed or written.
package struct FileError: Error, CustomStringConvertible {
    package var description: String
    /// The decisions that `description` asks of the user.
    package var questions: [FileQuestion]

    package init(_ description: String, asking question: FileQuestion? = nil) {
        self.description = description
        questions = question.map { [$0] } ?? []
    }
}

package import JSON

/// Something that a file leaves open and its user must decide, in a form that a page can ask in any language.
package struct FileQuestion: Decodable, Equatable, Sendable {
    package enum Topic: String, Decodable, Sendable {
        /// Which of ``FileQuestion/columns``, if any, is ``FileQuestion/field``.
        case column
        /// Which store's stock each of ``FileQuestion/columns`` has, if any.
        case stores
        /// Whether to make the SKUs that the file lacks.
        case skus
        case currency
        case decimal
        /// Which location the file's quantities are at.
        case location
        case supplier
        /// Whether an export that can't mark such rows is free of kits, or of disabled products.
        case kits, disabled
    }

    package var topic: Topic
    /// The standard name of the column in question.
    package var field: String?
    /// The headings of the columns to choose among, as the file writes them.
    package var columns: [String]
    /// A value that shows what the question is about.
    package var example: String?

    package init(
        _ topic: Topic,
        field: String? = nil,
        columns: [String] = [],
        example: String? = nil
    ) {
        self.topic = topic
        self.field = field
        self.columns = columns
        self.example = example
    }

    package var json: JSONValue {
        [
            "topic": .string(topic.rawValue), "field": .text(field),
            "columns": .array(columns.map(JSONValue.string)), "example": .text(example),
        ]
    }
}

package import JSON
package import Ledger

/// The one declaration of a record's outside forms: its JSON, its schema, its cells in a CSV file and in a table.
///
/// An interface that shows a record differently selects from the record's shape, or builds a shape around it.
package struct Shape<Record>: Sendable {
    package private(set) var properties: [Property<Record>]
    private let measure: (@Sendable (Record) -> Measure)?
    private let sku: (@Sendable (Record) -> SKU?)?
    private let currency: (@Sendable (Record) -> String)?

    /// Declares a record's properties, in the order in which they appear.
    ///
    /// Quantities are in `measure`, or in the measure of the item `sku`, and costs are in `currency`. A nested record
    /// that declares none of them takes those of the record around it.
    package init(
        measure: (@Sendable (Record) -> Measure)? = nil,
        sku: (@Sendable (Record) -> SKU?)? = nil,
        currency: (@Sendable (Record) -> String)? = nil,
        @PropertyList<Record> _ properties: () -> [Property<Record>]
    ) {
        (self.measure, self.sku, self.currency) = (measure, sku, currency)
        self.properties = properties()
    }

    // MARK: Forms

    package func json(_ record: Record, _ style: Presentation) -> JSONValue {
        let style = self.style(of: record, style)
        var members: [JSONValue.Member] = []
        members.reserveCapacity(properties.count)
        for property in properties {
            guard let value = property.format.json(record, style) else { continue }
            members.append(.init(name: property.name, value: value))
        }
        return .object(members)
    }

    package var schema: JSONValue { schema(\.schema) }

    /// The schema of a list's row, which has plain types in place of references.
    package var listSchema: JSONValue { schema(\.listSchema) }

    /// The names of the properties that the JSON may lack.
    package var optionalNames: [String] { properties.filter(\.format.isOptional).map(\.name) }

    package var headings: [String] { properties.flatMap(\.headings) }

    /// Returns the record's cells under ``headings``.
    package func cells(_ record: Record, _ style: Presentation) -> [String] {
        let style = self.style(of: record, style)
        return properties.flatMap { $0.format.cells(record, style) }
    }

    /// Returns the text that a table shows for one property.
    package func label(
        _ property: Property<Record>,
        _ record: Record,
        _ style: Presentation
    ) -> String {
        property.format.label(record, self.style(of: record, style))
    }

    private func schema(_ schema: (ValueFormat<Record>) -> JSONValue) -> JSONValue {
        let described = properties.filter(\.isDescribed)
        return OpenAPI.closed(
            .object(described.map { .init(name: $0.name, value: schema($0.format)) }),
            optional: optionalNames
        )
    }

    private func style(of record: Record, _ outer: Presentation) -> Presentation {
        var style = outer
        if let measure { style.measure = measure(record) }
        if let sku { style.measure = sku(record).map(style.measures) ?? .piece }
        if let currency { style.currency = currency(record) }
        return style
    }

    // MARK: Selecting

    /// The property with this name, which must exist.
    package subscript(name: String) -> Property<Record> {
        guard let property = properties.first(where: { $0.name == name }) else {
            preconditionFailure("\(Record.self) has no property \(name)")
        }
        return property
    }

    /// Returns the shape with only these properties, in this order, and with the new names in `renaming`.
    package func only(_ names: [String], renaming: [String: String] = [:]) -> Self {
        var shape = self
        shape.properties = names.map { self[$0] }
        for (index, name) in names.enumerated() {
            shape.properties[index].name = renaming[name] ?? name
        }
        return shape
    }

    package func without(_ names: [String]) -> Self {
        var shape = self
        shape.properties.removeAll { names.contains($0.name) }
        return shape
    }

    /// Returns the properties for use in the shape of a record that contains this one.
    package func of<Outer>(_ record: @escaping @Sendable (Outer) -> Record) -> [Property<Outer>] {
        properties.map { $0.of(record) }
    }
}

/// A record that has one shape for all interfaces.
package protocol Shaped {
    static var shape: Shape<Self> { get }
}

/// Collects the properties of a ``Shape``, one statement at a time, which keeps type checking fast.
@resultBuilder
package enum PropertyList<Record> {
    package typealias Part = [Property<Record>]

    package static func buildExpression(_ property: Property<Record>) -> Part { [property] }
    package static func buildExpression(_ properties: Part) -> Part { properties }
    package static func buildOptional(_ properties: Part?) -> Part { properties ?? [] }
    package static func buildBlock(_ parts: Part...) -> Part { Array(parts.joined()) }
}

/// How an interface shows values.
package struct Presentation: Sendable {
    /// The command line prints a measured quantity as decimal text, and HTTP as a number of smallest steps.
    let isCommandLine: Bool
    let time: @Sendable (LogTime) -> String
    let measures: @Sendable (SKU) -> Measure
    /// The measure and the currency of the record that is being shown.
    var measure = Measure.piece
    package var currency = ""

    package init(
        isCommandLine: Bool,
        time: @escaping @Sendable (LogTime) -> String,
        measures: @escaping @Sendable (SKU) -> Measure
    ) {
        (self.isCommandLine, self.time, self.measures) = (isCommandLine, time, measures)
    }
}

package import Ledger

/// A message about one item, with fields for that item's measure.
package protocol MeasuredLine {
    var sku: String { get }
    /// The item's unit, or an empty string if it is sold by the piece.
    var unit: String { get set }
    var decimals: Int32 { get set }
}

/// A message that contains lines about items, at any depth.
package protocol MeasuredMessage {
    /// Passes each line, and each message with further lines, to the visitor.
    mutating func visitLines(_ visitor: inout LineVisitor)
}

/// Walks through a message's lines, to find or label those of measured items.
package struct LineVisitor {
    package typealias Lookup = (SKU) -> Measure

    package enum Action {
        /// Reads the measures that the lines state.
        case collect
        /// Sets the unit and the decimals of each measured item's line.
        case label(Lookup)
    }

    private let action: Action
    /// The measured items that the visited lines name.
    package private(set) var measures = Measures()

    /// Visits a whole message.
    @discardableResult
    package init(_ action: Action, in message: inout some MeasuredMessage) {
        self.action = action
        message.visitLines(&self)
    }

    package mutating func visit(_ line: inout some MeasuredLine) {
        switch action {
        case .collect:
            guard !line.unit.isEmpty, let sku = SKU(line.sku) else { return }
            measures[sku] = Measure(unit: line.unit, decimals: Int(line.decimals))
        case .label(let lookup):
            guard let sku = SKU(line.sku), case let measure = lookup(sku), measure.isMeasured
            else { return }
            measures[sku] = measure
            (line.unit, line.decimals) = (measure.unit, Int32(measure.decimals))
        }
    }

    package mutating func visit(_ lines: inout [some MeasuredLine]) {
        for index in lines.indices { visit(&lines[index]) }
    }

    package mutating func visit(_ message: inout some MeasuredMessage) { message.visitLines(&self) }

    package mutating func visit(_ documents: inout [some MeasuredMessage]) {
        for index in documents.indices { visit(&documents[index]) }
    }
}

extension MeasuredMessage {
    /// The measures that the message's lines state.
    package var statedMeasures: Measures {
        var copy = self
        return LineVisitor(.collect, in: &copy).measures
    }

    /// Sets the unit and the decimals in the lines of these items.
    package mutating func label(with measures: Measures) {
        if !measures.isEmpty { LineVisitor(.label { measures[$0] }, in: &self) }
    }
}

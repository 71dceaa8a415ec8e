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

/// Walks through a message's lines, to find, label or remove those of measured items.
package struct LineVisitor {
    package typealias Lookup = (SKU) -> Measure

    package enum Action {
        /// Reads the measures that the lines state.
        case collect
        /// Sets the unit and the decimals of each measured item's line.
        case label(Lookup)
        /// Removes the lines of measured items, and the listed documents that have no others.
        case hide(Lookup)
    }

    private let action: Action
    /// The measured items that the visited lines name.
    package private(set) var measures = Measures()
    private(set) var hiddenCount = 0
    private(set) var shownCount = 0

    /// Visits a whole message.
    @discardableResult
    package init(_ action: Action, in message: inout some MeasuredMessage) {
        self.action = action
        message.visitLines(&self)
    }

    var isHiding: Bool { if case .hide = action { true } else { false } }

    /// One of the hidden items, if lines were hidden and none is left.
    package var soleHiddenItem: SKU? {
        hiddenCount > 0 && shownCount == 0 ? measures.bySKU.keys.min() : nil
    }

    /// Visits a line that can't be removed from its message, so the whole message counts as hidden with it.
    package mutating func visit(_ line: inout some MeasuredLine) { _ = keeps(&line) }

    package mutating func visit(_ lines: inout [some MeasuredLine]) {
        Self.filter(&lines) { keeps(&$0) }
    }

    package mutating func visit(_ message: inout some MeasuredMessage) { message.visitLines(&self) }

    package mutating func visit(_ documents: inout [some MeasuredMessage]) {
        Self.filter(&documents) { document in keeps { document.visitLines(&$0) } }
    }

    /// Runs `body`, and returns false if it hid lines and left none.
    mutating func keeps(_ body: (inout LineVisitor) -> Void) -> Bool {
        let (hidden, shown) = (hiddenCount, shownCount)
        body(&self)
        return hiddenCount == hidden || shownCount > shown
    }

    private mutating func keeps(_ line: inout some MeasuredLine) -> Bool {
        switch action {
        case .collect:
            if !line.unit.isEmpty, let sku = SKU(line.sku) {
                measures[sku] = Measure(unit: line.unit, decimals: Int(line.decimals))
            }
        case .label(let lookup):
            if let measure = note(line.sku, lookup) {
                (line.unit, line.decimals) = (measure.unit, Int32(measure.decimals))
            }
        case .hide(let lookup):
            if note(line.sku, lookup) != nil {
                hiddenCount += 1
                return false
            }
        }
        shownCount += 1
        return true
    }

    /// Records and returns the item's measure, or returns nil for an item that is sold by the piece.
    private mutating func note(_ text: String, _ lookup: Lookup) -> Measure? {
        guard let sku = SKU(text), case let measure = lookup(sku), measure.isMeasured else {
            return nil
        }
        measures[sku] = measure
        return measure
    }

    private static func filter<Element>(_ list: inout [Element], _ keeps: (inout Element) -> Bool) {
        var count = 0
        for index in list.indices where keeps(&list[index]) {
            list.swapAt(count, index)
            count += 1
        }
        list.removeLast(list.count - count)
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

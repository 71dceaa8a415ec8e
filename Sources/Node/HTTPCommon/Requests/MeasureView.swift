import HTTPSupport
package import Ledger
import NIOCore
package import NodeInterface

/// How one caller sees the items that are sold by weight, length or volume.
///
/// A program that was written for whole pieces would read 1.250 kg as 1,250 pieces. So a caller sees measured items
/// only if it has opted in, and then gets their `unit` and `decimals` beside each SKU.
package struct MeasureView: Sendable {
    /// The name of the query parameter with which a caller opts in.
    package static let parameter = "measured"
    /// The view of a catalogue that has no measured items.
    package static let pieces = MeasureView(MeasureDirectory(), isOptedIn: false)

    package let isOptedIn: Bool
    private let directory: MeasureDirectory

    package init(_ directory: MeasureDirectory, isOptedIn: Bool) {
        self.directory = directory
        self.isOptedIn = isOptedIn
    }

    /// Creates the view that the value of `measured=` requests.
    package init(_ directory: MeasureDirectory, parameter: String?) throws(HTTPProblem) {
        self.init(directory, isOptedIn: try Parameter.flag(parameter ?? "false", Self.parameter))
    }

    package subscript(sku: SKU) -> Measure { directory[sku] }

    /// Whether there are items that the caller doesn't see.
    package var hidesItems: Bool { !isOptedIn && !directory.isEmpty }

    package func shows(_ sku: SKU) -> Bool { isOptedIn || !directory[sku].isMeasured }

    /// Throws `MEASURED_ITEM` if the caller has named an item that it doesn't see.
    package func check(_ sku: SKU) throws(HTTPProblem) {
        guard shows(sku) else { throw HTTPProblem(Refusal.measuredItem(sku)) }
    }
}

extension ByteBuffer {
    /// Appends `unit` and `decimals` to an open JSON object, or nothing for an item that is sold by the piece.
    package mutating func writeMeasure(_ measure: Measure) {
        guard measure.isMeasured else { return }
        writeText(",\"unit\":", measure.unit)
        writeNumber("decimals", Int64(measure.decimals))
    }

    /// Writes a prefix such as `{"sku":`, then the SKU, then the item's measure.
    package mutating func writeSKU(_ prefix: StaticString, _ sku: SKU, _ measures: MeasureView) {
        writeText(prefix, sku.text)
        writeMeasure(measures[sku])
    }
}

import HTTPSupport
package import Ledger
import NIOCore
package import NodeInterface

extension Parameter {
    /// A parameter that every route accepts and ignores, because programs send it to nodes of release 0.3.0.
    package static let measured = "measured"
}

extension ByteBuffer {
    /// Appends `unit` and `decimals` to an open JSON object, or nothing for an item that is sold by the piece.
    package mutating func writeMeasure(_ measure: Measure) {
        guard measure.isMeasured else { return }
        writeText(",\"unit\":", measure.unit)
        writeNumber("decimals", Int64(measure.decimals))
    }

    /// Writes a prefix such as `{"sku":`, then the SKU, then the item's measure.
    package mutating func writeSKU(_ prefix: StaticString, _ sku: SKU, _ measures: MeasureDirectory)
    {
        writeText(prefix, sku.text)
        writeMeasure(measures[sku])
    }
}

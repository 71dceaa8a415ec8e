import HTTPSupport
import JSON
import Ledger
package import NIOCore
package import NodeInterface
package import Shapes

extension Presentation {
    /// The presentation of records that carry their own measures.
    package static let http = http(MeasureDirectory())

    package static func http(_ measures: MeasureDirectory) -> Self {
        Self(isCommandLine: false, time: { $0.rfc3339 }, measures: { measures[$0] })
    }
}

extension ByteBuffer {
    /// Writes the literal `prefix`, which includes its punctuation, followed by a record.
    package mutating func write<Record: Shaped>(
        _ prefix: StaticString,
        _ record: Record,
        _ style: Presentation = .http
    ) {
        writeStaticString(prefix)
        writeJSON(Record.shape.json(record, style))
    }
}

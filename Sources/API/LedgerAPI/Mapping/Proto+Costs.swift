import Ledger
import SwiftProtobuf

/// Converts a delivery to and from its message, which lists only the lines that have a cost.
extension ProtoReceiveRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Receive {
        Receive(
            lines: reader.lines(lines),
            document: reader.optionalIdentifier(document, "document"),
            really: really,
            costs: reader.costs(costs, lineCount: lines.count)
        )
    }

    init(_ command: Receive) {
        self.init()
        really = command.really
        costs = command.costs.enumerated().compactMap(ProtoLineCost.init)
        lines = command.lines.map(ProtoStockLine.init)
        document = command.document?.text ?? ""
    }
}

extension ProtoLineCost {
    init?(_ index: Int, _ cost: Money?) {
        guard let cost else { return nil }
        self.init()
        line = UInt32(index)
        self.cost = ProtoMoney(cost)
    }
}

extension FieldReader {
    /// Returns the cost of each of a delivery's lines, or an empty list if none has one.
    mutating func costs(_ protos: [ProtoLineCost], lineCount: Int) -> [Money?] {
        guard !protos.isEmpty else { return [] }
        var costs = [Money?](repeating: nil, count: lineCount)
        for (index, proto) in protos.enumerated() {
            guard proto.line < lineCount, costs[Int(proto.line)] == nil else {
                refuse("costs[\(index)].line", "must be the index of a line that has no cost yet")
                continue
            }
            costs[Int(proto.line)] = Money(proto.cost)
        }
        return costs
    }
}

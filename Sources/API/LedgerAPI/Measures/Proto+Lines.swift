// Where each message has its lines.

extension ProtoStockLevel: MeasuredLine {}
extension ProtoReservationLine: MeasuredLine {}
extension ProtoSaleLine: MeasuredLine {}
extension ProtoTransferLine: MeasuredLine {}
extension ProtoOffer: MeasuredLine {}
extension ProtoMovement: MeasuredLine {}
extension ProtoAvailability: MeasuredLine {}
extension ProtoAllotment: MeasuredLine {}
extension ProtoConflict: MeasuredLine {}
extension ProtoPurchaseOrderLine: MeasuredLine {}
extension ProtoItemMeasure: MeasuredLine {}

extension ProtoReservation: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&lines)
    }
}

extension ProtoSale: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&lines)
    }
}

extension ProtoTransfer: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&lines)
    }
}

extension ProtoAnswer: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if hasPurchaseOrder { visitor.visit(&purchaseOrder.lines) }
        switch result {
        case .levels?: visitor.visit(&levels.levels)
        case .reservation?: visitor.visit(&reservation)
        case .counted?:
            visitor.visit(&counted.applied)
            visitor.visit(&counted.outdated)
        case .sale?: visitor.visit(&sale)
        case .transfer?: visitor.visit(&transfer)
        case .offer?: visitor.visit(&offer)
        case .allotments?: visitor.visit(&allotments.allotments)
        case .batch?: visitor.visit(&batch.answers)
        default: break
        }
    }
}

/// Shortages are not visited, because each `Shortage` has its own measure.
extension ProtoProblem: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        switch detail {
        case .countOutdated?: visitor.visit(&countOutdated.levels)
        case .batchRefused?: visitor.visit(&batchRefused.problem)
        default: break
        }
    }
}

extension ProtoJournalEntry: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&movements)
        switch result {
        case .answer?: visitor.visit(&answer)
        case .refused?: visitor.visit(&refused)
        case .expired?: visitor.visit(&expired)
        case .cured?: visitor.visit(&cured)
        case nil: break
        }
    }
}

extension ProtoGetItemResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&levels)
    }
}

extension ProtoGetStockLevelResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&level)
    }
}

extension ProtoGetAvailabilityResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&availabilities)
    }
}

extension ProtoGetReservationResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&reservation)
    }
}

extension ProtoGetSaleResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&sale)
    }
}

extension ProtoGetTransferResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&transfer)
    }
}

extension ProtoGetOfferResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&offer)
    }
}

extension ProtoGetMeasuresResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&measures)
    }
}

extension ProtoListHistoryResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&entries)
    }
}

extension ProtoGetStockAsOfResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&levels)
    }
}

extension ProtoListTableResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&offers)
        visitor.visit(&levels)
        visitor.visit(&reservations)
        visitor.visit(&transfers)
    }
}

extension ProtoListStoreRowsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&offers)
        visitor.visit(&levels)
        visitor.visit(&reservations)
        visitor.visit(&transfers)
    }
}

extension ProtoListConflictsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&conflicts)
    }
}

extension ProtoListAllotmentsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&allotments)
    }
}

extension ProtoFindSaleResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        switch found {
        case .sale?: visitor.visit(&sale)
        case .order?: visitor.visit(&order)
        case nil: break
        }
    }
}

extension ProtoExportCustomerResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        visitor.visit(&orders)
    }
}

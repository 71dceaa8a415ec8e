// swift-format-ignore-file
// Made by Protos/generate-mappings; do not edit.

import Counting
import Foundation
package import Ledger
import SwiftProtobuf

extension StockLine {
    init(_ proto: ProtoStockLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            quantity: proto.quantity
        )
    }
}

extension ProtoStockLine {
    package init(_ value: StockLine) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.quantity = value.quantity
    }
}

extension Adjust {
    init(_ proto: ProtoAdjustRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil,
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil,
            really: proto.really
        )
    }
}

extension ProtoAdjustRequest: CommandMessage {
    package init(_ value: Adjust) {
        self.init()
        self.lines = value.lines.map { ProtoStockLine($0) }
        if let some = value.reason { self.reason = some.text }
        if let some = value.document { self.document = some.text }
        self.really = value.really
    }

    func payload(_ reader: inout FieldReader) -> Adjust {
        Adjust(self, &reader, at: "")
    }
}

extension Sell {
    init(_ proto: ProtoSellRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil,
            sale: !proto.saleID.isEmpty ? reader.identifier(proto.saleID, path() + "sale_id") : nil
        )
    }
}

extension ProtoSellRequest: CommandMessage {
    package init(_ value: Sell) {
        self.init()
        self.lines = value.lines.map { ProtoStockLine($0) }
        if let some = value.document { self.document = some.text }
        if let some = value.sale { self.saleID = some.text }
    }

    func payload(_ reader: inout FieldReader) -> Sell {
        Sell(self, &reader, at: "")
    }
}

extension CountLine {
    init(_ proto: ProtoCountLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            counted: proto.counted,
            book: proto.book,
            bookVersion: proto.hasBookVersion ? proto.bookVersion : nil
        )
    }
}

extension ProtoCountLine {
    package init(_ value: CountLine) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.counted = value.counted
        self.book = value.book
        if let some = value.bookVersion { self.bookVersion = some }
    }
}

extension Count {
    init(_ proto: ProtoCountRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in CountLine(element, &reader, at: path() + "lines[\(index)].") },
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil,
            really: proto.really
        )
        self.keepsUnavailable = proto.keepsUnavailable.enumerated().map { index, element in reader.identifier(element, path() + "keeps_unavailable[\(index)]") }
    }
}

extension ProtoCountRequest: CommandMessage {
    package init(_ value: Count) {
        self.init()
        self.lines = value.lines.map { ProtoCountLine($0) }
        if let some = value.document { self.document = some.text }
        self.really = value.really
        self.keepsUnavailable = value.keepsUnavailable.map { $0.text }
    }

    func payload(_ reader: inout FieldReader) -> Count {
        Count(self, &reader, at: "")
    }
}

extension MarkUnavailable {
    init(_ proto: ProtoMarkUnavailableRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil,
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoMarkUnavailableRequest: CommandMessage {
    package init(_ value: MarkUnavailable) {
        self.init()
        self.lines = value.lines.map { ProtoStockLine($0) }
        if let some = value.reason { self.reason = some.text }
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> MarkUnavailable {
        MarkUnavailable(self, &reader, at: "")
    }
}

extension WriteOff {
    init(_ proto: ProtoWriteOffRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil,
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoWriteOffRequest: CommandMessage {
    package init(_ value: WriteOff) {
        self.init()
        self.lines = value.lines.map { ProtoStockLine($0) }
        if let some = value.reason { self.reason = some.text }
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> WriteOff {
        WriteOff(self, &reader, at: "")
    }
}

extension SetStockPolicy {
    init(_ proto: ProtoSetStockPolicyRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            safetyStock: proto.hasSafetyStock ? proto.safetyStock : nil,
            backorderLimit: proto.hasBackorderLimit ? proto.backorderLimit : nil,
            expectedVersion: proto.hasExpectedVersion ? proto.expectedVersion : nil
        )
    }
}

extension ProtoSetStockPolicyRequest: CommandMessage {
    package init(_ value: SetStockPolicy) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        if let some = value.safetyStock { self.safetyStock = some }
        if let some = value.backorderLimit { self.backorderLimit = some }
        if let some = value.expectedVersion { self.expectedVersion = some }
    }

    func payload(_ reader: inout FieldReader) -> SetStockPolicy {
        SetStockPolicy(self, &reader, at: "")
    }
}

extension Extend {
    init(_ proto: ProtoExtendRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            ttl: Milliseconds(proto.ttlMs)
        )
    }
}

extension ProtoExtendRequest: CommandMessage {
    package init(_ value: Extend) {
        self.init()
        self.reservationID = value.reservation.text
        self.ttlMs = value.ttl.rawValue
    }

    func payload(_ reader: inout FieldReader) -> Extend {
        Extend(self, &reader, at: "")
    }
}

extension Money {
    package init(_ proto: ProtoMoney) {
        self.init(
            amount: proto.amount,
            currency: proto.currency
        )
    }
}

extension ProtoMoney {
    package init(_ value: Money) {
        self.init()
        self.amount = value.amount
        self.currency = value.currency
    }
}

extension LinePrice {
    init(_ proto: ProtoLinePrice, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            price: proto.hasPrice ? Money(proto.price) : nil
        )
    }

    package init?(_ proto: ProtoLinePrice) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoLinePrice {
    package init(_ value: LinePrice) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        if let some = value.price { self.price = ProtoMoney(some) }
    }
}

extension LineTotal {
    init(_ proto: ProtoLineTotal, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        if !proto.hasTotal { reader.refuse(path() + "total", ViolationText.missing) }
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            total: Money(proto.total)
        )
    }
}

extension ProtoLineTotal {
    package init(_ value: LineTotal) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.total = ProtoMoney(value.total)
    }
}

extension Confirm {
    init(_ proto: ProtoConfirmRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            order: !proto.orderReference.isEmpty ? reader.identifier(proto.orderReference, path() + "order_reference") : nil,
            recipient: proto.hasRecipient ? proto.recipient.value : nil,
            expectedPrices: proto.expectedPrices.enumerated().map { index, element in LinePrice(element, &reader, at: path() + "expected_prices[\(index)].") },
            lineTotals: proto.lineTotals.enumerated().map { index, element in LineTotal(element, &reader, at: path() + "line_totals[\(index)].") },
            shipping: proto.hasShipping ? Money(proto.shipping) : nil,
            discount: proto.hasDiscount ? Money(proto.discount) : nil
        )
    }
}

extension ProtoConfirmRequest: CommandMessage {
    package init(_ value: Confirm) {
        self.init()
        self.reservationID = value.reservation.text
        if let some = value.order { self.orderReference = some.text }
        if let some = value.recipient { self.recipient = ProtoRecipient(some) }
        self.expectedPrices = value.expectedPrices.map { ProtoLinePrice($0) }
        self.lineTotals = value.lineTotals.map { ProtoLineTotal($0) }
        if let some = value.shipping { self.shipping = ProtoMoney(some) }
        if let some = value.discount { self.discount = ProtoMoney(some) }
    }

    func payload(_ reader: inout FieldReader) -> Confirm {
        Confirm(self, &reader, at: "")
    }
}

extension Fulfill {
    init(_ proto: ProtoFulfillRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            releasesRest: proto.releasesRest
        )
    }
}

extension ProtoFulfillRequest: CommandMessage {
    package init(_ value: Fulfill) {
        self.init()
        self.reservationID = value.reservation.text
        self.lines = value.lines.map { ProtoStockLine($0) }
        self.releasesRest = value.releasesRest
    }

    func payload(_ reader: inout FieldReader) -> Fulfill {
        Fulfill(self, &reader, at: "")
    }
}

extension Release {
    init(_ proto: ProtoReleaseRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil,
            ifOverdue: proto.ifOverdue,
            waitsForStore: proto.waitsForStore,
            force: proto.force
        )
    }
}

extension ProtoReleaseRequest: CommandMessage {
    package init(_ value: Release) {
        self.init()
        self.reservationID = value.reservation.text
        self.lines = value.lines.map { ProtoStockLine($0) }
        if let some = value.reason { self.reason = some.text }
        self.ifOverdue = value.ifOverdue
        self.waitsForStore = value.waitsForStore
        self.force = value.force
    }

    func payload(_ reader: inout FieldReader) -> Release {
        Release(self, &reader, at: "")
    }
}

extension MarkPaid {
    init(_ proto: ProtoMarkPaidRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            payment: reader.identifier(proto.paymentReference, path() + "payment_reference"),
            amount: proto.hasAmount ? Money(proto.amount) : nil
        )
    }
}

extension ProtoMarkPaidRequest: CommandMessage {
    package init(_ value: MarkPaid) {
        self.init()
        self.reservationID = value.reservation.text
        self.paymentReference = value.payment.text
        if let some = value.amount { self.amount = ProtoMoney(some) }
    }

    func payload(_ reader: inout FieldReader) -> MarkPaid {
        MarkPaid(self, &reader, at: "")
    }
}

extension OrderLine {
    init(_ proto: ProtoOrderLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        if !proto.hasPrice { reader.refuse(path() + "price", ViolationText.missing) }
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            quantity: proto.quantity,
            price: Money(proto.price)
        )
    }
}

extension ProtoOrderLine {
    package init(_ value: OrderLine) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.quantity = value.quantity
        self.price = ProtoMoney(value.price)
    }
}

extension ShopRefund {
    init(_ proto: ProtoShopRefund, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        if !proto.hasAmount { reader.refuse(path() + "amount", ViolationText.missing) }
        self.init(
            id: reader.identifier(proto.refundID, path() + "refund_id"),
            amount: Money(proto.amount)
        )
    }
}

extension ProtoShopRefund {
    package init(_ value: ShopRefund) {
        self.init()
        self.refundID = value.id.text
        self.amount = ProtoMoney(value.amount)
    }
}

extension BookPaidOrder {
    init(_ proto: ProtoBookPaidOrderRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            source: reader.identifier(proto.source, path() + "source"),
            number: reader.identifier(proto.number, path() + "number"),
            lines: proto.lines.enumerated().map { index, element in OrderLine(element, &reader, at: path() + "lines[\(index)].") },
            payment: !proto.paymentReference.isEmpty ? reader.identifier(proto.paymentReference, path() + "payment_reference") : nil,
            recipient: proto.hasRecipient ? proto.recipient.value : nil,
            lineTotals: proto.lineTotals.enumerated().map { index, element in LineTotal(element, &reader, at: path() + "line_totals[\(index)].") },
            shipping: proto.hasShipping ? Money(proto.shipping) : nil,
            discount: proto.hasDiscount ? Money(proto.discount) : nil,
            revision: proto.hasRevision ? proto.revision : nil,
            paid: proto.hasPaid ? Money(proto.paid) : nil,
            isCancelled: proto.isCancelled,
            refunds: proto.refunds.enumerated().map { index, element in ShopRefund(element, &reader, at: path() + "refunds[\(index)].") }
        )
    }
}

extension ProtoBookPaidOrderRequest: CommandMessage {
    package init(_ value: BookPaidOrder) {
        self.init()
        self.source = value.source.text
        self.number = value.number.text
        self.lines = value.lines.map { ProtoOrderLine($0) }
        if let some = value.payment { self.paymentReference = some.text }
        if let some = value.recipient { self.recipient = ProtoRecipient(some) }
        self.lineTotals = value.lineTotals.map { ProtoLineTotal($0) }
        if let some = value.shipping { self.shipping = ProtoMoney(some) }
        if let some = value.discount { self.discount = ProtoMoney(some) }
        if let some = value.revision { self.revision = some }
        if let some = value.paid { self.paid = ProtoMoney(some) }
        self.isCancelled = value.isCancelled
        self.refunds = value.refunds.map { ProtoShopRefund($0) }
    }

    func payload(_ reader: inout FieldReader) -> BookPaidOrder {
        BookPaidOrder(self, &reader, at: "")
    }
}

extension SetOrderPolicy {
    package init(_ proto: ProtoSetOrderPolicyRequest) {
        self.init(
            unpaidMinutes: proto.unpaidMinutes,
            recipientDays: proto.recipientDays
        )
    }
}

extension ProtoSetOrderPolicyRequest: CommandMessage {
    package init(_ value: SetOrderPolicy) {
        self.init()
        self.unpaidMinutes = value.unpaidMinutes
        self.recipientDays = value.recipientDays
    }

    func payload(_ reader: inout FieldReader) -> SetOrderPolicy {
        SetOrderPolicy(self)
    }
}

extension EraseRecipients {
    init(_ proto: ProtoEraseRecipientsRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            orders: proto.orders.enumerated().map { index, element in reader.identifier(element, path() + "orders[\(index)]") },
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        )
    }
}

extension ProtoEraseRecipientsRequest: CommandMessage {
    package init(_ value: EraseRecipients) {
        self.init()
        self.orders = value.orders.map { $0.text }
        if let some = value.reason { self.reason = some.text }
    }

    func payload(_ reader: inout FieldReader) -> EraseRecipients {
        EraseRecipients(self, &reader, at: "")
    }
}

extension MoveOrder {
    init(_ proto: ProtoMoveOrderRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            destination: reader.identifier(proto.destinationLocationID, path() + "destination_location_id"),
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            bringsGoods: proto.bringsGoods,
            force: proto.force,
            byCustomer: proto.byCustomer
        )
    }
}

extension ProtoMoveOrderRequest: CommandMessage {
    package init(_ value: MoveOrder) {
        self.init()
        self.reservationID = value.reservation.text
        self.destinationLocationID = value.destination.text
        self.lines = value.lines.map { ProtoStockLine($0) }
        self.bringsGoods = value.bringsGoods
        self.force = value.force
        self.byCustomer = value.byCustomer
    }

    func payload(_ reader: inout FieldReader) -> MoveOrder {
        MoveOrder(self, &reader, at: "")
    }
}

extension DecideOrder {
    init(_ proto: ProtoDecideOrderRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            ifOverdue: proto.ifOverdue
        )
    }
}

extension ProtoDecideOrderRequest: CommandMessage {
    package init(_ value: DecideOrder) {
        self.init()
        self.reservationID = value.reservation.text
        self.ifOverdue = value.ifOverdue
    }

    func payload(_ reader: inout FieldReader) -> DecideOrder {
        DecideOrder(self, &reader, at: "")
    }
}

extension ReportMissing {
    init(_ proto: ProtoReportMissingRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") }
        )
    }
}

extension ProtoReportMissingRequest: CommandMessage {
    package init(_ value: ReportMissing) {
        self.init()
        self.reservationID = value.reservation.text
        self.lines = value.lines.map { ProtoStockLine($0) }
    }

    func payload(_ reader: inout FieldReader) -> ReportMissing {
        ReportMissing(self, &reader, at: "")
    }
}

extension ItemLine {
    init(_ proto: ProtoItemLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            quantity: proto.quantity
        )
    }
}

extension ProtoItemLine {
    package init(_ value: ItemLine) {
        self.init()
        self.sku = value.sku.text
        self.quantity = value.quantity
    }
}

extension CreateTransfer {
    init(_ proto: ProtoCreateTransferRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            transfer: reader.identifier(proto.transferID, path() + "transfer_id"),
            from: reader.identifier(proto.fromLocationID, path() + "from_location_id"),
            to: reader.identifier(proto.toLocationID, path() + "to_location_id"),
            lines: proto.lines.enumerated().map { index, element in ItemLine(element, &reader, at: path() + "lines[\(index)].") },
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoCreateTransferRequest: CommandMessage {
    package init(_ value: CreateTransfer) {
        self.init()
        self.transferID = value.transfer.text
        self.fromLocationID = value.from.text
        self.toLocationID = value.to.text
        self.lines = value.lines.map { ProtoItemLine($0) }
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> CreateTransfer {
        CreateTransfer(self, &reader, at: "")
    }
}

extension ShipTransfer {
    init(_ proto: ProtoShipTransferRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            transfer: reader.identifier(proto.transferID, path() + "transfer_id"),
            lines: proto.lines.enumerated().map { index, element in ItemLine(element, &reader, at: path() + "lines[\(index)].") },
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoShipTransferRequest: CommandMessage {
    package init(_ value: ShipTransfer) {
        self.init()
        self.transferID = value.transfer.text
        self.lines = value.lines.map { ProtoItemLine($0) }
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> ShipTransfer {
        ShipTransfer(self, &reader, at: "")
    }
}

extension ArrivalLine {
    init(_ proto: ProtoArrivalLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            ok: proto.ok,
            rejected: proto.rejected,
            lost: proto.lost
        )
    }
}

extension ProtoArrivalLine {
    package init(_ value: ArrivalLine) {
        self.init()
        self.sku = value.sku.text
        self.ok = value.ok
        self.rejected = value.rejected
        self.lost = value.lost
    }
}

extension ReceiveTransfer {
    init(_ proto: ProtoReceiveTransferRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            transfer: reader.identifier(proto.transferID, path() + "transfer_id"),
            lines: proto.lines.enumerated().map { index, element in ArrivalLine(element, &reader, at: path() + "lines[\(index)].") },
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoReceiveTransferRequest: CommandMessage {
    package init(_ value: ReceiveTransfer) {
        self.init()
        self.transferID = value.transfer.text
        self.lines = value.lines.map { ProtoArrivalLine($0) }
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> ReceiveTransfer {
        ReceiveTransfer(self, &reader, at: "")
    }
}

extension CancelTransfer {
    init(_ proto: ProtoCancelTransferRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            transfer: reader.identifier(proto.transferID, path() + "transfer_id"),
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        )
    }
}

extension ProtoCancelTransferRequest: CommandMessage {
    package init(_ value: CancelTransfer) {
        self.init()
        self.transferID = value.transfer.text
        if let some = value.reason { self.reason = some.text }
    }

    func payload(_ reader: inout FieldReader) -> CancelTransfer {
        CancelTransfer(self, &reader, at: "")
    }
}

extension StoreSettings {
    package init(_ proto: ProtoStoreSettings) {
        self.init(
            onlineShare: UInt8(clamping: proto.onlineShare),
            releasesHolds: proto.releasesHolds
        )
    }
}

extension ProtoStoreSettings {
    package init(_ value: StoreSettings) {
        self.init()
        self.onlineShare = UInt32(value.onlineShare)
        self.releasesHolds = value.releasesHolds
    }
}

extension RegisterStore {
    init(_ proto: ProtoRegisterStoreRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            instance: reader.identifier(proto.instance, path() + "instance"),
            takeover: proto.takeover,
            settings: proto.hasSettings ? StoreSettings(proto.settings) : nil
        )
    }
}

extension ProtoRegisterStoreRequest: CommandMessage {
    package init(_ value: RegisterStore) {
        self.init()
        self.locationID = value.location.text
        self.instance = value.instance.text
        self.takeover = value.takeover
        if let some = value.settings { self.settings = ProtoStoreSettings(some) }
    }

    func payload(_ reader: inout FieldReader) -> RegisterStore {
        RegisterStore(self, &reader, at: "")
    }
}

extension GrantAllotment {
    init(_ proto: ProtoGrantAllotmentRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            epoch: proto.epoch,
            lines: proto.lines.enumerated().map { index, element in ItemLine(element, &reader, at: path() + "lines[\(index)].") }
        )
    }
}

extension ProtoGrantAllotmentRequest: CommandMessage {
    package init(_ value: GrantAllotment) {
        self.init()
        self.locationID = value.location.text
        self.epoch = value.epoch
        self.lines = value.lines.map { ProtoItemLine($0) }
    }

    func payload(_ reader: inout FieldReader) -> GrantAllotment {
        GrantAllotment(self, &reader, at: "")
    }
}

extension RecallAllotment {
    init(_ proto: ProtoRecallAllotmentRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            lines: proto.lines.enumerated().map { index, element in ItemLine(element, &reader, at: path() + "lines[\(index)].") }
        )
    }
}

extension ProtoRecallAllotmentRequest: CommandMessage {
    package init(_ value: RecallAllotment) {
        self.init()
        self.locationID = value.location.text
        self.lines = value.lines.map { ProtoItemLine($0) }
    }

    func payload(_ reader: inout FieldReader) -> RecallAllotment {
        RecallAllotment(self, &reader, at: "")
    }
}

extension RevokeAllotment {
    init(_ proto: ProtoRevokeAllotmentRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            epoch: proto.epoch,
            skus: proto.skus.enumerated().map { index, element in reader.identifier(element, path() + "skus[\(index)]") },
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        )
    }
}

extension ProtoRevokeAllotmentRequest: CommandMessage {
    package init(_ value: RevokeAllotment) {
        self.init()
        self.locationID = value.location.text
        self.epoch = value.epoch
        self.skus = value.skus.map { $0.text }
        if let some = value.reason { self.reason = some.text }
    }

    func payload(_ reader: inout FieldReader) -> RevokeAllotment {
        RevokeAllotment(self, &reader, at: "")
    }
}

extension ResolveConflict {
    init(_ proto: ProtoResolveConflictRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            conflict: reader.conflict(proto.conflictID, path() + "conflict_id"),
            decision: reader.choice(proto.decision.rawValue, path() + "decision", else: ResolveConflict.Decision.dismiss),
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        )
    }
}

extension ProtoResolveConflictRequest: CommandMessage {
    package init(_ value: ResolveConflict) {
        self.init()
        self.conflictID = value.conflict.description
        self.decision = ProtoResolveConflictRequest.Decision(matching: value.decision)
        if let some = value.reason { self.reason = some.text }
    }

    func payload(_ reader: inout FieldReader) -> ResolveConflict {
        ResolveConflict(self, &reader, at: "")
    }
}

extension SupplierItem {
    init(_ proto: ProtoSupplierItem, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            code: proto.code,
            packSize: proto.packSize,
            packUnit: proto.packUnit,
            packCost: proto.hasPackCost ? proto.packCost : nil
        )
        self.packCostFraction = proto.packCostFraction
        self.fingerprint = proto.fingerprint
    }
}

extension ProtoSupplierItem {
    package init(_ value: SupplierItem) {
        self.init()
        self.sku = value.sku.text
        self.code = value.code
        self.packSize = value.packSize
        self.packUnit = value.packUnit
        if let some = value.packCost { self.packCost = some }
        self.packCostFraction = value.packCostFraction
        self.fingerprint = value.fingerprint
    }
}

extension SupplierItemEdit {
    init(_ proto: ProtoSupplierItemEdit, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            entry: proto.hasEntry ? proto.entry : nil,
            code: proto.hasCode ? proto.code : nil,
            packSize: proto.hasPackSize ? proto.packSize : nil,
            packUnit: proto.hasPackUnit ? proto.packUnit : nil,
            packCost: proto.hasPackCost ? proto.packCost : nil,
            clearsCost: proto.clearsCost,
            removes: proto.removes
        )
        self.packCostFraction = proto.packCostFraction
    }
}

extension ProtoSupplierItemEdit {
    package init(_ value: SupplierItemEdit) {
        self.init()
        self.sku = value.sku.text
        if let some = value.entry { self.entry = some }
        if let some = value.code { self.code = some }
        if let some = value.packSize { self.packSize = some }
        if let some = value.packUnit { self.packUnit = some }
        if let some = value.packCost { self.packCost = some }
        self.packCostFraction = value.packCostFraction
        self.clearsCost = value.clearsCost
        self.removes = value.removes
    }
}

extension SetSupplier {
    init(_ proto: ProtoSetSupplierRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            supplier: reader.identifier(proto.supplierID, path() + "supplier_id"),
            name: proto.hasName ? proto.name : nil,
            taxID: proto.hasTaxID ? proto.taxID : nil,
            contact: proto.hasContact ? proto.contact : nil,
            currency: proto.hasCurrency ? proto.currency : nil,
            leadDays: proto.hasLeadDays ? proto.leadDays : nil,
            tolerance: proto.hasTolerance ? proto.tolerance : nil,
            items: proto.items.enumerated().map { index, element in SupplierItem(element, &reader, at: path() + "items[\(index)].") },
            edits: proto.edits.enumerated().map { index, element in SupplierItemEdit(element, &reader, at: path() + "edits[\(index)].") },
            removing: proto.removing.enumerated().map { index, element in reader.identifier(element, path() + "removing[\(index)]") },
            expectedVersion: proto.hasExpectedVersion ? proto.expectedVersion : nil
        )
    }
}

extension ProtoSetSupplierRequest: CommandMessage {
    package init(_ value: SetSupplier) {
        self.init()
        self.supplierID = value.supplier.text
        if let some = value.name { self.name = some }
        if let some = value.taxID { self.taxID = some }
        if let some = value.contact { self.contact = some }
        if let some = value.currency { self.currency = some }
        if let some = value.leadDays { self.leadDays = some }
        if let some = value.tolerance { self.tolerance = some }
        self.items = value.items.map { ProtoSupplierItem($0) }
        self.edits = value.edits.map { ProtoSupplierItemEdit($0) }
        self.removing = value.removing.map { $0.text }
        if let some = value.expectedVersion { self.expectedVersion = some }
    }

    func payload(_ reader: inout FieldReader) -> SetSupplier {
        SetSupplier(self, &reader, at: "")
    }
}

extension PurchaseLine {
    init(_ proto: ProtoPurchaseLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            quantity: proto.quantity,
            cost: proto.hasCost ? proto.cost : nil
        )
    }
}

extension ProtoPurchaseLine {
    package init(_ value: PurchaseLine) {
        self.init()
        self.sku = value.sku.text
        self.quantity = value.quantity
        if let some = value.cost { self.cost = some }
    }
}

extension CreatePurchaseOrder {
    init(_ proto: ProtoCreatePurchaseOrderRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            supplier: reader.identifier(proto.supplierID, path() + "supplier_id"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            lines: proto.lines.enumerated().map { index, element in PurchaseLine(element, &reader, at: path() + "lines[\(index)].") },
            expected: !proto.expected.isEmpty ? reader.date(proto.expected, path() + "expected") : nil,
            note: proto.note,
            isPlaced: proto.place
        )
    }
}

extension ProtoCreatePurchaseOrderRequest: CommandMessage {
    package init(_ value: CreatePurchaseOrder) {
        self.init()
        self.supplierID = value.supplier.text
        self.locationID = value.location.text
        self.lines = value.lines.map { ProtoPurchaseLine($0) }
        if let some = value.expected { self.expected = some.description }
        self.note = value.note
        self.place = value.isPlaced
    }

    func payload(_ reader: inout FieldReader) -> CreatePurchaseOrder {
        CreatePurchaseOrder(self, &reader, at: "")
    }
}

extension UpdatePurchaseOrder {
    init(_ proto: ProtoUpdatePurchaseOrderRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            order: reader.purchaseOrder(proto.order, path() + "order"),
            lines: !proto.lines.isEmpty ? proto.lines.enumerated().map { index, element in PurchaseLine(element, &reader, at: path() + "lines[\(index)].") } : nil,
            expected: !proto.expected.isEmpty ? reader.date(proto.expected, path() + "expected") : nil,
            note: proto.hasNote ? proto.note : nil,
            action: proto.action != .unspecified ? reader.choice(proto.action.rawValue, path() + "action", else: UpdatePurchaseOrder.Action.place) : nil,
            expectedVersion: proto.hasExpectedVersion ? proto.expectedVersion : nil
        )
    }
}

extension ProtoUpdatePurchaseOrderRequest: CommandMessage {
    package init(_ value: UpdatePurchaseOrder) {
        self.init()
        self.order = value.order.description
        if let some = value.lines { self.lines = some.map { ProtoPurchaseLine($0) } }
        if let some = value.expected { self.expected = some.description }
        if let some = value.note { self.note = some }
        if let some = value.action { self.action = ProtoUpdatePurchaseOrderRequest.Action(matching: some) }
        if let some = value.expectedVersion { self.expectedVersion = some }
    }

    func payload(_ reader: inout FieldReader) -> UpdatePurchaseOrder {
        UpdatePurchaseOrder(self, &reader, at: "")
    }
}

extension DeliveryLine {
    init(_ proto: ProtoDeliveryLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            ok: proto.ok,
            rejected: proto.rejected
        )
    }
}

extension ProtoDeliveryLine {
    package init(_ value: DeliveryLine) {
        self.init()
        self.sku = value.sku.text
        self.ok = value.ok
        self.rejected = value.rejected
    }
}

extension ReceivePurchase {
    init(_ proto: ProtoReceivePurchaseRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            order: reader.purchaseOrder(proto.order, path() + "order"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            lines: proto.lines.enumerated().map { index, element in DeliveryLine(element, &reader, at: path() + "lines[\(index)].") },
            closes: proto.closes
        )
    }
}

extension ProtoReceivePurchaseRequest: CommandMessage {
    package init(_ value: ReceivePurchase) {
        self.init()
        self.order = value.order.description
        self.locationID = value.location.text
        self.lines = value.lines.map { ProtoDeliveryLine($0) }
        self.closes = value.closes
    }

    func payload(_ reader: inout FieldReader) -> ReceivePurchase {
        ReceivePurchase(self, &reader, at: "")
    }
}

extension InvoiceLine {
    init(_ proto: ProtoInvoiceLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            quantity: proto.quantity,
            cost: proto.cost,
            code: proto.code,
            packSize: proto.packSize,
            packUnit: proto.packUnit
        )
        self.fingerprint = proto.fingerprint
    }
}

extension ProtoInvoiceLine {
    package init(_ value: InvoiceLine) {
        self.init()
        self.sku = value.sku.text
        self.quantity = value.quantity
        self.cost = value.cost
        self.code = value.code
        self.packSize = value.packSize
        self.packUnit = value.packUnit
        self.fingerprint = value.fingerprint
    }
}

extension BookInvoice {
    init(_ proto: ProtoBookInvoiceRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            key: reader.identifier(proto.key, path() + "key"),
            supplier: reader.identifier(proto.supplierID, path() + "supplier_id"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            order: !proto.order.isEmpty ? reader.purchaseOrder(proto.order, path() + "order") : nil,
            number: proto.number,
            issued: !proto.issued.isEmpty ? reader.date(proto.issued, path() + "issued") : nil,
            expected: !proto.expected.isEmpty ? reader.date(proto.expected, path() + "expected") : nil,
            currency: proto.currency,
            lines: proto.lines.enumerated().map { index, element in InvoiceLine(element, &reader, at: path() + "lines[\(index)].") },
            isFinal: proto.isFinal
        )
        self.entries = proto.entries
    }
}

extension ProtoBookInvoiceRequest: CommandMessage {
    package init(_ value: BookInvoice) {
        self.init()
        self.key = value.key.text
        self.supplierID = value.supplier.text
        self.locationID = value.location.text
        if let some = value.order { self.order = some.description }
        self.number = value.number
        if let some = value.issued { self.issued = some.description }
        if let some = value.expected { self.expected = some.description }
        self.currency = value.currency
        self.lines = value.lines.map { ProtoInvoiceLine($0) }
        self.isFinal = value.isFinal
        self.entries = value.entries
    }

    func payload(_ reader: inout FieldReader) -> BookInvoice {
        BookInvoice(self, &reader, at: "")
    }
}

extension ReorderPoint {
    init(_ proto: ProtoReorderPoint, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            minimum: proto.minimum,
            maximum: proto.maximum
        )
    }

    package init?(_ proto: ProtoReorderPoint) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoReorderPoint {
    package init(_ value: ReorderPoint) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.minimum = value.minimum
        self.maximum = value.maximum
    }
}

extension SetReorderPoints {
    init(_ proto: ProtoSetReorderPointsRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            points: proto.points.enumerated().map { index, element in ReorderPoint(element, &reader, at: path() + "points[\(index)].") }
        )
    }
}

extension ProtoSetReorderPointsRequest: CommandMessage {
    package init(_ value: SetReorderPoints) {
        self.init()
        self.points = value.points.map { ProtoReorderPoint($0) }
    }

    func payload(_ reader: inout FieldReader) -> SetReorderPoints {
        SetReorderPoints(self, &reader, at: "")
    }
}

extension SetOpeningCost.Line {
    init(_ proto: ProtoOpeningCostLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        if !proto.hasCost { reader.refuse(path() + "cost", ViolationText.missing) }
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            cost: Money(proto.cost),
            per: proto.per == 0 ? 1 : proto.per
        )
    }
}

extension ProtoOpeningCostLine {
    package init(_ value: SetOpeningCost.Line) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.cost = ProtoMoney(value.cost)
        self.per = value.per
    }
}

extension SetOpeningCost {
    init(_ proto: ProtoSetOpeningCostRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in SetOpeningCost.Line(element, &reader, at: path() + "lines[\(index)].") },
            revalues: proto.revalue,
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoSetOpeningCostRequest: CommandMessage {
    package init(_ value: SetOpeningCost) {
        self.init()
        self.lines = value.lines.map { ProtoOpeningCostLine($0) }
        self.revalue = value.revalues
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> SetOpeningCost {
        SetOpeningCost(self, &reader, at: "")
    }
}

extension RefundOrder {
    init(_ proto: ProtoRefundOrderRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            refundID: reader.identifier(proto.refundID, path() + "refund_id"),
            amount: proto.hasAmount ? Money(proto.amount) : nil,
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        )
    }
}

extension ProtoRefundOrderRequest: CommandMessage {
    package init(_ value: RefundOrder) {
        self.init()
        self.reservationID = value.reservation.text
        self.refundID = value.refundID.text
        if let some = value.amount { self.amount = ProtoMoney(some) }
        if let some = value.reason { self.reason = some.text }
    }

    func payload(_ reader: inout FieldReader) -> RefundOrder {
        RefundOrder(self, &reader, at: "")
    }
}

extension WaiveBalance {
    init(_ proto: ProtoWaiveBalanceRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reservation: reader.identifier(proto.reservationID, path() + "reservation_id"),
            reason: !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        )
    }
}

extension ProtoWaiveBalanceRequest: CommandMessage {
    package init(_ value: WaiveBalance) {
        self.init()
        self.reservationID = value.reservation.text
        if let some = value.reason { self.reason = some.text }
    }

    func payload(_ reader: inout FieldReader) -> WaiveBalance {
        WaiveBalance(self, &reader, at: "")
    }
}

extension ReverseDelivery {
    init(_ proto: ProtoReverseDeliveryRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            order: !proto.order.isEmpty ? reader.purchaseOrder(proto.order, path() + "order") : nil,
            entry: proto.entry,
            location: reader.identifier(proto.locationID, path() + "location_id"),
            lines: proto.lines.enumerated().map { index, element in DeliveryLine(element, &reader, at: path() + "lines[\(index)].") },
            isReturn: proto.isReturn,
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
        )
    }
}

extension ProtoReverseDeliveryRequest: CommandMessage {
    package init(_ value: ReverseDelivery) {
        self.init()
        if let some = value.order { self.order = some.description }
        self.entry = value.entry
        self.locationID = value.location.text
        self.lines = value.lines.map { ProtoDeliveryLine($0) }
        self.isReturn = value.isReturn
        if let some = value.document { self.document = some.text }
    }

    func payload(_ reader: inout FieldReader) -> ReverseDelivery {
        ReverseDelivery(self, &reader, at: "")
    }
}

extension CorrectCost {
    init(_ proto: ProtoCorrectCostRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            order: !proto.order.isEmpty ? reader.purchaseOrder(proto.order, path() + "order") : nil,
            entry: proto.entry,
            location: reader.identifier(proto.locationID, path() + "location_id"),
            lines: proto.lines.enumerated().map { index, element in PurchaseLine(element, &reader, at: path() + "lines[\(index)].") },
            currency: proto.currency
        )
    }
}

extension ProtoCorrectCostRequest: CommandMessage {
    package init(_ value: CorrectCost) {
        self.init()
        if let some = value.order { self.order = some.description }
        self.entry = value.entry
        self.locationID = value.location.text
        self.lines = value.lines.map { ProtoPurchaseLine($0) }
        self.currency = value.currency
    }

    func payload(_ reader: inout FieldReader) -> CorrectCost {
        CorrectCost(self, &reader, at: "")
    }
}

extension TakeBackInvoice {
    init(_ proto: ProtoTakeBackInvoiceRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            key: reader.identifier(proto.key, path() + "key")
        )
    }
}

extension ProtoTakeBackInvoiceRequest: CommandMessage {
    package init(_ value: TakeBackInvoice) {
        self.init()
        self.key = value.key.text
    }

    func payload(_ reader: inout FieldReader) -> TakeBackInvoice {
        TakeBackInvoice(self, &reader, at: "")
    }
}

extension RenameItem {
    init(_ proto: ProtoRenameItemRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            newSKU: reader.identifier(proto.newSku, path() + "new_sku"),
            expectedVersion: proto.hasExpectedVersion ? proto.expectedVersion : nil
        )
    }
}

extension ProtoRenameItemRequest: CommandMessage {
    package init(_ value: RenameItem) {
        self.init()
        self.sku = value.sku.text
        self.newSku = value.newSKU.text
        if let some = value.expectedVersion { self.expectedVersion = some }
    }

    func payload(_ reader: inout FieldReader) -> RenameItem {
        RenameItem(self, &reader, at: "")
    }
}

extension ChangeUnit {
    init(_ proto: ProtoChangeUnitRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.unit,
            decimals: Int(clamping: proto.decimals)
        )
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            measure: measure,
            expectedVersion: proto.hasExpectedVersion ? proto.expectedVersion : nil
        )
    }
}

extension ProtoChangeUnitRequest: CommandMessage {
    package init(_ value: ChangeUnit) {
        self.init()
        self.sku = value.sku.text
        self.unit = value.measure.unit
        self.decimals = .init(clamping: value.measure.decimals)
        if let some = value.expectedVersion { self.expectedVersion = some }
    }

    func payload(_ reader: inout FieldReader) -> ChangeUnit {
        ChangeUnit(self, &reader, at: "")
    }
}

extension SetRetention {
    package init(_ proto: ProtoSetRetentionRequest) {
        self.init(
            days: proto.days
        )
    }
}

extension ProtoSetRetentionRequest: CommandMessage {
    package init(_ value: SetRetention) {
        self.init()
        self.days = value.days
    }

    func payload(_ reader: inout FieldReader) -> SetRetention {
        SetRetention(self)
    }
}

extension SetSettings {
    package init(_ proto: ProtoSetSettingsRequest) {
        self.init(
            timeZone: proto.hasTimeZone ? proto.timeZone : nil,
            currency: proto.hasCurrency ? proto.currency : nil,
            requestMinutes: proto.hasRequestMinutes ? proto.requestMinutes : nil,
            backingDays: proto.hasBackingDays ? proto.backingDays : nil,
            shopName: proto.hasShopName ? proto.shopName : nil,
            logo: proto.hasLogo ? Logo(bytes: Array(proto.logo)) : nil,
            imageHosts: proto.hasImageHosts ? proto.imageHosts : nil,
            dailyCounts: proto.hasDailyCounts ? proto.dailyCounts : nil
        )
    }
}

extension ProtoSetSettingsRequest: CommandMessage {
    package init(_ value: SetSettings) {
        self.init()
        if let some = value.timeZone { self.timeZone = some }
        if let some = value.currency { self.currency = some }
        if let some = value.requestMinutes { self.requestMinutes = some }
        if let some = value.backingDays { self.backingDays = some }
        if let some = value.shopName { self.shopName = some }
        if let some = value.logo { self.logo = Data(some.bytes) }
        if let some = value.imageHosts { self.imageHosts = some }
        if let some = value.dailyCounts { self.dailyCounts = some }
    }

    func payload(_ reader: inout FieldReader) -> SetSettings {
        SetSettings(self)
    }
}

extension Attribute {
    package init(_ proto: ProtoItemOption) {
        self.init(
            name: proto.name,
            value: proto.value
        )
    }
}

extension ProtoItemOption {
    package init(_ value: Attribute) {
        self.init()
        self.name = value.name
        self.value = value.value
    }
}

extension UnitChange {
    package init(_ proto: ProtoUnitChange) {
        self.init(
            sequence: proto.sequence,
            formerDecimals: proto.formerDecimals
        )
    }
}

extension ProtoUnitChange {
    package init(_ value: UnitChange) {
        self.init()
        self.sequence = value.sequence
        self.formerDecimals = value.formerDecimals
    }
}

extension Item {
    init(_ proto: ProtoItem, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            title: proto.title,
            attributes: [Attribute](map: proto.attributes),
            price: proto.price,
            currency: proto.currency,
            state: reader.choice(proto.state.rawValue, path() + "state", else: Item.State.active),
            version: proto.version
        )
        self.barcodes = proto.barcodes
        self.image = proto.image
        self.cases = proto.cases
        self.unit = proto.unit
        self.decimals = proto.decimals
        self.tolerance = proto.tolerance
        self.product = proto.product
        self.productTitle = proto.productTitle
        self.options = proto.options.map { element in Attribute(element) }
        self.scaleCode = proto.scaleCode
        self.aliases = proto.aliases.enumerated().map { index, element in reader.identifier(element, path() + "aliases[\(index)]") }
        self.originalSKU = !proto.firstSku.isEmpty ? reader.identifier(proto.firstSku, path() + "first_sku") : nil
        self.unitChanges = proto.unitChanges.map { element in UnitChange(element) }
    }

    package init?(_ proto: ProtoItem) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoItem {
    package init(_ value: Item) {
        self.init()
        self.sku = value.sku.text
        self.title = value.title
        self.attributes = [String: String](attributes: value.attributes)
        self.price = value.price
        self.currency = value.currency
        self.state = ProtoItem.State(matching: value.state)
        self.barcodes = value.barcodes
        self.image = value.image
        self.cases = value.cases
        self.unit = value.unit
        self.decimals = value.decimals
        self.tolerance = value.tolerance
        self.product = value.product
        self.productTitle = value.productTitle
        self.options = value.options.map { ProtoItemOption($0) }
        self.scaleCode = value.scaleCode
        self.aliases = value.aliases.map { $0.text }
        if let some = value.originalSKU { self.firstSku = some.text }
        self.unitChanges = value.unitChanges.map { ProtoUnitChange($0) }
        self.version = value.version
    }
}

extension Location {
    init(_ proto: ProtoLocation, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            id: reader.identifier(proto.locationID, path() + "location_id"),
            name: proto.name,
            kind: reader.choice(proto.kind.rawValue, path() + "kind", else: Location.Kind.store),
            priority: proto.priority,
            sellsOnline: proto.sellsOnline,
            state: reader.choice(proto.state.rawValue, path() + "state", else: Location.State.active),
            version: proto.version
        )
        self.quantityBound = proto.quantityBound
        self.address = proto.address
        self.coordinates = proto.coordinates
        self.timeZone = proto.timeZone
        self.openingHours = proto.openingHours
        self.scaleLabels = proto.scaleLabels
        self.taxId = proto.taxID
    }

    package init?(_ proto: ProtoLocation) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoLocation {
    package init(_ value: Location) {
        self.init()
        self.locationID = value.id.text
        self.name = value.name
        self.kind = ProtoLocation.Kind(matching: value.kind)
        self.priority = value.priority
        self.sellsOnline = value.sellsOnline
        self.state = ProtoLocation.State(matching: value.state)
        self.quantityBound = value.quantityBound
        self.address = value.address
        self.coordinates = value.coordinates
        self.timeZone = value.timeZone
        self.openingHours = value.openingHours
        self.scaleLabels = value.scaleLabels
        self.taxID = value.taxId
        self.version = value.version
    }
}

extension LevelView {
    init(_ proto: ProtoStockLevel, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        var level = StockLevel()
        level.onHand = proto.onHand
        level.reserved = proto.reserved
        level.allotted = proto.allotted
        level.unavailable = proto.unavailable
        level.incoming = proto.incoming
        level.safetyStock = proto.safetyStock
        level.backorderLimit = proto.backorderLimit
        level.version = proto.version
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            level: level
        )
    }

    package init?(_ proto: ProtoStockLevel) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoStockLevel {
    package init(_ value: LevelView) {
        self.init()
        self.available = value.level.available
        self.availableOnline = value.level.availableOnline
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.onHand = value.level.onHand
        self.reserved = value.level.reserved
        self.allotted = value.level.allotted
        self.unavailable = value.level.unavailable
        self.incoming = value.level.incoming
        self.safetyStock = value.level.safetyStock
        self.backorderLimit = value.level.backorderLimit
        self.version = value.level.version
    }
}

extension Offer {
    init(_ proto: ProtoOffer, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            price: proto.hasPrice ? Money(proto.price) : nil,
            attributes: [Attribute](map: proto.attributes),
            version: proto.version
        )
    }

    package init?(_ proto: ProtoOffer) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoOffer {
    package init(_ value: Offer) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        if let some = value.price { self.price = ProtoMoney(some) }
        self.attributes = [String: String](attributes: value.attributes)
        self.version = value.version
    }
}

extension TransferLine {
    init(_ proto: ProtoTransferLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            requested: proto.requested
        )
        self.shipped = proto.shipped
        self.received = proto.received
        self.rejected = proto.rejected
        self.lost = proto.lost
    }
}

extension ProtoTransferLine {
    package init(_ value: TransferLine) {
        self.init()
        self.sku = value.sku.text
        self.requested = value.requested
        self.shipped = value.shipped
        self.received = value.received
        self.rejected = value.rejected
        self.lost = value.lost
    }
}

extension Transfer {
    init(_ proto: ProtoTransfer, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            id: reader.identifier(proto.transferID, path() + "transfer_id"),
            from: reader.identifier(proto.fromLocationID, path() + "from_location_id"),
            to: reader.identifier(proto.toLocationID, path() + "to_location_id"),
            lines: proto.lines.enumerated().map { index, element in TransferLine(element, &reader, at: path() + "lines[\(index)].") },
            state: reader.choice(proto.state.rawValue, path() + "state", else: Transfer.State.draft),
            document: !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil,
            version: proto.version
        )
    }

    package init?(_ proto: ProtoTransfer) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoTransfer {
    package init(_ value: Transfer) {
        self.init()
        self.transferID = value.id.text
        self.fromLocationID = value.from.text
        self.toLocationID = value.to.text
        self.lines = value.lines.map { ProtoTransferLine($0) }
        self.state = ProtoTransfer.State(matching: value.state)
        if let some = value.document { self.document = some.text }
        self.version = value.version
    }
}

extension Shortage {
    init(_ proto: ProtoShortage, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.unit,
            decimals: Int(clamping: proto.decimals)
        )
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: !proto.locationID.isEmpty ? reader.identifier(proto.locationID, path() + "location_id") : nil,
            requested: proto.requested,
            available: proto.available
        )
        self.unreachable = proto.unreachable
        self.measure = measure
    }

    package init?(_ proto: ProtoShortage) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoShortage {
    package init(_ value: Shortage) {
        self.init()
        self.sku = value.sku.text
        if let some = value.location { self.locationID = some.text }
        self.requested = value.requested
        self.available = value.available
        self.unreachable = value.unreachable
        self.unit = value.measure.unit
        self.decimals = .init(clamping: value.measure.decimals)
    }
}

extension SaleLine {
    init(_ proto: ProtoSaleLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            sold: proto.sold,
            returned: proto.returned
        )
    }

    package init?(_ proto: ProtoSaleLine) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoSaleLine {
    package init(_ value: SaleLine) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.sold = value.sold
        self.returned = value.returned
    }
}

extension Payment.Part {
    init(_ proto: ProtoPayment.Part, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            label: reader.identifier(proto.label, path() + "label"),
            amount: proto.amount
        )
        self.sku = !proto.sku.isEmpty ? reader.identifier(proto.sku, path() + "sku") : nil
    }
}

extension ProtoPayment.Part {
    package init(_ value: Payment.Part) {
        self.init()
        self.label = value.label.text
        self.amount = value.amount
        if let some = value.sku { self.sku = some.text }
    }
}

extension Payment {
    init(_ proto: ProtoPayment, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            receipt: reader.identifier(proto.receipt, path() + "receipt"),
            currency: proto.currency,
            tenders: proto.tenders.enumerated().map { index, element in Payment.Part(element, &reader, at: path() + "tenders[\(index)].") },
            change: proto.change,
            discounts: proto.discounts.enumerated().map { index, element in Payment.Part(element, &reader, at: path() + "discounts[\(index)].") }
        )
    }

    package init?(_ proto: ProtoPayment) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoPayment {
    package init(_ value: Payment) {
        self.init()
        self.receipt = value.receipt.text
        self.currency = value.currency
        self.tenders = value.tenders.map { ProtoPayment.Part($0) }
        self.change = value.change
        self.discounts = value.discounts.map { ProtoPayment.Part($0) }
    }
}

extension Payment.Part {
    init(_ proto: ProtoReceipt.Part, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            label: reader.identifier(proto.label, path() + "label"),
            amount: proto.amount
        )
        self.sku = !proto.sku.isEmpty ? reader.identifier(proto.sku, path() + "sku") : nil
    }
}

extension ProtoReceipt.Part {
    package init(_ value: Payment.Part) {
        self.init()
        self.label = value.label.text
        self.amount = value.amount
        if let some = value.sku { self.sku = some.text }
    }
}

extension Payment {
    init(_ proto: ProtoReceipt, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            receipt: reader.identifier(proto.number, path() + "number"),
            currency: proto.currency,
            tenders: proto.tenders.enumerated().map { index, element in Payment.Part(element, &reader, at: path() + "tenders[\(index)].") },
            change: proto.change,
            discounts: proto.discounts.enumerated().map { index, element in Payment.Part(element, &reader, at: path() + "discounts[\(index)].") }
        )
    }

    package init?(_ proto: ProtoReceipt) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoReceipt {
    package init(_ value: Payment) {
        self.init()
        self.number = value.receipt.text
        self.currency = value.currency
        self.tenders = value.tenders.map { ProtoReceipt.Part($0) }
        self.change = value.change
        self.discounts = value.discounts.map { ProtoReceipt.Part($0) }
    }
}

extension Refund {
    init(_ proto: ProtoRefund, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            id: !proto.returnID.isEmpty ? reader.identifier(proto.returnID, path() + "return_id") : nil,
            payment: proto.hasReceipt ? Payment(proto.receipt, &reader, at: path() + "receipt.") : nil,
            version: proto.version
        )
    }

    package init?(_ proto: ProtoRefund) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoRefund {
    package init(_ value: Refund) {
        self.init()
        if let some = value.id { self.returnID = some.text }
        if let some = value.payment { self.receipt = ProtoReceipt(some) }
        self.version = value.version
    }
}

extension Owner {
    init(_ proto: ProtoOwner, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            kind: reader.choice(proto.kind.rawValue, path() + "kind", else: Owner.Kind.customer),
            reference: reader.identifier(proto.reference, path() + "reference")
        )
    }

    package init?(_ proto: ProtoOwner) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoOwner {
    package init(_ value: Owner) {
        self.init()
        self.kind = ProtoOwner.Kind(matching: value.kind)
        self.reference = value.reference.text
    }
}

extension ReservationLine {
    init(_ proto: ProtoReservationLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            requested: proto.requested
        )
        self.fulfilled = proto.fulfilled
        self.released = proto.released
        self.returned = proto.returned
        self.waiting = proto.waiting
    }

    package init?(_ proto: ProtoReservationLine) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoReservationLine {
    package init(_ value: ReservationLine) {
        self.init()
        self.sku = value.sku.text
        self.locationID = value.location.text
        self.requested = value.requested
        self.fulfilled = value.fulfilled
        self.released = value.released
        self.returned = value.returned
        self.waiting = value.waiting
    }
}

extension OrderPayment {
    init(_ proto: ProtoOrderPayment, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            reference: reader.identifier(proto.reference, path() + "reference"),
            time: LogTime(microseconds: proto.timeUs),
            amount: proto.hasAmount ? Money(proto.amount) : nil
        )
    }

    package init?(_ proto: ProtoOrderPayment) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoOrderPayment {
    package init(_ value: OrderPayment) {
        self.init()
        self.reference = value.reference.text
        self.timeUs = value.time.microseconds
        if let some = value.amount { self.amount = ProtoMoney(some) }
    }
}

extension TillPayment {
    init(_ proto: ProtoTillPayment, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            receipt: reader.identifier(proto.receipt, path() + "receipt"),
            amount: Money(proto.amount),
            listAmount: proto.listAmount
        )
    }

    package init?(_ proto: ProtoTillPayment) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoTillPayment {
    package init(_ value: TillPayment) {
        self.init()
        self.receipt = value.receipt.text
        self.amount = ProtoMoney(value.amount)
        self.listAmount = value.listAmount
    }
}

extension OrderWait {
    init(_ proto: ProtoOrderWait, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            kind: reader.choice(proto.kind.rawValue, path() + "kind", else: OrderWait.Kind.request),
            stores: proto.stores.enumerated().map { index, element in reader.identifier(element, path() + "stores[\(index)]") },
            since: Position(proto.since)
        )
        self.decideBy = proto.decideByUs != 0 ? LogTime(microseconds: proto.decideByUs) : nil
        self.lines = proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") }
        self.destination = !proto.destinationLocationID.isEmpty ? reader.identifier(proto.destinationLocationID, path() + "destination_location_id") : nil
        self.backing = proto.backing.enumerated().map { index, element in StockLine(element, &reader, at: path() + "backing[\(index)].") }
        self.bringsGoods = proto.bringsGoods
        self.reason = !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        self.ifOverdue = proto.ifOverdue
        self.unpaidMinutes = proto.unpaidMinutes
    }
}

extension ProtoOrderWait {
    package init(_ value: OrderWait) {
        self.init()
        self.kind = ProtoOrderWait.Kind(matching: value.kind)
        self.stores = value.stores.map { $0.text }
        self.since = value.since.rawValue
        if let some = value.decideBy { self.decideByUs = some.microseconds }
        self.lines = value.lines.map { ProtoStockLine($0) }
        if let some = value.destination { self.destinationLocationID = some.text }
        self.backing = value.backing.map { ProtoStockLine($0) }
        self.bringsGoods = value.bringsGoods
        if let some = value.reason { self.reason = some.text }
        self.ifOverdue = value.ifOverdue
        self.unpaidMinutes = value.unpaidMinutes
    }
}

extension OrderRouting {
    init(_ proto: ProtoOrderRouting, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lastStep: reader.choice(proto.lastStep.rawValue, path() + "last_step", else: OrderRouting.Step.requested)
        )
        self.wait = proto.hasWait ? OrderWait(proto.wait, &reader, at: path() + "wait.") : nil
        self.pickUp = !proto.pickUpLocationID.isEmpty ? reader.identifier(proto.pickUpLocationID, path() + "pick_up_location_id") : nil
        self.promisedBy = proto.promisedByUs != 0 ? LogTime(microseconds: proto.promisedByUs) : nil
        self.notFoundAt = proto.notFoundAt.enumerated().map { index, element in reader.identifier(element, path() + "not_found_at[\(index)]") }
        self.formerLocations = proto.formerLocations.enumerated().map { index, element in reader.identifier(element, path() + "former_locations[\(index)]") }
        self.automaticMoves = proto.automaticMoves
    }

    package init?(_ proto: ProtoOrderRouting) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoOrderRouting {
    package init(_ value: OrderRouting) {
        self.init()
        self.lastStep = ProtoOrderRouting.Step(matching: value.lastStep)
        if let some = value.wait { self.wait = ProtoOrderWait(some) }
        if let some = value.pickUp { self.pickUpLocationID = some.text }
        if let some = value.promisedBy { self.promisedByUs = some.microseconds }
        self.notFoundAt = value.notFoundAt.map { $0.text }
        self.formerLocations = value.formerLocations.map { $0.text }
        self.automaticMoves = value.automaticMoves
    }
}

extension OrderAdjustment {
    init(_ proto: ProtoOrderAdjustment, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        if !proto.hasAmount { reader.refuse(path() + "amount", ViolationText.missing) }
        self.init(
            kind: reader.choice(proto.kind.rawValue, path() + "kind", else: OrderAdjustment.Kind.goodwill),
            amount: Money(proto.amount),
            version: proto.version
        )
    }

    package init?(_ proto: ProtoOrderAdjustment) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoOrderAdjustment {
    package init(_ value: OrderAdjustment) {
        self.init()
        self.kind = ProtoOrderAdjustment.Kind(matching: value.kind)
        self.amount = ProtoMoney(value.amount)
        self.version = value.version
    }
}

extension OrderBalance {
    package init(_ proto: ProtoOrderBalance) {
        self.init(
            currency: proto.currency,
            total: proto.total,
            paid: proto.paid,
            refunded: proto.refunded,
            due: proto.due,
            owed: proto.owed
        )
    }
}

extension ProtoOrderBalance {
    package init(_ value: OrderBalance) {
        self.init()
        self.currency = value.currency
        self.total = value.total
        self.paid = value.paid
        self.refunded = value.refunded
        self.due = value.due
        self.owed = value.owed
    }
}

extension OrderBooking {
    init(_ proto: ProtoOrderBooking, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            revision: proto.revision,
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") },
            uncovered: proto.uncovered.enumerated().map { index, element in StockLine(element, &reader, at: path() + "uncovered[\(index)].") }
        )
    }

    package init?(_ proto: ProtoOrderBooking) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoOrderBooking {
    package init(_ value: OrderBooking) {
        self.init()
        self.revision = value.revision
        self.lines = value.lines.map { ProtoStockLine($0) }
        self.uncovered = value.uncovered.map { ProtoStockLine($0) }
    }
}

extension TakenBackEntry {
    init(_ proto: ProtoTakenBackEntry, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            kind: reader.choice(proto.kind.rawValue, path() + "kind", else: TakenBackEntry.Kind.payment),
            reference: !proto.reference.isEmpty ? reader.identifier(proto.reference, path() + "reference") : nil,
            amounts: proto.amounts.map { element in Money(element) },
            originalVersion: proto.originalVersion,
            version: proto.version
        )
    }

    package init?(_ proto: ProtoTakenBackEntry) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoTakenBackEntry {
    package init(_ value: TakenBackEntry) {
        self.init()
        self.kind = ProtoTakenBackEntry.Kind(matching: value.kind)
        if let some = value.reference { self.reference = some.text }
        self.amounts = value.amounts.map { ProtoMoney($0) }
        self.originalVersion = value.originalVersion
        self.version = value.version
    }
}

extension SourceHealth {
    package init(_ proto: ProtoSourceHealth) {
        self.init()
        self.quarantinedRows = proto.quarantinedRows
        self.differingItems = proto.differingItems
        self.silentTables = proto.silentTables
        self.isHalted = proto.isHalted
    }
}

extension ProtoSourceHealth {
    package init(_ value: SourceHealth) {
        self.init()
        self.quarantinedRows = value.quarantinedRows
        self.differingItems = value.differingItems
        self.silentTables = value.silentTables
        self.isHalted = value.isHalted
    }
}

extension StoreAgent {
    init(_ proto: ProtoStoreAgent, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            epoch: proto.epoch,
            instance: reader.identifier(proto.instance, path() + "instance"),
            settings: StoreSettings(proto.settings),
            lastSeen: LogTime(microseconds: proto.lastSeenUs)
        )
        self.state = reader.choice(proto.state.rawValue, path() + "state", else: StoreAgent.State.active)
        self.lastSequence = proto.lastSequence
        self.lastHash = reader.hash(proto.lastHash, path() + "last_hash")
        self.knownThrough = LogTime(microseconds: proto.knownThroughUs)
        self.allottedUnits = proto.allottedUnits
        self.factCount = proto.factCount
        self.conflictCount = proto.conflictCount
        self.quarantineCount = proto.quarantineCount
        self.sourceHealth = SourceHealth(proto.sourceHealth)
        self.version = proto.version
    }

    package init?(_ proto: ProtoStoreAgent) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoStoreAgent {
    package init(_ value: StoreAgent) {
        self.init()
        self.locationID = value.location.text
        self.epoch = value.epoch
        self.instance = value.instance.text
        self.state = ProtoStoreAgent.State(matching: value.state)
        self.settings = ProtoStoreSettings(value.settings)
        self.lastSequence = value.lastSequence
        self.lastHash = Data(value.lastHash.bytes)
        self.lastSeenUs = value.lastSeen.microseconds
        self.knownThroughUs = value.knownThrough.microseconds
        self.allottedUnits = value.allottedUnits
        self.factCount = value.factCount
        self.conflictCount = value.conflictCount
        self.quarantineCount = value.quarantineCount
        self.sourceHealth = ProtoSourceHealth(value.sourceHealth)
        self.version = value.version
    }
}

extension FactMark {
    init(_ proto: ProtoFactMark, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            epoch: proto.epoch,
            sequence: proto.sequence
        )
    }

    package init?(_ proto: ProtoFactMark) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoFactMark {
    package init(_ value: FactMark) {
        self.init()
        self.locationID = value.location.text
        self.epoch = value.epoch
        self.sequence = value.sequence
    }
}

extension FactsReceipt {
    init(_ proto: ProtoFactsReceipt, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            location: reader.identifier(proto.locationID, path() + "location_id"),
            epoch: proto.epoch,
            lastSequence: proto.lastSequence,
            lastHash: reader.hash(proto.lastHash, path() + "last_hash"),
            fates: proto.fates.map { element in FactFate(element) }
        )
    }

    package init?(_ proto: ProtoFactsReceipt) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoFactsReceipt {
    package init(_ value: FactsReceipt) {
        self.init()
        self.locationID = value.location.text
        self.epoch = value.epoch
        self.lastSequence = value.lastSequence
        self.lastHash = Data(value.lastHash.bytes)
        self.fates = value.fates.map { ProtoFactFate($0) }
    }
}

extension FactTrace {
    init(_ proto: ProtoFactTrace, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            mark: FactMark(proto.mark, &reader, at: path() + "mark."),
            hash: reader.hash(proto.hash, path() + "hash"),
            claimedTime: LogTime(microseconds: proto.claimedTimeUs),
            prices: proto.prices.map { element in Money(element) },
            fate: FactFate(proto.fate),
            payment: proto.hasPayment ? Payment(proto.payment, &reader, at: path() + "payment.") : nil,
            totals: proto.totals
        )
        self.reason = !proto.reason.isEmpty ? reader.identifier(proto.reason, path() + "reason") : nil
        self.document = !proto.document.isEmpty ? reader.identifier(proto.document, path() + "document") : nil
    }

    package init?(_ proto: ProtoFactTrace) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoFactTrace {
    package init(_ value: FactTrace) {
        self.init()
        self.mark = ProtoFactMark(value.mark)
        self.hash = Data(value.hash.bytes)
        self.claimedTimeUs = value.claimedTime.microseconds
        self.prices = value.prices.map { ProtoMoney($0) }
        self.totals = value.totals
        self.fate = ProtoFactFate(value.fate)
        if let some = value.payment { self.payment = ProtoPayment(some) }
        if let some = value.reason { self.reason = some.text }
        if let some = value.document { self.document = some.text }
    }
}

extension AllotmentView {
    init(_ proto: ProtoAllotment, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        var allotment = Allotment(
            epoch: proto.epoch
        )
        allotment.granted = proto.granted
        allotment.used = proto.used
        allotment.recalled = proto.recalled
        allotment.frozen = proto.frozen
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            allotment: allotment
        )
    }

    package init?(_ proto: ProtoAllotment) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoAllotment {
    package init(_ value: AllotmentView) {
        self.init()
        self.open = value.allotment.open
        self.sku = value.sku.text
        self.epoch = value.allotment.epoch
        self.granted = value.allotment.granted
        self.used = value.allotment.used
        self.recalled = value.allotment.recalled
        self.frozen = value.allotment.frozen
    }
}

extension Conflict {
    init(_ proto: ProtoConflict, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            kind: reader.choice(proto.kind.rawValue, path() + "kind", else: Conflict.Kind.oversold),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            sku: !proto.sku.isEmpty ? reader.identifier(proto.sku, path() + "sku") : nil,
            openedAt: Position(proto.openedPosition),
            openedTime: LogTime(microseconds: proto.openedTimeUs),
            cause: proto.hasCause ? FactMark(proto.cause, &reader, at: path() + "cause.") : nil,
            quantity: proto.quantity
        )
        self.damaged = proto.damaged
        self.promises = proto.promises.enumerated().map { index, element in reader.identifier(element, path() + "promises[\(index)]") }
        self.mismatch = !proto.mismatch.isEmpty ? Refusal.Reason(word: proto.mismatch) : nil
        self.wanted = proto.hasWanted ? Money(proto.wanted) : nil
    }

    package init?(_ proto: ProtoConflict) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoConflict {
    package init(_ value: Conflict) {
        self.init()
        self.kind = ProtoConflict.Kind(matching: value.kind)
        self.locationID = value.location.text
        if let some = value.sku { self.sku = some.text }
        self.openedPosition = value.openedAt.rawValue
        self.openedTimeUs = value.openedTime.microseconds
        if let some = value.cause { self.cause = ProtoFactMark(some) }
        self.quantity = value.quantity
        self.damaged = value.damaged
        self.promises = value.promises.map { $0.text }
        if let some = value.mismatch { self.mismatch = some.word }
        if let some = value.wanted { self.wanted = ProtoMoney(some) }
    }
}

extension Supplier {
    init(_ proto: ProtoSupplier, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            id: reader.identifier(proto.supplierID, path() + "supplier_id"),
            name: proto.name,
            currency: proto.currency
        )
        self.taxID = proto.taxID
        self.contact = proto.contact
        self.leadDays = proto.leadDays
        self.tolerance = proto.tolerance
        self.version = proto.version
    }

    package init?(_ proto: ProtoSupplier) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoSupplier {
    package init(_ value: Supplier) {
        self.init()
        self.supplierID = value.id.text
        self.name = value.name
        self.taxID = value.taxID
        self.contact = value.contact
        self.currency = value.currency
        self.leadDays = value.leadDays
        self.tolerance = value.tolerance
        self.version = value.version
    }
}

extension PurchaseOrderLine {
    init(_ proto: ProtoPurchaseOrderLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.unit,
            decimals: Int(clamping: proto.decimals)
        )
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            ordered: proto.ordered,
            cost: proto.hasCost ? proto.cost : nil
        )
        self.measure = measure
        self.surplus = proto.surplus
        self.received = proto.received
        self.rejected = proto.rejected
        self.returned = proto.returned
        self.cancelled = proto.cancelled
        self.costFraction = proto.costFraction
        self.invoiced = proto.invoiced
        self.invoicedCost = proto.invoicedCost
        self.dueCost = proto.dueCost
    }
}

extension ProtoPurchaseOrderLine {
    package init(_ value: PurchaseOrderLine) {
        self.init()
        self.open = value.open
        self.sku = value.sku.text
        self.unit = value.measure.unit
        self.decimals = .init(clamping: value.measure.decimals)
        self.ordered = value.ordered
        self.surplus = value.surplus
        self.received = value.received
        self.rejected = value.rejected
        self.returned = value.returned
        self.cancelled = value.cancelled
        if let some = value.cost { self.cost = some }
        self.costFraction = value.costFraction
        self.invoiced = value.invoiced
        self.invoicedCost = value.invoicedCost
        self.dueCost = value.dueCost
    }
}

extension PurchaseOrder {
    init(_ proto: ProtoPurchaseOrder, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            id: reader.purchaseOrder(proto.order, path() + "order"),
            supplier: reader.identifier(proto.supplierID, path() + "supplier_id"),
            supplierName: proto.supplierName,
            location: reader.identifier(proto.locationID, path() + "location_id"),
            currency: proto.currency,
            created: LogTime(microseconds: proto.createdUs)
        )
        self.state = reader.choice(proto.state.rawValue, path() + "state", else: PurchaseOrder.State.draft)
        self.tolerance = proto.tolerance
        self.expected = !proto.expected.isEmpty ? reader.date(proto.expected, path() + "expected") : nil
        self.note = proto.note
        self.lines = proto.lines.enumerated().map { index, element in PurchaseOrderLine(element, &reader, at: path() + "lines[\(index)].") }
        self.invoices = proto.invoiceKeys.enumerated().map { index, element in reader.identifier(element, path() + "invoice_keys[\(index)]") }
        self.version = proto.version
    }

    package init?(_ proto: ProtoPurchaseOrder) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoPurchaseOrder {
    package init(_ value: PurchaseOrder) {
        self.init()
        self.order = value.id.description
        self.supplierID = value.supplier.text
        self.supplierName = value.supplierName
        self.locationID = value.location.text
        self.state = ProtoPurchaseOrder.State(matching: value.state)
        self.currency = value.currency
        self.tolerance = value.tolerance
        if let some = value.expected { self.expected = some.description }
        self.note = value.note
        self.lines = value.lines.map { ProtoPurchaseOrderLine($0) }
        self.invoiceKeys = value.invoices.map { $0.text }
        self.createdUs = value.created.microseconds
        self.version = value.version
    }
}

extension Invoice {
    init(_ proto: ProtoInvoice, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let total = Money(
            amount: proto.total,
            currency: proto.currency
        )
        self.init(
            key: reader.identifier(proto.key, path() + "key"),
            supplier: reader.identifier(proto.supplierID, path() + "supplier_id"),
            order: reader.purchaseOrder(proto.order, path() + "order"),
            location: reader.identifier(proto.locationID, path() + "location_id"),
            number: proto.number,
            issued: !proto.issued.isEmpty ? reader.date(proto.issued, path() + "issued") : nil,
            total: total,
            booked: LogTime(microseconds: proto.bookedUs)
        )
        self.takenBack = proto.takenBackUs != 0 ? LogTime(microseconds: proto.takenBackUs) : nil
        self.entries = proto.entries
    }

    package init?(_ proto: ProtoInvoice) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoInvoice {
    package init(_ value: Invoice) {
        self.init()
        self.key = value.key.text
        self.supplierID = value.supplier.text
        self.order = value.order.description
        self.locationID = value.location.text
        self.number = value.number
        if let some = value.issued { self.issued = some.description }
        self.total = value.total.amount
        self.currency = value.total.currency
        self.bookedUs = value.booked.microseconds
        if let some = value.takenBack { self.takenBackUs = some.microseconds }
        self.entries = value.entries
    }
}

extension ListedSupplierItem {
    init(_ proto: ProtoListSupplierItemsResponse.Row, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.about.unit,
            decimals: Int(clamping: proto.about.decimals)
        )
        self.init(
            supplier: reader.identifier(proto.supplierID, path() + "supplier_id"),
            currency: proto.currency,
            item: SupplierItem(proto.item, &reader, at: path() + "item."),
            title: proto.about.title,
            measure: measure
        )
    }

    package init?(_ proto: ProtoListSupplierItemsResponse.Row) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoListSupplierItemsResponse.Row {
    package init(_ value: ListedSupplierItem) {
        self.init()
        self.supplierID = value.supplier.text
        self.currency = value.currency
        self.item = ProtoSupplierItem(value.item)
        self.about.title = value.title
        self.about.unit = value.measure.unit
        self.about.decimals = .init(clamping: value.measure.decimals)
    }
}

extension ListedReorderPoint {
    init(_ proto: ProtoListReorderPointsResponse.Row, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.about.unit,
            decimals: Int(clamping: proto.about.decimals)
        )
        self.init(
            point: ReorderPoint(proto.point, &reader, at: path() + "point."),
            title: proto.about.title,
            measure: measure
        )
    }

    package init?(_ proto: ProtoListReorderPointsResponse.Row) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoListReorderPointsResponse.Row {
    package init(_ value: ListedReorderPoint) {
        self.init()
        self.point = ProtoReorderPoint(value.point)
        self.about.title = value.title
        self.about.unit = value.measure.unit
        self.about.decimals = .init(clamping: value.measure.decimals)
    }
}

extension ReorderSuggestion.Bounds {
    package init(_ proto: ProtoReorderSuggestion.Bounds) {
        self.init(
            minimum: proto.minimum,
            maximum: proto.maximum
        )
    }
}

extension ProtoReorderSuggestion.Bounds {
    package init(_ value: ReorderSuggestion.Bounds) {
        self.init()
        self.minimum = value.minimum
        self.maximum = value.maximum
    }
}

extension ReorderSuggestion.Transfer {
    init(_ proto: ProtoReorderSuggestion.Transfer, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            from: reader.identifier(proto.fromLocationID, path() + "from_location_id"),
            quantity: proto.quantity
        )
    }
}

extension ProtoReorderSuggestion.Transfer {
    package init(_ value: ReorderSuggestion.Transfer) {
        self.init()
        self.fromLocationID = value.from.text
        self.quantity = value.quantity
    }
}

extension ReorderSuggestion {
    init(_ proto: ProtoReorderSuggestion, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.unit,
            decimals: Int(clamping: proto.decimals)
        )
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            title: proto.title,
            measure: measure,
            location: reader.identifier(proto.locationID, path() + "location_id")
        )
        self.sellable = proto.sellable
        self.incoming = proto.incoming
        self.drafted = proto.drafted
        self.overdue = proto.overdue
        self.distant = proto.distant
        self.stored = proto.hasStored ? ReorderSuggestion.Bounds(proto.stored) : nil
        self.suggested = proto.hasSuggested ? ReorderSuggestion.Bounds(proto.suggested) : nil
        self.sold = proto.sold
        self.daysInStock = proto.daysInStock
        self.forecastDays = proto.forecastDays
        self.leadDays = proto.leadDays
        self.transfers = proto.transfers.enumerated().map { index, element in ReorderSuggestion.Transfer(element, &reader, at: path() + "transfers[\(index)].") }
        self.purchase = proto.purchase
        self.supplier = !proto.supplierID.isEmpty ? reader.identifier(proto.supplierID, path() + "supplier_id") : nil
        self.packSize = proto.packSize
        self.reason = proto.reason
    }

    package init?(_ proto: ProtoReorderSuggestion) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoReorderSuggestion {
    package init(_ value: ReorderSuggestion) {
        self.init()
        self.sku = value.sku.text
        self.title = value.title
        self.unit = value.measure.unit
        self.decimals = .init(clamping: value.measure.decimals)
        self.locationID = value.location.text
        self.sellable = value.sellable
        self.incoming = value.incoming
        self.drafted = value.drafted
        self.overdue = value.overdue
        self.distant = value.distant
        if let some = value.stored { self.stored = ProtoReorderSuggestion.Bounds(some) }
        if let some = value.suggested { self.suggested = ProtoReorderSuggestion.Bounds(some) }
        self.sold = value.sold
        self.daysInStock = value.daysInStock
        self.forecastDays = value.forecastDays
        self.leadDays = value.leadDays
        self.transfers = value.transfers.map { ProtoReorderSuggestion.Transfer($0) }
        self.purchase = value.purchase
        if let some = value.supplier { self.supplierID = some.text }
        self.packSize = value.packSize
        self.reason = value.reason
    }
}

extension CountList.Entry {
    init(_ proto: ProtoCountList.Entry, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        let measure = Measure(
            unit: proto.unit,
            decimals: Int(clamping: proto.decimals)
        )
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            name: proto.name,
            measure: measure,
            reason: CountReason(rawValue: proto.reason) ?? .value,
            lastCounted: proto.hasLastCountedUs ? LogTime(microseconds: proto.lastCountedUs) : nil,
            isCounted: proto.isCounted
        )
    }
}

extension ProtoCountList.Entry {
    package init(_ value: CountList.Entry) {
        self.init()
        self.sku = value.sku.text
        self.name = value.name
        self.unit = value.measure.unit
        self.decimals = .init(clamping: value.measure.decimals)
        self.reason = value.reason.rawValue
        if let some = value.lastCounted { self.lastCountedUs = some.microseconds }
        self.isCounted = value.isCounted
    }
}

extension CountList {
    init(_ proto: ProtoCountList, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            day: reader.date(proto.day, path() + "day"),
            entries: proto.entries.enumerated().map { index, element in CountList.Entry(element, &reader, at: path() + "entries[\(index)].") },
            ends: LogTime(microseconds: proto.endsUs)
        )
    }

    package init?(_ proto: ProtoCountList) {
        var reader = FieldReader()
        self.init(proto, &reader, at: "")
        guard reader.isClean else { return nil }
    }
}

extension ProtoCountList {
    package init(_ value: CountList) {
        self.init()
        self.day = value.day.description
        self.entries = value.entries.map { ProtoCountList.Entry($0) }
        self.endsUs = value.ends.microseconds
    }
}

extension StockWorth {
    package init(_ proto: ProtoStockWorth) {
        self.init()
        self.onHand = proto.onHand
        self.uncostedUnits = proto.uncostedUnits
        self.uncostedLevels = proto.uncostedLevels
        self.value = proto.value
        self.inTransit = proto.inTransit
    }
}

extension ProtoStockWorth {
    package init(_ value: StockWorth) {
        self.init()
        self.onHand = value.onHand
        self.uncostedUnits = value.uncostedUnits
        self.uncostedLevels = value.uncostedLevels
        self.value = value.value
        self.inTransit = value.inTransit
    }
}

extension CostFigures {
    package init(_ proto: ProtoCostFigures) {
        self.init()
        self.opening = proto.opening
        self.purchases = proto.purchases
        self.transfers = proto.transfers
        self.costOfSales = proto.costOfSales
        self.writeOffs = proto.writeOffs
        self.adjustments = proto.adjustments
        self.lostInTransit = proto.lostInTransit
        self.differences = proto.differences
        self.revenue = proto.revenue
        self.uncostedRevenue = proto.uncostedRevenue
        self.unpricedCost = proto.unpricedCost
    }
}

extension ProtoCostFigures {
    package init(_ value: CostFigures) {
        self.init()
        self.opening = value.opening
        self.purchases = value.purchases
        self.transfers = value.transfers
        self.costOfSales = value.costOfSales
        self.writeOffs = value.writeOffs
        self.adjustments = value.adjustments
        self.lostInTransit = value.lostInTransit
        self.differences = value.differences
        self.revenue = value.revenue
        self.uncostedRevenue = value.uncostedRevenue
        self.unpricedCost = value.unpricedCost
    }
}

extension ReturnLine {
    init(_ proto: ProtoReturnLine, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            soldAt: reader.identifier(proto.soldAtLocationID, path() + "sold_at_location_id"),
            quantity: proto.quantity,
            location: !proto.locationID.isEmpty ? reader.identifier(proto.locationID, path() + "location_id") : nil
        )
    }
}

extension ProtoReturnLine {
    package init(_ value: ReturnLine) {
        self.init()
        self.sku = value.sku.text
        self.soldAtLocationID = value.soldAt.text
        self.quantity = value.quantity
        if let some = value.location { self.locationID = some.text }
    }
}

extension ReturnAllotment {
    init(_ proto: ProtoReturnAllotment, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            lines: proto.lines.enumerated().map { index, element in StockLine(element, &reader, at: path() + "lines[\(index)].") }
        )
    }
}

extension ProtoReturnAllotment {
    package init(_ value: ReturnAllotment) {
        self.init()
        self.lines = value.lines.map { ProtoStockLine($0) }
    }
}

extension Item {
    init(_ proto: ProtoUpsertItemRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            sku: reader.identifier(proto.sku, path() + "sku"),
            title: proto.title,
            attributes: [Attribute](map: proto.attributes),
            price: proto.price,
            currency: proto.currency,
            state: .active,
            version: 0
        )
        self.barcodes = proto.barcodes
        self.image = proto.image
        self.cases = proto.cases
        self.unit = proto.unit
        self.decimals = proto.decimals
        self.tolerance = proto.tolerance
        self.product = proto.product
        self.productTitle = proto.productTitle
        self.options = proto.options.map { element in Attribute(element) }
        self.scaleCode = proto.scaleCode
    }
}

extension ProtoUpsertItemRequest {
    package init(_ value: Item) {
        self.init()
        self.sku = value.sku.text
        self.title = value.title
        self.attributes = [String: String](attributes: value.attributes)
        self.price = value.price
        self.currency = value.currency
        self.barcodes = value.barcodes
        self.image = value.image
        self.cases = value.cases
        self.unit = value.unit
        self.decimals = value.decimals
        self.tolerance = value.tolerance
        self.product = value.product
        self.productTitle = value.productTitle
        self.options = value.options.map { ProtoItemOption($0) }
        self.scaleCode = value.scaleCode
    }
}

extension Location {
    init(_ proto: ProtoUpsertLocationRequest, _ reader: inout FieldReader, at path: @autoclosure () -> String) {
        self.init(
            id: reader.identifier(proto.locationID, path() + "location_id"),
            name: proto.name,
            kind: .store,
            priority: proto.priority,
            sellsOnline: proto.sellsOnline,
            state: .active,
            version: 0
        )
        self.quantityBound = proto.quantityBound
        self.address = proto.address
        self.coordinates = proto.coordinates
        self.timeZone = proto.timeZone
        self.openingHours = proto.openingHours
        self.scaleLabels = proto.scaleLabels
        self.taxId = proto.taxID
    }
}

extension ProtoUpsertLocationRequest {
    package init(_ value: Location) {
        self.init()
        self.locationID = value.id.text
        self.name = value.name
        self.priority = value.priority
        self.sellsOnline = value.sellsOnline
        self.quantityBound = value.quantityBound
        self.address = value.address
        self.coordinates = value.coordinates
        self.timeZone = value.timeZone
        self.openingHours = value.openingHours
        self.scaleLabels = value.scaleLabels
        self.taxID = value.taxId
    }
}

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
        if !self.lines.isEmpty { visitor.visit(&self.lines) }
    }
}

extension ProtoSale: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.lines.isEmpty { visitor.visit(&self.lines) }
    }
}

extension ProtoTransfer: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.lines.isEmpty { visitor.visit(&self.lines) }
    }
}

extension ProtoPurchaseOrder: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.lines.isEmpty { visitor.visit(&self.lines) }
    }
}

extension ProtoJournalEntry: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.movements.isEmpty { visitor.visit(&self.movements) }
        if case .answer? = self.result { visitor.visit(&self.answer) }
        if case .refused? = self.result { visitor.visit(&self.refused) }
        if case .expired? = self.result { visitor.visit(&self.expired) }
        if case .cured? = self.result { visitor.visit(&self.cured) }
    }
}

extension ProtoAnswer: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if case .levels? = self.result { visitor.visit(&self.levels) }
        if case .reservation? = self.result { visitor.visit(&self.reservation) }
        if case .counted? = self.result { visitor.visit(&self.counted) }
        if case .sale? = self.result { visitor.visit(&self.sale) }
        if case .transfer? = self.result { visitor.visit(&self.transfer) }
        if case .offer? = self.result { visitor.visit(&self.offer) }
        if case .batch? = self.result { visitor.visit(&self.batch) }
        if case .allotments? = self.result { visitor.visit(&self.allotments) }
        if self.hasPurchaseOrder { visitor.visit(&self.purchaseOrder) }
    }
}

extension ProtoStockLevels: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
    }
}

extension ProtoCountedLevels: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.applied.isEmpty { visitor.visit(&self.applied) }
        if !self.outdated.isEmpty { visitor.visit(&self.outdated) }
    }
}

extension ProtoAllotments: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.allotments.isEmpty { visitor.visit(&self.allotments) }
    }
}

extension ProtoAtomicAnswers: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.answers.isEmpty { visitor.visit(&self.answers) }
    }
}

extension ProtoProblem: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if case .countOutdated? = self.detail { visitor.visit(&self.countOutdated) }
        if case .batchRefused? = self.detail { visitor.visit(&self.batchRefused) }
    }
}

extension ProtoCountOutdated: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
    }
}

extension ProtoBatchRefused: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasProblem { visitor.visit(&self.problem) }
    }
}

extension ProtoGetItemResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
    }
}

extension ProtoGetStockLevelResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasLevel { visitor.visit(&self.level) }
    }
}

extension ProtoGetAvailabilityResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.availabilities.isEmpty { visitor.visit(&self.availabilities) }
    }
}

extension ProtoGetReservationResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasReservation { visitor.visit(&self.reservation) }
    }
}

extension ProtoGetSaleResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasSale { visitor.visit(&self.sale) }
    }
}

extension ProtoGetTransferResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasTransfer { visitor.visit(&self.transfer) }
    }
}

extension ProtoGetOfferResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasOffer { visitor.visit(&self.offer) }
    }
}

extension ProtoGetMeasuresResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.measures.isEmpty { visitor.visit(&self.measures) }
    }
}

extension ProtoGetStockAsOfResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
    }
}

extension ProtoFindSaleResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if case .sale? = self.found { visitor.visit(&self.sale) }
        if case .order? = self.found { visitor.visit(&self.order) }
    }
}

extension ProtoListHistoryResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.entries.isEmpty { visitor.visit(&self.entries) }
    }
}

extension ProtoListTableResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.offers.isEmpty { visitor.visit(&self.offers) }
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
        if !self.reservations.isEmpty { visitor.visit(&self.reservations) }
        if !self.transfers.isEmpty { visitor.visit(&self.transfers) }
    }
}

extension ProtoListStoreRowsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
        if !self.offers.isEmpty { visitor.visit(&self.offers) }
        if !self.reservations.isEmpty { visitor.visit(&self.reservations) }
        if !self.transfers.isEmpty { visitor.visit(&self.transfers) }
    }
}

extension ProtoListConflictsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.conflicts.isEmpty { visitor.visit(&self.conflicts) }
    }
}

extension ProtoListAllotmentsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.allotments.isEmpty { visitor.visit(&self.allotments) }
    }
}

extension ProtoExportCustomerResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.orders.isEmpty { visitor.visit(&self.orders) }
    }
}

extension ProtoSearchOrdersResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.orders.isEmpty { visitor.visit(&self.orders) }
    }
}

extension ProtoGetOnlineStockResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
    }
}

extension ProtoOnlineLevel: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if self.hasLevel { visitor.visit(&self.level) }
    }
}

extension ProtoBatchGetStockLevelsResponse: MeasuredMessage {
    package mutating func visitLines(_ visitor: inout LineVisitor) {
        if !self.levels.isEmpty { visitor.visit(&self.levels) }
    }
}

extension ServicePath {
    package static let listAccess = "/estoque.v1.AccessService/ListAccess"
}

extension ProtoListAccessRequest: MethodRequest {
    package typealias Response = ProtoListAccessResponse
    package static let path = ServicePath.listAccess
}

extension ServicePath {
    package static let listStoreAccess = "/estoque.v1.AccessService/ListStoreAccess"
}

extension ProtoListStoreAccessRequest: MethodRequest {
    package typealias Response = ProtoListStoreAccessResponse
    package static let path = ServicePath.listStoreAccess
}

extension ServicePath {
    package static let connectTill = "/estoque.v1.AccessService/ConnectTill"
}

extension ProtoConnectTillRequest: MethodRequest {
    package typealias Response = ProtoConnectTillResponse
    package static let path = ServicePath.connectTill
}

extension ServicePath {
    package static let listHistory = "/estoque.v1.BookService/ListHistory"
}

extension ProtoListHistoryRequest: MethodRequest {
    package typealias Response = ProtoListHistoryResponse
    package static let path = ServicePath.listHistory
}

extension ProtoListHistoryRequest: PagedRequest {}

extension ProtoListHistoryResponse: StampedResponse {}

extension ProtoListHistoryResponse: PagedResponse {}

extension ServicePath {
    package static let getStockAsOf = "/estoque.v1.BookService/GetStockAsOf"
}

extension ProtoGetStockAsOfRequest: MethodRequest {
    package typealias Response = ProtoGetStockAsOfResponse
    package static let path = ServicePath.getStockAsOf
}

extension ProtoGetStockAsOfResponse: StampedResponse {}

extension ServicePath {
    package static let searchItems = "/estoque.v1.BookService/SearchItems"
}

extension ProtoSearchItemsRequest: MethodRequest {
    package typealias Response = ProtoSearchItemsResponse
    package static let path = ServicePath.searchItems
}

extension ProtoSearchItemsRequest: PagedRequest {}

extension ProtoSearchItemsResponse: StampedResponse {}

extension ProtoSearchItemsResponse: PagedResponse {}

extension ServicePath {
    package static let listTable = "/estoque.v1.BookService/ListTable"
}

extension ProtoListTableRequest: MethodRequest {
    package typealias Response = ProtoListTableResponse
    package static let path = ServicePath.listTable
}

extension ProtoListTableRequest: PagedRequest {}

extension ProtoListTableResponse: StampedResponse {}

extension ProtoListTableResponse: PagedResponse {}

extension ServicePath {
    package static let watchChanges = "/estoque.v1.BookService/WatchChanges"
}

extension ProtoWatchChangesRequest: MethodRequest {
    package typealias Response = ProtoWatchChangesResponse
    package static let path = ServicePath.watchChanges
}

extension ProtoWatchChangesResponse: StampedResponse {}

extension ServicePath {
    package static let verify = "/estoque.v1.BookService/Verify"
}

extension ProtoVerifyRequest: MethodRequest {
    package typealias Response = ProtoVerifyResponse
    package static let path = ServicePath.verify
}

extension ServicePath {
    package static let backup = "/estoque.v1.BookService/Backup"
}

extension ProtoBackupRequest: MethodRequest {
    package typealias Response = ProtoBackupResponse
    package static let path = ServicePath.backup
}

extension ServicePath {
    package static let readVolume = "/estoque.v1.BookService/ReadVolume"
}

extension ProtoReadVolumeRequest: MethodRequest {
    package typealias Response = ProtoReadVolumeResponse
    package static let path = ServicePath.readVolume
}

extension ServicePath {
    package static let getRetention = "/estoque.v1.BookService/GetRetention"
}

extension ProtoGetRetentionRequest: MethodRequest {
    package typealias Response = ProtoGetRetentionResponse
    package static let path = ServicePath.getRetention
}

extension ProtoGetRetentionResponse: StampedResponse {}

extension ServicePath {
    package static let getSettings = "/estoque.v1.BookService/GetSettings"
}

extension ProtoGetSettingsRequest: MethodRequest {
    package typealias Response = ProtoGetSettingsResponse
    package static let path = ServicePath.getSettings
}

extension ProtoGetSettingsRequest: ConsistencyRequest {}

extension ProtoGetSettingsResponse: StampedResponse {}

extension ServicePath {
    package static let getStatus = "/estoque.v1.ClusterService/GetStatus"
}

extension ProtoGetStatusRequest: MethodRequest {
    package typealias Response = ProtoGetStatusResponse
    package static let path = ServicePath.getStatus
}

extension ServicePath {
    package static let getDigest = "/estoque.v1.ClusterService/GetDigest"
}

extension ProtoGetDigestRequest: MethodRequest {
    package typealias Response = ProtoGetDigestResponse
    package static let path = ServicePath.getDigest
}

extension ServicePath {
    package static let addMember = "/estoque.v1.ClusterService/AddMember"
}

extension ProtoAddMemberRequest: MethodRequest {
    package typealias Response = ProtoChangeMembersResponse
    package static let path = ServicePath.addMember
}

extension ProtoAddMemberRequest: MemberChangeRequest {}

extension ServicePath {
    package static let removeMember = "/estoque.v1.ClusterService/RemoveMember"
}

extension ProtoRemoveMemberRequest: MethodRequest {
    package typealias Response = ProtoChangeMembersResponse
    package static let path = ServicePath.removeMember
}

extension ProtoRemoveMemberRequest: MemberChangeRequest {}

extension ServicePath {
    package static let replaceMember = "/estoque.v1.ClusterService/ReplaceMember"
}

extension ProtoReplaceMemberRequest: MethodRequest {
    package typealias Response = ProtoChangeMembersResponse
    package static let path = ServicePath.replaceMember
}

extension ProtoReplaceMemberRequest: MemberChangeRequest {}

extension ServicePath {
    package static let promoteMember = "/estoque.v1.ClusterService/PromoteMember"
}

extension ProtoPromoteMemberRequest: MethodRequest {
    package typealias Response = ProtoChangeMembersResponse
    package static let path = ServicePath.promoteMember
}

extension ProtoPromoteMemberRequest: MemberChangeRequest {}

extension ServicePath {
    package static let demoteMember = "/estoque.v1.ClusterService/DemoteMember"
}

extension ProtoDemoteMemberRequest: MethodRequest {
    package typealias Response = ProtoChangeMembersResponse
    package static let path = ServicePath.demoteMember
}

extension ProtoDemoteMemberRequest: MemberChangeRequest {}

extension ServicePath {
    package static let transferLeadership = "/estoque.v1.ClusterService/TransferLeadership"
}

extension ProtoTransferLeadershipRequest: MethodRequest {
    package typealias Response = ProtoTransferLeadershipResponse
    package static let path = ServicePath.transferLeadership
}

extension ServicePath {
    package static let getStockValue = "/estoque.v1.CostService/GetStockValue"
}

extension ProtoGetStockValueRequest: MethodRequest {
    package typealias Response = ProtoGetStockValueResponse
    package static let path = ServicePath.getStockValue
}

extension ServicePath {
    package static let getCosts = "/estoque.v1.CostService/GetCosts"
}

extension ProtoGetCostsRequest: MethodRequest {
    package typealias Response = ProtoGetCostsResponse
    package static let path = ServicePath.getCosts
}

extension ServicePath {
    package static let getCountLists = "/estoque.v1.CountService/GetCountLists"
}

extension ProtoGetCountListsRequest: MethodRequest {
    package typealias Response = ProtoGetCountListsResponse
    package static let path = ServicePath.getCountLists
}

extension ProtoGetCountListsResponse: StampedResponse {}

extension ServicePath {
    package static let batch = "/estoque.v1.LedgerService/Batch"
}

extension ProtoBatchRequest: MethodRequest {
    package typealias Response = ProtoBatchResponse
    package static let path = ServicePath.batch
}

extension ServicePath {
    package static let session = "/estoque.v1.LedgerService/Session"
}

extension ProtoSessionRequest: MethodRequest {
    package typealias Response = ProtoSessionResponse
    package static let path = ServicePath.session
}

extension ServicePath {
    package static let getMeasures = "/estoque.v1.MeasureService/GetMeasures"
}

extension ProtoGetMeasuresRequest: MethodRequest {
    package typealias Response = ProtoGetMeasuresResponse
    package static let path = ServicePath.getMeasures
}

extension ServicePath {
    package static let findSale = "/estoque.v1.OrderService/FindSale"
}

extension ProtoFindSaleRequest: MethodRequest {
    package typealias Response = ProtoFindSaleResponse
    package static let path = ServicePath.findSale
}

extension ProtoFindSaleRequest: ConsistencyRequest {}

extension ProtoFindSaleResponse: StampedResponse {}

extension ServicePath {
    package static let searchOrders = "/estoque.v1.OrderService/SearchOrders"
}

extension ProtoSearchOrdersRequest: MethodRequest {
    package typealias Response = ProtoSearchOrdersResponse
    package static let path = ServicePath.searchOrders
}

extension ProtoSearchOrdersResponse: StampedResponse {}

extension ProtoSearchOrdersResponse: PagedResponse {}

extension ServicePath {
    package static let getOrderPolicy = "/estoque.v1.OrderService/GetOrderPolicy"
}

extension ProtoGetOrderPolicyRequest: MethodRequest {
    package typealias Response = ProtoGetOrderPolicyResponse
    package static let path = ServicePath.getOrderPolicy
}

extension ProtoGetOrderPolicyRequest: ConsistencyRequest {}

extension ProtoGetOrderPolicyResponse: StampedResponse {}

extension ServicePath {
    package static let exportCustomer = "/estoque.v1.OrderService/ExportCustomer"
}

extension ProtoExportCustomerRequest: MethodRequest {
    package typealias Response = ProtoExportCustomerResponse
    package static let path = ServicePath.exportCustomer
}

extension ProtoExportCustomerResponse: StampedResponse {}

extension ServicePath {
    package static let eraseCustomer = "/estoque.v1.OrderService/EraseCustomer"
}

extension ProtoEraseCustomerRequest: MethodRequest {
    package typealias Response = ProtoEraseCustomerResponse
    package static let path = ServicePath.eraseCustomer
}

extension ServicePath {
    package static let listSuppliers = "/estoque.v1.PurchasingService/ListSuppliers"
}

extension ProtoListSuppliersRequest: MethodRequest {
    package typealias Response = ProtoListSuppliersResponse
    package static let path = ServicePath.listSuppliers
}

extension ProtoListSuppliersRequest: PurchasingRequest {}

extension ProtoListSuppliersResponse: StampedResponse {}

extension ProtoListSuppliersResponse: PagedResponse {}

extension ServicePath {
    package static let listSupplierItems = "/estoque.v1.PurchasingService/ListSupplierItems"
}

extension ProtoListSupplierItemsRequest: MethodRequest {
    package typealias Response = ProtoListSupplierItemsResponse
    package static let path = ServicePath.listSupplierItems
}

extension ProtoListSupplierItemsRequest: PurchasingRequest {}

extension ProtoListSupplierItemsResponse: StampedResponse {}

extension ProtoListSupplierItemsResponse: PagedResponse {}

extension ServicePath {
    package static let listPurchaseOrders = "/estoque.v1.PurchasingService/ListPurchaseOrders"
}

extension ProtoListPurchaseOrdersRequest: MethodRequest {
    package typealias Response = ProtoListPurchaseOrdersResponse
    package static let path = ServicePath.listPurchaseOrders
}

extension ProtoListPurchaseOrdersRequest: PurchasingRequest {}

extension ProtoListPurchaseOrdersResponse: StampedResponse {}

extension ProtoListPurchaseOrdersResponse: PagedResponse {}

extension ServicePath {
    package static let listInvoices = "/estoque.v1.PurchasingService/ListInvoices"
}

extension ProtoListInvoicesRequest: MethodRequest {
    package typealias Response = ProtoListInvoicesResponse
    package static let path = ServicePath.listInvoices
}

extension ProtoListInvoicesRequest: PurchasingRequest {}

extension ProtoListInvoicesResponse: StampedResponse {}

extension ProtoListInvoicesResponse: PagedResponse {}

extension ServicePath {
    package static let listReorderPoints = "/estoque.v1.PurchasingService/ListReorderPoints"
}

extension ProtoListReorderPointsRequest: MethodRequest {
    package typealias Response = ProtoListReorderPointsResponse
    package static let path = ServicePath.listReorderPoints
}

extension ProtoListReorderPointsRequest: PurchasingRequest {}

extension ProtoListReorderPointsResponse: StampedResponse {}

extension ProtoListReorderPointsResponse: PagedResponse {}

extension ServicePath {
    package static let getItem = "/estoque.v1.StockService/GetItem"
}

extension ProtoGetItemRequest: MethodRequest {
    package typealias Response = ProtoGetItemResponse
    package static let path = ServicePath.getItem
}

extension ProtoGetItemRequest: ConsistencyRequest {}

extension ProtoGetItemResponse: StampedResponse {}

extension ServicePath {
    package static let batchGetItems = "/estoque.v1.StockService/BatchGetItems"
}

extension ProtoBatchGetItemsRequest: MethodRequest {
    package typealias Response = ProtoBatchGetItemsResponse
    package static let path = ServicePath.batchGetItems
}

extension ProtoBatchGetItemsRequest: ConsistencyRequest {}

extension ProtoBatchGetItemsResponse: StampedResponse {}

extension ServicePath {
    package static let getLocation = "/estoque.v1.StockService/GetLocation"
}

extension ProtoGetLocationRequest: MethodRequest {
    package typealias Response = ProtoGetLocationResponse
    package static let path = ServicePath.getLocation
}

extension ProtoGetLocationRequest: ConsistencyRequest {}

extension ProtoGetLocationResponse: StampedResponse {}

extension ServicePath {
    package static let getStockLevel = "/estoque.v1.StockService/GetStockLevel"
}

extension ProtoGetStockLevelRequest: MethodRequest {
    package typealias Response = ProtoGetStockLevelResponse
    package static let path = ServicePath.getStockLevel
}

extension ProtoGetStockLevelRequest: ConsistencyRequest {}

extension ProtoGetStockLevelResponse: StampedResponse {}

extension ServicePath {
    package static let batchGetStockLevels = "/estoque.v1.StockService/BatchGetStockLevels"
}

extension ProtoBatchGetStockLevelsRequest: MethodRequest {
    package typealias Response = ProtoBatchGetStockLevelsResponse
    package static let path = ServicePath.batchGetStockLevels
}

extension ProtoBatchGetStockLevelsRequest: ConsistencyRequest {}

extension ProtoBatchGetStockLevelsResponse: StampedResponse {}

extension ServicePath {
    package static let getAvailability = "/estoque.v1.StockService/GetAvailability"
}

extension ProtoGetAvailabilityRequest: MethodRequest {
    package typealias Response = ProtoGetAvailabilityResponse
    package static let path = ServicePath.getAvailability
}

extension ProtoGetAvailabilityRequest: ConsistencyRequest {}

extension ProtoGetAvailabilityResponse: StampedResponse {}

extension ServicePath {
    package static let getOnlineStock = "/estoque.v1.StockService/GetOnlineStock"
}

extension ProtoGetOnlineStockRequest: MethodRequest {
    package typealias Response = ProtoGetOnlineStockResponse
    package static let path = ServicePath.getOnlineStock
}

extension ProtoGetOnlineStockRequest: ConsistencyRequest {}

extension ProtoGetOnlineStockResponse: StampedResponse {}

extension ServicePath {
    package static let getReservation = "/estoque.v1.StockService/GetReservation"
}

extension ProtoGetReservationRequest: MethodRequest {
    package typealias Response = ProtoGetReservationResponse
    package static let path = ServicePath.getReservation
}

extension ProtoGetReservationRequest: ConsistencyRequest {}

extension ProtoGetReservationResponse: StampedResponse {}

extension ServicePath {
    package static let getSale = "/estoque.v1.StockService/GetSale"
}

extension ProtoGetSaleRequest: MethodRequest {
    package typealias Response = ProtoGetSaleResponse
    package static let path = ServicePath.getSale
}

extension ProtoGetSaleRequest: ConsistencyRequest {}

extension ProtoGetSaleResponse: StampedResponse {}

extension ServicePath {
    package static let getTransfer = "/estoque.v1.StockService/GetTransfer"
}

extension ProtoGetTransferRequest: MethodRequest {
    package typealias Response = ProtoGetTransferResponse
    package static let path = ServicePath.getTransfer
}

extension ProtoGetTransferRequest: ConsistencyRequest {}

extension ProtoGetTransferResponse: StampedResponse {}

extension ServicePath {
    package static let getOffer = "/estoque.v1.StockService/GetOffer"
}

extension ProtoGetOfferRequest: MethodRequest {
    package typealias Response = ProtoGetOfferResponse
    package static let path = ServicePath.getOffer
}

extension ProtoGetOfferRequest: ConsistencyRequest {}

extension ProtoGetOfferResponse: StampedResponse {}

extension ServicePath {
    package static let listSuggestions = "/estoque.v1.ReorderService/ListSuggestions"
}

extension ProtoListSuggestionsRequest: MethodRequest {
    package typealias Response = ProtoListSuggestionsResponse
    package static let path = ServicePath.listSuggestions
}

extension ProtoListSuggestionsRequest: PagedRequest {}

extension ProtoListSuggestionsResponse: StampedResponse {}

extension ProtoListSuggestionsResponse: PagedResponse {}

extension ServicePath {
    package static let getMinimums = "/estoque.v1.ReorderService/GetMinimums"
}

extension ProtoGetMinimumsRequest: MethodRequest {
    package typealias Response = ProtoGetMinimumsResponse
    package static let path = ServicePath.getMinimums
}

extension ProtoGetMinimumsResponse: StampedResponse {}

extension ServicePath {
    package static let listStores = "/estoque.v1.StoreService/ListStores"
}

extension ProtoListStoresRequest: MethodRequest {
    package typealias Response = ProtoListStoresResponse
    package static let path = ServicePath.listStores
}

extension ProtoListStoresRequest: PagedRequest {}

extension ProtoListStoresResponse: StampedResponse {}

extension ProtoListStoresResponse: PagedResponse {}

extension ServicePath {
    package static let listConflicts = "/estoque.v1.StoreService/ListConflicts"
}

extension ProtoListConflictsRequest: MethodRequest {
    package typealias Response = ProtoListConflictsResponse
    package static let path = ServicePath.listConflicts
}

extension ProtoListConflictsRequest: PagedRequest {}

extension ProtoListConflictsResponse: StampedResponse {}

extension ProtoListConflictsResponse: PagedResponse {}

extension ServicePath {
    package static let listQuarantined = "/estoque.v1.StoreService/ListQuarantined"
}

extension ProtoListQuarantinedRequest: MethodRequest {
    package typealias Response = ProtoListQuarantinedResponse
    package static let path = ServicePath.listQuarantined
}

extension ProtoListQuarantinedRequest: PagedRequest {}

extension ProtoListQuarantinedResponse: StampedResponse {}

extension ProtoListQuarantinedResponse: PagedResponse {}

extension ServicePath {
    package static let listAllotments = "/estoque.v1.StoreService/ListAllotments"
}

extension ProtoListAllotmentsRequest: MethodRequest {
    package typealias Response = ProtoListAllotmentsResponse
    package static let path = ServicePath.listAllotments
}

extension ProtoListAllotmentsRequest: PagedRequest {}

extension ProtoListAllotmentsResponse: StampedResponse {}

extension ProtoListAllotmentsResponse: PagedResponse {}

extension ServicePath {
    package static let listStoreRows = "/estoque.v1.StoreService/ListStoreRows"
}

extension ProtoListStoreRowsRequest: MethodRequest {
    package typealias Response = ProtoListStoreRowsResponse
    package static let path = ServicePath.listStoreRows
}

extension ProtoListStoreRowsRequest: PagedRequest {}

extension ProtoListStoreRowsResponse: StampedResponse {}

extension ProtoListStoreRowsResponse: PagedResponse {}

extension ProtoCommand {
    var message: (any CommandMessage)? {
        switch command {
        case .upsertItem(let message): message
        case .upsertLocation(let message): message
        case .receive(let message): message
        case .adjust(let message): message
        case .sell(let message): message
        case .reserve(let message): message
        case .extend(let message): message
        case .confirm(let message): message
        case .fulfill(let message): message
        case .release(let message): message
        case .markUnavailable(let message): message
        case .writeOff(let message): message
        case .setStockPolicy(let message): message
        case .setOpeningCost(let message): message
        case .return(let message): message
        case .count(let message): message
        case .createTransfer(let message): message
        case .shipTransfer(let message): message
        case .receiveTransfer(let message): message
        case .cancelTransfer(let message): message
        case .setOffer(let message): message
        case .atomicBatch(let message): message
        case .markPaid(let message): message
        case .moveOrder(let message): message
        case .reportMissing(let message): message
        case .setSupplier(let message): message
        case .createPurchaseOrder(let message): message
        case .updatePurchaseOrder(let message): message
        case .receivePurchase(let message): message
        case .bookInvoice(let message): message
        case .setReorderPoints(let message): message
        case .refundOrder(let message): message
        case .waiveBalance(let message): message
        case .reverseDelivery(let message): message
        case .correctCost(let message): message
        case .takeBackInvoice(let message): message
        case .takeBackPayment(let message): message
        case nil: nil
        }
    }
}

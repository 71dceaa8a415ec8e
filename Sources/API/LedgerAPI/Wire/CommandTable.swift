import Ledger
import SwiftProtobuf

extension CommandMethod.Declaration {
    /// The gRPC method of each kind of command, or nil if no client can send it.
    static func of(_ kind: JournalRow.Kind) -> Self? {
        switch kind {
        case .upsertItem: Self(1, member: Member.upsertItem)
        case .upsertLocation: Self(2, member: Member.upsertLocation)
        case .receive: Self(3, member: Member.receive)
        case .adjust: Self(4, member: Member.adjust)
        case .sell: Self(5, member: Member.sell)
        case .reserve: Self(6, member: Member.reserve)
        case .extend: Self(7, member: Member.extend)
        case .confirm: Self(8, member: Member.confirm)
        case .fulfill: Self(9, member: Member.fulfill)
        case .release: Self(10, member: Member.release)
        case .markUnavailable: Self(11, member: Member.markUnavailable)
        case .writeOff: Self(12, member: Member.writeOff)
        case .setStockPolicy: Self(13, member: Member.setStockPolicy)
        case .setOpeningCost: Self(55, member: Member.setOpeningCost)
        case .returnGoods: Self(14, member: Member.return)
        case .count: Self(15, member: Member.count)
        case .createTransfer: Self(16, member: Member.createTransfer)
        case .shipTransfer: Self(17, member: Member.shipTransfer)
        case .receiveTransfer: Self(18, member: Member.receiveTransfer)
        case .cancelTransfer: Self(19, member: Member.cancelTransfer)
        case .setOffer: Self(20, member: Member.setOffer)
        case .batch: Self(21, member: Member.atomicBatch)
        case .registerStore: Self(22, ProtoRegisterStoreRequest.self, ServicePath.store)
        case .submitFacts: Self(23, ProtoSubmitFactsRequest.self, ServicePath.store)
        case .grantAllotment: Self(24, ProtoGrantAllotmentRequest.self, ServicePath.store)
        case .recallAllotment: Self(25, ProtoRecallAllotmentRequest.self, ServicePath.store)
        case .revokeAllotment: Self(26, ProtoRevokeAllotmentRequest.self, ServicePath.store)
        case .resolveConflict: Self(27, ProtoResolveConflictRequest.self, ServicePath.store)
        case .replayFact: Self(28, ProtoReplayFactRequest.self, ServicePath.store)
        case .setAccess: Self(29, ProtoSetAccessRequest.self, ServicePath.access)
        case .setRetention: Self(30, ProtoSetRetentionRequest.self, ServicePath.book)
        case .setSettings: Self(35, ProtoSetSettingsRequest.self, ServicePath.book)
        case .markPaid: Self(31, member: Member.markPaid)
        case .moveOrder: Self(36, member: Member.moveOrder)
        case .decideOrder: Self(37, ProtoDecideOrderRequest.self, ServicePath.order)
        case .reportMissing: Self(38, member: Member.reportMissing)
        case .bookPaidOrder: Self(32, ProtoBookPaidOrderRequest.self, ServicePath.order)
        case .setOrderPolicy: Self(33, ProtoSetOrderPolicyRequest.self, ServicePath.order)
        case .eraseRecipients: Self(34, ProtoEraseRecipientsRequest.self, ServicePath.order)
        case .setSupplier: Self(40, member: Member.setSupplier)
        case .createPurchaseOrder: Self(41, member: Member.createPurchaseOrder)
        case .updatePurchaseOrder: Self(42, member: Member.updatePurchaseOrder)
        case .receivePurchase: Self(43, member: Member.receivePurchase)
        case .bookInvoice: Self(44, member: Member.bookInvoice)
        case .setReorderPoints: Self(45, member: Member.setReorderPoints)
        case .expire, .returnAllotment, .setAsideFact, .reopen, .disconnectStore: nil
        }
    }
}

import AgentCore
import Testing

@testable import Ledger

/// Pins the number of every case of the enumerations that records store.
struct NumberTests {
    @Test func `stored enumerations keep their numbers`() throws {
        try Pins.with("numbers") { pins in
            try pins.check(JournalRow.Kind.self, "journal row")
            try pins.check(Refusal.Reason.self, "reason of a conflict")
            try pins.check(StoreRecordKey.Kind.self, "store record")
            try pins.check(Item.State.self, "item")
            try pins.check(Location.Kind.self, "kind of location")
            try pins.check(Location.State.self, "location")
            try pins.check(Owner.Kind.self, "owner")
            try pins.check(Reservation.State.self, "reservation")
            try pins.check(OrderRouting.Step.self, "step of an order")
            try pins.check(OrderWait.Kind.self, "wait of an order")
            try pins.check(OrderAdjustment.Kind.self, "adjustment of an order")
            try pins.check(TakenBackEntry.Kind.self, "entry taken back")
            try pins.check(UnitObstacle.self, "obstacle to a change of unit")
            try pins.check(Placement.self, "placement")
            try pins.check(ReturnGoods.Disposition.self, "disposition")
            try pins.check(Transfer.State.self, "transfer")
            try pins.check(PurchaseOrder.State.self, "purchase order")
            try pins.check(UpdatePurchaseOrder.Action.self, "action")
            try pins.check(ValueFlow.self, "flow of value")
            try pins.check(NamedRole.self, "role")
            try pins.check(StoreAgent.State.self, "agent")
            try pins.check(Conflict.Kind.self, "conflict")
            try pins.check(ResolveConflict.Decision.self, "decision")
            try pins.check(AgentKey.Kind.self, "agent's record")
            try pins.check(AgentHead.Frozen.self, "agent frozen")
            try pins.check(ReturnCheck.self, "check of a return")
        }
    }
}

extension Pins {
    fileprivate mutating func check<Choice: RawRepresentable>(
        _ type: Choice.Type,
        _ name: String
    ) throws where Choice.RawValue: BinaryInteger {
        for number in 0...UInt8.max {
            guard let choice = Choice(rawValue: Choice.RawValue(number)) else { continue }
            try check("\(name) \(choice)", bytes: [number])
        }
    }
}

package import Ledger

/// An enum whose cases are sent as upper-case names in a problem's metadata.
package protocol NamedByWord: RawRepresentable where RawValue == UInt8 {
    var word: String { get }
}

extension NamedByWord {
    /// Returns the case whose `word` matches, or nil.
    package init?(word: String) {
        let cases = (0...UInt8.max).lazy.compactMap(Self.init(rawValue:))
        guard let found = cases.first(where: { $0.word == word }) else { return nil }
        self = found
    }
}

extension Reservation.State: NamedByWord {
    /// The state's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .held: "HELD"
        case .confirmed: "CONFIRMED"
        case .fulfilled: "FULFILLED"
        case .released: "RELEASED"
        case .expired: "EXPIRED"
        case .requested: "REQUESTED"
        }
    }
}

extension OrderRouting.Step: NamedByWord {
    /// The step's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .requested: "REQUESTED"
        case .accepted: "ACCEPTED"
        case .servedFromBacking: "SERVED_FROM_BACKING"
        case .declined: "DECLINED"
        case .waiting: "WAITING"
        case .moved: "MOVED"
        case .cancelled: "CANCELLED"
        case .notFound: "NOT_FOUND"
        case .unchanged: "UNCHANGED"
        }
    }
}

extension OrderWait.Kind: NamedByWord {
    /// The kind's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .request: "REQUEST"
        case .move: "MOVE"
        case .cancellation: "CANCELLATION"
        }
    }
}

extension Transfer.State: NamedByWord {
    /// The state's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .draft: "DRAFT"
        case .inTransit: "IN_TRANSIT"
        case .closed: "CLOSED"
        case .cancelled: "CANCELLED"
        }
    }
}

extension PurchaseOrder.State: NamedByWord {
    /// The state's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .draft: "DRAFT"
        case .ordered: "ORDERED"
        case .partlyReceived: "PARTLY_RECEIVED"
        case .closed: "CLOSED"
        case .cancelled: "CANCELLED"
        }
    }

    /// What can still be done with an order in this state, for the message of a refusal.
    var advice: String {
        switch self {
        case .draft: "edit, place or cancel it"
        case .ordered: "edit, receive, close or cancel it"
        case .partlyReceived: "edit, receive or close it"
        case .closed, .cancelled: "reopen it, or create a new order"
        }
    }
}

extension Owner.Kind: NamedByWord {
    /// The kind's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .customer: "CUSTOMER"
        case .store: "STORE"
        case .order: "ORDER"
        }
    }
}

extension Refusal.Reason {
    /// The reason's upper-case name, as used in the API and in output.
    package var word: String { label.uppercased() }

    /// Returns the reason with this upper-case name, or nil.
    package init?(word: String) {
        guard let reason = Self.allCases.first(where: { $0.word == word }) else { return nil }
        self = reason
    }
}

extension Conflict.Kind {
    /// The kind's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .oversold: "OVERSOLD"
        case .negativeOnHand: "NEGATIVE_ON_HAND"
        case .unknownItem: "UNKNOWN_ITEM"
        case .unmatched: "UNMATCHED"
        case .edit: "EDIT"
        case .fork: "FORK"
        }
    }
}

extension StoreAgent.State {
    /// The state's upper-case name, as used in the API and in output.
    package var word: String {
        switch self {
        case .active: "ACTIVE"
        case .frozen: "FROZEN"
        }
    }
}

extension FactFate {
    /// The upper-case names of the flags that are set.
    ///
    /// The list is empty if the fact was applied normally.
    package var words: [String] {
        let words: [(fate: FactFate, word: String)] = [
            (.quarantined, "QUARANTINED"), (.unknownItem, "UNKNOWN_ITEM"),
            (.unmatched, "UNMATCHED"), (.overdrawn, "OVERDRAWN"), (.closedPlace, "CLOSED_PLACE"),
            (.oversold, "OVERSOLD"), (.negativeOnHand, "NEGATIVE_ON_HAND"),
            (.curedHolds, "CURED_HOLDS"),
        ]
        return words.filter { contains($0.fate) }.map(\.word)
    }
}

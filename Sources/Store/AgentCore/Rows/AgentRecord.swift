package import Ledger

/// A small keyed row that an agent stores in addition to its outbox.
package enum AgentRecord: Equatable, Sendable {
    indirect case head(AgentHead)
    indirect case item(Item)
    case offer(Offer)
    case level(StockLevel)
    indirect case reservation(Reservation)
    indirect case transfer(Transfer)
    indirect case purchaseOrder(PurchaseOrder)
    case allotment(Allotment)
    indirect case answer(AnsweredTill)
    case edit(PriceEdit)
    indirect case location(Location)
    case counted(OpenCountLine)
    case measure(Measure)
    indirect case openReturn(StoredReturn)
    indirect case checkedReturn(CheckedReturn)
    /// A number, such as the returned units of a sale or the position at which an item was edited.
    case number(Int64)
    /// The name of another row.
    case name(String)
}

/// The key of an `AgentRecord`.
package struct AgentKey: Hashable, Comparable, Sendable {
    /// The kinds of record, whose numbers are stored and must never be reused.
    package enum Kind: UInt8, CaseIterable, Sendable {
        case head = 1
        case item = 2
        case offer = 3
        case level = 4
        case reservation = 5
        case transfer = 6
        case allotment = 7
        /// Answers that have no fact, keyed by request id.
        case answer = 8
        /// The request ids of stored answers, keyed by a counter so that the oldest can be deleted.
        case answerOrder = 9
        case edit = 10
        /// The returned units and the refunds of this store's sales and hand-overs.
        case returned = 11
        /// The log position of the last edit of each item that must be fetched again, keyed by SKU.
        case stale = 12
        /// The store's own catalogue entry.
        case location = 13
        /// The totals of the open count, keyed by SKU.
        case counted = 14
        /// The sequence of each receipt's fact, keyed by receipt number, and each day's receipt count, keyed by day.
        ///
        /// The receipt of a checked return has that return's negated number instead.
        case receipt = 15
        // The rows of a new mirror whose download isn't complete.
        case nextItem = 18
        case nextOffer = 19
        case nextLevel = 20
        case nextReservation = 21
        case nextTransfer = 22
        /// The returns that wait for the ledger, keyed by request id.
        case openReturn = 23
        /// The returns that the ledger booked as commands, keyed by a counter.
        case checkedReturn = 24
        /// The number of each checked return, keyed by request id, and the range of those numbers.
        case returnIndex = 25
        /// The sequences of an order's hand-overs, keyed by its id and also by its number.
        case handOvers = 26
        /// The format of the mirror, which is downloaded again unless this release downloaded it.
        ///
        /// Earlier releases ignore renames, and before that erasures of recipients, measured items and variants.
        case completeMirror = 27
        /// The numbers in unsent returns that the ledger must look up first, keyed by the fact's sequence.
        case unresolvedReturn = 28
        /// The measure of each mirrored item that is not sold by the piece, keyed by SKU.
        case measure = 29
        /// The purchase orders that the store expects, keyed by number.
        case purchaseOrder = 30
        /// Marks each mirrored item whose SKU or unit was changed, keyed like all rows of items by its first SKU.
        case renamed = 31
        /// The sum of the differences that counts have booked for each item, keyed by SKU.
        case corrections = 32
        /// The purchase orders of a new mirror whose download isn't complete.
        case nextPurchaseOrder = 46
        /// The state of the reader of another system's database, such as its cursor, as text.
        case source = 64

        /// The kind that a row of a new mirror gets when the download is complete, or nil for other kinds.
        package var promoted: Kind? {
            Self.next.contains(self) ? Kind(rawValue: rawValue - 16) : nil
        }

        /// The kinds that hold a new mirror during its download.
        package static let next: [Kind] = [
            .nextItem, .nextOffer, .nextLevel, .nextReservation, .nextTransfer, .nextPurchaseOrder,
        ]
    }

    package var kind: Kind
    /// The record's name, which is unique within its kind.
    package var name: String

    package init(_ kind: Kind, _ name: String) {
        self.kind = kind
        self.name = name
    }

    /// The key of the single head record.
    package static let head = AgentKey(.head, "head")
    static let location = AgentKey(.location, "own")
    static let completeMirror = AgentKey(.completeMirror, "mirror")
    static let mirrorFormat: Int64 = 2

    package static func purchaseOrder(_ id: PurchaseOrderID) -> AgentKey {
        AgentKey(.purchaseOrder, number: UInt64(id.number))
    }

    /// Creates the key of a numbered row, padded with zeros so that keys sort in numeric order.
    package init(_ kind: Kind, number: UInt64) {
        let digits = String(number)
        self.init(kind, String(repeating: "0", count: 20 - digits.utf8.count) + digits)
    }

    /// Orders keys by kind, then by name.
    package static func < (left: Self, right: Self) -> Bool {
        (left.kind.rawValue, left.name) < (right.kind.rawValue, right.name)
    }
}

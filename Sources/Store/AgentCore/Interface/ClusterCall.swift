package import Ledger

/// A request from the agent to the cluster, which the driver answers at most once.
package struct ClusterCall: Equatable, Sendable {
    package enum Payload: Equatable, Sendable {
        /// A command, which is retried with the same request id until it is answered.
        indirect case command(Request)
        /// A submission of facts.
        indirect case submit(OutboxSubmission)
        /// A request for one page of a mirrored table, no older than the position.
        case page(MirrorTable, token: String?, atLeast: Position)
        /// A request for items, no older than the position, whose answer may cover only the first SKUs.
        case items([SKU], atLeast: Position)
        /// A linearizable read of the sale or order that has this number or id.
        case find(Reference)
    }

    /// The maximum number of SKUs in one request for items.
    package static let itemsMax = 100

    /// The id of the call, which is unique within one run of the agent.
    package var id: UInt64
    package var payload: Payload

    package init(id: UInt64, payload: Payload) {
        self.id = id
        self.payload = payload
    }
}

/// A batch of facts to submit, in the agent's stored form, whose hashes the receiving node recomputes.
package struct OutboxSubmission: Equatable, Sendable {
    package var request: RequestID
    package var location: LocationID
    /// The epoch in which the facts' hashes were computed.
    package var epoch: UInt32
    /// The sequence of the first fact, or of the next future fact if the submission is empty.
    package var firstSequence: UInt64
    /// The chain's hash before the first fact.
    package var previousHash: FactHash
    /// The facts, in sequence order.
    package var facts: [OutboxRow]
    /// The ledger time up to which the store has no further facts (see `SubmitFacts`).
    package var completeThrough: LogTime?
    /// The oldest orders that wait for this store, which the ledger may now decide.
    package var reviewedOrders: [ReservationID] = []
    /// The position of the durable mirror that has those orders, or 0 if there are none.
    package var reviewedThrough = Position(0)
    /// The health of the store's source, or nil if it has none.
    package var sourceHealth: SourceHealth?
}

/// The result of a ``ClusterCall``.
package enum ClusterAnswer: Equatable, Sendable {
    /// The ledger's answer to a command or a submission, which may be a refusal.
    ///
    /// The answer to a submission may carry a credit: the number of facts that may be in flight from now on.
    indirect case applied(Answer, credit: Int? = nil)
    indirect case page(MirrorPage)
    /// The items that exist among the first `ofFirst` requested SKUs.
    case items([Item], ofFirst: Int)
    /// The sale or order that was requested, or nil if the ledger has none with that number.
    indirect case found(Document?)
    /// The requested number is that of several orders or receipts, whose ids the violation lists.
    indirect case ambiguous(FieldViolation)
    /// The cluster can't find sales yet, or has certainly not applied a return.
    case declined
    /// The call failed, and may or may not have been applied.
    case failed
}

/// The ledger's tables that an agent mirrors for its location.
package enum MirrorTable: UInt8, CaseIterable, Sendable {
    case items = 1
    case offers = 2
    case levels = 3
    case allotments = 4
    /// Open reservations that name the location.
    case reservations = 5
    /// Open transfers from or to the location.
    case transfers = 6
    /// The purchase orders that the location expects.
    case purchaseOrders = 7
}

/// One page of a ``MirrorTable``.
package struct MirrorPage: Equatable, Sendable {
    /// The rows of one mirrored table.
    package enum Rows: Equatable, Sendable {
        case items([Item])
        case offers([Offer])
        case levels([LevelView])
        case allotments([AllotmentView])
        case reservations([Reservation])
        case transfers([Transfer])
        case purchaseOrders([PurchaseOrder])
    }

    /// The log position at which the page was read.
    package var position: Position
    package var rows: Rows
    /// The token for the next page, or nil if this page is the last.
    package var nextToken: String?

    package init(position: Position, rows: Rows, nextToken: String?) {
        self.position = position
        self.rows = rows
        self.nextToken = nextToken
    }
}

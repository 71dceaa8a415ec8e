package import Ledger

/// Problems other than refusals: the request didn't reach the ledger, or its answer was lost.
extension Problem {
    /// Describes a request that failed validation.
    ///
    /// The message quotes the first violation.
    package init(_ invalid: InvalidRequest) {
        let first = invalid.violations.first
        let more = invalid.violations.count - 1
        self.init(
            reason: .malformed,
            message: first.map {
                "\($0.field): \($0.description)" + (more > 0 ? " (and \(more) more)" : "")
            } ?? "the request is malformed",
            violations: invalid.violations
        )
    }

    /// The request's bytes can't be decoded as the method's request message.
    package static var notAMessage: Problem {
        Problem(
            reason: .malformed,
            message: "the request can't be decoded as this method's request message"
        )
    }

    /// This node isn't the leader and couldn't forward the request.
    ///
    /// `hint` names the leader, if one is known.
    package static func notLeader(hint: String?, retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .notLeader,
            message: hint.map { "this node is not the leader; send the request to \($0)" }
                ?? "this node knows of no leader; retry shortly",
            metadata: hint.map { [MetadataName.leader: $0] } ?? [:],
            retryDelay: retryDelay
        )
    }

    /// No quorum confirmed the request in time; nothing was written.
    package static func noQuorum(retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .noQuorum,
            message: "a majority of the nodes did not reply in time; retry shortly",
            retryDelay: retryDelay
        )
    }

    /// A store's agent got a read that only the cluster can answer, so a client with several addresses may try another.
    package static func notAtAgent(retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .noQuorum,
            message:
                "a store's agent has only its own copy, and supports no dry runs or linearizable reads; send this to a node",
            retryDelay: retryDelay
        )
    }

    /// The node has not loaded its own state yet, or is stopping.
    package static func notReady(retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .notReady,
            message: "the node is starting or stopping",
            retryDelay: retryDelay
        )
    }

    /// The node has too many requests in flight.
    ///
    /// Nothing was written.
    package static func overloaded(retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .overloaded,
            message: "the node has too many requests in flight; retry shortly",
            retryDelay: retryDelay
        )
    }

    /// The command may or may not have been applied, and may still be applied later.
    package static var outcomeUnknown: Problem {
        Problem(
            reason: .outcomeUnknown,
            message: "the outcome is unknown; retry with the same request_id"
        )
    }

    /// The command was processed, but its answer didn't fit into the batch's reply.
    package static var answerLeftOut: Problem {
        Problem(
            reason: .outcomeUnknown,
            message:
                "the batch's answers are too long for one reply; retry in a smaller batch, with the same request_id"
        )
    }

    /// A bounded read was refused because the node's staleness bound (`age`) is too large or unknown.
    package static func stale(age: Milliseconds?, retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .stale,
            message: age.map { "this node's state is up to \($0.rawValue) ms old" }
                ?? "this node has no staleness bound",
            metadata: age.map { [MetadataName.stalenessMilliseconds: String($0.rawValue)] } ?? [:],
            retryDelay: retryDelay
        )
    }

    /// A session read was refused because the node hasn't applied the requested position yet.
    package static func sessionAhead(applied: Position, retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .sessionAhead,
            message:
                "this node has only applied up to position \(applied.rawValue); retry, or read from another node",
            metadata: [MetadataName.appliedPosition: String(applied.rawValue)],
            retryDelay: retryDelay
        )
    }

    /// The node couldn't read its database.
    ///
    /// The node's log has the details.
    package static func unreadable(_ text: String) -> Problem {
        Problem(
            reason: .storeFailed,
            message: "the database can't be read: \(text)"
        )
    }

    /// A query or a return of goods needs a history volume that this node lacks.
    ///
    /// Nothing was written.
    package static func volumeMissing(_ text: String, retryDelay: Milliseconds) -> Problem {
        Problem(
            reason: .volumeMissing,
            message:
                """
                this node lacks a volume of old history (\(text)); retry once it has fetched the volume from another \
                node, or ask an admin to restore the file
                """,
            retryDelay: retryDelay
        )
    }

    /// No receipt, sale, order or reservation has the number that the caller asked for.
    package static func unknownNumber(_ number: String) -> Problem {
        Problem(
            reason: .saleNotFound,
            message: "there is no sale or order with the number \(number)",
            metadata: [MetadataName.sale: number]
        )
    }

    /// The caller asked for an offer, but none was set for that item at that location.
    package static func offerNotFound(_ sku: SKU, _ location: LocationID) -> Problem {
        Problem(
            reason: .offerNotFound,
            message: "there is no offer for \(sku) at \(location)",
            metadata: [MetadataName.sku: sku.text, MetadataName.location: location.text]
        )
    }
}

/// The keys of ``Problem/metadata``.
package enum MetadataName {
    package static let sku = "sku"
    package static let barcode = "barcode"
    package static let location = "location_id"
    package static let reservation = "reservation_id"
    package static let state = "state"
    package static let payment = "payment_reference"
    package static let remaining = "remaining"
    package static let currency = "currency"
    package static let returnID = "return_id"
    package static let orderReference = "order_reference"
    package static let latestExpireTime = "latest_expire_time_us"
    package static let ownerKind = "owner_kind"
    package static let ownerReference = "owner_reference"
    package static let limit = "limit"
    package static let request = "request_id"
    package static let sale = "sale_id"
    package static let transfer = "transfer_id"
    package static let supplier = "supplier_id"
    package static let purchaseOrder = "purchase_order"
    package static let invoice = "invoice_key"
    package static let entry = "entry"
    package static let newSKU = "new_sku"
    package static let obstacle = "obstacle"
    package static let validated = "validated"
    package static let instance = "instance"
    package static let epoch = "epoch"
    package static let currentEpoch = "current_epoch"
    package static let sequence = "sequence"
    package static let expectedSequence = "expected_sequence"
    package static let conflict = "conflict_id"
    package static let leader = "leader"
    package static let room = "room"
    package static let stalenessMilliseconds = "staleness_ms"
    package static let appliedPosition = "applied_position"
    package static let position = "position"
    package static let logTime = "log_time_us"
    package static let replayed = "replayed"
    package static let configurationPosition = "configuration_position"
    package static let isChangeSeen = "change_seen"
}

import CLIOutput
import JSON
import Ledger

/// The `type` of an event's body.
enum EventType: String, CaseIterable, Sendable {
    case stockChanged = "stock.changed"
    case stockLow = "stock.low"
    case orderRequested = "order.requested"
    case orderConfirmed = "order.confirmed"
    case orderDeclined = "order.declined"
    case orderMoved = "order.moved"
    case orderAtRisk = "order.at_risk"
    case orderUpdated = "order.updated"
    case orderPaid = "order.paid"
    case orderFulfilled = "order.fulfilled"
    case orderCancelled = "order.cancelled"
    case orderReturned = "order.returned"
    case orderRefunded = "order.refunded"
    case orderRevised = "order.revised"
    case orderReopened = "order.reopened"
    case orderTakenBack = "order.taken_back"
    case itemArchived = "item.archived"
    case itemRestored = "item.restored"
    case locationUpdated = "location.updated"
    case locationConnected = "location.connected"
    case locationDisconnected = "location.disconnected"
    case priceUpdated = "price.updated"
    case conflictOpened = "conflict.opened"
    case conflictClosed = "conflict.closed"
    case resyncRequired = "resync.required"
    case test = "webhook.test"

    /// The types that a filter can select; the other two go to every endpoint.
    static let selectable = allCases.filter { $0 != .resyncRequired && $0 != .test }

    /// The part of the name before the dot.
    var group: String { String(rawValue.prefix { $0 != "." }) }
}

/// One message for an endpoint.
struct WebhookEvent: Equatable, Sendable {
    /// Where an event can be found again if the connector stops before it is delivered.
    enum Origin: Equatable, Sendable {
        case journal(Position)
        /// The event has this number in the table of conflict events.
        case conflictTable(Int64)
        /// The connector made the event itself.
        case connector
    }

    /// The `webhook-id`, which depends only on the ledger, so that every connector computes the same one.
    var id: String
    var type: EventType
    /// The thing that the event describes; in the mode `latest`, it replaces a waiting event with the same key.
    var key: String
    var locations: Set<LocationID>
    var origin: Origin
    var time: LogTime
    /// The JSON text, without any personal data.
    var body: String
    /// The JSON text with the order's recipient, which is never written to disk.
    var bodyWithRecipient: String?
}

extension WebhookEvent {
    init(
        id: String,
        _ type: EventType,
        about subject: String,
        at locations: Set<LocationID> = [],
        origin: Origin,
        time: LogTime,
        data: JSONValue
    ) {
        self.init(
            // The signature joins the id to the timestamp with a dot.
            id: "evt_" + id.replacing(".", with: "-"),
            type: type,
            key: "\(type.group) \(subject)",
            locations: locations,
            origin: origin,
            time: time,
            body: Self.body(type, time, data)
        )
    }

    static func body(_ type: EventType, _ time: LogTime, _ data: JSONValue) -> String {
        let body: JSONValue = [
            "type": .string(type.rawValue), "timestamp": .string(time.text), "data": data,
        ]
        return body.rendered
    }

    /// Why an endpoint must reload its copy of the ledger.
    enum ResyncReason: String, Sendable {
        case behindRetention = "BEHIND_RETENTION"
        case clusterReplaced = "CLUSTER_REPLACED"
    }

    /// Returns the event that says that the events up to `position` are incomplete.
    static func resync(_ reason: ResyncReason, through position: Position) -> WebhookEvent {
        let now = LogTime.now
        // The id is new each time, because an endpoint that skipped it as a repeat would miss the later gap.
        return WebhookEvent(
            id: "\(now.microseconds)_resync",
            .resyncRequired,
            about: "",
            origin: .connector,
            time: now,
            data: ["reason": .string(reason.rawValue), "position": .number(position.rawValue)]
        )
    }

    static func test() -> WebhookEvent {
        let now = LogTime.now
        return WebhookEvent(
            id: "\(now.microseconds)_test",
            .test,
            about: "",
            origin: .connector,
            time: now,
            data: [:]
        )
    }
}

package import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore

/// A parsed request to follow the change feed.
package struct FeedRequest: Sendable {
    enum Form: Equatable, Sendable {
        /// A stream of server-sent events.
        case stream
        /// A long poll, which is answered at the first change or after `wait`.
        case poll(wait: TimeAmount)
    }

    var form: Form
    var filter: FeedFilter
    var mode: FeedMode
    /// The cursor: the client already has every change up to this position.
    var after: Position?
    /// Whether the URL has an `after` parameter, which an `EventSource` repeats on every reconnection.
    var hasCursorInAddress = false

    /// The special `Last-Event-ID` value that cancels the cursor in the URL.
    static let noCursor = "anew"

    /// Parses and validates a feed request's query.
    ///
    /// `Last-Event-ID` overrides `after`, because a reconnecting browser's header is newer than its URL.
    package init(
        isPoll: Bool,
        query: ArraySlice<UInt8>,
        lastEventID: String?,
        limits: FeedLimits
    ) throws(HTTPProblem) {
        var fields = Fields()
        for pair in QueryParameters(query) {
            guard let name = pair.name else {
                throw .invalidQuery("a parameter's name is not percent-encoded UTF-8")
            }
            guard let value = pair.value else {
                throw .invalid(name, "is not percent-encoded UTF-8")
            }
            try fields.take(name, value, isPoll: isPoll, limits)
        }
        let pairs = max(fields.skus.count, 1) * max(fields.locations.count, 1)
        guard pairs <= limits.keysMax else {
            let what = "and sku may form at most \(limits.keysMax) pairs"
            throw .invalid("location", what)
        }
        form = isPoll ? .poll(wait: fields.wait ?? limits.pollWait) : .stream
        filter = FeedFilter(skus: fields.skus, locations: fields.locations)
        mode = fields.mode ?? .latest
        after = fields.after
        hasCursorInAddress = after != nil
        if lastEventID == Self.noCursor {
            after = nil
        } else if let lastEventID, !lastEventID.isEmpty {
            after = try Parameter.position(lastEventID, "Last-Event-ID")
        }
    }

    /// Collects the query parameters during parsing.
    private struct Fields {
        var skus: [SKU] = []
        var locations: [LocationID] = []
        var mode: FeedMode?
        var after: Position?
        var wait: TimeAmount?
        private var seen = Set<String>()

        mutating func take(
            _ name: String,
            _ value: String,
            isPoll: Bool,
            _ limits: FeedLimits
        ) throws(HTTPProblem) {
            switch name {
            case "sku": try Self.add(value, to: &skus, name, &seen, limits)
            case "location": try Self.add(value, to: &locations, name, &seen, limits)
            case "mode":
                guard mode == nil else { throw .invalid(name, "is given more than once") }
                guard let cached = FeedMode(rawValue: value) else {
                    throw .invalid(name, "must be latest or log")
                }
                mode = cached
            case "after":
                guard after == nil else { throw .invalid(name, "is given more than once") }
                after = try Parameter.position(value, name)
            case Parameter.measured: break
            case "wait" where isPoll:
                guard wait == nil else { throw .invalid(name, "is given more than once") }
                let requested = try Parameter.staleness(value, name)
                guard requested <= limits.pollWaitMax else {
                    throw .invalid(
                        name,
                        "must be at most \(limits.pollWaitMax.nanoseconds / 1_000_000_000)s"
                    )
                }
                wait = requested
            default: throw .invalid(name, "is not a parameter of this resource")
            }
        }

        private static func add<ID: ClientIdentifier>(
            _ text: String,
            to names: inout [ID],
            _ parameter: String,
            _ seen: inout Set<String>,
            _ limits: FeedLimits
        ) throws(HTTPProblem) {
            let id: ID = try Parameter.identifier(text, parameter)
            // Duplicates are ignored.
            guard seen.insert(parameter + "=" + text).inserted else { return }
            guard names.count < limits.keysMax else {
                throw .invalid(parameter, "is given too often; the limit is \(limits.keysMax)")
            }
            names.append(id)
        }
    }
}

package import ConnectSupport
import Foundation
import Ledger

/// A section `[[webhook]]`: one endpoint, and the events that it receives.
package struct WebhookSettings: Sendable {
    /// Which events an endpoint gets when several concern the same thing.
    enum Mode: String, CaseIterable, Sendable {
        /// Every event, in order.
        case every
        /// Only the latest waiting event of each stock level, order, price or conflict.
        case latest
    }

    /// The name under which the endpoint's progress is stored.
    package let name: String
    let url: String
    /// The secrets that sign each request; there are two while one replaces the other.
    let secrets: [SigningSecret]
    let mode: Mode
    let filter: EventFilter
    let includesRecipients: Bool
    /// How long one event is retried before it is set aside, so that the next can be sent.
    let giveUpAfter: Duration

    /// Reads all sections `[[webhook]]`.
    package static func all(in table: SettingsTable) throws(SettingsError) -> [WebhookSettings] {
        var all: [WebhookSettings] = []
        for section in try table.sections("webhook") {
            let webhook = try WebhookSettings(section)
            guard !all.contains(where: { $0.name == webhook.name }) else {
                throw section.error("name", "is also the name of an earlier webhook")
            }
            all.append(webhook)
        }
        return all
    }

    private init(_ table: SettingsTable) throws(SettingsError) {
        name = try table.required("name", table.text)
        guard name.wholeMatch(of: /[A-Za-z0-9_-]{1,64}/) != nil else {
            throw table.error("name", "must have 1 to 64 letters, digits, hyphens or underscores")
        }
        url = try table.required("url", table.text)
        guard let parts = URL(string: url, encodingInvalidCharacters: false),
            ["http", "https"].contains(parts.scheme), parts.host()?.isEmpty == false
        else { throw table.error("url", #"must be like "https://shop.example.com/estoque""#) }
        guard parts.user() == nil else {
            throw table.error("url", "can't have a user or password: the signature identifies us")
        }
        let lines = try table.required("secretFile", table.secret).split(
            whereSeparator: \.isWhitespace
        )
        secrets = lines.compactMap { SigningSecret(String($0)) }
        guard !secrets.isEmpty, secrets.count == lines.count else {
            throw table.error(
                "secretFile",
                "must contain secrets that begin with whsec_; 'estoque-connect webhook secret' makes one"
            )
        }
        mode = try table.choice("mode") ?? .every
        filter = try EventFilter(table)
        includesRecipients = try table.flag("recipients") ?? false
        giveUpAfter = try table.duration("giveUpAfter") ?? .seconds(72 * 3_600)
    }
}

/// Selects an endpoint's events by their type and location.
struct EventFilter: Sendable {
    var types = Set(EventType.selectable)
    /// The locations whose events are wanted, or nil for all.
    var locations: Set<LocationID>?

    var wantsConflicts: Bool { !types.isDisjoint(with: [.conflictOpened, .conflictClosed]) }

    func includes(_ location: LocationID) -> Bool { locations?.contains(location) ?? true }

    /// Returns whether the endpoint wants the event; one without a location concerns every location.
    func accepts(_ event: WebhookEvent) -> Bool {
        types.contains(event.type)
            && (event.locations.isEmpty || locations?.isDisjoint(with: event.locations) != true)
    }
}

extension EventFilter {
    fileprivate init(_ table: SettingsTable) throws(SettingsError) {
        if let words = try table.texts("events") {
            guard !words.isEmpty else { throw table.error("events", "can't be empty") }
            types = []
            for word in words {
                let named = EventType.selectable.filter { word == $0.rawValue || word == $0.group }
                guard !named.isEmpty else {
                    let known = EventType.selectable.map(\.rawValue).joined(separator: ", ")
                    throw table.error(
                        "events",
                        "may list stock, order, price, item, location and conflict, or single types: \(known)"
                    )
                }
                types.formUnion(named)
            }
        }
        if let ids = try table.texts("locations") {
            guard !ids.isEmpty else { throw table.error("locations", "can't be empty") }
            locations = []
            for id in ids { locations?.insert(try table.identifier(id, of: "locations")) }
        }
    }
}

package import Foundation
package import Ledger

/// This machine's database of time zones, which the ledger's rules must not consult.
package enum TimeZones {
    /// The name of this machine's zone, or an empty string if it is UTC.
    ///
    /// Servers and containers have UTC wherever they stand, so it says nothing about a store. A location without a
    /// zone counts its days in UTC too, but follows the ledger's zone once that is set.
    package static let local = usableDefault(TimeZone.current.identifier) ?? ""

    /// Returns the name under which a creator's zone is given to a new location, or nil if it is unknown or UTC.
    package static func usableDefault(_ name: String) -> String? {
        guard TimeZone(identifier: name) != nil else { return nil }
        // An old name such as Brazil/East is a link to the current one.
        let current =
            name.isTimeZoneName
            ? name
            : URL(filePath: "/usr/share/zoneinfo/\(name)").resolvingSymlinksInPath().path
                .replacing("/usr/share/zoneinfo/", with: "")
        return current.isTimeZoneName && !["UTC", "Etc/UTC", "Etc/GMT"].contains(current)
            ? current : nil
    }

    /// Returns the name of the zone in which a location counts its days: its own, else the ledger's, else none.
    package static func name(of location: Location?, _ settings: LedgerSettings) -> String {
        [location?.timeZone ?? "", settings.timeZone].first(where: isKnown) ?? ""
    }

    /// Returns the zone with this name, or UTC if there is none.
    package static func zone(named name: String) -> TimeZone { TimeZone(identifier: name) ?? .gmt }

    fileprivate static func isKnown(_ name: String) -> Bool {
        !name.isEmpty && TimeZone(identifier: name) != nil
    }
}

extension Request {
    /// Returns the violations of `validate()`, or else the time zones that have a valid form but don't exist.
    package func validateWithTimeZones() -> [FieldViolation] {
        let violations = validate()
        return violations.isEmpty ? command.unknownTimeZones() : violations
    }
}

extension Command {
    fileprivate func unknownTimeZones(prefix: String = "") -> [FieldViolation] {
        let name: String
        switch self {
        case .upsertLocation(let edit): name = edit.timeZone
        case .setSettings(let edit): name = edit.timeZone ?? ""
        case .batch(let batch):
            return batch.commands.enumerated().flatMap { index, command in
                guard case .upsertLocation = command else { return [FieldViolation]() }
                return command.unknownTimeZones(prefix: "commands[\(index)].")
            }
        default: return []
        }
        guard !name.isEmpty, !TimeZones.isKnown(name) else { return [] }
        let text = "is not in the IANA time zone database: check the spelling of \(name)"
        return [FieldViolation(field: prefix + "time_zone", description: text)]
    }
}

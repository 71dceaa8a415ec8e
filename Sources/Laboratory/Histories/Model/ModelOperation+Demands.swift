import Ledger

/// An upper bound that an operation's observed answer puts on a variable's version.
struct VersionDemand: Equatable {
    let slot: Slot
    /// The operation can't take effect once the variable's version exceeds this.
    let versionMax: UInt64
}

/// Derives version bounds from answers, to prune the search.
///
/// Versions only rise. Once a variable's version exceeds the one in an operation's answer, that operation can never be
/// placed, and the search can backtrack.
extension ModelOperation {
    var demands: [VersionDemand] {
        switch action {
        case .reuse: []
        case .read(let read): read.demands
        case .command(let command, let observed): observed.map(command.demands) ?? []
        }
    }
}

extension ModelCommand {
    fileprivate func demands(observedBy outcome: Outcome) -> [VersionDemand] {
        switch (self, outcome) {
        case (.upsertItem(let slot, _, _), .version(let version)),
            (.upsertLocation(let slot, _, _), .version(let version)):
            [VersionDemand(slot, before: version)]
        case (.receive(let lines), .levels(let views)), (.adjust(let lines, _), .levels(let views)),
            (.sell(let lines), .levels(let views)):
            zip(lines, views).map { line, view in
                // A line of zero units leaves the version unchanged.
                line.quantity == 0
                    ? VersionDemand(slot: line.place.level, versionMax: view.level.version)
                    : VersionDemand(line.place.level, before: view.level.version)
            }
        case (.reserve(let slot, _, _, _, _), .reservation(let observed)),
            (.extend(let slot, _), .reservation(let observed)),
            (.confirm(let slot, _, _), .reservation(let observed)),
            (.fulfill(let slot, _), .reservation(let observed)),
            (.release(let slot, _), .reservation(let observed)):
            [VersionDemand(slot, before: observed.version)]
        default: []
        }
    }
}

extension ModelRead {
    fileprivate var demands: [VersionDemand] {
        switch self {
        case .level(let place, let observed):
            observed.map { [VersionDemand(slot: place.level, versionMax: $0.version)] } ?? []
        case .item(let slot, let named, let observed, let levels):
            [VersionDemand(slot: slot, versionMax: observed?.version ?? 0)]
                + (observed == nil ? [] : Self.demands(named, levels))
        case .location(let slot, let observed):
            [VersionDemand(slot: slot, versionMax: observed?.version ?? 0)]
        case .reservation(let slot, let observed):
            [VersionDemand(slot: slot, versionMax: observed?.version ?? 0)]
        case .availability: []
        }
    }

    /// Returns the version bounds of an item's levels, where a level missing from the answer must be at version 0.
    private static func demands(_ named: [NamedLevel], _ observed: [LevelView]) -> [VersionDemand] {
        named.map { level in
            let view = observed.first { $0.location == level.location }
            return VersionDemand(slot: level.slot, versionMax: view?.level.version ?? 0)
        }
    }
}

extension VersionDemand {
    /// Creates the bound for an operation that itself raises the variable to `version`.
    fileprivate init(_ slot: Slot, before version: UInt64) {
        self.init(slot: slot, versionMax: version == 0 ? 0 : version - 1)
    }
}

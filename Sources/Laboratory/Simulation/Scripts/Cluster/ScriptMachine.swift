import Raft

/// A state machine that remembers the entries that it applied, so that it can be rewound to an earlier index.
struct ScriptMachine: Hashable {
    /// The position of the initial state, which came from a snapshot or from the set-up.
    let base: LogPosition
    /// The entries applied after `base`.
    private(set) var entries: [Entry] = []
    /// The configurations in force at `base` and after it, in index order.
    private(set) var configurations: [LoggedConfiguration]

    init(base: LogPosition, configuration: LoggedConfiguration) {
        self.base = base
        configurations = [configuration]
    }

    /// The position of the last applied entry.
    var position: LogPosition { entries.last?.position ?? base }

    /// The configuration in force at the last applied entry.
    var configuration: LoggedConfiguration { configurations[configurations.count - 1] }

    /// Returns the configuration in force at an index.
    func configuration(at index: LogIndex) -> LoggedConfiguration {
        configurations.last { $0.index <= index } ?? configurations[0]
    }

    mutating func apply(_ entry: Entry) {
        entries.append(entry)
        guard entry.kind == .configuration,
            let configuration = try? Configuration(payload: entry.payload)
        else { return }
        configurations.append(
            LoggedConfiguration(index: entry.index, configuration: configuration)
        )
    }

    /// Returns the state as of an earlier index, or nil if the index is before `base` or after `position`.
    func rewound(to index: LogIndex) -> ScriptMachine? {
        guard index >= base.index, index <= position.index else { return nil }
        var earlier = self
        earlier.entries = Array(entries.prefix(base.index.distance(to: index)))
        earlier.configurations =
            [configurations[0]] + configurations.dropFirst().filter { $0.index <= index }
        return earlier
    }
}

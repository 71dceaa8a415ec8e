import CSQLite

/// Cuts the work of a connection's statements into slices of time, with a rest after each.
///
/// A lower priority isn't enough: Linux wakes a thread where it ran last when no processor is idle, so during one long
/// transaction all who answer clients queue up for the other processors. A processor that rests fetches one of them.
final class Slices {
    /// Instructions of SQLite between two looks at the clock: those of a dozen rows.
    private static let instructions: Int32 = 200

    private let connection: Connection
    private let length: Duration
    private let rest: () -> Void
    private var begun = ContinuousClock.now

    /// For as long as this lives; `rest` is called within a statement, and must not use the connection.
    init(of connection: Connection, length: Duration, rest: @escaping () -> Void) {
        self.connection = connection
        self.length = length
        self.rest = rest
        connection.slices = self
        sqlite3_progress_handler(
            connection.handle,
            Self.instructions,
            { slices in
                if let slices { Unmanaged<Slices>.fromOpaque(slices).takeUnretainedValue().goOn() }
                return 0
            },
            Unmanaged.passUnretained(self).toOpaque()
        )
    }

    deinit {
        sqlite3_progress_handler(connection.handle, 0, nil, nil)
    }

    fileprivate func goOn() {
        guard begun.duration(to: .now) >= length else { return }
        rest()
        begun = .now
    }
}

extension Connection {
    /// For long work between two statements, of which SQLite sees nothing.
    func restIfDue() { slices?.goOn() }
}

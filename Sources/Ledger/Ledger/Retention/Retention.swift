/// The setting for how long the ledger remembers closed documents.
///
/// A sale, closed reservation or closed transfer whose last change is before the horizon is *retired*: the rules don't
/// find it, digests exclude it, and its id can be reused. Each node can therefore move retired rows out of its database
/// at its own pace, without any visible effect.
public struct Retention: Equatable, Sendable {
    /// The retention period in days; 0 stops the horizon from advancing.
    public var days: UInt32
    /// The midnight UTC before which closed documents are retired; it never moves backwards.
    public var horizon: LogTime

    /// The allowed retention periods.
    ///
    /// The minimum exceeds a hold's maximum lifetime, so every hold from before the horizon has ended.
    public static let days: ClosedRange<UInt32> = 8...36_500

    public init(days: UInt32 = 0, horizon: LogTime = LogTime(microseconds: 0)) {
        self.days = days
        self.horizon = horizon
    }

    /// Returns the horizon that the retention period calls for on the day of `time`.
    package func horizon(on time: LogTime) -> LogTime {
        guard days > 0 else { return horizon }
        return max(horizon, time.earlier(by: .days(days)).midnight)
    }
}

extension StoreRecordKey {
    public static let retention = Self(kind: .retention, place: 0, sequence: 0, line: 0)
}

extension LedgerRows {
    package mutating func retention() throws(Failure) -> Retention {
        guard case .retention(let found)? = try storeRecord(.retention) else { return Retention() }
        return found
    }
}

extension Milliseconds {
    package static func days(_ count: UInt32) -> Self { Self(UInt64(count) * 86_400_000) }
}

extension LogTime {
    /// The start of this time's day in UTC.
    package var midnight: LogTime {
        LogTime(microseconds: microseconds - microseconds % 86_400_000_000)
    }
}

extension Reservation {
    /// The time at which the hold was created.
    ///
    /// It also counts as the time of the last change of a replaced hold, because no journal row records that hold's
    /// release.
    package var takenAt: LogTime { maxExpireTime.earlier(by: LedgerLimits.lifetimeMax) }
}

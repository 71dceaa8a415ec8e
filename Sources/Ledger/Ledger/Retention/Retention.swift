/// How long the ledger knows what is over.
///
/// A sale, a closed reservation or a closed transfer whose last change lies before the horizon is *retired*: no rule
/// finds it, no digest counts it, and its name is free again. So it shows nowhere when a node moves its rows out of the
/// database, and each does that at its own pace.
public struct Retention: Equatable, Sendable {
    /// 0: the horizon stays where it is.
    public var days: UInt32
    /// A midnight, UTC; it never goes back.
    public var horizon: LogTime

    /// Longer than a hold can last, so that every hold is behind the horizon only once it has ended.
    public static let days: ClosedRange<UInt32> = 8...36_500

    public init(days: UInt32 = 0, horizon: LogTime = LogTime(microseconds: 0)) {
        self.days = days
        self.horizon = horizon
    }

    /// Where the horizon is due on the day of a time.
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
    /// When its day began, UTC.
    package var midnight: LogTime {
        LogTime(microseconds: microseconds - microseconds % 86_400_000_000)
    }
}

extension Reservation {
    /// When it was taken; the last change of one that another has replaced counts as made then, since no row tells of it.
    package var takenAt: LogTime { maxExpireTime.earlier(by: LedgerLimits.lifetimeMax) }
}

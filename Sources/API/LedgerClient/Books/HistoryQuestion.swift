public import Ledger

/// A query for one page of the journal entries about a subject.
public struct HistoryQuestion: Equatable, Sendable {
    /// Selects the journal entries to return.
    public enum Subject: Equatable, Sendable {
        /// Every journal entry.
        case all
        /// Entries about the item itself, and about its stock at any location.
        case item(SKU)
        /// Entries about the location itself, and about any stock there.
        case location(LocationID)
        /// Entries about the stock of one item at one location.
        case level(SKU, LocationID)
        case reservation(ReservationID)
        /// Entries that refer to an external document, such as an order or a delivery note.
        case document(Reference)
        case request(RequestID)
        case sale(SaleID)
        case transfer(TransferID)
    }

    /// The subject that the entries must concern.
    public var subject: Subject
    /// Whether the oldest entries come first; by default the newest do.
    public var oldestFirst: Bool
    /// The start of the time range, inclusive.
    public var from: LogTime?
    /// The end of the time range, exclusive.
    public var until: LogTime?
    /// The maximum number of entries in a page, or nil for the node's default.
    public var pageSize: Int?
    /// The previous page's `nextPageToken`, or nil for the first page.
    public var pageToken: String?
    /// The position that the node's database must have reached before it answers, such as that of the last write.
    public var minPosition: Position?
    /// The kinds of entry to return, such as `RECEIVE`, or an empty list for all.
    public var kinds: [String] = []

    /// Creates a query; by default it returns the newest entries first.
    public init(
        _ subject: Subject,
        oldestFirst: Bool = false,
        from: LogTime? = nil,
        until: LogTime? = nil,
        pageSize: Int? = nil,
        pageToken: String? = nil,
        minPosition: Position? = nil
    ) {
        self.subject = subject
        self.oldestFirst = oldestFirst
        self.from = from
        self.until = until
        self.pageSize = pageSize
        self.pageToken = pageToken
        self.minPosition = minPosition
    }
}

/// One page of a long list.
public struct Page<Row: Sendable>: Sendable {
    /// The page's rows, in the list's order.
    public var rows: [Row]
    /// The token that requests the next page, or nil on the last page.
    public var nextPageToken: String?

    /// Creates a page from its rows and the next page's token.
    public init(rows: [Row], nextPageToken: String?) {
        self.rows = rows
        self.nextPageToken = nextPageToken
    }
}

extension Page: Equatable where Row: Equatable {}

/// A point in the ledger's history.
public enum PastMoment: Equatable, Sendable {
    /// The state just after the log entry at this position.
    case position(Position)
    /// The state just after the last log entry at or before this time.
    case time(LogTime)
}

/// An item's stock levels at a past moment.
public struct PastLevels: Equatable, Sendable {
    /// One level for each location that had stocked the item by then.
    public var levels: [LevelView]
    /// The position of the last log entry that the levels reflect.
    public var position: Position
}

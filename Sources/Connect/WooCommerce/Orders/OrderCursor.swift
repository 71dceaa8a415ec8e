/// The position up to which a shop's orders have been read, with the shop's times in seconds since 1970.
///
/// A pass lists, by id, the orders that changed since the previous pass began. Sorting by the time of the change would
/// skip orders, because that time has no fractions of a second, and moves an order while the list is read. The trash is a
/// list of its own, and is read last.
struct OrderCursor: TextPosition, Equatable {
    /// The seconds by which passes overlap.
    ///
    /// WooCommerce dates a change before it has saved all of it, and uses no transaction.
    static let overlap = 60

    /// The beginning of the first pass ever.
    var firstRead: Int?
    /// The beginning of the previous pass, or nil during the first, which lists the open orders.
    var since: Int?
    /// The beginning of this pass, or nil before its first page.
    var began: Int?
    var isInTrash = false
    var position = ListPosition()

    /// The time after which this pass must find every change.
    var changesAfter: Int? { since.map { $0 - Self.overlap } }

    /// Moves past a page that was read at `time`, and returns whether the pass has more.
    mutating func advance(to next: ListPosition?, time: Int) -> Bool {
        (firstRead, began) = (firstRead ?? time, began ?? time)
        position = next ?? ListPosition()
        guard next == nil else { return true }
        isInTrash = since != nil && !isInTrash
        if !isInTrash { (since, began) = (began, nil) }
        return isInTrash
    }
}

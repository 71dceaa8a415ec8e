/// The failure of a whole call to a shop.
///
/// After a write's failure, any part of it may have been applied, or may still be.
package enum ShopFailure: Error, Equatable, CustomStringConvertible {
    /// The shop wants fewer calls, and none for the given time if it named one.
    case throttled(retryAfter: Duration?)
    /// The shop can't be reached, gave no answer, or gave a wrong one. The text has the cause and the remedy, and no secret.
    case failed(String)
    /// The shop works, but refuses the report about this one order.
    case refused(String)

    package var description: String {
        switch self {
        case .throttled: "the shop limits the rate of calls"
        case .failed(let cause), .refused(let cause): cause
        }
    }
}

/// Whether the open units of a purchase order can stand in for a refill.
package enum OrderTiming: Equatable, Sendable {
    case timely
    /// The order was placed, and its expected day has passed.
    case overdue
    /// A new order would arrive so much earlier that the shelf shouldn't wait for this one.
    case distant

    /// The days by which an order may be slower than a new one, because nobody buys twice to gain a day or two.
    package static let slackDays: Int64 = 7

    /// Classifies an order that is expected in `days` days, given the lead time of a new one.
    package init(dueIn days: Int64, isPlaced: Bool, leadDays: Int64) {
        if days > leadDays + Self.slackDays {
            self = .distant
        } else {
            self = isPlaced && days < 0 ? .overdue : .timely
        }
    }
}

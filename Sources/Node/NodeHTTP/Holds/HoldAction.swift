import Carts
import HTTPCommon
import HTTPSupport
import Ledger

/// An operation that a cart can perform on its hold or order.
enum HoldAction: String, Sendable {
    /// `POST /v1/holds`
    case take
    /// `POST /v1/holds/{reservation}:extend`
    case extend
    /// `POST /v1/holds/{reservation}:confirm`
    case confirm
    /// `POST /v1/holds/{reservation}:move`
    case move
    /// `POST /v1/holds/{reservation}:release`
    case release

    /// Parses the path segment `{reservation}:{action}`.
    static func parse(
        _ segment: ArraySlice<UInt8>?
    ) throws(HTTPProblem) -> (action: HoldAction, reservation: ReservationID) {
        guard let text = segment.flatMap(PercentEncoding.decode),
            let colon = text.lastIndex(of: ":"),
            let action = HoldAction(rawValue: String(text[text.index(after: colon)...])),
            action != .take
        else { throw .notFound }
        let id = String(text[..<colon])
        do throws(CartRefusal) {
            try CartRules.checkUUID(id, field: "reservation_id")
        } catch {
            throw HTTPProblem(error)
        }
        return (action, ReservationID(unchecked: id))
    }
}

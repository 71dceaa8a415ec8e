import ArgumentParser
import CLIArguments
import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient

/// The argument that names the reservation or order on which a command acts.
struct OrderTarget: ParsableArguments {
    @Argument(help: "The reservation's id, or the order's number.")
    var id: ReservationID

    /// Returns the id of the reservation that has this id, or else of the order that has this number.
    ///
    /// If neither is found, it returns the text as it is, so that the command itself gets the ledger's answer. That
    /// also serves callers who can't look numbers up, such as a sales channel or a till at a store's agent.
    func resolved(_ connection: ConnectionOptions) async throws -> ReservationID {
        try await connection.withClient { try await resolved(by: $0) }
    }

    func resolved(by client: EstoqueClient) async throws(EstoqueError) -> ReservationID {
        do throws(EstoqueError) {
            return try await client.reservation(id, .stale).value.id
        } catch {
            if error.reason == .unreachable { throw error }
            guard error.reason == .reservationNotFound else { return id }
        }
        do throws(EstoqueError) {
            // The order may have been confirmed a moment ago at another node.
            let found = try await client.findSale(
                Reference(unchecked: id.text),
                .linearizable,
                ordersOnly: true
            )
            if case .order(let order) = found.value { return order.id }
        } catch {
            // A number that several orders have is malformed, and the message lists their ids.
            if error.isUnavailable || error.reason == .malformed { throw error }
        }
        return id
    }
}

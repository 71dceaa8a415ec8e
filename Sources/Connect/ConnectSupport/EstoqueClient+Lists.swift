package import Ledger
package import LedgerClient

extension EstoqueClient {
    /// Returns a position that includes every write that was acknowledged before the call.
    package func currentPosition() async throws(EstoqueError) -> Position {
        // Only the read's position matters, so the item need not exist.
        try await availability([SKU(unchecked: "-")], .linearizable).position
    }
}

import ArgumentParser
import CLIArguments
import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

extension WriteOptions {
    /// Returns the currency of typed amounts: the `given` one, else the `present` one of what they replace, else the ledger's.
    func currency(
        _ given: String?,
        present: (EstoqueClient) async throws -> String? = { _ in nil }
    ) async throws -> String {
        if let given { return given }
        let found = try await connection.withClient { client in
            if let own = try await present(client), !own.isEmpty { return own }
            return try await client.settingsIfServed(.linearizable).currency
        }
        guard !found.isEmpty else {
            throw ValidationError(
                "the amount has no currency: add --currency, or set the ledger's with: estoque settings set --currency EUR"
            )
        }
        return found
    }

    /// Parses the values of `--price` and `--currency`, or returns nil if no price is given.
    func money(
        price: String?,
        currency given: String?,
        present: (EstoqueClient) async throws -> String? = { _ in nil }
    ) async throws -> Money? {
        guard let price else { return nil }
        let currency = try await currency(given, present: present)
        guard Money.isCurrency(currency) else {
            throw ValidationError(
                "--currency '\(Printable.text(currency))' \(Money.ParseError.notACurrency)"
            )
        }
        return try Arguments.money(price, currency, named: "--price '\(Printable.text(price))'")
    }
}

extension EstoqueClient {
    /// Returns the currency in which a location sells an item now, which is empty if the item has no price.
    func currency(of sku: SKU, at location: LocationID) async throws(EstoqueError) -> String {
        do {
            if let own = try await offer(sku, at: location, .linearizable).value.price {
                return own.currency
            }
        } catch {
            guard error.reason == .offerNotFound else { throw error }
        }
        return try await item(sku, .linearizable).value.item.currency
    }
}

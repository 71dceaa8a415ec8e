import CLIArguments
import Ledger
import LedgerAPI
import LedgerClient

extension ConnectionOptions {
    /// Reads a time without an offset in the zone of a location, or else the ledger's, or else this machine's.
    func localTime(_ typed: TimeArgument?, at id: LocationID? = nil) async throws -> TimeArgument? {
        guard let typed, typed.note != nil else { return typed }
        let (zone, owner) = try await withClient { client in
            if let id {
                do throws(EstoqueError) {
                    let zone = try await client.location(id).value.timeZone
                    if !zone.isEmpty { return (zone, id.text) }
                } catch {
                    // The command's own request reports an unknown location.
                    guard error.code == .notFound else { throw error }
                }
            }
            do throws(EstoqueError) {
                return (try await client.settingsIfServed(.stale).timeZone, "the ledger")
            } catch {
                // A reader may ask for past stock, but not for the settings.
                guard error.code == .permissionDenied else { throw error }
                return ("", "")
            }
        }
        return try typed.inZone(named: zone, of: owner)
    }
}

import Foundation
public import Ledger
import LedgerAPI
import SwiftProtobuf

/// The settings of the whole chain.
extension EstoqueClient {
    /// Changes the given settings and keeps the others; an empty string removes a setting.
    public func setSettings(
        timeZone: String? = nil,
        currency: String? = nil,
        shopName: String? = nil,
        logo: Logo? = nil,
        imageHosts: String? = nil,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        let command = SetSettings(
            timeZone: timeZone,
            currency: currency,
            shopName: shopName,
            logo: logo,
            imageHosts: imageHosts
        )
        return try await send(.setSettings(command), id: id, timeout: timeout)
    }

    /// Returns the ledger's settings, which are empty until they are set.
    public func settings(
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<LedgerSettings> {
        try await read(ProtoGetSettingsRequest(), consistency, timeout) {
            LedgerSettings(
                timeZone: $0.timeZone,
                currency: $0.currency,
                requestMinutes: $0.requestMinutes,
                backingDays: $0.backingDays,
                shopName: $0.shopName,
                logo: Logo(bytes: Array($0.logo)),
                imageHosts: $0.imageHosts,
                dailyCounts: $0.dailyCounts
            )
        }
    }

    /// Returns the settings, or empty ones from a server that lacks the method, as a store's agent does.
    package func settingsIfServed(
        _ consistency: ReadConsistency,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> LedgerSettings {
        do { return try await settings(consistency, timeout: timeout).value } catch {
            guard error.code == .unimplemented else { throw error }
            return LedgerSettings()
        }
    }
}

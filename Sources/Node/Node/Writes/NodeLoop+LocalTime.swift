import Foundation
import Ledger
import LedgerAPI
import LedgerDatabase
import LedgerMachine
import Replica
import SQLiteSupport

extension NodeLoop {
    /// Returns the request with what its rules must know about local time, if every member can read that.
    func addingLocalTime(to request: Request) -> Request {
        guard request.command.usesLocalTime,
            core.featureVersion >= FeatureVersion.fourthRelease.rawValue
        else { return request.withoutLocalTime }
        var request = request
        request.command = request.command.withLocalTime(
            defaultZone: { TimeZones.usableDefault($0) ?? TimeZones.local },
            utcOffset: utcOffset
        )
        return request
    }

    private func utcOffset(at place: DeliveryPlace) -> Int32 {
        guard !isStateUnavailable else { return 0 }
        do throws(DatabaseError) {
            let id: LocationID? =
                switch place {
                case .location(let id): id
                case .ofOrder(let order): try core.machine.state.purchaseOrder(order)?.location
                }
            var location: Location?
            if let id, let key = try core.machine.state.locationKey(id) {
                location = try core.machine.state.location(key)
            }
            let name = TimeZones.name(of: location, try core.machine.state.settings())
            return Int32(TimeZones.zone(named: name).secondsFromGMT())
        } catch {
            health.stateFailed(error)
            return 0
        }
    }
}

extension Request {
    /// The request as a cluster below ``FeatureVersion/fourthRelease`` can read it.
    var withoutLocalTime: Request {
        guard command.usesLocalTime else { return self }
        var request = self
        request.command = command.withoutLocalTime
        return request
    }
}

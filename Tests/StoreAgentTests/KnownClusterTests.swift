import Ledger
import Testing

@testable import StoreAgent

@Suite struct `Caching the cluster id` {
    private let old = Reference(unchecked: "old")

    private func following() -> (KnownCluster, stream: UInt64) {
        var known = KnownCluster()
        let stream = known.newStream()
        known.noteReceived(on: stream)
        known.learn(old, requestedAt: known.doubts)
        return (known, stream)
    }

    @Test func `the cluster id stays cached until its stream ends or a call fails`() {
        var (known, stream) = following()
        known.noteReceived(on: stream)
        #expect(known.id == old)
        var failed = known
        failed.doubt()
        #expect(failed.id == nil)
        known.ended(stream)
        #expect(known.id == nil)
    }

    @Test func `the cluster id is not cached while no stream has reached a node`() {
        var known = KnownCluster()
        _ = known.newStream()
        known.learn(old, requestedAt: known.doubts)
        #expect(known.id == nil)
    }

    @Test func `the cluster id is not cached if a new stream started after it was requested`() {
        var (known, stream) = following()
        known.doubt()
        let requested = known.doubts
        known.ended(stream)
        known.noteReceived(on: known.newStream())
        known.learn(old, requestedAt: requested)
        #expect(known.id == nil)
    }
}

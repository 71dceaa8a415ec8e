import NIOCore
import NIOPosix
import Testing

@testable import Node
@testable import Replica

struct RequestCoalescerTests {
    @Test
    func `1,000 requests share two round trips, and none gets a reply that predates it`()
        async throws
    {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let answers = try await loop.flatSubmit {
            let gathering = RequestCoalescer<Int>(on: loop, pause: .milliseconds(5))
            var exchanges = 0
            let answers = (0..<1_000).map { _ in
                let promise = loop.makePromise(of: Int.self)
                let exchange: RequestCoalescer<Int>.RoundTrip = { _, done in
                    exchanges += 1
                    done(exchanges)
                }
                gathering.request(until: .distantFuture, by: exchange) { promise.succeed($0) }
                return promise.futureResult
            }
            return EventLoopFuture.whenAllSucceed(answers, on: loop)
        }.get()
        #expect(answers == [1] + Array(repeating: 2, count: 999))
    }
}

import TestSupport
import Testing
import Threads

struct IOWorkerTests {
    @Test
    func
        `an I/O worker times out a hung call, refuses calls behind it, and keeps deferred work in order`()
        async throws
    {
        let courier = IOWorker(name: "test", timeout: .milliseconds(20))
        let (isLetGo, made) = (Monitor(false), Monitor<[String]>([]))
        let hung: Void? = courier.call {
            made.update { $0.append("hung") }
            isLetGo.wait { $0 ? () : nil }
        }
        #expect(hung == nil)
        try await eventually("the call has begun") { !made.current.isEmpty }
        try await Task.sleep(for: .milliseconds(20))
        let refused: Void? = courier.call { made.update { $0.append("refused") } }
        #expect(refused == nil)
        courier.later { made.update { $0.append("later") } }
        isLetGo.update { $0 = true }
        try await eventually("it answers again") { courier.call { 7 } == 7 }
        #expect(made.current == ["hung", "later"])
    }

    @Test func `an I/O worker finishes its deferred work after it has been released`() async throws
    {
        let (isLetGo, isDone) = (Monitor(false), Monitor(false))
        do {
            let courier = IOWorker(name: "test", timeout: .zero)
            courier.later { isLetGo.wait { $0 ? () : nil } }
            courier.later { isDone.update { $0 = true } }
        }
        isLetGo.update { $0 = true }
        try await eventually("it is done") { isDone.current }
    }
}

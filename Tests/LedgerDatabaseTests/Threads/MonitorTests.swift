import Testing
import Threads

struct MonitorTests {
    @Test(arguments: [0, -1, -999_999, -5_999_999])
    func `a wait with an expired timeout checks its condition at most twice and returns nil`(
        microseconds: Int
    ) {
        let checks = Monitor(0)
        let gaveUp = checks.wait(timeout: .microseconds(microseconds)) { checks -> Bool? in
            checks += 1
            return checks > 2 ? true : nil
        }
        #expect(gaveUp == nil)
    }
}

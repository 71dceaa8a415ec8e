import Testing
import Threads

struct MonitorTests {
    @Test(arguments: [0, -1, -999_999, -5_999_999])
    func `a wait whose time is over looks twice, and ends`(microseconds: Int) {
        let looks = Monitor(0)
        let gaveUp = looks.wait(timeout: .microseconds(microseconds)) { looks -> Bool? in
            looks += 1
            return looks > 2 ? true : nil
        }
        #expect(gaveUp == nil)
    }
}

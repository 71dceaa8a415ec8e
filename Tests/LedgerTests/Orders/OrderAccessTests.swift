import Ledger
import Testing

@Suite struct OrderAccessTests {
    @Test func `only an admin may erase recipients or change the order policy`() {
        let policy = Command.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 1))
        for command in [policy, .eraseRecipients(EraseRecipients(orders: [.first]))] {
            let allowed = AccessRole.allCases.filter { role in
                AccessGrant(name: .anonymous, role: role, locations: [.north], tokens: [])
                    .reachToCheck(of: command) != nil
            }
            #expect(allowed == [.admin])
        }
    }
}

import Access
import Ledger
import NIOCore
import Testing

/// Tests one-time codes, and the grants that they give.
@Suite struct TillCodeTests {
    private let north = LocationID(unchecked: "north")
    private let name = Ledger.Actor(unchecked: "till:north")

    private func digest(_ byte: UInt8) throws -> TokenDigest {
        try #require(TokenDigest(bytes: [UInt8](repeating: byte, count: 32)))
    }

    @Test func `a code works for one token and one location, for an hour`() throws {
        let codes = TillCodes { TillCodes.Directions(nodes: [], authorities: []) }
        let (code, first, second) = (try digest(1), try digest(2), try digest(3))
        let start = NIODeadline.uptimeNanoseconds(0)
        codes.add(
            code,
            for: north,
            by: Ledger.Actor(unchecked: "ana"),
            request: RequestID(unchecked: "r"),
            at: start
        )
        #expect(codes.redeem(second, at: north, for: second, at: start) == nil)
        #expect(
            codes.redeem(code, at: LocationID(unchecked: "south"), for: second, at: start) == nil
        )
        let request = try #require(codes.redeem(code, at: north, for: first, at: start))
        var grant = SetAccess(
            name: name,
            role: .store,
            locations: [north],
            token: first,
            rotates: true
        )
        grant.isForTill = true
        #expect(request.command == .setAccess(grant))
        #expect(codes.redeem(code, at: north, for: second, at: start) == nil)
        #expect(codes.redeem(code, at: north, for: first, at: start + .minutes(59)) == request)
        #expect(codes.redeem(code, at: north, for: first, at: start + .minutes(60)) == nil)
    }

    @Test(arguments: [true, false])
    func `a till's grant turns no roles on, and survives a move between rows in either order`(
        isNewRowFirst: Bool
    ) throws {
        let (table, token, tillRow) = (GrantTable(), try digest(2), StoreRecordKey.accessRows)
        let grant = AccessGrant(name: name, role: .store, locations: [north], tokens: [token])
        table.take(.access([grant]), of: tillRow)
        #expect(!table.isRestricted && table.count == 0 && table.grant(token: token) == grant)
        let changes = [(0, [grant]), (tillRow, [])]
        for (row, grants) in isNewRowFirst ? changes : changes.reversed() {
            table.take(.access(grants), of: row)
        }
        #expect(table.isRestricted && table.grant(token: token) == grant)
        table.take(.access([]), of: 0)
        #expect(table.grant(token: token) == nil && table.all.isEmpty)
    }
}

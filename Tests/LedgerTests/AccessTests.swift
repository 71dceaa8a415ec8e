import Testing

@testable import Ledger

/// Tests access grants, and which commands each role may send.
@Suite struct AccessTests {
    private static let till = Ledger.Actor(unchecked: "till")

    private func token(_ number: UInt64) -> TokenDigest {
        TokenDigest(words: (number, 0, 0, 0))
    }

    private func grant(_ scene: Scene, _ name: Ledger.Actor = till) -> AccessGrant? {
        for row in 0..<StoreRecordKey.accessRows {
            guard case .access(let grants)? = scene.state.storeRecord(.access(row)) else {
                continue
            }
            if let grant = grants.first(where: { $0.name == name }) { return grant }
        }
        return nil
    }

    @Test func `an access grant is stored until it is revoked`() {
        var scene = Scene.stocked()
        let command = SetAccess(
            name: Self.till,
            role: .store,
            locations: [.south, .north],
            token: token(1)
        )
        #expect(scene.send(.setAccess(command)).outcome == .done)
        #expect(scene.changes.access.count == 1)
        #expect(
            grant(scene)
                == AccessGrant(
                    name: Self.till,
                    role: .store,
                    locations: [.north, .south],
                    tokens: [token(1)]
                )
        )
        scene.run(.setAccess(SetAccess(name: Self.till, role: .reader)))
        #expect(grant(scene)?.role == .reader)
        #expect(grant(scene)?.locations == [])
        #expect(grant(scene)?.tokens == [token(1)])
        scene.run(.setAccess(SetAccess(name: Self.till, role: nil)))
        #expect(grant(scene) == nil)
        // Granting a new role after a revocation doesn't restore the old tokens.
        scene.run(.setAccess(SetAccess(name: Self.till, role: .reader)))
        #expect(grant(scene)?.tokens == [])
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test(arguments: [false, true])
    func `the journal records the granted role or the revocation once all nodes support that`(
        isInForce: Bool
    ) {
        var scene = Scene.stocked()
        scene.featureVersion = isInForce ? .newest : .first
        let reasons = (AccessRole.allCases + [nil]).map { role in
            let locations: [LocationID] = role == .store ? [.north] : []
            scene.run(.setAccess(SetAccess(name: Self.till, role: role, locations: locations)))
            return scene.state.journal.last?.reason?.text
        }
        let words = [
            "GRANT_ADMIN", "GRANT_OPERATOR", "GRANT_STORE", "GRANT_CHANNEL", "GRANT_READER",
            "REVOKE",
        ]
        #expect(reasons == words.map { isInForce ? $0 : nil })
    }

    @Test func `a manager's grant reaches every location`()
        throws
    {
        var scene = Scene.stocked()
        scene.featureVersion = .newest
        let command = Command.setAccess(SetAccess(name: Self.till, as: .manager))
        scene.run(command)
        #expect(scene.state.journal.last?.reason?.text == "GRANT_MANAGER")
        let manager = try #require(grant(scene))
        #expect(manager.namedRole == .manager && manager.scope == nil && manager.reaches(.south))
        // Replacing the role must not leave the manager's reach behind.
        scene.run(.setAccess(SetAccess(name: Self.till, role: .store, locations: [.north])))
        #expect(grant(scene)?.reaches(.south) == false)
    }

    @Test func `a manager runs stock and catalogue, but not access, settings or agents`() {
        let manager = AccessGrant(name: Self.till, as: .manager, locations: [], tokens: [])
        #expect(
            AccessNeed.allCases.filter(manager.allows) == [
                .nothing, .goods, .named, .holds, .books, .commands,
            ]
        )
        let edit = UpsertItem(sku: SKU(unchecked: "tea"), title: "Tea").command
        let grant = Command.setAccess(SetAccess(name: Self.till, role: .admin))
        #expect(manager.reachToCheck(of: .batch(Batch(commands: [edit]))) == [])
        #expect(manager.reachToCheck(of: grant) == nil)
        #expect(manager.reachToCheck(of: .batch(Batch(commands: [edit, grant]))) == nil)
    }

    @Test(arguments: [(FeatureVersion.thirdRelease, [3, 2] as [UInt64]), (.fourthRelease, [3])])
    func `a new token ends the old one, except in entries of earlier releases`(
        version: FeatureVersion,
        valid: [UInt64]
    ) {
        var scene = Scene.stocked()
        scene.featureVersion = version
        for number in 1...3 as ClosedRange<UInt64> {
            scene.run(
                .setAccess(SetAccess(name: Self.till, role: .admin, token: token(number)))
            )
        }
        #expect(grant(scene)?.tokens == valid.map(token))
    }

    @Test func `a rotation keeps the previous token, also when it is repeated`() throws {
        var scene = Scene.stocked()
        scene.featureVersion = .fourthRelease
        for number in [1, 2, 3, 3] as [UInt64] {
            let command = Command.setAccess(
                SetAccess(name: Self.till, role: .admin, token: token(number), rotates: true)
            )
            let entry = LedgerEntry.request(
                Request(id: RequestID(unchecked: "r"), actor: Self.till, command: command),
                stamp: LogTime(microseconds: 1)
            )
            var bytes: [UInt8] = []
            entry.encode(into: &bytes)
            let decoded = try LedgerEntry.decode(bytes.span.bytes)
            #expect(decoded == entry)
            scene.run(command)
        }
        #expect(grant(scene)?.tokens == [token(3), token(2)])
    }

    @Test(arguments: [FeatureVersion.thirdRelease, .fourthRelease])
    func `the last revocation leaves an empty row, except in entries of earlier releases`(
        version: FeatureVersion
    ) {
        var scene = Scene.stocked()
        scene.featureVersion = version
        let revocation = Command.setAccess(SetAccess(name: Self.till, role: nil))
        scene.run(revocation)
        #expect(scene.state.storeRecord(.access(of: Self.till)) == nil)
        scene.run(.setAccess(SetAccess(name: Self.till, role: .admin)), revocation)
        let row = scene.state.storeRecord(.access(of: Self.till))
        #expect(row == (version == .fourthRelease ? .access([]) : nil))
    }

    @Test func `thousands of grants are spread over many rows without affecting each other`() {
        var scene = Scene.stocked()
        let names = (0..<3_000).map { Ledger.Actor(unchecked: "till-\($0)") }
        for name in names { scene.run(.setAccess(SetAccess(name: name, role: .reader))) }
        for name in names where name.text.hasSuffix("7") {
            scene.run(.setAccess(SetAccess(name: name, role: nil)))
        }
        var kept: [Ledger.Actor] = []
        for row in 0..<StoreRecordKey.accessRows {
            guard case .access(let grants)? = scene.state.storeRecord(.access(row)) else {
                continue
            }
            #expect(grants.count < 60, "row \(row)")
            kept += grants.map(\.name)
        }
        #expect(kept.sorted() == names.filter { !$0.text.hasSuffix("7") }.sorted())
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test(
        arguments: [
            (SetAccess(name: till, role: .store), "location_ids"),
            (SetAccess(name: till, role: .admin, locations: [.north]), "location_ids"),
            (SetAccess(name: till, role: .store, locations: [.north, .north]), "location_ids"),
            (SetAccess(name: till, role: nil, token: .start), "token_digest"),
            (SetAccess(name: .anonymous, role: .admin), "role"),
            (SetAccess(name: .anonymous, as: .manager), "role"),
            (SetAccess(name: till, as: .manager, locations: [.north]), "location_ids"),
            (SetAccess(name: .anonymous, role: .reader, token: .start), "role"),
        ]
    )
    func `an invalid SetAccess command is refused and names the offending field`(
        command: SetAccess,
        field: String
    ) {
        var scene = Scene.stocked()
        guard case .refused(.malformed(let violation)) = scene.send(.setAccess(command)).outcome
        else {
            Issue.record("\(command) was taken")
            return
        }
        #expect(violation.field == field)
        #expect(grant(scene) == nil)
    }

    @Test func `a cashier only reads at a node, and sets no price or cost at a till`() {
        let atNode = AccessGrant(name: Self.till, as: .cashier, locations: [.north], tokens: [])
        #expect(AccessNeed.allCases.filter(atNode.allows) == [.nothing, .goods, .named])
        #expect(atNode.reaches(.north) && !atNode.reaches(.south))
        let atTill = AccessGrant(name: Self.till, as: .cashier, atTillOf: .north, tokens: [])
        let sale = Command.sell(Sell(lines: [.line(1)]))
        let costed = Receive(lines: [.line(1)], costs: [Money(amount: 100, currency: "EUR")])
            .command
        let price = SetOffer(
            sku: .apple,
            location: .north,
            price: Money(amount: 1, currency: "EUR")
        ).command
        #expect(atNode.reachToCheck(of: sale) == nil)
        #expect(
            atTill.reachToCheck(of: sale) == [] && atTill.reachToCheck(of: .receive(.line(1))) == []
        )
        for command in [costed, price, .batch(Batch(commands: [sale])), .item(.apple)] {
            #expect(atTill.reachToCheck(of: command) == nil)
        }
    }

    @Test func `a store may request a transfer to itself, but makes none between others`() {
        let store = AccessGrant(name: Self.till, role: .store, locations: [.north], tokens: [])
        func reach(to: LocationID) -> Set<CommandReach>? {
            let lines = [ItemLine(sku: .apple, quantity: 1)]
            let transfer = CreateTransfer(
                transfer: TransferID(unchecked: "t"),
                from: .south,
                to: to,
                lines: lines
            )
            return store.reachToCheck(of: transfer.command)
        }
        #expect(reach(to: .north) == [])
        #expect(reach(to: LocationID(unchecked: "east")) == [.location(.south)])
    }

    @Test func `a till's grant leaves the ledger open, and a name has one grant`() {
        var scene = Scene.stocked()
        scene.featureVersion = .fourthRelease
        func row(isForTill: Bool) -> [[TokenDigest]]? {
            let record = scene.state.storeRecord(.access(of: Self.till, isForTill: isForTill))
            guard case .access(let grants)? = record else { return nil }
            return grants.map(\.tokens)
        }
        var forTill = SetAccess(name: Self.till, role: .store, locations: [.north], token: token(1))
        forTill.isForTill = true
        scene.run(forTill.command)
        #expect(row(isForTill: false) == nil && row(isForTill: true) == [[token(1)]])
        scene.run(.setAccess(SetAccess(name: Self.till, role: nil)))
        #expect(row(isForTill: false) == nil && row(isForTill: true) == [])
        scene.run(forTill.command)
        scene.run(.setAccess(SetAccess(name: Self.till, role: .admin)))
        #expect(row(isForTill: false) == [[token(1)]] && row(isForTill: true) == [])
        // The empty row keeps roles on.
        scene.run(forTill.command)
        #expect(row(isForTill: false) == [] && row(isForTill: true) == [[token(1)]])
    }

    @Test func `a store grant for an unknown location is refused`() {
        var scene = Scene.stocked()
        let nowhere = LocationID(unchecked: "nowhere")
        let command = SetAccess(name: Self.till, role: .store, locations: [nowhere])
        #expect(
            scene.send(.setAccess(command)).outcome == .refused(.locationNotFound(nowhere))
        )
    }

    @Test func `a store may send commands only for its own locations, and an admin may send any`() {
        func left(_ role: AccessRole, _ command: Command) -> Set<CommandReach>? {
            AccessGrant(name: Self.till, role: role, locations: [.north], tokens: [])
                .reachToCheck(of: command)
        }
        let own = Command.receive(.line(1))
        let other = Command.receive(StockLine(sku: .apple, location: .south, quantity: 1))
        let edit = Command.item(.apple)
        #expect(left(.store, own) == [])
        #expect(left(.store, other) == [.location(.south)])
        #expect(left(.store, .batch(Batch(commands: [own, other]))) == [.location(.south)])
        #expect(left(.store, .batch(Batch(commands: [own, edit]))) == nil)
        #expect(left(.store, edit) == nil)
        #expect(left(.channel, own) == nil)
        for role in AccessRole.allCases where role != .admin { #expect(left(role, edit) == nil) }
        #expect(left(.admin, .batch(Batch(commands: [own, other, edit]))) == [])
    }
}

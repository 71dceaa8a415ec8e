import Ledger
import TestSupport
import Testing

@Suite struct LocationDetailTests {
    private static func described() -> UpsertLocation {
        var edit = UpsertLocation(id: .north, name: "North")
        edit.address = "Praça do Comércio 1, Lisboa"
        edit.coordinates = "38.7223,-9.1393"
        edit.timeZone = "Europe/Lisbon"
        edit.openingHours = "Mo-Fr 09:00-19:00; Sa 10:00-14:00"
        return edit
    }

    @Test
    func
        `an older client's edit keeps the details, and a mask clears only the field that it names`()
        throws
    {
        var scene = Scene.shop()
        let clear = UpsertLocation(id: .north, name: "", fields: .timeZone)
        for edit in [Self.described(), clear] {
            let entry = LedgerEntry.request(
                Request(.upsertLocation(edit)),
                stamp: LogTime(microseconds: 0)
            )
            var bytes: [UInt8] = []
            entry.encode(into: &bytes)
            #expect(try LedgerEntry.decode(bytes.span.bytes) == entry)
        }
        scene.run(.upsertLocation(Self.described()), .location(.north), .upsertLocation(clear))
        var expected = Self.described().values
        (expected.name, expected.timeZone, expected.version) = ("The north", "", 4)
        let bytes = expected.encoded
        #expect(try scene.state.location(scene.key().location) == Location.decode(bytes.span.bytes))
        #expect(try scene.state.location(scene.key().location) == expected)
    }

    @Test func `every set operation sees the fields beyond the raw value`() {
        var fields: UpsertLocation.Fields = [.name, .timeZone]
        #expect(fields.contains(.timeZone) && !fields.contains(.openingHours) && fields != .name)
        #expect(!UpsertLocation.Fields.openingHours.isEmpty && !fields.isSubset(of: .all))
        #expect(fields.insert(.openingHours).inserted && fields.remove(.timeZone) == .timeZone)
        #expect(fields == [.name, .openingHours] && fields.subtracting(.name) == .openingHours)
        #expect(fields.update(with: .timeZone) == nil && fields.isSuperset(of: .timeZone))
        fields.subtract(.name)
        #expect(fields == UpsertLocation.Fields([.timeZone, .openingHours].lazy.map { $0 }))
        #expect(fields.isDisjoint(with: .all) && !fields.isDisjoint(with: .timeZone))
    }

    @Test func `each malformed detail is reported under its own name`() {
        var edit = Self.described()
        #expect(Request(.upsertLocation(edit)).validate() == [])
        (edit.address, edit.coordinates, edit.timeZone, edit.openingHours) = (
            "a\nb", "38,7", "Lisbon", "9-5"
        )
        edit.coordinates += ",1"
        #expect(
            Request(.upsertLocation(edit)).validate().map(\.field) == [
                "address", "coordinates", "time_zone", "opening_hours",
            ]
        )
    }

    @Test(arguments: [
        ("UTC", true), ("America/Argentina/Buenos_Aires", true), ("America/Port-au-Prince", true),
        ("Etc/GMT+3", true),
        ("Europe/", false), ("europe/lisbon", false), ("Europe/../Lisbon", false),
        ("Mars/Olympus", false), ("+01:00", false),
    ])
    func `a time zone must have the form of an IANA name`(name: String, isValid: Bool) {
        var edit = Self.described()
        edit.timeZone = name
        #expect(Request(.upsertLocation(edit)).validate().isEmpty == isValid)
    }

    @Test(
        arguments: [
            ("38.7223,-9.1393", [38_722_300, -9_139_300]),
            ("-90,180.000", [-90_000_000, 180_000_000]),
            ("-0.5, 9.13933712345678", [-500_000, 9_139_337]),
        ] as [(String, [Int32])]
    )
    func `coordinates are read in millionths of a degree`(text: String, expected: [Int32]) {
        #expect(Coordinates(text).map { [$0.latitude, $0.longitude] } == expected)
    }

    @Test(arguments: [
        "", "1", "1,", "90.0000001,0", "0,181", "1.,2", ".5,2", "1,2,3", "38,72 -9,13", "1e1,0",
        "--1,0", "٣,1",
    ])
    func `malformed coordinates are rejected`(text: String) { #expect(Coordinates(text) == nil) }

    @Test
    func `opening hours have breaks, wrap around the week and past midnight, and later rules win`()
        throws
    {
        let hours = try #require(
            OpeningHours("09:00-13:00, 14:00-19:00; Fr-Mo,We 22:00-02:00;Su off")
        )
        let (day, night) = ([540..<780, 840..<1_140], [1_320..<1_560])
        #expect(hours.days == [night, day, night, day, night, night, []])
        #expect(
            OpeningHours("24/7") == OpeningHours("Mo-Su 00:00-24:00") && OpeningHours("24/7") != nil
        )
    }

    @Test(arguments: [
        "", "off", " off", "Mo", "Mo 9:00-17:00", "Mo09:00-17:00", "mo 09:00-17:00",
        "Mo-Tu-We 09:00-17:00", "Mo 24/7",
        "Mo 09:00-24:01", "Mo 09:60-17:00", "24:00-02:00", "Mo 09:00-13:00,12:00-15:00",
        "Mo 09:00-17:00;", "PH off",
    ])
    func `opening hours outside the notation are rejected`(text: String) {
        #expect(OpeningHours(text) == nil)
    }

    @Test(arguments: 0..<4 as Range<UInt64>)
    func `damaged coordinates and opening hours are rejected or stay within their ranges`(
        seed: UInt64
    ) {
        var random = SplitMix(seed: seed)
        let pieces = [
            "", "-", ",", ";", ".", ":", " ", "0", "9", "24", "off", "Su", "24/7", "é", "\u{0}",
        ]
        func damaged(_ text: String) -> String {
            var characters = Array(text)
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let start = Int.random(in: 0...characters.count, using: &random)
                let end = min(characters.count, start + random.pick([0, 1, 1, 2, 40]))
                characters.replaceSubrange(start..<end, with: random.pick(pieces))
            }
            return String(characters)
        }
        let points = (0..<2_000).compactMap { _ in Coordinates(damaged("38.7223,-109.1393")) }
        #expect((1..<2_000).contains(points.count))
        #expect(
            points.allSatisfy { abs($0.latitude) <= 90_000_000 && abs($0.longitude) <= 180_000_000 }
        )
        let weeks = (0..<2_000).compactMap { _ in
            OpeningHours(damaged("Mo-Fr,Su 09:00-13:00,14:00-01:00; Sa off"))
        }
        #expect((1..<2_000).contains(weeks.count))
        for periods in weeks.flatMap(\.days) {
            #expect(
                periods.allSatisfy {
                    (0..<1_440).contains($0.lowerBound) && (1...1_440).contains($0.count)
                }
            )
            #expect(zip(periods, periods.dropFirst()).allSatisfy { $0.upperBound <= $1.lowerBound })
        }
    }
}

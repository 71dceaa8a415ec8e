import CLIOutput
import Foundation
import Testing

@testable import CLIArguments

@Suite struct `Parsing time arguments` {
    private static func zone() throws -> TimeZone {
        try #require(TimeZone(identifier: "America/Sao_Paulo"))
    }

    @Test(arguments: [
        ("2026-12-18", "2026-12-18T03:00:00.000Z"),
        ("2026-12-18 14:30", "2026-12-18T17:30:00.000Z"),
        ("2026-12-18T14:30:15.5", "2026-12-18T17:30:15.500Z"),
    ])
    func `a time without an offset uses the machine's time zone, and a note says so`(
        text: String,
        utc: String
    ) throws {
        let time = try TimeArgument(text, zone: try Self.zone())
        #expect(time.time.text == utc)
        #expect(time.note?.contains("America/Sao_Paulo") == true)
        #expect(time.note?.contains(utc) == true)
    }

    @Test(arguments: [
        ("2026-12-18T14:30:00Z", "2026-12-18T14:30:00.000Z"),
        ("2026-12-18T14:30:00.123456+01:00", "2026-12-18T13:30:00.123Z"),
        ("2026-12-18 14:30 -0330", "2026-12-18T18:00:00.000Z"),
    ])
    func `a time with an offset uses that offset, and gets no note`(
        text: String,
        utc: String
    ) throws {
        let time = try TimeArgument(text, zone: try Self.zone())
        #expect(time.time.text == utc)
        #expect(time.note == nil)
    }

    @Test(arguments: [
        "2026-12-18 lunchtime", "2026-02-30", "2026-13-01", "2026-12-18T25:00", "yesterday", "",
        "2026-12-18T14:30+99:00", "18/12/2026", "1969-12-31T00:00:00Z", "2026-12-18Z",
    ])
    func `a malformed or nonexistent time is refused`(text: String) throws {
        let zone = try Self.zone()
        #expect(throws: (any Error).self) { try TimeArgument(text, zone: zone) }
    }

    @Test(arguments: [
        ("Atlantic/Azores", "2024-03-31", "2024-03-31T01:00:00.000Z"),
        ("America/Santiago", "2024-09-08", "2024-09-08T04:00:00.000Z"),
        ("Africa/Cairo", "2024-04-26", "2024-04-25T22:00:00.000Z"),
        // This day has two midnights.
        ("America/Havana", "2024-11-03", "2024-11-03T04:00:00.000Z"),
        // The clocks go back from midnight to 23:00 of the day before.
        ("America/Santiago", "2024-04-07", "2024-04-07T04:00:00.000Z"),
    ])
    func `a date without a time means the first moment of that day, even when the clocks change`(
        zone: String,
        day: String,
        utc: String
    ) throws {
        let zone = try #require(TimeZone(identifier: zone))
        #expect(try TimeArgument(day, zone: zone).time.text == utc)
    }

    @Test
    func
        `a local time that occurs twice means the earlier one, and the note says how to get the later`()
        throws
    {
        let zone = try #require(TimeZone(identifier: "America/New_York"))
        let time = try TimeArgument("2024-11-03 01:30", zone: zone)
        #expect(time.time.text == "2024-11-03T05:30:00.000Z")
        #expect(time.note?.hasSuffix("for the later one, add -05:00.") == true)
    }

    @Test(arguments: [("Pacific/Apia", "2011-12-30"), ("Africa/Cairo", "2024-04-26 00:00")])
    func `a day or a midnight that the time zone skips is refused`(
        zone: String,
        text: String
    ) throws {
        let zone = try #require(TimeZone(identifier: zone))
        #expect(throws: (any Error).self) { try TimeArgument(text, zone: zone) }
    }

    @Test func `a local time that daylight saving skips is refused`() throws {
        let zone = try #require(TimeZone(identifier: "Europe/Lisbon"))
        #expect(throws: (any Error).self) { try TimeArgument("2026-03-29 01:30", zone: zone) }
    }
}

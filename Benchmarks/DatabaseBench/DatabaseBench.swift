import Ledger
import LedgerDatabase
import LedgerVerify

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// Measures the ledger's rules and its database without a node, for `Benchmarks/run database`.
///
///     DatabaseBench fill PATH ITEMS LOCATIONS RESERVATIONS
///     DatabaseBench reserve|reserve-skewed PATH ITEMS LOCATIONS COUNT [WARMUP]
///     DatabaseBench open|verify PATH
@main
struct DatabaseBench {
    static func main() throws {
        let words = CommandLine.arguments
        guard words.count >= 3 else {
            print(
                "usage: DatabaseBench fill|reserve|reserve-skewed|open|verify PATH [ITEMS LOCATIONS COUNT [WARMUP]]"
            )
            exit(2)
        }
        let numbers = words.dropFirst(3).compactMap { Int($0) }
        switch (words[1], numbers.count) {
        case ("fill", 3): try fill(words[2], numbers[0], numbers[1], numbers[2])
        case ("reserve", 3), ("reserve", 4): try reserve(words[2], numbers, skewed: false)
        case ("reserve-skewed", 3), ("reserve-skewed", 4):
            try reserve(words[2], numbers, skewed: true)
        case ("open", 0): try open(words[2])
        case ("verify", 0): try verify(words[2])
        default: print("unknown arguments: \(words.dropFirst())")
        }
        print("peak memory \(peakMegabytes()) MB")
    }

    private static func timed<R>(_ what: String, _ body: () throws -> R) rethrows -> R {
        let start = ContinuousClock.now
        let result = try body()
        print("\(what): \(ContinuousClock.now - start)")
        return result
    }

    private static func fill(_ path: String, _ items: Int, _ locations: Int, _ count: Int) throws {
        var ledger = try BenchedLedger(path)
        try timed("catalogue and stock") { try ledger.stock(items: items, locations: locations) }
        ledger.resetClocks()
        try timed("reservations") {
            try ledger.reserve(count, items: items, locations: locations)
        }
        report(ledger, count)
        print("journal rows: \(ledger.state.header.journalSequence)")
        try timed("checkpoint") { try ledger.checkpoint() }
    }

    private static func reserve(
        _ path: String,
        _ numbers: [Int],
        skewed: Bool
    ) throws {
        let (items, locations, count) = (numbers[0], numbers[1], numbers[2])
        var ledger = try timed("open") { try BenchedLedger(path) }
        // Warm the caches first, so that cold reads aren't measured.
        let warmUp = numbers.count > 3 ? numbers[3] : count / 4
        try ledger.reserve(warmUp, items: items, locations: locations, skewed: skewed)
        ledger.resetClocks()
        try ledger.reserve(count, items: items, locations: locations, skewed: skewed)
        report(ledger, count)
        try timed("checkpoint") { try ledger.checkpoint() }
    }

    private static func report(_ ledger: BenchedLedger, _ count: Int) {
        let parts = [ledger.applied, ledger.written, ledger.checkpointed].map { $0 / count }
        print(
            "apply \(parts[0]), write \(parts[1]) and checkpoint \(parts[2]): "
                + "\(parts[0] + parts[1] + parts[2]) of processor time a reservation"
        )
    }

    private static func open(_ path: String) throws {
        let file = DatabaseFile(path: path, cluster: "bench")
        let state = try timed("open the state") { try file.openState() }
        _ = try timed("open the writer") { try file.openWriter() }
        print("journal rows: \(state.header.journalSequence)")
    }

    private static func verify(_ path: String) throws {
        let reader = try DatabaseFile(path: path, cluster: "bench").openReader()
        let result = try timed("verify") { try reader.verify() }
        print(
            "\(result.journalRows) rows, \(result.levels) levels, \(result.reservations) "
                + "reservations: \(result.violationCount) violations"
        )
        for violation in result.violations.prefix(10) { print("  \(violation)") }
    }

    private static func peakMegabytes() -> Int {
        var usage = rusage()
        #if canImport(Glibc)
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
        #else
        getrusage(RUSAGE_SELF, &usage)
        #endif
        return Int(usage.ru_maxrss) / 1_024
    }
}

import CLIOutput
import JSON
import Simulation

/// Routes a file's baskets, and prints their parcels beside an exhaustive search, and the time that routing takes.
struct ParcelsMode {
    private static let chainSizes = [ParcelStudy.locationCount, 200, 1_000]

    private let file: RetailFile

    init(_ file: RetailFile) { self.file = file }

    func run(as format: OutputFormat) throws {
        let study = ParcelStudy(try RetailDemand.read(file))
        let comparison = study.compare()
        let (parcels, routes) = Self.parcels(comparison)
        let (times, chains) = Self.times(study)
        let note =
            "\(comparison.baskets) baskets of up to \(ParcelStudy.linesMax) lines, routed over "
            + "\(ParcelStudy.locationCount) locations. Times are processor time, in microseconds."
        let lists = [
            JSONValue.Member(name: "routes", value: .array(routes)),
            JSONValue.Member(name: "times", value: .array(chains)),
        ]
        Report(
            json: .object(StudyFigures.members(["baskets": comparison.baskets]) + lists),
            tables: [parcels, times],
            notes: [note]
        ).print(as: format)
    }

    private static func parcels(_ comparison: ParcelComparison) -> (Table, [JSONValue]) {
        let routes: KeyValuePairs = [
            "exhaustive": comparison.exhaustive, "routed": comparison.routed,
            "lineByLine": comparison.lineByLine,
        ]
        let fewest = comparison.exhaustive.parcels
        var table = Table(
            ("ROUTE", .left),
            ("PARCELS", .right),
            ("MORE THAN THE FEWEST", .right),
            ("BASKETS WITH MORE", .right)
        )
        var json: [JSONValue] = []
        for (name, count) in routes {
            table.add(
                Table.Cell(name),
                Table.Cell(String(count.parcels)),
                StudyFigures.percent(count.parcels - fewest, of: fewest),
                StudyFigures.percent(count.worseBaskets, of: comparison.baskets)
            )
            let counts = StudyFigures.members([
                "parcels": count.parcels, "worseBaskets": count.worseBaskets,
            ])
            json.append(.object([JSONValue.Member(name: "route", value: .string(name))] + counts))
        }
        return (table, json)
    }

    private static func times(_ study: ParcelStudy) -> (Table, [JSONValue]) {
        var table = Table(
            ("TIME OF", .left),
            ("LOCATIONS", .right),
            ("MEDIAN", .right),
            ("P99", .right),
            ("LONGEST", .right)
        )
        var json: [JSONValue] = []
        for locations in chainSizes {
            let times = study.time(locations: locations, by: ProcessorTime.own)
            for (name, durations) in [("search", times.searches), ("hold", times.holds)] {
                let all = durations.map { Int($0 / Duration.microseconds(1)) }
                let found = [50, 99, 100].map { StudyFigures.percentile($0, of: all) }
                table.add(
                    row: [Table.Cell(name)] + ([locations] + found).map { Table.Cell(String($0)) }
                )
                let counts = StudyFigures.members([
                    "locations": locations, "p50Microseconds": found[0],
                    "p99Microseconds": found[1], "maxMicroseconds": found[2],
                ])
                json.append(.object([JSONValue.Member(name: "of", value: .string(name))] + counts))
            }
        }
        return (table, json)
    }
}

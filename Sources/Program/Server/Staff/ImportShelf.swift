import CLIArguments
import Foundation
import LedgerAPI
import NIOCore
import NodeHTTP
import ProcessSupport
import Threads

/// The imports of staff: each is a directory with the file, what was said about it, and what came of it.
///
/// The work is done by `estoque import`, in a process of its own: the page says what the command line says, and a
/// large file takes nothing from the node. Whatever ends in the middle is begun again with the node; lines that
/// are in already are known.
///
/// Where there are roles, that process has the token of whoever told it to begin, in its environment alone: the ledger
/// decides what they may bring in. No token is kept, so after the node's end somebody has to say that it goes on.
actor ImportShelf: ImportService {
    private let directory: String
    /// Where the ledger is asked.
    private let node: String
    private let certificates: String?
    private let hasRoles: Bool
    private let program: String
    private var orders: [String: ImportOrder] = [:]
    private var running: [String: ChildProcess] = [:]
    private var isStopping = false

    /// Imports that are kept; the oldest go.
    private static let keptMax = 50
    /// Files that are worked on at once.
    private static let runningMax = 4
    static let bytesMax = 1 << 30

    init(
        directory: String,
        node: String,
        certificates: String? = nil,
        hasRoles: Bool = false,
        program: String = "/proc/self/exe"
    ) {
        self.directory = directory
        self.node = node
        self.certificates = certificates
        self.hasRoles = hasRoles
        self.program = program
    }

    // MARK: - Beginning and end

    /// Finds what there is, and goes on with what was under way, if it may.
    func open() {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        for name in names {
            guard let data = FileManager.default.contents(atPath: "\(path(name))/order.json"),
                let order = try? JSONDecoder().decode(ImportOrder.self, from: data),
                order.id == name
            else {
                // A file that never came to its end.
                try? FileManager.default.removeItem(atPath: path(name))
                continue
            }
            orders[name] = order
            guard order.phase == .checking || order.phase == .importing else { continue }
            if hasRoles {
                breakOff(order)
            } else {
                begin(order, goesOn: order.phase == .importing, by: nil)
            }
        }
    }

    /// Leaves it to somebody with a token.
    private func breakOff(_ order: ImportOrder) {
        var order = order
        if order.phase == .checking {
            order.phase = .asks
            say("the node ended during the check; check the file again", of: order)
        } else {
            order.phase = .stopped
        }
        try? keep(order)
    }

    /// Ends what is under way; the next start goes on with it.
    func close() async {
        isStopping = true
        for child in running.values { await child.stop(within: .seconds(2)) }
    }

    // MARK: - Files

    func take(
        _ name: String,
        kind: String,
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> any ImportUpload {
        guard ImportOrder.kinds.contains(kind) else {
            throw .malformed("kind is one of \(ImportOrder.kinds.joined(separator: ", "))")
        }
        guard !name.isEmpty, name.utf8.count <= 255 else {
            throw .malformed("name is 1 to 255 bytes long")
        }
        try checkRoom()
        let order = ImportOrder(
            id: UUID().uuidString.lowercased(),
            name: name,
            kind: kind,
            owner: caller?.name,
            takenAt: Int64(Date().timeIntervalSince1970)
        )
        do {
            let path = path(order.id)
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
            let file = "\(path)/\(order.file)"
            guard FileManager.default.createFile(atPath: file, contents: nil),
                let handle = FileHandle(forWritingAtPath: file)
            else { throw ImportRefusal.failed("\(file) can't be made") }
            return Upload(order: order, caller: caller, shelf: self, handle: handle)
        } catch {
            throw (error as? ImportRefusal) ?? .failed("\(error.localizedDescription)")
        }
    }

    /// A file that is being written.
    private actor Upload: ImportUpload {
        private let order: ImportOrder
        private let caller: ImportCaller?
        private let shelf: ImportShelf
        private let handle: FileHandle
        private var bytes = 0

        init(
            order: ImportOrder,
            caller: ImportCaller?,
            shelf: ImportShelf,
            handle: FileHandle
        ) {
            self.order = order
            self.caller = caller
            self.shelf = shelf
            self.handle = handle
        }

        func write(_ piece: ByteBuffer) async throws(ImportRefusal) {
            bytes += piece.readableBytes
            guard bytes <= ImportShelf.bytesMax else { throw .tooLong(max: ImportShelf.bytesMax) }
            do {
                try handle.write(contentsOf: Data(piece.readableBytesView))
                Writeback.begin(handle.fileDescriptor)
            } catch {
                throw .failed("the file can't be kept here: \(error.localizedDescription)")
            }
        }

        func finish() async throws(ImportRefusal) -> String {
            guard bytes > 0 else { throw .malformed("the file is empty") }
            try? handle.close()
            return try await shelf.add(order, by: caller)
        }

        func abandon() async {
            try? handle.close()
            await shelf.forget(order.id)
        }
    }

    private func add(
        _ order: ImportOrder,
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        try keep(order)
        let old = orders.values.filter { running[$0.id] == nil }
            .sorted { $0.takenAt < $1.takenAt }
        for order in old.prefix(max(0, orders.count - Self.keptMax)) { forget(order.id) }
        begin(order, goesOn: false, by: caller)
        return try state(of: order.id, for: caller)
    }

    private func forget(_ id: String) {
        orders[id] = nil
        try? FileManager.default.removeItem(atPath: path(id))
    }

    private func keep(_ order: ImportOrder) throws(ImportRefusal) {
        orders[order.id] = order
        do {
            try JSONEncoder().encode(order)
                .write(to: URL(filePath: "\(path(order.id))/order.json"), options: .atomic)
        } catch {
            throw .failed("the import can't be kept: \(error.localizedDescription)")
        }
    }

    private func path(_ id: String) -> String { "\(directory)/\(id)" }

    // MARK: - Work

    func check(
        _ id: String,
        _ wishes: [String: String],
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        if let complaint = ImportOrder.complaint(about: wishes) { throw .malformed(complaint) }
        var order = try idle(id, for: caller)
        guard order.phase != .imported else { throw .busy("the file is imported already") }
        order.phase = .checking
        order.wishes = wishes
        return try start(order, goesOn: false, by: caller)
    }

    func run(_ id: String, by caller: ImportCaller?) throws(ImportRefusal) -> String {
        var order = try idle(id, for: caller)
        guard order.phase == .checked || order.phase == .stopped else {
            throw .busy("the file has to be checked first")
        }
        let goesOn = order.phase == .stopped
        order.phase = .importing
        return try start(order, goesOn: goesOn, by: caller)
    }

    /// One that the caller may know of.
    private func order(
        _ id: String,
        for caller: ImportCaller?
    ) throws(ImportRefusal) -> ImportOrder {
        guard let order = orders[id], order.isSeen(by: caller) else { throw .unknown }
        return order
    }

    private func idle(
        _ id: String,
        for caller: ImportCaller?
    ) throws(ImportRefusal) -> ImportOrder {
        let order = try order(id, for: caller)
        guard running[id] == nil else { throw .busy("the file is being worked on") }
        return order
    }

    private func checkRoom() throws(ImportRefusal) {
        guard running.count < Self.runningMax, !isStopping else {
            throw .busy("\(Self.runningMax) files are being worked on; wait for one of them")
        }
    }

    private func start(
        _ order: ImportOrder,
        goesOn: Bool,
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        try checkRoom()
        try keep(order)
        begin(order, goesOn: goesOn, by: caller)
        return try state(of: order.id, for: caller)
    }

    private func begin(_ order: ImportOrder, goesOn: Bool, by caller: ImportCaller?) {
        let path = path(order.id)
        for name in ["said", "errors", "progress"] {
            try? FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        var environment = ProcessInfo.processInfo.environment
            .filter { !$0.key.hasPrefix("ESTOQUE_") }
        environment["SWIFT_BACKTRACE"] = "enable=no"
        environment[CertificateOptions.variable] = certificates
        environment[TokenOptions.variable] = caller?.token.text
        do {
            let child = try ChildProcess.start(
                program,
                order.arguments(in: path, node: node, goesOn: goesOn),
                environment: environment,
                output: "\(path)/said",
                errors: "\(path)/errors"
            )
            running[order.id] = child
            Task {
                while child.isRunning { try? await Task.sleep(for: .milliseconds(20)) }
                ended(order, child.exitCode ?? -1)
            }
        } catch {
            say("\(error)", of: order)
            ended(order, -1)
        }
    }

    /// Tells something in the program's place.
    private func say(_ text: String, of order: ImportOrder) {
        try? Data(text.utf8).write(to: URL(filePath: "\(path(order.id))/errors"))
    }

    private func ended(_ order: ImportOrder, _ code: Int32) {
        running[order.id] = nil
        guard !isStopping else { return }
        var order = order
        let isCheck = order.phase == .checking
        order.phase = code == 0 ? (isCheck ? .checked : .imported) : (isCheck ? .asks : .stopped)
        // What can't be written down now is known until the node ends, and found out again then.
        try? keep(order)
    }

    // MARK: - What is told

    func list(for caller: ImportCaller?) -> String {
        let newest = orders.values.filter { $0.isSeen(by: caller) }
            .sorted { ($0.takenAt, $0.id) > ($1.takenAt, $1.id) }
        return JSONValue.object([
            .init(key: "imports", value: .array(newest.map { .object($0.members) }))
        ]).rendered + "\n"
    }

    func state(of id: String, for caller: ImportCaller?) throws(ImportRefusal) -> String {
        var members = try order(id, for: caller).members
        let progress = (text("progress", id) ?? "").split(separator: " ").compactMap { Int64($0) }
        if progress.count == 3 {
            members.append(.init(key: "bytes", value: .integer(progress[0])))
            members.append(.init(key: "bytesTotal", value: .integer(progress[1])))
            members.append(.init(key: "lines", value: .integer(progress[2])))
        }
        if running[id] == nil, let errors = text("errors", id), !errors.isEmpty {
            members.append(.init(key: "message", value: .string(Self.message(errors))))
        }
        var rendered = JSONValue.object(members).rendered
        // The report is an object already, on one line; a failure in its place is in the message.
        if running[id] == nil, let report = text("said", id), report.hasPrefix("{"),
            !report.hasPrefix(#"{"outcome":"#)
        {
            rendered.removeLast()
            rendered += ",\"report\":\(report.split(separator: "\n").first ?? "{}")}"
        }
        return rendered + "\n"
    }

    func refusedRows(
        of id: String,
        for caller: ImportCaller?
    ) throws(ImportRefusal) -> ByteBuffer {
        _ = try order(id, for: caller)
        guard let data = FileManager.default.contents(atPath: "\(path(id))/refused.csv") else {
            throw .unknown
        }
        return ByteBuffer(bytes: data)
    }

    private func text(_ name: String, _ id: String) -> String? {
        FileManager.default.contents(atPath: "\(path(id))/\(name)")
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// What the program said at last, without its own name before it.
    private static func message(_ errors: String) -> String {
        let text = errors.trimmingCharacters(in: .whitespacesAndNewlines)
        return String(text.suffix(4_000)).replacingOccurrences(of: "estoque: ", with: "")
    }
}

extension ImportOrder {
    /// Everybody sees their own, and admins see all; without roles nobody is asked who they are.
    fileprivate func isSeen(by caller: ImportCaller?) -> Bool {
        guard let caller else { return true }
        return caller.isAdmin || owner == caller.name
    }

    /// What is told of it in any case.
    fileprivate var members: [JSONValue.Member] {
        var members: [JSONValue.Member] = [
            .init(key: "id", value: .string(id)),
            .init(key: "name", value: .string(name)),
            .init(key: "kind", value: .string(kind)),
            .init(key: "phase", value: .string(phase.rawValue)),
            .init(key: "takenAt", value: .integer(takenAt)),
            .init(
                key: "wishes",
                value: .object(
                    wishes.sorted { $0.key < $1.key }
                        .map { .init(key: $0.key, value: .string($0.value)) }
                )
            ),
        ]
        if let owner { members.append(.init(key: "owner", value: .string(owner))) }
        return members
    }
}

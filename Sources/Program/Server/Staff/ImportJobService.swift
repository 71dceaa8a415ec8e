import CLIArguments
import Foundation
import JSON
import LedgerAPI
import NIOCore
import NodeHTTP
import ProcessSupport
import StaffHTTP

/// Runs the imports that staff upload, each in a directory with its file, options and results.
///
/// Each job runs `estoque import` in a child process, so the page reports what the command line would, and a large
/// file takes no memory from the node. An interrupted job restarts with the node and skips the lines already imported.
///
/// With roles, the child gets the caller's token through its environment, so the ledger decides what may be imported.
/// Tokens are never saved, so after a restart a signed-in user must resume the job.
actor ImportJobService: ImportService {
    private let directory: String
    /// The gRPC address to which the child processes send their imports.
    private let node: String
    private let certificates: String?
    private let hasRoles: Bool
    private let program: String
    private var orders: [String: StaffImportJob] = [:]
    private var running: [String: ChildProcess] = [:]
    private var isStopping = false

    /// The maximum number of imports to retain.
    ///
    /// The oldest are deleted first.
    private static let retainedMax = 50
    /// The maximum number of checks and imports that run at the same time.
    private static let runningMax = 4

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

    /// Loads the saved imports at startup.
    ///
    /// Interrupted jobs restart automatically, unless roles are on.
    func open() {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        for name in names {
            guard let data = FileManager.default.contents(atPath: "\(path(name))/order.json"),
                let order = try? JSONDecoder().decode(StaffImportJob.self, from: data),
                order.id == name
            else {
                // The directory has no valid `order.json`, so its upload never finished.
                try? FileManager.default.removeItem(atPath: path(name))
                continue
            }
            orders[name] = order
            guard order.phase == .checking || order.phase == .importing else { continue }
            if hasRoles {
                markInterrupted(order)
            } else {
                begin(order, isResumed: order.phase == .importing, by: nil)
            }
        }
    }

    /// Marks an interrupted job as waiting, so that a signed-in user can resume it with their token.
    private func markInterrupted(_ order: StaffImportJob) {
        var order = order
        if order.phase == .checking {
            order.phase = .needsInput
            writeError("the node stopped during the check; check the file again", of: order)
        } else {
            order.phase = .stopped
        }
        try? save(order)
    }

    /// Stops all running jobs.
    ///
    /// The next start of the node resumes them.
    func close() async {
        isStopping = true
        for child in running.values { await child.stop(within: .seconds(2)) }
    }

    // MARK: - Files

    func take(
        _ name: String,
        kind: String,
        timeZone: String? = nil,
        key: String? = nil,
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> any ImportUpload {
        guard StaffImportJob.kinds.contains(kind) else {
            throw .malformed("kind must be one of \(StaffImportJob.kinds.joined(separator: ", "))")
        }
        guard !name.isEmpty, name.utf8.count <= 255 else {
            throw .malformed("name must be 1 to 255 bytes long")
        }
        let order = StaffImportJob(
            id: UUID().uuidString.lowercased(),
            name: name,
            kind: kind,
            owner: caller?.name,
            timeZone: timeZone,
            takenAt: Int64(Date().timeIntervalSince1970),
            requests: key.map { [.init(key: $0, action: .upload)] }
        )
        if try earlierUpload(of: order) == nil { try checkCapacity() }
        do {
            let path = path(order.id)
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
            let file = "\(path)/\(order.file)"
            guard FileManager.default.createFile(atPath: file, contents: nil),
                let handle = FileHandle(forWritingAtPath: file)
            else { throw ImportRefusal.failed("could not save the file on the node's disk") }
            return StaffImportUpload(order: order, caller: caller, service: self, handle: handle)
        } catch {
            throw (error as? ImportRefusal) ?? .failed("\(error.localizedDescription)")
        }
    }

    /// Returns the import that an earlier attempt at this upload created.
    private func earlierUpload(of order: StaffImportJob) throws(ImportRefusal) -> StaffImportJob? {
        for earlier in orders.values where earlier.owner == order.owner {
            guard try earlier.hasSeen(order.requests?.first) else { continue }
            guard (earlier.name, earlier.kind) == (order.name, order.kind) else { throw .keyReused }
            return earlier
        }
        return nil
    }

    /// Saves a job whose upload is complete, starts its check, and returns its state.
    func add(
        _ order: StaffImportJob,
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        if let earlier = try earlierUpload(of: order) {
            let isSameFile = FileManager.default.contentsEqual(
                atPath: "\(path(earlier.id))/\(earlier.file)",
                andPath: "\(path(order.id))/\(order.file)"
            )
            forget(order.id)
            guard isSameFile else { throw .keyReused }
            return try state(of: earlier.id, for: caller)
        }
        try save(order)
        let old = orders.values.filter { running[$0.id] == nil }
            .sorted { $0.takenAt < $1.takenAt }
        for order in old.prefix(max(0, orders.count - Self.retainedMax)) { forget(order.id) }
        begin(order, isResumed: false, by: caller)
        return try state(of: order.id, for: caller)
    }

    func forget(_ id: String) {
        orders[id] = nil
        try? FileManager.default.removeItem(atPath: path(id))
    }

    private func save(_ order: StaffImportJob) throws(ImportRefusal) {
        orders[order.id] = order
        do {
            try JSONEncoder().encode(order)
                .write(to: URL(filePath: "\(path(order.id))/order.json"), options: .atomic)
        } catch {
            throw .failed("could not save the import: \(error.localizedDescription)")
        }
    }

    private func path(_ id: String) -> String { "\(directory)/\(id)" }

    // MARK: - Work

    func check(
        _ id: String,
        _ options: [String: String],
        key: String? = nil,
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        if let problem = StaffImportJob.problem(about: options) { throw .malformed(problem) }
        let request = key.map {
            StaffImportJob.KeyedRequest(key: $0, action: .check, options: options)
        }
        if try order(id, for: caller).hasSeen(request) { return try state(of: id, for: caller) }
        var order = try idle(id, for: caller)
        order.remember(request)
        guard order.phase != .imported else { throw .busy("the file has already been imported") }
        order.phase = .checking
        order.options = options
        return try start(order, isResumed: false, by: caller)
    }

    func run(
        _ id: String,
        key: String? = nil,
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        let request = key.map { StaffImportJob.KeyedRequest(key: $0, action: .run) }
        if try order(id, for: caller).hasSeen(request) { return try state(of: id, for: caller) }
        var order = try idle(id, for: caller)
        order.remember(request)
        guard order.phase == .checked || order.phase == .stopped else {
            throw .busy("the file has to be checked first")
        }
        let isResumed = order.phase == .stopped
        order.phase = .importing
        return try start(order, isResumed: isResumed, by: caller)
    }

    /// Returns the job with this id.
    ///
    /// A job that the caller may not see is reported as unknown.
    private func order(
        _ id: String,
        for caller: ImportCaller?
    ) throws(ImportRefusal) -> StaffImportJob {
        guard let order = orders[id], order.isSeen(by: caller) else { throw .unknown }
        return order
    }

    private func idle(
        _ id: String,
        for caller: ImportCaller?
    ) throws(ImportRefusal) -> StaffImportJob {
        let order = try order(id, for: caller)
        guard running[id] == nil else { throw .busy("the file is still being checked or imported") }
        return order
    }

    private func checkCapacity() throws(ImportRefusal) {
        guard running.count < Self.runningMax, !isStopping else {
            throw .busy(
                "\(Self.runningMax) files are being checked or imported; wait for one of them to finish"
            )
        }
    }

    private func start(
        _ order: StaffImportJob,
        isResumed: Bool,
        by caller: ImportCaller?
    ) throws(ImportRefusal) -> String {
        try checkCapacity()
        try save(order)
        begin(order, isResumed: isResumed, by: caller)
        return try state(of: order.id, for: caller)
    }

    private func begin(_ order: StaffImportJob, isResumed: Bool, by caller: ImportCaller?) {
        let path = path(order.id)
        for name in ["said", "errors", "progress", "rejects.csv"]
            + (order.phase == .checking ? ["preview"] : [])
        {
            try? FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        var environment = ProcessInfo.processInfo.environment
            .filter { !$0.key.hasPrefix("ESTOQUE_") }
        environment["SWIFT_BACKTRACE"] = "enable=no"
        if let zone = order.timeZone { environment["TZ"] = zone }
        environment[CertificateOptions.variable] = certificates
        environment[TokenOptions.variable] = caller?.token.text
        do {
            let child = try ChildProcess.start(
                program,
                order.arguments(in: path, node: node, isResumed: isResumed),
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
            writeError("\(error)", of: order)
            ended(order, -1)
        }
    }

    /// Writes an error message to the job's `errors` file, as if the child process had printed it.
    private func writeError(_ text: String, of order: StaffImportJob) {
        try? Data(text.utf8).write(to: URL(filePath: "\(path(order.id))/errors"))
    }

    private func ended(_ order: StaffImportJob, _ code: Int32) {
        running[order.id] = nil
        guard !isStopping else { return }
        var order = order
        let isCheck = order.phase == .checking
        order.phase =
            code == 0 ? (isCheck ? .checked : .imported) : (isCheck ? .needsInput : .stopped)
        // If saving fails, the phase is still right in memory, and a restart runs the job again.
        try? save(order)
    }

    // MARK: - Reports

    func list(for caller: ImportCaller?) -> String {
        let newest = orders.values.filter { $0.isSeen(by: caller) }
            .sorted { ($0.takenAt, $0.id) > ($1.takenAt, $1.id) }
        let json: JSONValue = ["imports": .array(newest.map(\.json))]
        return json.rendered + "\n"
    }

    func state(of id: String, for caller: ImportCaller?) throws(ImportRefusal) -> String {
        try output(of: order(id, for: caller)).state(isRunning: running[id] != nil) + "\n"
    }

    func preview(of id: String, for caller: ImportCaller?) throws(ImportRefusal) -> String {
        if let preview = try output(of: order(id, for: caller)).text("preview") { return preview }
        guard running[id] == nil else { throw .busy("the file is still being read") }
        throw .malformed(
            "the file has no preview; the import's message says why, or check the file again"
        )
    }

    func refusals(of id: String, for caller: ImportCaller?) throws(ImportRefusal) -> String {
        _ = try order(id, for: caller)
        return try ImportRefusals.json(of: "\(path(id))/rejects.csv").rendered + "\n"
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

    private func output(of order: StaffImportJob) -> ImportJobOutput {
        ImportJobOutput(job: order, directory: path(order.id), certificates: certificates)
    }
}

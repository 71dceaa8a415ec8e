package import Raft

extension LogStorage {
    /// Opens and recovers a node's log, or creates the log and its directory if there is none.
    ///
    /// An existing directory must belong to `cluster` and `node`. `newIncarnation` is a random number that is used only
    /// for a new directory. All contents of the returned log are durable, and errors are worded for the operator.
    package static func open(
        fileSystem: any FileSystem,
        directory path: String,
        cluster: LogIdentity.Cluster,
        node: NodeID,
        newIncarnation: UInt64,
        limits: LogLimits = LogLimits()
    ) throws(LogError) -> sending LogStorage {
        let directory = LogDirectory(fileSystem: fileSystem, path: path)
        let lock = try takeLock(of: directory)
        do {
            let wanted = LogIdentity(cluster: cluster, node: node, incarnation: newIncarnation)
            let identity = try readOrCreate(wanted, in: directory, limits: limits)
            let salt = LogSalt(incarnation: identity.incarnation)
            var watermark = try openWatermark(in: directory, salt: salt)
            let recovery = Recovery(
                directory: directory,
                identity: identity,
                salt: salt,
                segmentBytes: limits.segmentBytes,
                takesDamageForTornTail: limits.has(.takesDamageForTornTail)
            )
            let outcome = try recovery.run(watermark: &watermark)
            return LogStorage(
                identity: identity,
                limits: limits,
                directory: directory,
                lock: lock,
                watermark: watermark,
                outcome: outcome
            )
        } catch {
            lock.release()
            throw error
        }
    }

    /// Returns the identity of the log in a directory, or nil if the directory holds no log.
    package static func identity(
        fileSystem: any FileSystem,
        directory: String
    ) throws(LogError) -> LogIdentity? {
        try LogDirectory(fileSystem: fileSystem, path: directory).readIdentity()
    }

    private static func takeLock(of directory: LogDirectory) throws(LogError) -> any FileLock {
        do {
            try directory.fileSystem.createDirectory(directory.path)
            if let lock = try directory.fileSystem.lock(directory.lockPath) { return lock }
        } catch {
            throw LogError(error)
        }
        throw .locked(directory: directory.path)
    }

    private static func readOrCreate(
        _ wanted: LogIdentity,
        in directory: LogDirectory,
        limits: LogLimits
    ) throws(LogError) -> LogIdentity {
        if let found = try directory.readIdentity() {
            guard found.cluster == wanted.cluster else {
                throw .wrongCluster(
                    directory: directory.path,
                    found: found.cluster,
                    expected: wanted.cluster
                )
            }
            guard found.node == wanted.node else {
                throw .wrongNode(
                    directory: directory.path,
                    found: found.node,
                    expected: wanted.node
                )
            }
            return found
        }
        let isUnfinished: Bool
        do {
            // Renaming the draft is the last step of creating a log, so if the draft exists the log was never used.
            let hasDraft = try directory.fileSystem.exists(directory.identityDraftPath)
            let hasSegments = try !directory.segmentNumbers().isEmpty
            isUnfinished = hasDraft || !hasSegments
            if isUnfinished { try directory.create(wanted, segmentBytes: limits.segmentBytes) }
        } catch {
            throw LogError(error)
        }
        guard isUnfinished else {
            throw .damaged(
                LogDamage(
                    file: directory.identityPath,
                    offset: 0,
                    detail: "the directory has segments, but its identity file is missing"
                )
            )
        }
        return wanted
    }

    private static func openWatermark(
        in directory: LogDirectory,
        salt: LogSalt
    ) throws(LogError) -> SyncWatermark {
        do {
            let file = try directory.fileSystem.open(directory.watermarkPath, create: true)
            return try SyncWatermark(file: file, salt: salt)
        } catch {
            throw LogError(error)
        }
    }
}

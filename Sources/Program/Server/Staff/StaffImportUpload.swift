import Foundation
import NIOCore
import NodeHTTP
import StaffHTTP
import Threads

/// An upload in progress, which writes its chunks to the import's directory.
actor StaffImportUpload: ImportUpload {
    private let order: StaffImportJob
    private let caller: ImportCaller?
    private let service: ImportJobService
    private let handle: FileHandle
    private var bytes = 0

    init(
        order: StaffImportJob,
        caller: ImportCaller?,
        service: ImportJobService,
        handle: FileHandle
    ) {
        self.order = order
        self.caller = caller
        self.service = service
        self.handle = handle
    }

    func write(_ chunk: ByteBuffer) async throws(ImportRefusal) {
        bytes += chunk.readableBytes
        guard bytes <= UploadLimit.bytesMax else { throw .tooLong }
        do {
            try handle.write(contentsOf: Data(chunk.readableBytesView))
            Writeback.begin(handle.fileDescriptor)
        } catch {
            throw .failed("could not save the file: \(error.localizedDescription)")
        }
    }

    func finish() async throws(ImportRefusal) -> String {
        guard bytes > 0 else { throw .malformed("the file is empty") }
        try? handle.close()
        return try await service.add(order, by: caller)
    }

    func abandon() async {
        try? handle.close()
        await service.forget(order.id)
    }
}

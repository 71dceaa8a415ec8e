import Base64Text
import HTTPCommon
import HTTPSupport
import Invoices
import JSON
import Ledger
import LedgerAPI
import NFe
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes
import Shapes

/// The routes that take a supplier's invoice as an NF-e file.
extension StaffHandler {
    private static let invoiceProblems =
        Reason.ofQueries + [.crossOrigin, .unsupportedMediaType, .bodyTooLarge]

    static let invoiceFiles: [StaffHandler] = [
        Route(
            path: "/v1/invoices:check",
            method: .POST,
            id: "checkInvoiceFile",
            summary: "Reads an NF-e, and matches its lines to items",
            description:
                "For admins and managers. Nothing changes. Repeat the request with answers until `ready` is true.",
            body: "InvoiceFile",
            takesFile: true,
            content: .json("InvoiceCheck"),
            problems: invoiceProblems
        ).served { call throws(HTTPProblem) in
            switch try await call.reviewInvoice() {
            case .success(let review):
                .json(["invoice": InvoiceReview.shape.json(review, .http), "refusal": .null])
            case .failure(let error):
                .json([
                    "invoice": .null,
                    "refusal": [
                        "reason": .string(error.reason.rawValue),
                        "message": .string(error.description),
                    ],
                ])
            }
        },
        Route(
            path: "/v1/invoices:import",
            method: .POST,
            id: "importInvoiceFile",
            summary: "Books an NF-e whose check is ready",
            description:
                "For admins and managers. The request is safe to repeat, because an invoice is booked only once.",
            body: "InvoiceFile",
            takesFile: true,
            content: .json("InvoiceImport"),
            problems: invoiceProblems + Reason.of(.bookInvoice)
                + Reason.of(.setSupplier) + Reason.of(.takeBackInvoice)
        ).served { call throws(HTTPProblem) in try await call.importInvoice() },
    ]
}

extension StaffCall {
    /// The size of the largest file in base64, with space for an answer to each line.
    private static let invoiceBodyBytesMax = NFe.bytesMax * 3 / 2

    /// Runs on the concurrent pool, because parsing megabytes would stall an event loop.
    @concurrent
    fileprivate func reviewInvoice() async throws(HTTPProblem) -> Result<
        InvoiceReview, InvoiceError
    > {
        try checkAllows(.purchasing)
        try request.checkSendsJSON()
        let body = try BodyValue.read(try await request.body(upTo: Self.invoiceBodyBytesMax))
        let (xml, choices) = try RequestBody.invoiceFile.parse(body)
        do {
            let review = try await InvoiceReview.of(file: xml, choices) {
                try await NodeInvoiceSource(self)
            }
            return .success(review)
        } catch {
            guard let refusal = error as? InvoiceError else {
                throw error as? HTTPProblem ?? HTTPProblem(.overloaded)
            }
            return .failure(refusal)
        }
    }

    fileprivate func importInvoice() async throws(HTTPProblem) -> HTTPResponse {
        let review = try await reviewInvoice().mapError {
            HTTPProblem.invalid("xml", "can't be booked: \($0)")
        }.get()
        func bookedBefore(to order: PurchaseOrderID) -> HTTPResponse {
            .json(["order": .string(order.description), "bookedBefore": true, "position": .null])
        }
        if let order = review.bookedTo { return bookedBefore(to: order) }
        guard let command = review.command else {
            throw .invalid("answers", "are incomplete; send the same body to /v1/invoices:check")
        }
        let booking = Ledger.Request(id: .random(), actor: actor, command: command)
        try booking.check()
        let result = await node.submit(booking, .now() + limits.writeTimeout)
        if case .answered(let answer) = result, case .refused(var refusal) = answer.outcome {
            if case .batchRefused(_, let cause) = refusal { refusal = cause }
            // A repeated request can overtake the first one between the review and the write.
            if case .invoiceExists(_, let order) = refusal { return bookedBefore(to: order) }
            throw HTTPProblem(refusal)
        }
        let answer = try result.acceptedAnswer()
        return .json([
            "order": .text(answer.outcome.invoicedOrder?.id.description), "bookedBefore": false,
            "position": .number(answer.position.rawValue),
        ])
    }
}

extension RequestBody<(xml: [UInt8], choices: InvoiceChoices)> {
    static let invoiceFile = Self("InvoiceFile") { body in
        let file = OpenAPI.typed("string", "The XML file of at most 4 MiB, in base64.")
        let xml = body.parsed(ifAny: "xml", file, "must be the file in base64") {
            Base64.decode($0)
        }
        body.require("xml", isGiven: xml != nil)
        var choices = InvoiceChoices()
        choices.supplier = body.identifier(ifAny: "supplier")
        choices.location = body.identifier(ifAny: "location")
        choices.order = body.parsed(
            ifAny: "order",
            OpenAPI.typed("string", "The number of a purchase order, or `new`."),
            "must be a number such as PO12, or new"
        ) { InvoiceChoices.Order($0) }
        for delivery in body.objects(ifAny: "deliveries") ?? [] {
            let entry = OpenAPI.count("A delivery without an order that brought the goods.")
            choices.deliveries.append(UInt64(clamping: delivery.integer("entry", entry)))
        }
        for answer in body.objects(ifAny: "answers", OpenAPI.list(of: "InvoiceAnswer")) ?? [] {
            let (line, choice) = RequestBody<(Int, InvoiceChoices.Answer)>.invoiceAnswer.read(
                answer
            )
            choices.answers[line] = choice
        }
        choices.isFinal = body.flag("final", "Cancels the order's units that no invoice announces.")
        choices.booksAgain = body.flag("again", "Books an invoice again whose order was cancelled.")
        return (xml ?? [], choices)
    }
}

extension RequestBody<(Int, InvoiceChoices.Answer)> {
    static let invoiceAnswer = Self("InvoiceAnswer") { body in
        let line = Int(body.integer("line", ["type": "integer"]))
        let size = OpenAPI.count("The quantity in one of the units that the invoice counts.")
        let answer = InvoiceChoices.Answer(
            sku: body.identifier(ifAny: "sku", OpenAPI.string),
            pack: body.integer(ifAny: "packSize", size).map { .steps($0) },
            treatment: body.choice(ifAny: "as", ["purchase": .purchase, "bonus": .bonus]),
            isSkipped: body.flag("skip")
        )
        return (line, answer)
    }
}

extension NFe {
    /// What a line's CFOP, the tax authority's code for an operation, means to the recipient; JSON shows these names.
    package enum Operation: String, CaseIterable, Sendable {
        case sale = "SALE"
        /// A bonus or a gift, whose stated value is only the base of its taxes.
        case bonus = "BONUS"
        /// A bill for goods that travel with another invoice, later or earlier.
        case billOnly = "BILL_ONLY"
        /// Goods that a third party ships, while their seller bills them on another invoice.
        case billedElsewhere = "BILLED_ELSEWHERE"
        /// Crates, bottles or sacks that go back to their owner.
        case packaging = "PACKAGING"
        /// Goods that move between the branches of one company.
        case transfer = "TRANSFER"
        /// A service, a loan, a return, or an entry that only serves the tax books.
        case notASale = "NOT_A_SALE"
        /// Any code that leaves open whether the goods become stock, such as a consignment, a sample or "other".
        case other = "OTHER"

        /// Classifies a code of four digits, of which the first only says whether the goods leave their state.
        package init(cfop: String) {
            guard let code = Int(cfop), 5000...6999 ~= code else {
                self = .other
                return
            }
            self =
                switch code % 1000 {
                case 101...110, 115...117, 120, 129, 159, 160, 401...405, 651...656, 667: .sale
                case 910: .bonus
                case 111...114, 132, 922: .billOnly
                case 666, 923: .billedElsewhere
                case 920, 921: .packaging
                case 151...153, 155, 156, 408, 409, 552, 557, 658, 659: .transfer
                case 201, 202, 205...210, 213...216, 251...258, 301...307, 351...357, 359, 360,
                    410...413, 503, 553...556, 601...603, 605, 606, 660...665, 901...909, 912...916,
                    918, 919, 924...928, 931...934:
                    .notASale
                default: .other
                }
        }
    }
}

extension StaffHandler {
    /// The templates of the purchasing files, whose examples continue those of the other templates.
    static let purchasingTemplates = [
        "suppliers": [
            "supplier,name,tax_id,contact,currency,lead_days,tolerance",
            "example-supplier,Example supplier,,orders@example.com,EUR,5,10",
        ],
        "supplier-items": [
            "supplier,sku,code,pack_size,pack_cost", "example-supplier,example-mug,MUG-6,6,18.00",
        ],
        "minmax": ["sku,location,minimum,maximum", "example-mug,example-store,6,24"],
        "purchase-orders": [
            "order,supplier,location,sku,quantity,unit_cost,state,expected,note",
            "example-order,example-supplier,example-store,example-mug,12,3.00,draft,,",
        ],
        "opening-costs": ["sku,location,unit_cost,currency", "example-mug,example-store,3.00,EUR"],
    ].mapValues { (lines: [String]) in lines.joined(separator: "\r\n") + "\r\n" }
}

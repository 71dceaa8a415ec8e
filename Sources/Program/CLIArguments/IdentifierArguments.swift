package import ArgumentParser
package import Ledger

// Identifiers don't conform to ExpressibleByArgument, because its errors can't say which rule the text breaks.

extension Argument {
    package init(help: ArgumentHelp) where Value: ClientIdentifier {
        self.init(help: help, transform: Arguments.identifier)
    }

    package init<ID: ClientIdentifier>(help: ArgumentHelp) where Value == ID? {
        self.init(help: help, transform: { try Arguments.identifier($0) as ID })
    }

    package init<ID: ClientIdentifier>(help: ArgumentHelp) where Value == [ID] {
        self.init(help: help, transform: { try Arguments.identifier($0) as ID })
    }

    package init<ID: ClientIdentifier>(wrappedValue: [ID], help: ArgumentHelp) where Value == [ID] {
        self.init(wrappedValue: wrappedValue, help: help) { try Arguments.identifier($0) as ID }
    }
}

extension Option {
    package init(help: ArgumentHelp) where Value: ClientIdentifier {
        self.init(help: help, transform: Arguments.identifier)
    }

    package init<ID: ClientIdentifier>(name: NameSpecification = .long, help: ArgumentHelp)
    where Value == ID? {
        self.init(name: name, help: help, transform: { try Arguments.identifier($0) as ID })
    }

    package init<ID: ClientIdentifier>(
        wrappedValue: [ID],
        name: NameSpecification = .long,
        help: ArgumentHelp
    )
    where Value == [ID] {
        self.init(wrappedValue: wrappedValue, name: name, help: help) {
            try Arguments.identifier($0) as ID
        }
    }
}

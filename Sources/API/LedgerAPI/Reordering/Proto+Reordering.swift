extension ProtoListSuggestionsRequest.Filter {
    package init(_ filter: ReorderSuggestion.Filter) {
        switch filter {
        case .needed: self = .needed
        case .changed: self = .changed
        case .all: self = .all
        }
    }
}

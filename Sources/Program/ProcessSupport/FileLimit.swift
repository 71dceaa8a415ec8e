import Glibc

/// How many files and sockets this process may have open.
package enum FileLimit {
    package static let usual = 65_536

    /// Raises it as far as the system lets us and there is use for; returns what it is then.
    ///
    /// Many systems start processes with a limit of 1,024 that anybody may raise, for the sake of old programs.
    package static func raise(to wanted: Int = usual) -> Int {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0 else { return 1_024 }
        if limit.rlim_cur < wanted, limit.rlim_cur < limit.rlim_max {
            var raised = limit
            raised.rlim_cur = min(rlim_t(wanted), limit.rlim_max)
            if setrlimit(resource, &raised) == 0 { limit = raised }
        }
        return Int(clamping: limit.rlim_cur)
    }
}

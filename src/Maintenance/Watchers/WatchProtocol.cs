namespace Jarvis.Maintenance.Watchers;

/// <summary>The paths and times on which the main instance and its watchers agree.</summary>
internal static class WatchProtocol
{
    public const string BasePath = "/api/watchers";
    public const string AuthorityPath = "/authority";
    public const string PairPath = "/pair";
    public const string CheckInPath = "/check-in";

    /// <summary>The scheme of a watcher's <c>Authorization</c> header. No other endpoint accepts it.</summary>
    public const string Scheme = "Watcher";

    /// <summary>The error code after which a watcher deletes its credential. A proxy's own 401 does not have it.</summary>
    public const string RevokedCode = "WATCHER_REVOKED";

    [Limit("Time between two check-ins of a watcher")]
    public static readonly TimeSpan CheckInInterval = TimeSpan.FromSeconds(5);

    /// <summary>How long a restart or upgrade of either side may take before the other side reports it.</summary>
    [Limit("Time for which a watcher stays silent when Jarvis is restarted or upgraded")]
    public static readonly TimeSpan RestartAllowance = TimeSpan.FromMinutes(10);

    /// <summary>Check-ins return the secrets of the channels, so they need TLS unless they stay on this machine.</summary>
    /// <returns>The address without a path, or null if it is not usable.</returns>
    public static Uri? ParseAddress(string text)
    {
        if (!Uri.TryCreate(text.Trim(), UriKind.Absolute, out var address))
        {
            return null;
        }

        var isSecure =
            address.Scheme == Uri.UriSchemeHttps || (address.Scheme == Uri.UriSchemeHttp && address.IsLoopback);
        var isOrigin = address.PathAndQuery == "/" && address.UserInfo.Length == 0 && address.Fragment.Length == 0;
        return isSecure && isOrigin ? address : null;
    }
}

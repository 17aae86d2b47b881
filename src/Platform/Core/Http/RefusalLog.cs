using System.Net;

namespace Jarvis.Platform.Core;

/// <summary>
/// Refuses a request because of its host name, origin or proxy, and logs the reason. Browsers hide the response to a
/// WebSocket request, so the log may be the only place where an operator sees it.
/// </summary>
internal sealed partial class RefusalLog(TimeProvider time, ILogger<RefusalLog> logger)
{
    private const int MaxValueLength = 200;

    /// <summary>Anonymous clients can cause refusals at any rate, so each code is logged once per interval.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, long> _loggedAt = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();

    /// <summary>Makes a header value safe for a message: one line of printable ASCII, with a limited length.</summary>
    public static string Sanitize(string value) =>
        string.Concat(value.Take(MaxValueLength).Select(c => c is >= ' ' and <= '~' ? c : '?'));

    public Task RefuseAsync(HttpContext context, int status, string code, string detail)
    {
        if (IsDue(code))
        {
            LogRefused(context.Connection.RemoteIpAddress, code, detail);
        }

        return ProblemResponses.WriteAsync(context, status, code, detail);
    }

    private bool IsDue(string code)
    {
        lock (_lock)
        {
            if (_loggedAt.TryGetValue(code, out var loggedAt) && time.GetElapsedTime(loggedAt) < Interval)
            {
                return false;
            }

            _loggedAt[code] = time.GetTimestamp();
            return true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Refused a request from {Address} with {Code}: {Reason}")]
    private partial void LogRefused(IPAddress? address, string code, string reason);
}

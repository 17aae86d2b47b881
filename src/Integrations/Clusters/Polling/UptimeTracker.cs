namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Derives the start time and the restarts of one node or guest from its uptime, and notices when the uptime stands
/// still. While pvestatd is stalled, Proxmox serves its last statistics for five minutes without marking them as old.
/// </summary>
internal sealed class UptimeTracker
{
    private const long MaxUptimeSeconds = 100L * 365 * 86_400;
    private const int MinRepeatsForStale = 2;

    /// <summary>Proxmox's cache lags by up to 10 s, so a smaller change in the start time than this is ignored.</summary>
    public static readonly TimeSpan StartJitter = TimeSpan.FromSeconds(30);

    /// <summary>Three missed updates of pvestatd plus half an interval.</summary>
    [Limit("Time without new statistics after which a node is shown as unknown")]
    private static readonly TimeSpan StaleAfter = TimeSpan.FromSeconds(35);

    /// <summary>Proxmox serves no statistics for this long, so such a gap between two equal readings is a change of the clock.</summary>
    private static readonly TimeSpan MinClockJump = TimeSpan.FromMinutes(10);

    private long? _uptime;
    private DateTimeOffset _readAt;
    private DateTimeOffset _changedAt;
    private int _repeats;
    private DateTimeOffset? _laterStart;

    /// <summary>Null while the uptime is not reported.</summary>
    public DateTimeOffset? StartedAt { get; private set; }

    /// <summary>How often the uptime has fallen.</summary>
    public int Restarts { get; private set; }

    /// <summary>When the statistics last advanced, if they are stale. Lasts until a new uptime is reported.</summary>
    public DateTimeOffset? StaleSince { get; private set; }

    /// <summary>
    /// Whether the latest reading had a new uptime that fits the start time. The last statistics from before an outage
    /// longer than <see cref="StartJitter"/> do not, even if no poll has seen them.
    /// </summary>
    public bool HasAdvanced { get; private set; }

    /// <param name="uptime">The reported uptime in seconds.</param>
    /// <param name="requestedAt">When the request was sent. A slow response must not count as a stall.</param>
    /// <param name="at">When the response arrived.</param>
    public void Update(long? uptime, DateTimeOffset requestedAt, DateTimeOffset at)
    {
        HasAdvanced = false;
        if (uptime is not (> 0 and < MaxUptimeSeconds))
        {
            StartedAt = null;
            return;
        }

        var started = DateTimeOffset.FromUnixTimeSeconds(at.AddSeconds(-uptime.Value).ToUnixTimeSeconds());
        var gap = at - _readAt;
        _readAt = at;
        if (uptime == _uptime && StartedAt is not null)
        {
            if (gap < TimeSpan.Zero || gap >= MinClockJump)
            {
                _changedAt += gap;
            }

            if (++_repeats >= MinRepeatsForStale && (requestedAt - _changedAt).Duration() >= StaleAfter)
            {
                StaleSince = _changedAt;
            }

            return;
        }

        UpdateStartTime(started, hasFallen: uptime < _uptime);
        HasAdvanced = uptime != _uptime && _laterStart is null;
        StaleSince = null;
        _uptime = uptime;
        _changedAt = at;
        _repeats = 0;
    }

    private void UpdateStartTime(DateTimeOffset started, bool hasFallen)
    {
        var previousLaterStart = _laterStart;
        _laterStart = null;
        if (StartedAt is not { } known || known - started >= StartJitter)
        {
            StartedAt = started;
        }
        else if (started - known < StartJitter)
        {
            return;
        }
        else if (hasFallen)
        {
            StartedAt = started;
            Restarts++;
        }
        else if (previousLaterStart is { } previous && (started - previous).Duration() < StartJitter)
        {
            // One late sample proves nothing. Two that agree follow a clock change or a long gap between polls.
            StartedAt = started;
        }
        else
        {
            _laterStart = started;
        }
    }
}

namespace Jarvis.Proxmox;

/// <summary>The rules for the requests of a view; see <see cref="ProxmoxClient.CreateView"/>.</summary>
public sealed record ReadPolicy
{
    /// <summary>A <see cref="MaxAge"/> with which each read sends its own request, whose response is not kept.</summary>
    public static readonly TimeSpan Uncached = TimeSpan.MinValue;

    /// <summary>The age that every read accepts, in place of its method's default. Zero shares requests in flight.</summary>
    public required TimeSpan MaxAge { get; init; }

    /// <summary>The time for which a failed request fails again without being sent.</summary>
    public TimeSpan MaxFailureAge { get; init; }

    /// <summary>Runs before the cache is searched, and throws to refuse the request.</summary>
    public Action<ProxmoxRequest> Authorize { get; init; } = static _ => { };

    /// <summary>Runs after the waits for the budget and the queue, and throws to keep the request from being sent.</summary>
    public Action BeforeSend { get; init; } = static () => { };

    /// <summary>Returns the queue that limits concurrent reads of this kind, or null.</summary>
    public Func<ProxmoxRequest, SemaphoreSlim?> SelectQueue { get; init; } = static _ => null;

    /// <summary>Ends the view's waits, as a method's own token does. A shared request continues for other callers.</summary>
    public CancellationToken CancellationToken { get; init; }
}

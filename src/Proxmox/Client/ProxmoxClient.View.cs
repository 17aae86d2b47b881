namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>A raw configuration holds secrets. A caller that accepts an older one has the <see cref="IGuestConfigObserver"/>.</summary>
    private static readonly TimeSpan MaxGuestConfigAge = TimeSpan.FromSeconds(10);

    /// <summary>The client that owns the connections: this one, unless this is a view.</summary>
    private readonly ProxmoxClient owner;
    private readonly ReadPolicy? policy;

    private ProxmoxClient(ProxmoxClient owner, ReadPolicy policy)
    {
        this.owner = owner;
        this.policy = policy;
        options = owner.options;
        time = owner.time;
        trust = owner.trust;
        endpoints = owner.endpoints;
        session = owner.session;
        cache = owner.cache;
        guestStatuses = owner.guestStatuses;
        log = owner.log;
        startedTasks = owner.startedTasks;
        json = owner.json;
        disposed = owner.disposed;
        sharedResponses = owner.sharedResponses;
    }

    /// <summary>
    /// Returns a client with the same connections and cache, whose reads follow the policy, including those that are
    /// otherwise uncached. Only reads from a given endpoint and periods of a journal are always sent.
    /// A view needs no disposal.
    /// </summary>
    public ProxmoxClient CreateView(ReadPolicy readPolicy) => new(owner, readPolicy);

    /// <summary>Admits a request that does not pass the cache.</summary>
    private async Task AdmitAsync(ApiPath path, CancellationToken cancellationToken)
    {
        if (policy is null)
        {
            await options.AdmitCall(cancellationToken);
            return;
        }

        policy.Authorize(path.ToRequest());
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, policy.CancellationToken);
        await options.AdmitCall(linked.Token);
        policy.BeforeSend();
    }

    private Task<Envelope<T>> ReadWithPolicyAsync<T>(
        ReadPolicy rules,
        ApiPath path,
        CancellationToken cancellationToken
    ) =>
        ReadWithPolicyAsync(
            rules,
            path,
            () => owner.FetchWithFailoverAsync<T>(path, disposed.Token),
            cancellationToken
        );

    private async Task<T> ReadWithPolicyAsync<T>(
        ReadPolicy rules,
        ApiPath path,
        Func<Task<T>> send,
        CancellationToken cancellationToken
    )
    {
        var request = path.ToRequest();
        rules.Authorize(request);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, rules.CancellationToken);
        linked.Token.ThrowIfCancellationRequested();
        var isGuestConfig = request.Vmid is not null && path.Template.Split('/')[^1] is "config" or "pending";
        var maxAge = isGuestConfig && rules.MaxAge > MaxGuestConfigAge ? MaxGuestConfigAge : rules.MaxAge;
        var isCached = maxAge != ReadPolicy.Uncached && !path.IsJournalPeriod;
        if (isCached && FindResponse() is { } known)
        {
            return await known.WaitAsync(linked.Token);
        }

        // Both waits precede the shared request, so that no other caller joins one that is waiting.
        await options.AdmitCall(linked.Token);
        var queue = rules.SelectQueue(request);
        await (queue?.WaitAsync(linked.Token) ?? Task.CompletedTask);
        try
        {
            rules.BeforeSend();
        }
        catch
        {
            queue?.Release();
            throw;
        }

        var shared = isCached ? FindResponse() : null;
        if (shared is not null)
        {
            queue?.Release();
            return await shared.WaitAsync(linked.Token);
        }

        var response = isCached
            ? cache.GetAsync(path.Value, maxAge, TimeSpan.Zero, send)
            : Task.Run(send, CancellationToken.None);
        _ = ReleaseAsync(queue, response);
        return await response.WaitAsync(linked.Token);

        Task<T>? FindResponse() =>
            cache.Find<T>(path.Value, maxAge) ?? cache.FindFailure<T>(path.Value, rules.MaxFailureAge);
    }

    /// <summary>A request keeps its place in the queue after its caller has cancelled, because the node still works on it.</summary>
    private static async Task ReleaseAsync(SemaphoreSlim? queue, Task request)
    {
        await request.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        queue?.Release();
    }
}

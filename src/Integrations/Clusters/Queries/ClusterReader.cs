using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Reads from one cluster on demand. A query gets a view of the client, whose requests pass the client's cache and the
/// call budget one by one. Users are always served, a few at a time. Background work waits for the budget, and does not
/// repeat a request that has just failed. Code that plans or verifies a change uses the client itself.
/// </summary>
/// <remarks>
/// The cache holds Proxmox's responses, so a query runs for each caller. The reader refuses requests for guests and tasks
/// outside the scope. A query filters the rows of a list with <see cref="ScopedState"/>.
/// </remarks>
internal sealed class ClusterReader(
    LiveCluster cluster,
    CallerScope scope,
    ClusterClients clients,
    UncheckedItems uncheckedItems
)
{
    [Limit("Longest time for which background work reuses a failed Proxmox read")]
    private static readonly TimeSpan MaxFailureAge = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan MaxCheckAge = TimeSpan.FromSeconds(30);

    private bool ReusesFailures { get; init; }

    private ApiError PausedError =>
        ApiError.Conflict("CLUSTER_PAUSED", $"{cluster.Entry.Name} is paused, so it is not queried. Resume it first.");

    private ApiError ChangedError =>
        ApiError.Conflict("CLUSTER_CHANGED", $"{cluster.Key} was removed or is reconnecting. Try again.");

    /// <summary>
    /// Returns a reader that reuses a failure for as long as a response, for users too. It is for requests that fail
    /// slowly, and whose failure is a part of the result.
    /// </summary>
    public ClusterReader ReusingFailures() => new(cluster, scope, clients, uncheckedItems) { ReusesFailures = true };

    /// <param name="maxAge">The age that is accepted for each response, or <see cref="ReadPolicy.Uncached"/>.</param>
    /// <param name="query">Reads with the client that it is given.</param>
    /// <param name="cancellationToken">Cancels the wait. A request that was sent continues for other callers.</param>
    public async Task<Result<T, ApiError>> ReadAsync<T>(
        TimeSpan maxAge,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        if (scope.Access?.IncludesCluster(cluster.Key) is false)
        {
            return ApiError.NotFound("CLUSTER_UNKNOWN", $"{cluster.Key} is not in your scope.");
        }

        if (clients.Find(cluster) is not { } connection)
        {
            return ChangedError;
        }

        if (cluster.Entry.Paused)
        {
            return PausedError;
        }

        // A reader narrows what the query sees of the polled state, and never widens it.
        using var ambient = scope.Access is null ? null : AmbientScope.Enter(scope.Access);
        var isUserRequest = connection.Budget.TryMarkAsUserRequest();
        var policy = new ReadPolicy
        {
            MaxAge = maxAge,
            MaxFailureAge = GetFailureAge(maxAge),
            Authorize = RequireInScope,
            BeforeSend = RequireUnpaused,
            SelectQueue = request => isUserRequest ? connection.Queues.Select(request) : null,
            CancellationToken = cancellationToken,
        };
        try
        {
            return await query(connection.Client.CreateView(policy)).WaitAsync(cancellationToken);
        }
        catch (ReadRefusedException refusal)
        {
            return refusal.Error;
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.Forbidden)
        {
            var denial = PermissionDenial.FromRequest(failure, connection.Options.TokenId);
            return (denial ?? new(failure.Message, [])).ToApiError();
        }
        catch (ProxmoxException failure)
        {
            return new ApiError(StatusCodes.Status502BadGateway, "PROXMOX_FAILED", failure.Message);
        }
        catch (Exception exception)
            when (exception is ObjectDisposedException
                || exception is OperationCanceledException && !cancellationToken.IsCancellationRequested
            )
        {
            // A long wait for the budget can outlast the connection.
            var hasReconnected = clients.Find(cluster) is { } current && current != connection;
            return hasReconnected ? await ReadAsync(maxAge, query, cancellationToken) : ChangedError;
        }
    }

    /// <summary>Like <see cref="ReadAsync"/>, as a periodic read, which waits as long as it takes for the call budget.</summary>
    public async Task<Result<T, ApiError>> ReadInBackgroundAsync<T>(
        TimeSpan maxAge,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        cancellationToken.ThrowIfCancellationRequested();
        BeginBackgroundReads();
        return await ReadAsync(maxAge, query, cancellationToken);
    }

    /// <summary>Makes periodic reads of all later reads of the calling async method, and of the methods that it calls.</summary>
    public void BeginBackgroundReads() => clients.Find(cluster)?.Budget.MarkAsBackground();

    /// <summary>Reads for a periodic check. Returns null if the query failed.</summary>
    public async Task<T?> TryReadInBackgroundAsync<T>(
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class => (await ReadInBackgroundAsync(MaxCheckAge, query, cancellationToken)).Value;

    /// <summary>
    /// Like <see cref="TryReadInBackgroundAsync"/>, and shows a failure to users as "not checked". Prefer it in alert checks.
    /// </summary>
    public async Task<T?> CheckAsync<T>(
        string target,
        CheckName check,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var result = await ReadInBackgroundAsync(MaxCheckAge, query, cancellationToken);
        uncheckedItems.Record(cluster, target, check, result.Error);
        return result.Value;
    }

    /// <summary>Returns a configuration from the <see cref="GuestConfigCache"/>, or else reads it in the background.</summary>
    public async Task<Result<GuestConfig, ApiError>> GetConfigInBackgroundAsync(
        GuestView guest,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    )
    {
        if (CanSeeGuest(guest.Vmid) && cluster.Configs.Find(guest.Vmid, maxAge) is { } cached)
        {
            return cached;
        }

        return await ReadInBackgroundAsync(
            TimeSpan.Zero,
            client => cluster.Configs.GetAsync(client, guest, TimeSpan.Zero, cancellationToken),
            cancellationToken
        );
    }

    /// <summary>Like <see cref="GetConfigInBackgroundAsync"/>, for work that needs the options in every pass.</summary>
    public async Task<Result<GuestOptions, ApiError>> GetOptionsAsync(
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        if (CanSeeGuest(guest.Vmid) && cluster.Configs.FindOptions(guest.Vmid) is { } known)
        {
            return known;
        }

        var result = await GetConfigInBackgroundAsync(guest, GuestOptions.MaxAge, cancellationToken);
        if (result.Value is not { } config)
        {
            return result.Error!;
        }

        cluster.Ledger.Recognize(guest.Vmid, config.Settings);
        return GuestOptions.From(config);
    }

    private TimeSpan GetFailureAge(TimeSpan maxAge)
    {
        if (ReusesFailures)
        {
            return maxAge;
        }

        var limit = BackgroundWork.IsActive ? MaxFailureAge : TimeSpan.Zero;
        return maxAge < limit ? maxAge : limit;
    }

    private bool CanSeeGuest(int vmid)
    {
        using var ambient = AmbientScope.Enter(scope.Access);
        return cluster.CanSeeGuest(vmid);
    }

    private bool CanSeeTask(string upid)
    {
        using var ambient = AmbientScope.Enter(scope.Access);
        return cluster.CanSeeTask(upid);
    }

    private void RequireInScope(ProxmoxRequest request)
    {
        if (request.Vmid is { } vmid && !CanSeeGuest(vmid))
        {
            throw new ReadRefusedException(ApiError.NotFound("GUEST_UNKNOWN", $"{cluster.Key} has no guest {vmid}."));
        }

        if (request.Upid is { } upid && !CanSeeTask(upid))
        {
            throw new ReadRefusedException(
                ApiError.NotFound("TASK_UNKNOWN", "The task does not belong to a guest in your scope.")
            );
        }
    }

    private void RequireUnpaused()
    {
        if (cluster.Entry.Paused)
        {
            throw new ReadRefusedException(PausedError);
        }
    }
}

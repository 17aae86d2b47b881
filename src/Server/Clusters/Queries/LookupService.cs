using System.Runtime.CompilerServices;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Privileges;
using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Workers;
using AmbientScope = Jarvis.Safety.AmbientScope;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Clusters.Queries;

/// <summary>
/// On-demand reads from Proxmox, de-duplicated and briefly cached. User requests are always served, a few at a time.
/// Background work waits for the call budget, and does not repeat a query that has just failed.
/// </summary>
internal sealed class LookupService(ClusterClients clients, TimeProvider clock)
{
    private const int MaxCacheEntries = 128;

    [Limit("Longest time for which background work reuses a failed Proxmox read")]
    private static readonly TimeSpan MaxFailureAge = TimeSpan.FromSeconds(30);

    private readonly ConditionalWeakTable<LiveCluster, ResponseCache> _caches = [];

    /// <param name="cluster">The cluster to query.</param>
    /// <param name="cacheKey">Identifies the query among those with the same result type.</param>
    /// <param name="maxAge">The maximum age of a cached result.</param>
    /// <param name="calls">The number of API calls that the query makes.</param>
    /// <param name="query">
    /// The query. It continues for other callers if this caller cancels; each API call has its own timeout.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public Task<Result<T, ApiError>> QueryAsync<T>(
        LiveCluster cluster,
        string cacheKey,
        TimeSpan maxAge,
        int calls,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        QueryCoreAsync(
            cluster,
            cacheKey,
            maxAge,
            calls,
            query,
            connection => connection.UserRequestSlots,
            cancellationToken
        );

    /// <summary>Like <see cref="QueryAsync"/>, but with a queue of its own, so that a hung storage does not block other lookups.</summary>
    public Task<Result<T, ApiError>> ListStorageAsync<T>(
        LiveCluster cluster,
        string cacheKey,
        TimeSpan maxAge,
        int calls,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        QueryCoreAsync(
            cluster,
            cacheKey,
            maxAge,
            calls,
            query,
            connection => connection.StorageListingSlots,
            cancellationToken
        );

    private async Task<Result<T, ApiError>> QueryCoreAsync<T>(
        LiveCluster cluster,
        string cacheKey,
        TimeSpan maxAge,
        int calls,
        Func<ProxmoxClient, Task<T>> query,
        Func<ClusterConnection, SemaphoreSlim> selectSlots,
        CancellationToken cancellationToken
    )
        where T : class
    {
        if (clients.Find(cluster) is not { } connection)
        {
            return ClusterChangedError(cluster);
        }

        // A query runs in its caller's scope, so its result is shared only with callers that have the same scope.
        if (!cluster.CanSeeAll())
        {
            cacheKey = $"[{AmbientScope.Current}] {cacheKey}";
        }

        var cache = _caches.GetValue(cluster, _ => new(clock, MaxCacheEntries));
        var pending = cache.Find<T>(cacheKey, maxAge);
        if (pending is null && BackgroundWork.IsActive)
        {
            pending = cache.FindFailure<T>(cacheKey, maxAge < MaxFailureAge ? maxAge : MaxFailureAge);
        }

        if (pending is null)
        {
            // The wait precedes the shared query, so that a user's request never joins one that is waiting.
            var slots = connection.Budget.TryMarkAsUserRequest() ? selectSlots(connection) : null;
            if (!cluster.Entry.Paused)
            {
                await connection.Budget.AdmitAsync(calls, cancellationToken);
            }

            if (cluster.Entry.Paused)
            {
                return ApiError.Conflict(
                    "CLUSTER_PAUSED",
                    $"{cluster.Entry.Name} is paused, so it is not queried. Resume it first."
                );
            }

            // The cluster may have reconnected during the wait.
            var current = clients.Find(cluster) ?? connection;
            pending = cache.GetAsync(cacheKey, maxAge, () => FetchAsync(current, slots, query));
        }

        try
        {
            return await pending.WaitAsync(cancellationToken);
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.Forbidden)
        {
            return Forbidden(failure, connection.Options.TokenId);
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
            return ClusterChangedError(cluster);
        }
    }

    /// <summary>Runs a lookup as a periodic read, which waits as long as it takes for the call budget.</summary>
    public async Task<Result<T, ApiError>> RunInBackgroundAsync<T>(
        LiveCluster cluster,
        Func<Task<Result<T, ApiError>>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        cancellationToken.ThrowIfCancellationRequested();
        clients.Find(cluster)?.Budget.MarkAsBackground();
        return await query();
    }

    public string GetTokenId(LiveCluster cluster) =>
        clients.Find(cluster)?.Options.TokenId ?? ClusterOptions.UnknownToken;

    public static Jarvis.Proxmox.GuestType GetApiGuestType(GuestView guest) =>
        guest.Type is GuestType.Vm ? Jarvis.Proxmox.GuestType.Qemu : Jarvis.Proxmox.GuestType.Lxc;

    /// <summary>Clears the cached results of a cluster that was removed or has a new token.</summary>
    public void Invalidate(LiveCluster cluster) => _caches.Remove(cluster);

    private static async Task<T> FetchAsync<T>(
        ClusterConnection connection,
        SemaphoreSlim? slots,
        Func<ProxmoxClient, Task<T>> query
    )
    {
        connection.Budget.MarkAsAdmitted();
        if (slots is null)
        {
            return await query(connection.Client);
        }

        await slots.WaitAsync();
        try
        {
            return await query(connection.Client);
        }
        finally
        {
            slots.Release();
        }
    }

    private static ApiError ClusterChangedError(LiveCluster cluster) =>
        ApiError.Conflict("CLUSTER_CHANGED", $"{cluster.Key} was removed or is reconnecting. Try again.");

    private static ApiError Forbidden(ProxmoxException failure, string tokenId) =>
        (PermissionDenial.FromRequest(failure, tokenId) ?? new(failure.Message, [])).ToApiError();
}

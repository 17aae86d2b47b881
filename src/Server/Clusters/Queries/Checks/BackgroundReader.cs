using Jarvis.Proxmox;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Clusters.Queries.Checks;

/// <summary>Queries Proxmox for periodic checks, within the part of the call budget that polling leaves free.</summary>
internal sealed class BackgroundReader(LookupService lookupService, UncheckedItems uncheckedItems)
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(30);

    /// <summary>Returns null if the query failed. <c>calls</c> is the number of API requests that the query makes.</summary>
    public async Task<T?> QueryAsync<T>(
        LiveCluster cluster,
        string cacheKey,
        int calls,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        (
            await lookupService.RunInBackgroundAsync(
                cluster,
                () => lookupService.QueryAsync(cluster, cacheKey, CacheDuration, calls, query, cancellationToken),
                cancellationToken
            )
        ).Value;

    /// <summary>Like <see cref="QueryAsync"/>, and shows a failure to users as "not checked". Prefer it in alert checks.</summary>
    public async Task<T?> CheckAsync<T>(
        LiveCluster cluster,
        string target,
        CheckName check,
        int calls,
        Func<ProxmoxClient, Task<T>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var result = await lookupService.RunInBackgroundAsync(
            cluster,
            () =>
                lookupService.QueryAsync(
                    cluster,
                    $"check {check.Text} of {target}",
                    CacheDuration,
                    calls,
                    read,
                    cancellationToken
                ),
            cancellationToken
        );
        uncheckedItems.Record(cluster, target, check, result.Error);
        return result.Value;
    }
}

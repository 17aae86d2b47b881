using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The clusters that users added, kept consistent between memory and the database. Callers read and
/// change them only inside <see cref="WithLockAsync{T}"/>, which serializes all changes to the list of clusters.
/// </summary>
internal sealed partial class ClusterRepository(
    ClusterStore store,
    ClusterClients clients,
    ILogger<ClusterRepository> log
) : IDisposable
{
    private readonly SemaphoreSlim _lock = new(1, 1);
    private readonly Dictionary<string, StoredCluster> _stored = new(StringComparer.Ordinal);

    /// <summary>The error to return while the database is unavailable, or null.</summary>
    public ApiError? UnavailableError =>
        store.UnavailableReason is { } reason ? DatabaseUnavailableError(reason) : null;

    public static bool IsStorageException(Exception e) =>
        e is DbException or IOException or UnauthorizedAccessException;

    public async Task<T> WithLockAsync<T>(Func<Task<T>> action, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            return await action();
        }
        finally
        {
            _lock.Release();
        }
    }

    public Task WithLockAsync(Func<Task> action, CancellationToken cancellationToken) =>
        WithLockAsync(
            async () =>
            {
                await action();
                return true;
            },
            cancellationToken
        );

    /// <summary>Returns null for an unknown key and for a cluster that is defined in the configuration.</summary>
    public StoredCluster? Find(string key) => _stored.GetValueOrDefault(key);

    /// <summary>Adds a cluster that was read from the database.</summary>
    public void Track(StoredCluster cluster) => _stored[cluster.Key] = cluster;

    /// <summary>Stores a cluster with its token.</summary>
    public async Task SaveAsync(StoredCluster cluster)
    {
        await store.SaveAsync(cluster, CancellationToken.None);
        _stored[cluster.Key] = cluster;
    }

    /// <summary>Stores the values that are not null.</summary>
    public async Task SaveChangeAsync(string key, StoredCluster? stored, bool? paused)
    {
        if (stored is not null || paused is not null)
        {
            await store.ChangeAsync(key, stored, paused, CancellationToken.None);
        }

        if (stored is not null)
        {
            _stored[key] = stored;
        }
    }

    /// <summary>Deletes a cluster, its token and the rows of its data, in one transaction.</summary>
    public async Task RemoveAsync(string key, IReadOnlyList<IClusterData> data)
    {
        await store.RemoveAsync(key, data, CancellationToken.None);
        _stored.Remove(key);
    }

    /// <summary>
    /// Stores the addresses and certificates of all nodes, so that failover works after a restart and renewed
    /// certificates are trusted. Takes the lock itself.
    /// </summary>
    public async Task SaveLearnedEndpointsAsync(LiveCluster cluster)
    {
        try
        {
            await WithLockAsync(
                async () =>
                {
                    if (
                        clients.Find(cluster) is not { } connection
                        || !_stored.TryGetValue(cluster.Key, out var stored)
                        || stored.Scenario is not null
                    )
                    {
                        return;
                    }

                    Uri[] endpoints = [.. connection.Client.Statistics.Endpoints.Select(e => e.Endpoint)];
                    string[] fingerprints = [.. connection.Client.LearnedFingerprints.Order(StringComparer.Ordinal)];
                    var authority = connection.Client.LearnedCaPem;
                    var publicNames = connection.Client.LearnedPublicNames;
                    if (
                        endpoints.SequenceEqual(stored.LearnedEndpoints)
                        && authority == stored.LearnedCaPem
                        && publicNames == stored.LearnedPublicNames
                        && fingerprints.SequenceEqual(stored.LearnedFingerprints)
                    )
                    {
                        return;
                    }

                    await SaveAsync(
                        stored with
                        {
                            LearnedEndpoints = endpoints,
                            LearnedFingerprints = fingerprints,
                            LearnedCaPem = authority,
                            LearnedPublicNames = publicNames,
                        }
                    );
                },
                CancellationToken.None
            );
        }
        catch (Exception e) when (IsStorageException(e) || e is ObjectDisposedException)
        {
            LogEndpointsNotSaved(cluster.Key, e.Message);
        }
    }

    public ApiError ToApiError(Exception e)
    {
        if (e is DbException)
        {
            return DatabaseUnavailableError(e.Message);
        }

        LogDataFolderNotWritable(e.Message);
        return ApiError.Unavailable(
            "DATA_FOLDER_UNAVAILABLE",
            StorageFailure.Describe(e) ?? "The data folder is not writable. See the server log for the cause."
        );
    }

    public void Dispose() => _lock.Dispose();

    private static ApiError DatabaseUnavailableError(string reason) =>
        ApiError.Unavailable(
            "DATABASE_UNAVAILABLE",
            $"Clusters cannot be changed while the database is unavailable: {reason}"
        );

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not save the learned node addresses and certificates of cluster {Cluster}: {Reason}"
    )]
    private partial void LogEndpointsNotSaved(string cluster, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "The data folder is not writable: {Reason}")]
    private partial void LogDataFolderNotWritable(string reason);
}

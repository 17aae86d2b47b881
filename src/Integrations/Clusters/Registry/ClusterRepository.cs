using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The clusters that users added, kept consistent between memory, the database and the token files. Callers read and
/// change them only inside <see cref="WithLockAsync{T}"/>, which serializes all changes to the list of clusters.
/// </summary>
internal sealed partial class ClusterRepository(
    ClusterStore store,
    TokenFiles tokens,
    DataFolder folder,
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

    /// <summary>Stores a new cluster and its token. If the database write fails, the token is rolled back.</summary>
    public async Task AddAsync(StoredCluster cluster, string token)
    {
        using var change = await SecretChange.BeginAsync(tokens);
        change.Set(cluster.Key, ClusterConnectionTester.NormalizeToken(token));
        await SaveAsync(cluster);
        change.Commit();
    }

    /// <summary>Stores a cluster without changing its token.</summary>
    public async Task SaveAsync(StoredCluster cluster)
    {
        await store.SaveAsync(cluster, CancellationToken.None);
        _stored[cluster.Key] = cluster;
    }

    /// <summary>Stores the values that are not null. If the database write fails, the token is rolled back.</summary>
    public async Task SaveChangeAsync(string key, StoredCluster? stored, string? token, bool? paused)
    {
        using var change = await SecretChange.BeginAsync(tokens);
        if (token is not null)
        {
            change.Set(key, ClusterConnectionTester.NormalizeToken(token));
        }

        if (stored is not null || paused is not null)
        {
            await store.ChangeAsync(key, stored, paused, CancellationToken.None);
        }

        change.Commit();
        if (stored is not null)
        {
            _stored[key] = stored;
        }
    }

    /// <summary>Deletes a cluster and its token.</summary>
    /// <param name="cluster">The cluster to delete.</param>
    /// <param name="data">The data whose rows are deleted in the same transaction.</param>
    /// <param name="stopPollingAsync">Runs before the token is deleted, because the poller reads the token file.</param>
    public async Task RemoveAsync(StoredCluster cluster, IReadOnlyList<IClusterData> data, Func<Task> stopPollingAsync)
    {
        using var changeLock = await folder.LockForChangeAsync(CancellationToken.None);
        await store.RemoveAsync(cluster.Key, data, CancellationToken.None);
        _stored.Remove(cluster.Key);
        await stopPollingAsync();
        if (cluster.Scenario is null)
        {
            DeleteToken(cluster.Key);
        }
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

    private void DeleteToken(string key)
    {
        try
        {
            tokens.Remove(key);
        }
        catch (Exception e) when (IsStorageException(e))
        {
            LogDataFolderNotWritable(e.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not save the learned node addresses and certificates of cluster {Cluster}: {Reason}"
    )]
    private partial void LogEndpointsNotSaved(string cluster, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "The data folder is not writable: {Reason}")]
    private partial void LogDataFolderNotWritable(string reason);
}

using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Adds, changes, pauses and removes clusters at a user's request. Changes are serialized.</summary>
internal sealed class ClusterRegistry(
    LiveClusters live,
    ClusterRepository repository,
    ClusterActivator activator,
    ClusterConnectionTester connectionTester,
    ConnectionChangeVerifier changeVerifier,
    ClusterStore store,
    ClusterCleanup cleanup,
    ClusterClients clients,
    ReferenceService references,
    EventLog events
)
{
    internal const int MaxClusters = 32;

    public Task<Result<LiveCluster, ApiError>> AddAsync(
        AddClusterRequest request,
        string actor,
        CancellationToken cancellationToken
    ) =>
        repository.WithLockAsync<Result<LiveCluster, ApiError>>(
            async () =>
            {
                if (ValidateAdd(request.Key) is { } error)
                {
                    return error;
                }

                var tested = await connectionTester.TestAsync(
                    request.Address,
                    request.Fingerprint is { } fingerprint ? [fingerprint] : [],
                    request.Token,
                    cancellationToken
                );
                if (tested.Value is not { } connection)
                {
                    return tested.Error!;
                }

                if (live.All.FirstOrDefault(other => IsSameCluster(other, connection)) is { } existing)
                {
                    return ApiError.Conflict(
                        "CLUSTER_CONNECTED",
                        $"This cluster is already connected as {existing.Entry.Name}. "
                            + "To change its address or token, edit it under Settings → Clusters."
                    );
                }

                var cluster = new StoredCluster
                {
                    Key = request.Key,
                    Name = NameOrDefault(request.Name, connection.Response.Name),
                    Address = connection.Address,
                    Fingerprint = request.Fingerprint,
                    LearnedEndpoints = connection.Endpoints,
                    LearnedFingerprints = connection.Fingerprints,
                    LearnedCaPem = connection.CaPem,
                    LearnedPublicNames = connection.PublicNames,
                    Token = new(ClusterConnectionTester.NormalizeToken(request.Token), version: 0),
                };
                try
                {
                    // From here on, the change completes even if the request is cancelled.
                    await repository.SaveAsync(cluster);
                }
                catch (Exception e) when (ClusterRepository.IsStorageException(e))
                {
                    return repository.ToApiError(e);
                }

                return await CompleteAddAsync(cluster, cluster.ToOptions(), actor);
            },
            cancellationToken
        );

    public Task<Result<LiveCluster, ApiError>> AddDemoAsync(
        string scenario,
        string actor,
        CancellationToken cancellationToken
    ) => repository.WithLockAsync(() => AddDemoUnderLockAsync(scenario, actor, cancellationToken), cancellationToken);

    /// <summary>Like <see cref="AddDemoAsync"/>, for a caller that already holds the repository's lock.</summary>
    public async Task<Result<LiveCluster, ApiError>> AddDemoUnderLockAsync(
        string scenario,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if (ValidateAdd(DemoSimulator.Key) is { } error)
        {
            return error;
        }

        var cluster = new StoredCluster
        {
            Key = DemoSimulator.Key,
            Name = DemoSimulator.GetClusterName(scenario),
            Scenario = scenario,
        };
        try
        {
            var options = await activator.StartDemoAsync(cluster, cancellationToken);
            await repository.SaveAsync(cluster);
            return await CompleteAddAsync(cluster, options, actor);
        }
        catch (Exception e) when (ClusterRepository.IsStorageException(e))
        {
            await activator.StopDemoAsync();
            return repository.ToApiError(e);
        }
    }

    public Task<Result<LiveCluster, ApiError>> ChangeAsync(
        string key,
        ChangeClusterRequest change,
        long? version,
        string actor,
        CancellationToken cancellationToken
    ) =>
        repository.WithLockAsync<Result<LiveCluster, ApiError>>(
            async () =>
            {
                if (live.Find(key) is not { } cluster)
                {
                    return UnknownClusterError(key);
                }

                if (change.ChangesSettings && repository.Find(key) is null)
                {
                    return ConfiguredClusterError(key);
                }

                if (change.ChangesConnection && repository.Find(key)!.Scenario is not null)
                {
                    return ApiError.Conflict(
                        "CLUSTER_DEMO",
                        "A simulated cluster has no address or token to change. Remove it and choose another scenario."
                    );
                }

                try
                {
                    var merged = store.Merge(key, change, version);
                    if (merged.Failed)
                    {
                        return merged.Error;
                    }

                    return await ApplyChangeAsync(cluster, merged.Value, actor, cancellationToken);
                }
                catch (Exception e) when (ClusterRepository.IsStorageException(e))
                {
                    return repository.ToApiError(e);
                }
            },
            cancellationToken
        );

    /// <summary>Returns null on success. <paramref name="options"/> selects optional data to delete.</summary>
    public Task<ApiError?> RemoveAsync(
        string key,
        IReadOnlyList<string> options,
        string actor,
        CancellationToken cancellationToken
    ) =>
        repository.WithLockAsync<ApiError?>(
            async () =>
            {
                if (live.Find(key) is not { } cluster)
                {
                    return UnknownClusterError(key);
                }

                if (repository.Find(key) is not { } stored)
                {
                    return ConfiguredClusterError(key);
                }

                if (cleanup.Validate(options) is { } invalid)
                {
                    return invalid;
                }

                var data = cleanup.Select(options);
                try
                {
                    await repository.RemoveAsync(key, data);
                }
                catch (Exception e) when (ClusterRepository.IsStorageException(e))
                {
                    return repository.ToApiError(e);
                }

                await activator.StopPollingAsync(cluster);
                activator.Unregister(cluster);
                await cleanup.DeleteAsync(key, data);
                await references.ReleaseAsync(ReferenceKind.Cluster, key);
                if (stored.Scenario is not null)
                {
                    await activator.StopDemoAsync();
                }

                var optional = data.Where(item => item.Option is not null)
                    .Select(item => $" Also deleted: {item.Description}.");
                PostEvent(
                    "cluster.removed",
                    cluster,
                    actor,
                    $"Removed cluster {cluster.Entry.Name}.{string.Concat(optional)}"
                );
                return null;
            },
            cancellationToken
        );

    private ApiError? ValidateAdd(string key)
    {
        if (repository.UnavailableError is { } error)
        {
            return error;
        }

        if (live.Find(key) is { } cluster)
        {
            return ApiError.Conflict(
                "CLUSTER_EXISTS",
                $"{cluster.Entry.Name} already uses the key '{key}'. Choose another key, or remove that cluster first."
            );
        }

        if (live.All.Count >= MaxClusters)
        {
            return ApiError.Conflict(
                "TOO_MANY_CLUSTERS",
                $"At most {MaxClusters} clusters can be monitored. Remove one first."
            );
        }

        return null;
    }

    /// <summary>
    /// Different clusters can share a wildcard certificate, so their own CAs decide if both are known. A node that has
    /// left a cluster keeps its CA, so a node name must match too.
    /// </summary>
    private bool IsSameCluster(LiveCluster cluster, TestedConnection tested)
    {
        if (clients.Find(cluster) is not { Options: var options, Client: var client })
        {
            return false;
        }

        var known = options.Fingerprints.Concat(client.LearnedFingerprints).Select(CertificateFingerprint.Normalize);
        var sharesCertificate =
            client.LearnedCaPem is not null && tested.CaPem is not null
                ? client.LearnedCaPem == tested.CaPem
                : known.Intersect(tested.Fingerprints.Select(CertificateFingerprint.Normalize)).Any();
        var nodes = cluster.Current.View.Nodes.Where(node => !node.Missing).Select(node => node.Name).ToList();
        return sharesCertificate && (nodes.Count == 0 || tested.Response.Nodes.Any(node => nodes.Contains(node.Name)));
    }

    private async Task<Result<LiveCluster, ApiError>> CompleteAddAsync(
        StoredCluster stored,
        ClusterOptions options,
        string actor
    )
    {
        await cleanup.PrepareForAddAsync(stored.Key);
        var cluster = activator.Register(stored, options);
        PostEvent("cluster.added", cluster, actor, $"Added cluster {stored.Name}.");
        return cluster;
    }

    /// <summary>
    /// Applies a change atomically: tests the new settings, stores them in one step, and only then uses them.
    /// </summary>
    private async Task<Result<LiveCluster, ApiError>> ApplyChangeAsync(
        LiveCluster cluster,
        ChangeClusterRequest change,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var before = repository.Find(cluster.Key);
        var next = before;
        if (change.ChangesConnection)
        {
            var tested = await changeVerifier.VerifyAsync(cluster, before!, change, cancellationToken);
            if (tested.Error is { } error)
            {
                return error;
            }

            next = tested.Value!;
        }

        if (change.Name is not null)
        {
            next = next! with { Name = NameOrDefault(change.Name, cluster.Key) };
        }

        // Saving only the name would overwrite the readable rest of the damaged settings.
        if (next?.LoadError is { } damage && change.ChangesSettings)
        {
            return ApiError.Conflict(
                "CLUSTER_DAMAGED",
                $"The settings of {cluster.Entry.Name} are damaged. "
                    + $"Enter a new address, or remove the cluster. Cause: {damage}."
            );
        }

        bool? paused = change.Paused is { } requested && requested != cluster.Entry.Paused ? requested : null;
        await repository.SaveChangeAsync(cluster.Key, next == before ? null : next, paused);

        var entry = cluster.Entry with
        {
            Name = next?.Name ?? cluster.Entry.Name,
            Paused = paused ?? cluster.Entry.Paused,
        };
        if (change.ChangesConnection || entry != cluster.Entry)
        {
            await activator.ReconfigureAsync(cluster, entry, change.ChangesConnection ? next : null);
        }

        if (change.ChangesSettings)
        {
            PostEvent(
                "cluster.changed",
                cluster,
                actor,
                change.ChangesConnection
                    ? $"Changed the connection settings of {entry.Name}."
                    : $"Renamed {cluster.Key} to {entry.Name}."
            );
        }

        if (paused is true)
        {
            PostEvent("cluster.paused", cluster, actor, $"Paused monitoring of {entry.Name}.");
        }
        else if (paused is false)
        {
            PostEvent("cluster.resumed", cluster, actor, $"Resumed monitoring of {entry.Name}.");
        }

        return cluster;
    }

    private void PostEvent(string type, LiveCluster cluster, string actor, string summary) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = Severity.Info,
                Source = Source.User,
                Actor = actor,
                Cluster = cluster.Key,
                Summary = summary,
            }
        );

    private ApiError UnknownClusterError(string key) =>
        ApiError.NotFound(
            "CLUSTER_UNKNOWN",
            $"No cluster has the key '{key}'. Available keys: {string.Join(", ", live.All.Select(c => c.Key))}."
        );

    private static ApiError ConfiguredClusterError(string key) =>
        ApiError.Conflict(
            "CLUSTER_CONFIGURED",
            $"'{key}' is defined in the server configuration. Change or remove it there; here it can only be paused."
        );

    private static string NameOrDefault(string? requested, string fallback) =>
        requested?.Trim() is { Length: > 0 } name ? name : fallback;
}

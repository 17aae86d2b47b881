using System.Data.Common;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Demo;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Clusters.Registry;

internal sealed partial class ClusterRegistry
{
    /// <summary>Returns a cluster's current settings, including learned addresses and fingerprints.</summary>
    public ClusterSettings GetSettings(LiveCluster cluster)
    {
        var (key, name, paused, origin) = cluster.Entry;
        if (clients.Find(cluster) is not { Options: var options, Client: var client })
        {
            return new(key, name, origin, paused, [], [], null, cluster.Current.View.Header.CadenceSeconds);
        }

        return new(
            key,
            name,
            origin,
            paused,
            [.. client.Statistics.Endpoints.Select(e => e.Endpoint.GetLeftPart(UriPartial.Authority))],
            [
                .. options
                    .Fingerprints.Select(NormalizeFingerprint)
                    .Concat(client.LearnedFingerprints)
                    .Distinct(StringComparer.Ordinal),
            ],
            options.TokenId is var id and not ClusterOptions.UnknownToken ? id : null,
            options.CadenceSeconds
        );
    }

    private ApiError? ValidateAdd(string key) =>
        store.UnavailableReason is { } error ? DatabaseUnavailableError(error)
        : live.Find(key) is { } cluster
            ? ApiError.Conflict(
                "CLUSTER_EXISTS",
                $"{cluster.Entry.Name} already uses the key '{key}'. Choose another key, or remove that cluster first."
            )
        : live.All.Count >= MaxClusters
            ? ApiError.Conflict(
                "TOO_MANY_CLUSTERS",
                $"At most {MaxClusters} clusters can be monitored. Remove one first."
            )
        : null;

    private ApiResult<LiveCluster> CompleteAdd(StoredCluster stored, ClusterOptions options, string actor)
    {
        _stored[stored.Key] = stored;
        // Removal also deletes the history, but if the server was killed at that moment, the new cluster would inherit
        // the old metrics.
        recorder.RemoveCluster(stored.Key);
        var cluster = Register(options, GetOrigin(stored), paused: false);
        PostEvent("cluster.added", cluster, actor, $"Added cluster {stored.Name}.");
        return cluster;
    }

    /// <summary>Adds the cluster to the list if necessary, and starts polling unless it is paused.</summary>
    private LiveCluster Register(ClusterOptions options, ClusterOrigin origin, bool paused)
    {
        if (live.Find(options.Key) is not { } cluster)
        {
            cluster = new(
                new(options.Key, NameOrDefault(options.Name, options.Key), paused, origin)
                {
                    IsDemo = options.Simulated || origin is ClusterOrigin.Demo,
                },
                options.CadenceSeconds
            );
            clients.Open(cluster, options);
            live.Replace([.. live.All, cluster]);
        }

        if (!paused)
        {
            StartPolling(cluster);
        }

        return cluster;
    }

    /// <summary>Lists a cluster whose settings are unusable, so that users can see and remove it.</summary>
    private void RegisterUnusable(StoredCluster stored, string reason)
    {
        if (live.Find(stored.Key) is not { } cluster)
        {
            cluster = new(
                new(stored.Key, stored.Name, stored.Paused, GetOrigin(stored)),
                new ClusterOptions().CadenceSeconds
            );
            live.Replace([.. live.All, cluster]);
        }

        var view = cluster.Current.View;
        cluster.Publish(view with { Header = view.Header with { BlindSince = clock.GetUtcNow(), Trouble = reason } });
    }

    private static ClusterOrigin GetOrigin(StoredCluster stored) =>
        stored.Scenario is null ? ClusterOrigin.Added : ClusterOrigin.Demo;

    private void StartPolling(LiveCluster cluster) =>
        pollers.Start(cluster, _stored.ContainsKey(cluster.Key) ? () => _ = SaveLearnedEndpointsAsync(cluster) : null);

    /// <summary>
    /// Stores the addresses and certificates of all nodes, so that failover works after a restart and renewed
    /// certificates are trusted.
    /// </summary>
    private async Task SaveLearnedEndpointsAsync(LiveCluster cluster)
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
                        return false;
                    }

                    Uri[] endpoints = [.. connection.Client.Statistics.Endpoints.Select(e => e.Endpoint)];
                    string[] fingerprints = [.. connection.Client.LearnedFingerprints.Order(StringComparer.Ordinal)];
                    if (
                        endpoints.SequenceEqual(stored.LearnedEndpoints)
                        && fingerprints.SequenceEqual(stored.LearnedFingerprints)
                    )
                    {
                        return false;
                    }

                    stored = stored with { LearnedEndpoints = endpoints, LearnedFingerprints = fingerprints };
                    await store.SaveAsync(stored, CancellationToken.None);
                    _stored[cluster.Key] = stored;
                    return true;
                },
                CancellationToken.None
            );
        }
        catch (Exception e) when (IsStorageException(e) || e is ObjectDisposedException)
        {
            LogEndpointsNotSaved(cluster.Key, e.Message);
        }
    }

    /// <summary>
    /// Applies a change atomically: tests the new settings, stores them in one step, and only then uses them.
    /// </summary>
    private async Task<ApiResult<LiveCluster>> ApplyChangeAsync(
        LiveCluster cluster,
        ChangeClusterRequest change,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var before = _stored.GetValueOrDefault(cluster.Key);
        var next = before;
        if (change.ChangesConnection)
        {
            var tested = await TestNewConnectionAsync(cluster, before!, change, cancellationToken);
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

        // Saving only the name would overwrite the readable rest of the damaged row.
        if (next?.LoadError is { } damage && change.ChangesSettings)
        {
            return ApiError.Conflict(
                "CLUSTER_DAMAGED",
                $"The settings of {cluster.Entry.Name} are damaged. "
                    + $"Enter a new address, or remove the cluster. Cause: {damage}."
            );
        }

        bool? paused = change.Paused is { } requested && requested != cluster.Entry.Paused ? requested : null;
        await SaveChangeAsync(cluster.Key, next == before ? null : next, change.Token, paused);
        if (next is not null)
        {
            _stored[cluster.Key] = next;
        }

        var entry = cluster.Entry with
        {
            Name = next?.Name ?? cluster.Entry.Name,
            Paused = paused ?? cluster.Entry.Paused,
        };
        if (change.ChangesConnection || entry != cluster.Entry)
        {
            await ReconfigureAsync(cluster, entry, change.ChangesConnection ? next : null);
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

    /// <summary>Tests a new address, certificate or token, and returns the settings to store.</summary>
    private async Task<ApiResult<StoredCluster>> TestNewConnectionAsync(
        LiveCluster cluster,
        StoredCluster stored,
        ChangeClusterRequest change,
        CancellationToken cancellationToken
    )
    {
        var address = stored.Address;
        if (change.Address is not null)
        {
            var parsed = ProxmoxAddress.Parse(change.Address);
            address = parsed is null ? null : await ClusterConnectionTester.ResolveAsync(parsed, cancellationToken);
        }

        if (address is null)
        {
            return ApiError.BadRequest("ADDRESS", ClusterConnectionTester.AddressFormatHint);
        }

        List<string> known = [.. stored.LearnedFingerprints.Select(NormalizeFingerprint)];
        if (stored.Fingerprint is { } storedFingerprint)
        {
            known.Add(NormalizeFingerprint(storedFingerprint));
        }

        List<string> trusted =
            change.Fingerprint is { } newFingerprint ? [NormalizeFingerprint(newFingerprint)]
            : stored.Fingerprint is null && address == stored.Address ? []
            : known;
        var hasUnknownCertificate = trusted.Except(known).Any() || (trusted.Count == 0 && address != stored.Address);
        if (change.Token is null && hasUnknownCertificate)
        {
            return ApiError.Unprocessable(
                "TOKEN_NEEDED",
                "The certificate at this address is not known for this cluster, so the stored token is not "
                    + "sent to it. Enter the token again."
            );
        }

        var token = change.Token ?? TextFile.Read(tokens.GetPath(cluster.Key));
        var tested = await connectionTester.TestAsync(
            ProxmoxAddress.Format(address),
            trusted,
            token,
            cancellationToken
        );
        if (tested.Value is not { } connection)
        {
            return tested.Error!;
        }

        if (
            hasUnknownCertificate
            && !change.SameCluster
            && !IsSameCluster(cluster, connection, known, addressChanged: address != stored.Address)
        )
        {
            return ApiError.Conflict(
                "CLUSTER_OTHER",
                $"None of the certificates at https://{address.Authority} is known for {cluster.Entry.Name}. "
                    + $"Either it is a different cluster, or all of its certificates were replaced. "
                    + "Add it as a separate cluster, or remove this one first, so that their histories are not "
                    + "mixed. If it is the same cluster, confirm that (sameCluster)."
            );
        }

        return stored with
        {
            Address = address,
            Fingerprint = change.Fingerprint ?? stored.Fingerprint,
            LearnedEndpoints = connection.Endpoints,
            LearnedFingerprints =
                connection.Fingerprints.Count > 0 ? connection.Fingerprints : stored.LearnedFingerprints,
            LoadError = null,
        };
    }

    /// <summary>
    /// Whether a cluster that presents an unknown certificate is the same cluster. Node names and VMIDs repeat across
    /// clusters, so at a new address only certificates count. At the old address, one matching node name is enough,
    /// because certificates get renewed.
    /// </summary>
    private static bool IsSameCluster(
        LiveCluster cluster,
        TestedConnection connection,
        List<string> known,
        bool addressChanged
    )
    {
        if (connection.Fingerprints.Any(f => known.Contains(NormalizeFingerprint(f))))
        {
            return true;
        }

        var nodes = cluster.Current.View.Nodes;
        return !addressChanged
            && (nodes.Count == 0 || nodes.Any(n => connection.Response.Nodes.Any(m => m.Name == n.Name)));
    }

    // If the database write fails, the token is rolled back too.
    private async Task SaveChangeAsync(string key, StoredCluster? stored, string? token, bool? paused)
    {
        using var changeLock = await folder.LockForChangeAsync(CancellationToken.None);
        using var swap = token is null ? null : tokens.Replace(key, ClusterConnectionTester.NormalizeToken(token));
        if (stored is not null || paused is not null)
        {
            await store.ChangeAsync(key, stored, paused, CancellationToken.None);
        }

        swap?.Commit();
    }

    /// <summary>
    /// Applies a new name, connection or paused state. The poller is stopped meanwhile, because there can be only one
    /// publisher. A paused cluster is not queried, keeps its last state and does not count as unreachable.
    /// </summary>
    private async Task ReconfigureAsync(LiveCluster cluster, ClusterEntry entry, StoredCluster? reconnect)
    {
        var before = cluster.Entry;
        await pollers.StopAsync(cluster);
        if (reconnect is not null)
        {
            clients.Open(cluster, reconnect.ToOptions(tokens));
            lookupService.Invalidate(cluster);
        }

        cluster.SetEntry(entry);
        live.Replace([.. live.All]);
        var header = cluster.Current.View.Header with { Name = entry.Name };
        // An error in the connection settings applies whether or not the cluster is paused.
        if (entry.Paused != before.Paused && clients.Find(cluster) is not null)
        {
            header = header with { BlindSince = null, Trouble = null, Observer = null };
        }

        cluster.Publish(cluster.Current.View with { Header = header });
        if (!entry.Paused)
        {
            StartPolling(cluster);
        }
    }

    private async Task<ApiResult<LiveCluster>> AddDemoCoreAsync(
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
            var options = await StartDemoAsync(cluster, cancellationToken);
            await store.SaveAsync(cluster, CancellationToken.None);
            return CompleteAdd(cluster, options, actor);
        }
        catch (Exception e) when (IsStorageException(e))
        {
            await demo.StopAsync();
            return StorageError(e);
        }
    }

    private async Task<ClusterOptions> StartDemoAsync(StoredCluster stored, CancellationToken cancellationToken)
    {
        var address = await demo.StartAsync(new() { Scenario = stored.Scenario! }, folder.Path, cancellationToken);
        return new()
        {
            Key = stored.Key,
            Name = stored.Name,
            Endpoints = [.. address.Endpoints],
            Fingerprints = [.. address.Fingerprints],
            TokenFile = address.TokenFile,
        };
    }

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

    private ApiError StorageError(Exception e)
    {
        if (e is DbException)
        {
            return DatabaseUnavailableError(e.Message);
        }

        LogDataFolderNotWritable(e.Message);
        return new(
            StatusCodes.Status503ServiceUnavailable,
            "DATA_FOLDER_UNAVAILABLE",
            StorageFailure.Describe(e) ?? "The data folder is not writable. See the server log for the cause."
        );
    }

    private static ApiError DatabaseUnavailableError(string reason) =>
        new(
            StatusCodes.Status503ServiceUnavailable,
            "DATABASE_UNAVAILABLE",
            $"Clusters cannot be changed while the database is unavailable: {reason}"
        );

    private static bool IsStorageException(Exception e) =>
        e is DbException or IOException or UnauthorizedAccessException;

    private static string NameOrDefault(string? requested, string fallback) =>
        requested?.Trim() is { Length: > 0 } name ? name : fallback;

    private static string NormalizeFingerprint(string fingerprint) => CertificateFingerprint.Normalize(fingerprint);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not save the learned node addresses and certificates of cluster {Cluster}: {Reason}"
    )]
    private partial void LogEndpointsNotSaved(string cluster, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "The data folder is not writable: {Reason}")]
    private partial void LogDataFolderNotWritable(string reason);
}

using System.Data.Common;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Stores added clusters with their tokens, and the paused state of all clusters. The methods throw
/// <see cref="DbException"/> while the database is unavailable.
/// </summary>
internal sealed class ClusterStore(
    ConnectionStore<ClusterDocument> connections,
    Documents<PausedCluster> pauses,
    AppDb db
)
{
    private const string TokenName = "token";

    public static readonly ConnectionKind<ClusterDocument> Kind = new(
        new("cluster", ClusterDocumentJson.Default.ClusterDocument)
        {
            Id = cluster => cluster.Key,
            Cluster = cluster => cluster.Key,
        },
        "Settings → Clusters"
    )
    {
        // The token goes to all nodes. ConnectionChangeVerifier decides by the certificates whether an address is one of them.
        Secrets = cluster =>
            cluster.Scenario is null
                ? [new(TokenName, $"the API token of the cluster {cluster.Name}", cluster.Key)]
                : [],
    };

    public static readonly DocumentKind<PausedCluster> PausedKind = new(
        "paused-cluster",
        ClusterDocumentJson.Default.PausedCluster
    )
    {
        Id = paused => paused.Key,
        Cluster = paused => paused.Key,
    };

    /// <summary>Why the database is unavailable; null if it is available.</summary>
    public string? UnavailableReason => db.UnavailableReason;

    /// <summary>The added clusters, oldest first, and the keys of all that are paused.</summary>
    public Task<(IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused)> ReadAsync(
        CancellationToken cancellationToken
    ) => db.ReadAsync(ReadAll, cancellationToken);

    /// <summary>
    /// Like <see cref="ReadAsync"/>, for use outside the server, which may be running. Empty if no cluster was ever
    /// added.
    /// </summary>
    /// <exception cref="DbException">The file cannot be read.</exception>
    public static (IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused) ReadFrom(
        DataFolder folder,
        SecretProtector protector
    )
    {
        if (!File.Exists(folder.File(AppDb.Name)))
        {
            return ([], new HashSet<string>());
        }

        protector = protector.WithTemporaryKeyIfNeeded();
        using var unopened = new AppDb(folder, TimeProvider.System, NullLogger<AppDb>.Instance);
        var store = new ClusterStore(
            new(Kind, new(Kind.Document, unopened), protector),
            new(PausedKind, unopened),
            unopened
        );
        return OfflineAppDb.Read(folder, store.ReadAll, protector);
    }

    /// <summary>The version of the settings. 0 for a configured cluster, and while the database is unavailable.</summary>
    public long GetVersion(string key) =>
        connections.Documents.ListCached() is null ? 0 : connections.FindIntact(key)?.Version ?? 0;

    /// <summary>
    /// Returns the change to apply for a form that has loaded this version, or the conflict. The address, the certificate
    /// and the token are tested together, so a change of one conflicts with a change of any of them.
    /// </summary>
    public Result<ChangeClusterRequest, ApiError> Merge(string key, ChangeClusterRequest change, long? version)
    {
        if (version is null || !change.ChangesSettings)
        {
            return change;
        }

        var merged = db.Read(database =>
            connections.Documents.Merge(database, key, version, loaded => MarkChanges(loaded, change))
        );
        if (merged.Failed)
        {
            return merged.Error;
        }

        var token = connections.FindIntact(key)?.Secrets.GetValueOrDefault(TokenName);
        if (change.ChangesConnection && token?.Version > version)
        {
            return EditConflict.Changed([TokenName], merged.Value.Version);
        }

        return change.Name is null ? change : change with { Name = merged.Value.Value.Name };
    }

    /// <summary>Inserts or updates the cluster.</summary>
    /// <exception cref="SecretUnavailableException">The encryption key is unavailable.</exception>
    public Task SaveAsync(StoredCluster cluster, CancellationToken cancellationToken) =>
        db.WriteAsync(database => Save(database, cluster), cancellationToken);

    /// <summary>
    /// Updates a cluster's settings and paused state in one transaction. A null argument leaves that part unchanged.
    /// </summary>
    /// <exception cref="SecretUnavailableException">The encryption key is unavailable.</exception>
    public Task ChangeAsync(string key, StoredCluster? cluster, bool? paused, CancellationToken cancellationToken) =>
        db.WriteAsync(
            database =>
            {
                if (cluster is not null)
                {
                    Save(database, cluster);
                }

                if (paused is true)
                {
                    pauses.Save(database, new(key));
                }
                else if (paused is false)
                {
                    pauses.Delete(database, key);
                }
            },
            cancellationToken
        );

    /// <summary>Deletes the data in one transaction. The cluster's own documents are a part of it.</summary>
    public Task RemoveAsync(string key, IReadOnlyList<IClusterData> data, CancellationToken cancellationToken) =>
        db.WriteAsync(
            database =>
            {
                foreach (var item in data)
                {
                    item.DeleteRows(database, key);
                }
            },
            cancellationToken
        );

    // Only the test yields the new address and certificate, so the empty text stands for them.
    private static ClusterDocument MarkChanges(ClusterDocument loaded, ChangeClusterRequest change)
    {
        var renamed = loaded with { Name = change.Name?.Trim() ?? loaded.Name };
        return change.ChangesConnection ? renamed with { Address = "", Fingerprint = "" } : renamed;
    }

    private void Save(SqliteConnection database, StoredCluster cluster)
    {
        var document = ClusterDocument.From(cluster);
        if (cluster.Token?.Value is { } token)
        {
            connections.Save(database, document, new Dictionary<string, string> { [TokenName] = token });
        }
        else
        {
            // A lost token stays in the list of secrets to enter again.
            connections.Documents.Save(database, document);
        }
    }

    private (IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused) ReadAll(SqliteConnection database)
    {
        var paused = pauses.ListIds(database).ToHashSet(StringComparer.Ordinal);
        var added = connections
            .List(database)
            .ConvertAll(connection =>
                connection.Settings.ToCluster() with
                {
                    Paused = paused.Contains(connection.Settings.Key),
                    Token = connection.Secrets.GetValueOrDefault(TokenName),
                }
            );
        return (added, paused);
    }
}

using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The stored settings of a cluster that was added in the dashboard. Its token is in a separate file.
/// </summary>
internal sealed record StoredCluster
{
    public required string Key { get; init; }
    public required string Name { get; init; }

    /// <summary>The simulator scenario; null for a real cluster.</summary>
    public string? Scenario { get; init; }

    /// <summary>Null for a demo cluster, whose address changes at each start.</summary>
    public Uri? Address { get; init; }

    /// <summary>
    /// The fingerprint that the user trusted; null if the certificate is validated against public CAs.
    /// </summary>
    public string? Fingerprint { get; init; }
    public IReadOnlyList<Uri> LearnedEndpoints { get; init; } = [];
    public IReadOnlyList<string> LearnedFingerprints { get; init; } = [];
    public string? LearnedCaPem { get; init; }
    public string? LearnedPublicNames { get; init; }
    public bool Paused { get; init; }

    /// <summary>Why the stored row is unusable; null if it is valid.</summary>
    public string? LoadError { get; init; }

    public ClusterOptions ToOptions(TokenFiles tokens) =>
        new()
        {
            Key = Key,
            Name = Name,
            Endpoints = [Address!],
            Fingerprints = Fingerprint is { } fingerprint ? [fingerprint] : [],
            TokenFile = tokens.GetPath(Key),
            ReadTokenFile = _ => tokens.Read(Key),
            LearnedEndpoints = LearnedEndpoints,
            LearnedFingerprints = LearnedFingerprints,
            LearnedCaPem = LearnedCaPem,
            LearnedPublicNames = LearnedPublicNames,
        };
}

/// <summary>
/// Stores added clusters and the paused state of all clusters. Every method throws <see cref="DbException"/> while
/// the database is unavailable.
/// </summary>
internal sealed class ClusterStore(AppDb db, TimeProvider clock)
{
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
    public static (IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused) ReadFrom(DataFolder folder)
    {
        (IReadOnlyList<StoredCluster>, IReadOnlySet<string>) none = ([], new HashSet<string>());
        if (!File.Exists(folder.File(AppDb.Name)))
        {
            return none;
        }

        return OfflineAppDb.Read(folder, context => context.HasTable<ClusterEntity>() ? ReadAll(context) : none);
    }

    /// <summary>Inserts or updates the cluster.</summary>
    public Task SaveAsync(StoredCluster cluster, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Save(context, cluster), cancellationToken);

    /// <summary>
    /// Updates a cluster's settings and paused state in one transaction. A null argument leaves that part unchanged.
    /// </summary>
    public Task ChangeAsync(string key, StoredCluster? cluster, bool? paused, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (cluster is not null)
                {
                    Save(context, cluster);
                }

                if (paused is true)
                {
                    context.Upsert(new PausedClusterEntity { Key = key });
                }
                else if (paused is false)
                {
                    context.Set<PausedClusterEntity>().Where(e => e.Key == key).ExecuteDelete();
                }
            },
            cancellationToken
        );

    public Task RemoveAsync(string key, IReadOnlyList<IClusterData> data, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                foreach (var item in data)
                {
                    item.DeleteRows(context, key);
                }

                context.Set<ClusterEntity>().Where(e => e.Key == key).ExecuteDelete();
                context.Set<PausedClusterEntity>().Where(e => e.Key == key).ExecuteDelete();
            },
            cancellationToken
        );

    private void Save(AppDbContext context, StoredCluster cluster) =>
        context.Upsert(
            new ClusterEntity
            {
                Key = cluster.Key,
                Name = cluster.Name,
                Scenario = cluster.Scenario,
                Address = cluster.Address?.ToString(),
                Fingerprint = cluster.Fingerprint,
                LearnedEndpoints = string.Join('\n', cluster.LearnedEndpoints),
                LearnedFingerprints = string.Join('\n', cluster.LearnedFingerprints),
                LearnedCa = cluster.LearnedCaPem,
                LearnedPublicNames = cluster.LearnedPublicNames,
                AddedAt = context.Find<ClusterEntity>(cluster.Key)?.AddedAt ?? clock.GetUtcNow(),
            }
        );

    private static (IReadOnlyList<StoredCluster> Added, IReadOnlySet<string> Paused) ReadAll(AppDbContext context)
    {
        var paused = context.Set<PausedClusterEntity>().Select(e => e.Key).ToHashSet(StringComparer.Ordinal);
        var rows = context.Set<ClusterEntity>().OrderBy(e => e.AddedAt).ThenBy(e => e.Key).ToList();
        return (rows.ConvertAll(row => ToCluster(row) with { Paused = paused.Contains(row.Key) }), paused);
    }

    // An invalid row affects only its own cluster.
    private static StoredCluster ToCluster(ClusterEntity row)
    {
        var cluster = new StoredCluster
        {
            Key = row.Key,
            Name = row.Name,
            Scenario = row.Scenario,
            Fingerprint = row.Fingerprint,
            LearnedFingerprints = SplitLines(row.LearnedFingerprints),
            LearnedCaPem = row.LearnedCa,
            LearnedPublicNames = row.LearnedPublicNames,
        };
        try
        {
            if (row is { Address: null, Scenario: null })
            {
                throw new UriFormatException("the address is missing");
            }

            return cluster with
            {
                Address = row.Address is null ? null : ParseAddress(row.Address),
                LearnedEndpoints = [.. SplitLines(row.LearnedEndpoints).Select(ParseAddress)],
            };
        }
        catch (UriFormatException e)
        {
            return cluster with { LoadError = $"an address stored in {AppDb.Name} is invalid: {e.Message}" };
        }
    }

    private static Uri ParseAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttps
            ? address
            : throw new UriFormatException($"'{text}' is not https://HOST:PORT");

    private static string[] SplitLines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}

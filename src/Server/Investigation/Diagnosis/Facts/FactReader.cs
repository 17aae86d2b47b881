using System.Collections.Concurrent;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.HealthChecks.Audit;

namespace Jarvis.Server.Investigation.Diagnosis.Facts;

/// <summary>Runs the reads of one diagnosis, each with a timeout, and records which sources could be read.</summary>
internal sealed class FactReader(LiveCluster cluster, LookupService lookups, TimeProvider time)
{
    [Limit("Time for each request of a diagnosis to Proxmox")]
    public static readonly TimeSpan SourceTimeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);

    private readonly ConcurrentQueue<DiagnosisSource> _sources = new();

    public LiveCluster Cluster => cluster;

    public ClusterSnapshot Snapshot { get; } = cluster.Current;

    public IReadOnlyList<DiagnosisSource> Sources =>
        [.. _sources.Distinct().OrderBy(source => source.Name, StringComparer.Ordinal)];

    public void AddSource(DiagnosisSource source) => _sources.Enqueue(source);

    /// <summary>Returns null if the query failed. <c>variant</c> tells queries of one source apart in the cache.</summary>
    public async Task<T?> QueryAsync<T>(
        string source,
        string variant,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var (value, error) = await TryQueryAsync($"{source} {variant}", query, cancellationToken);
        AddSource(new(source, error));
        return value;
    }

    /// <summary>Reads an endpoint that has no type of its own. Returns null if that fails.</summary>
    public async Task<ApiValue?> QueryJsonAsync(
        string source,
        string template,
        string[] segments,
        CancellationToken cancellationToken
    )
    {
        var json = await QueryAsync(
            source,
            template,
            async client => Tuple.Create(await client.GetJsonAsync(template, segments, [], CancellationToken.None)),
            cancellationToken
        );
        return json is null ? null : new ApiValue(json.Item1);
    }

    /// <summary>Returns the value or the error, and leaves recording the source to the caller.</summary>
    public Task<Result<T, string>> TryQueryAsync<T>(
        string cacheKey,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        TryReadAsync<T>(
            async token =>
            {
                var key = $"fault facts: {cacheKey}";
                var result = await lookups.QueryAsync(cluster, key, CacheDuration, 1, query, token);
                return result.Value is { } value ? value : result.Error?.Detail ?? "Proxmox returned no data.";
            },
            cancellationToken
        );

    public async Task<Result<T, string>> TryReadAsync<T>(
        Func<CancellationToken, Task<Result<T, string>>> read,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(SourceTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await read(linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return "The request timed out.";
        }
    }
}

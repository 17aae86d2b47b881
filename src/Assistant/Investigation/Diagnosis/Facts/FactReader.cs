using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Runs the reads of one diagnosis, each with a timeout, and records which sources could be read.</summary>
internal sealed class FactReader(LiveCluster cluster, ClusterReaders readers, TimeProvider time)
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

    /// <summary>Returns null if the query failed.</summary>
    public async Task<T?> QueryAsync<T>(
        string source,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var (value, error) = await TryQueryAsync(query, cancellationToken);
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
            async client => Tuple.Create(await client.GetJsonAsync(template, segments, [], cancellationToken)),
            cancellationToken
        );
        return json is null ? null : new ApiValue(json.Item1);
    }

    /// <summary>Returns the value or the error, and leaves recording the source to the caller.</summary>
    public Task<Result<T, string>> TryQueryAsync<T>(
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class => TryQueryAsync(CacheDuration, query, cancellationToken);

    public Task<Result<T, string>> TryQueryAsync<T>(
        TimeSpan maxAge,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        TryReadAsync<T>(
            async token =>
            {
                var result = await readers.For(cluster, CallerScope.Current).ReadAsync(maxAge, query, token);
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

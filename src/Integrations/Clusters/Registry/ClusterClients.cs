using System.Collections.Immutable;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The connection to a cluster: its settings, API client and call budget.</summary>
internal sealed record ClusterConnection(ClusterOptions Options, ProxmoxClient Client, CallBudget Budget)
{
    public ReadQueues Queues { get; } = new();
}

/// <summary>
/// Owns the connections to the clusters, and opens and closes them as clusters are added and removed.
/// </summary>
internal sealed class ClusterClients(ClusterMeters meters, TimeProvider clock, OutboundTransport transport)
    : IDisposable
{
    private ImmutableDictionary<LiveCluster, ClusterConnection> _connections = ImmutableDictionary<
        LiveCluster,
        ClusterConnection
    >.Empty;

    /// <summary>Returns null if the cluster was removed, or if its settings do not allow a connection.</summary>
    public ClusterConnection? Find(LiveCluster cluster) => Volatile.Read(ref _connections).GetValueOrDefault(cluster);

    /// <summary>Opens a connection. Any previous connection is closed, which cancels its pending requests.</summary>
    public ClusterConnection Open(LiveCluster cluster, ClusterOptions options)
    {
        var previous = Find(cluster);
        var budget = previous?.Budget ?? new(clock, () => cluster.Unfiltered.View.Nodes.Count);
        var connection = Connect(cluster, options, budget);
        ImmutableInterlocked.Update(
            ref _connections,
            static (all, entry) => all.SetItem(entry.cluster, entry.connection),
            (cluster, connection)
        );
        previous?.Client.Dispose();
        return connection;
    }

    public void Close(LiveCluster cluster)
    {
        if (ImmutableInterlocked.TryRemove(ref _connections, cluster, out var connection))
        {
            connection.Client.Dispose();
        }
    }

    public void Dispose()
    {
        foreach (var cluster in _connections.Keys)
        {
            Close(cluster);
        }
    }

    private ClusterConnection Connect(LiveCluster cluster, ClusterOptions options, CallBudget budget) =>
        new(
            options,
            new(
                new()
                {
                    Endpoints = options.Endpoints,
                    LearnedEndpoints = options.LearnedEndpoints,
                    Credential = options.CreateCredential(),
                    Fingerprints = options.Fingerprints,
                    LearnedFingerprints = options.LearnedFingerprints,
                    LearnedCaPem = options.LearnedCaPem,
                    LearnedPublicNames = options.LearnedPublicNames,
                    CaPem = options.ReadCaPem(),
                    Timeout = TimeSpan.FromSeconds(options.TimeoutSeconds),
                    Transport = transport.ForProxmox(),
                    DescribeError = failure => DescribeError(failure, options.TokenId),
                    GuestConfigs = cluster.Configs,
                    AdmitCall = budget.AdmitAsync,
                    CallFinished = call => meters.RecordCall(options.Key, call),
                },
                clock
            ),
            budget
        );

    private static string? DescribeError(ProxmoxException failure, string tokenId)
    {
        if (PermissionDenial.FromRequest(failure, tokenId) is not { } denial)
        {
            return UnreachableNodeError.Describe(failure);
        }

        // The client throws a new exception with this message, and with the failure as its inner exception.
        failure.WithFixCommands(denial.Commands);
        return denial.Message;
    }
}

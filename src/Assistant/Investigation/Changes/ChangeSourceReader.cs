using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads configurations, task lists and the cluster log from Proxmox, with one call each.</summary>
internal sealed class ChangeSourceReader(ClusterReaders readers)
{
    public const int MaxTasksPerNode = 500;
    private const int MaxLogRows = 200;
    private const int SecondsPerMinute = 60;
    private static readonly TimeSpan TaskCacheDuration = TimeSpan.FromSeconds(10);

    /// <summary>Returns the node that serves the configuration, or null for a cluster-wide one or an unknown guest.</summary>
    public static string? GetNode(ClusterSnapshot snapshot, ConfigSubject subject) =>
        subject switch
        {
            { Vmid: { } vmid } => snapshot.Guest(vmid)?.Node,
            { Kind: ConfigKind.Storage } => null,
            _ => subject.Name,
        };

    /// <summary>Returns why the configuration cannot be read now, or null.</summary>
    public static string? GetUnreadableReason(ClusterSnapshot snapshot, ConfigSubject subject)
    {
        if (snapshot.View.Header is { ObservedAt: null } or { UnreachableSince: not null })
        {
            return "The cluster is unreachable.";
        }

        if (subject.Vmid is { } vmid)
        {
            switch (snapshot.Guest(vmid))
            {
                case null or { Missing: true }:
                    return "Proxmox no longer lists the guest.";
                case { Lock: "create" or "clone" }:
                    return "The guest is being created.";
            }
        }

        return GetNode(snapshot, subject) is { } node && snapshot.Node(node)?.Status is not NodeStatus.Online
            ? $"Node {node} is not online."
            : null;
    }

    public async Task<Result<ConfigSettings, ApiError>> ReadConfigAsync(
        LiveCluster cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    )
    {
        var snapshot = cluster.Unfiltered;
        if (GetUnreadableReason(snapshot, subject) is { } reason)
        {
            return ApiError.Conflict("CONFIG_UNREADABLE", reason);
        }

        return await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                ReadPolicy.Uncached,
                async client =>
                    Normalize(cluster, subject, await GetConfigAsync(client, snapshot, subject))
                    ?? throw new ProxmoxException(ProxmoxFailure.BadAnswer, "The response has an unexpected format."),
                cancellationToken
            );
    }

    /// <summary>Reads a configuration as part of an action, so outside the call budget. Null if it cannot be read.</summary>
    public static async Task<ConfigSettings?> ReadConfigNowAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        ConfigSubject subject,
        CancellationToken cancellationToken
    )
    {
        var snapshot = cluster.Unfiltered;
        if (GetUnreadableReason(snapshot, subject) is not null)
        {
            return null;
        }

        try
        {
            var config = await GetConfigAsync(client, snapshot, subject).WaitAsync(cancellationToken);
            return Normalize(cluster, subject, config);
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }

    /// <summary>Returns no rows if the log cannot be read. Without Sys.Syslog, it has only the token's own rows.</summary>
    public async Task<IReadOnlyList<ClusterLogRow>> ReadLogAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                TimeSpan.Zero,
                client => client.GetClusterLogNowAsync(MaxLogRows, cancellationToken),
                cancellationToken
            );
        return result.Value ?? [];
    }

    public Task<Result<IReadOnlyList<ClusterTask>, ApiError>> ReadTasksAsync(
        LiveCluster cluster,
        string node,
        ChangeQuery query,
        CancellationToken cancellationToken
    )
    {
        // Whole minutes, so that repeated requests share the cached result.
        var since = query.Since.ToUnixTimeSeconds() / SecondsPerMinute * SecondsPerMinute;
        var until = ((query.Until.ToUnixTimeSeconds() / SecondsPerMinute) + 1) * SecondsPerMinute;
        var filter = new TaskFilter
        {
            Limit = MaxTasksPerNode,
            VmId = query.Vmid,
            Since = DateTimeOffset.FromUnixTimeSeconds(since),
            Until = DateTimeOffset.FromUnixTimeSeconds(until),
        };
        return readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                TaskCacheDuration,
                client => client.GetNodeTasksAsync(node, filter, cancellationToken),
                cancellationToken
            );
    }

    /// <summary>These reads reach every guest in turn, so the ledger needs none of its own.</summary>
    private static ConfigSettings? Normalize(LiveCluster cluster, ConfigSubject subject, JsonElement config)
    {
        if (subject.Vmid is { } vmid && config.ValueKind is JsonValueKind.Object)
        {
            cluster.Ledger.Recognize(vmid, GuestConfig.FromJson(config).Settings);
        }

        return ConfigNormalizer.Normalize(subject.Kind, config);
    }

    // Raw JSON, because the typed rows of the client have only the options that Jarvis uses.
    private static Task<JsonElement> GetConfigAsync(
        ProxmoxClient client,
        ClusterSnapshot snapshot,
        ConfigSubject subject
    )
    {
        var guest = subject.Vmid is { } vmid ? snapshot.Guest(vmid) : null;
        return (subject.Kind, guest) switch
        {
            (_, { Type: GuestType.Vm } vm) => Get("/nodes/{node}/qemu/{vmid}/config", vm.Node, subject.Name),
            (_, { } container) => Get("/nodes/{node}/lxc/{vmid}/config", container.Node, subject.Name),
            (ConfigKind.Network, _) => Get("/nodes/{node}/network", subject.Name),
            (ConfigKind.Packages, _) => Get("/nodes/{node}/apt/versions", subject.Name),
            _ => Get("/storage"),
        };

        Task<JsonElement> Get(string template, params string[] segments) =>
            client.GetJsonAsync(template, segments, [], CancellationToken.None);
    }
}

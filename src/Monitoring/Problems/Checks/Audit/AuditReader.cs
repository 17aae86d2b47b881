using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reads the configuration of one cluster for one audit, one call at a time and within the call budget.</summary>
internal sealed class AuditReader(LiveCluster cluster, ClusterReaders readers)
{
    private const int MaxPools = 20;
    private const int MaxReasonLength = 200;

    /// <summary>After this many failures in a row a node is skipped, so that timeouts do not add up for each guest.</summary>
    private const int MaxConsecutiveFailures = 5;

    private readonly ClusterView _view = cluster.Current.View;
    private readonly Dictionary<string, ApiValue> _responses = [];
    private readonly Dictionary<string, UnreadAuditData> _unread = [];
    private readonly Dictionary<string, int> _failuresByNode = [];
    private IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>? _permissions;

    public async Task<AuditFacts> ReadAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var facts = new AuditFacts(_view, now, _responses);
        var permissions = await QueryAsync(client => client.GetPermissionsAsync(cancellationToken), cancellationToken);
        _permissions = permissions.Value;
        foreach (var source in AuditSource.PerCluster)
        {
            await ReadSourceAsync(source, source.GetKey(), [], cancellationToken);
        }

        foreach (var node in facts.Nodes)
        {
            await ReadNodeAsync(node.Name, cancellationToken);
        }

        await ReadCephPoolsAsync(cancellationToken);
        foreach (var guest in facts.Guests)
        {
            await ReadSourceAsync(
                guest.Type is GuestType.Vm ? AuditSource.VmConfig : AuditSource.ContainerConfig,
                AuditFacts.GetTarget(guest),
                [guest.Node, guest.Vmid.ToString(CultureInfo.InvariantCulture)],
                cancellationToken
            );
        }

        return facts with
        {
            SeesAllGuests = HasPrivilege("/vms", "VM.Audit"),
            Unread = [.. _unread.Values],
        };
    }

    /// <summary>Converts the rows of a VM's <c>pending</c> endpoint to its current configuration.</summary>
    internal static ApiValue ToVmConfig(ApiValue rows)
    {
        var config = new JsonObject();
        foreach (var row in rows.Items.Where(row => row["value"].Exists))
        {
            config[row["key"].Text] = row["value"].Text;
        }

        config[AuditFacts.PendingKeys] = string.Join(
            ',',
            rows.Items.Where(row => row["pending"].Exists || row["delete"].Number > 0)
                .Select(row => row["key"].Text)
                .Order(StringComparer.Ordinal)
        );
        return new(JsonElement.Parse(config.ToJsonString()));
    }

    private async Task ReadNodeAsync(string node, CancellationToken cancellationToken)
    {
        if (!IsOnline(node))
        {
            AddUnread("node configuration", $"{node} is not online.");
            return;
        }

        foreach (var source in AuditSource.PerNode)
        {
            await ReadSourceAsync(source, source.GetKey(node), [node], cancellationToken);
        }

        foreach (var pool in _responses.GetValueOrDefault(AuditSource.ZfsPools.GetKey(node)).Items.Take(MaxPools))
        {
            var name = pool["name"].Text;
            var key = AuditSource.ZfsPool.GetKey(node, name);
            await ReadSourceAsync(AuditSource.ZfsPool, key, [node, name], cancellationToken);
        }
    }

    /// <summary>Any node that uses Ceph lists the pools of the whole cluster.</summary>
    private async Task ReadCephPoolsAsync(CancellationToken cancellationToken)
    {
        var node = _view.Storages.FirstOrDefault(storage => storage.Type is "rbd" or "cephfs")?.QueryNode;
        if (node is not null && AuditSource.HasOwnCeph(_responses.GetValueOrDefault(AuditSource.Storages.GetKey())))
        {
            await ReadSourceAsync(AuditSource.CephPools, AuditSource.CephPools.GetKey(), [node], cancellationToken);
        }
    }

    /// <summary>Stores one response, or the reason why there is none. The first segment, if any, is the node.</summary>
    private async Task ReadSourceAsync(
        AuditSource source,
        string key,
        string[] segments,
        CancellationToken cancellationToken
    )
    {
        var node = segments.FirstOrDefault();
        if (GetSkipReason(source, node) is { } reason)
        {
            AddUnread(source.Name, reason);
            return;
        }

        var result = await QueryAsync(
            async client => new StrongBox<JsonElement>(
                await client.GetJsonAsync(source.Template, segments, source.Query, cancellationToken)
            ),
            cancellationToken
        );
        if (node is not null)
        {
            var hasFailed = result.Error is { Status: StatusCodes.Status502BadGateway };
            _failuresByNode[node] = hasFailed ? _failuresByNode.GetValueOrDefault(node) + 1 : 0;
        }

        if (result.Value?.Value is { ValueKind: JsonValueKind.Object or JsonValueKind.Array } json)
        {
            _responses[key] = source == AuditSource.VmConfig ? ToVmConfig(new(json)) : new(json);
        }
        else
        {
            AddUnread(source.Name, result.Error?.Detail ?? "Proxmox returned no data.");
        }
    }

    private string? GetSkipReason(AuditSource source, string? node)
    {
        if (node is not null && !IsOnline(node))
        {
            return $"{node} is not online.";
        }

        if (node is not null && _failuresByNode.GetValueOrDefault(node) >= MaxConsecutiveFailures)
        {
            return $"{node} does not respond.";
        }

        if (source.FilteredWithout is not var (path, privilege) || HasPrivilege(path, privilege))
        {
            return null;
        }

        return _permissions is null
            ? "Cannot read the permissions of the API token."
            : $"The API token lacks {privilege} on {path}.";
    }

    private bool IsOnline(string node) => cluster.Current.Node(node) is { Status: NodeStatus.Online };

    private bool HasPrivilege(string path, string privilege) =>
        _permissions is not null && PermissionEvaluator.HasPrivilege(_permissions, path, privilege);

    private void AddUnread(string source, string reason) =>
        _unread[source] = _unread.TryGetValue(source, out var earlier)
            ? earlier with
            {
                Count = earlier.Count + 1,
            }
            : new(source, 1, ShortText.Cut(reason, MaxReasonLength));

    private Task<Result<T, ApiError>> QueryAsync<T>(
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class =>
        readers.For(cluster, CallerScope.Jarvis).ReadInBackgroundAsync(ReadPolicy.Uncached, query, cancellationToken);
}

using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Chat;

/// <summary>Names the guests, nodes and storages in a tool result, and links those that exist now.</summary>
internal sealed class ResourceCells(IReadOnlyList<ClusterView> clusters)
{
    /// <summary>
    /// Returns "immich (111)" for a VMID or a name. A name from the result has priority over the current one, because
    /// the VMID of a deleted guest may belong to another guest by now.
    /// </summary>
    public ResultCell ForGuest(ResultNode node, string nameOrId, string? recordedName = null)
    {
        var isId = int.TryParse(nameOrId, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid);
        var matches =
            from cluster in GetClusters(node)
            from guest in cluster.Guests
            where isId ? guest.Vmid == vmid : guest.Name == nameOrId
            where recordedName is null || recordedName == guest.Name || recordedName == guest.DisplayName
            select Link(guest.DisplayName, cluster, guest.Ref);
        var label = (isId, recordedName) switch
        {
            (false, _) => nameOrId,
            (_, null) => $"guest {nameOrId}",
            (_, { } name) when name.EndsWith($"({nameOrId})", StringComparison.Ordinal) => name,
            _ => ResourceRef.FormatGuest(recordedName, vmid),
        };
        return GetOnly(matches, label);
    }

    public ResultCell ForNode(ResultNode node, string name) =>
        GetOnly(
            from cluster in GetClusters(node)
            from host in cluster.Nodes
            where host.Name == name
            select Link(name, cluster, host.Ref),
            name
        );

    /// <summary>Takes a storage's name, or its ID, which becomes "local on pve1".</summary>
    public ResultCell ForStorage(ResultNode node, string nameOrId)
    {
        var label = nameOrId.Split('/') is [var host, var name] ? $"{name} on {host}" : nameOrId;
        var localId = $"{node.FindNearest("node")}/{nameOrId}";
        return GetOnly(
            from cluster in GetClusters(node)
            from storage in cluster.Storages
            where storage.Id == nameOrId || storage.Id == localId
            select Link(label, cluster, storage.Ref),
            label
        );
    }

    /// <summary>Takes a target such as <c>guest/100</c>, or an HA resource such as <c>vm:100</c>.</summary>
    public ResultCell ForTarget(ResultNode node, string target) =>
        target.Split(['/', ':'], 2) switch
        {
            ["guest" or "vm" or "ct", var id] => ForGuest(node, id),
            ["node", var name] => ForNode(node, name),
            ["storage", var id] => ForStorage(node, id),
            _ => new(target),
        };

    /// <summary>Takes the <c>id</c> of a row in a list of mixed resources, whose <c>type</c> or <c>kind</c> says what it is.</summary>
    public ResultCell ForRow(ResultNode node, string id)
    {
        var row = node.Parent!.Json;
        return (row.ReadString("type") ?? row.ReadString("kind")) switch
        {
            "node" => ForNode(node, id),
            "storage" => ForStorage(node, id),
            "vm" or "guest" => ForGuest(node, id, row.ReadString("name")),
            // An app is linked to its guest.
            _ => ForTarget(node, id) with { Text = row.ReadString("name") ?? id },
        };
    }

    private static ResultCell Link(string text, ClusterView cluster, ResourceRef resource) =>
        new(text) { Resource = new(cluster.Key, resource) };

    private static ResultCell GetOnly(IEnumerable<ResultCell> matches, string fallback) =>
        matches.ToList() is [var match] ? match : new(fallback);

    private IEnumerable<ClusterView> GetClusters(ResultNode node) =>
        node.Cluster is { } key ? clusters.Where(cluster => cluster.Key == key) : clusters;
}

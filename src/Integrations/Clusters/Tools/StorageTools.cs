using System.ComponentModel;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The read-only tool for the content of storages.</summary>
internal sealed class StorageTools(TargetResolver resolver)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Lists a storage's content, newest first: disk images, ISO images, container templates, backups.")
    ]
    [Examples(
        "what is stored on {storage}",
        "which ISOs do I have",
        "list the container templates",
        "show the disk images on {storage}",
        "browse the volumes of {storage}",
        "do I have a Debian ISO already",
        "list the snippets",
        "what is on {storage}",
        "contents of {storage}",
        "what ISO files are on {storage}",
        "which templates are available on {storage}",
        "do I have an Ubuntu template",
        "list the VM disks on {storage}",
        "do I have the VirtIO driver ISO",
        "is there a Windows installer image",
        "what is on {storage} on {node}",
        "which templates are downloaded",
        "which backup files are on {storage}",
        "which install images can I use",
        "which templates are available",
        "is there an installer ISO somewhere"
    )]
    [Headline("{storage} has {items#volume}[, {items.sizeBytes:sum} in total].", "{storage} has no matching content.")]
    [ShowWarning("partial")]
    [ShowTable(
        "items",
        "volume:raw | Type: kind:words | sizeBytes | Created: at | vmid | Notes: {?protected}protected"
    )]
    public async Task<StorageListing> GetStorageContentAsync(
        StorageId storage,
        NodeName? node = null,
        VolumeKind? content = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, storageView) = FindStorage(resolver, storage, node, cluster);
        var permissions = await resolver.QueryAsync(
            liveCluster,
            client => client.GetPermissionsAsync(cancellationToken),
            cancellationToken
        );
        var canListBackups = PermissionEvaluator.CanListBackups(permissions, storageView.Name);
        if (!canListBackups && content is VolumeKind.Backup)
        {
            var denial = PermissionDenial.ForHiddenBackups(
                resolver.GetTokenId(liveCluster),
                $"/storage/{storageView.Name}"
            );
            throw new ReadFailedException(denial.Message).WithFixCommands(denial.Commands);
        }

        var kind = content?.ToString().ToLowerInvariant();
        var rows = await resolver.QueryAsync(
            liveCluster,
            client => VolumeQuery.ReadAsync(client, liveCluster, storageView, kind, cancellationToken),
            cancellationToken
        );
        return new(
            liveCluster.Key,
            storageView.Id,
            rows.Count,
            [
                .. rows.Take(FanOutQuery.MaxRows)
                    .Select(r => new VolumeRow(
                        r.VolId,
                        r.Content,
                        r.Format,
                        r.Size,
                        UnixTime.FromSeconds(r.CTime),
                        r.VmId is > 0 ? r.VmId : null,
                        r.Protected is true
                    )),
            ],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows),
            canListBackups
                ? null
                : "The list may be incomplete: Proxmox silently omits backups, and the disks of guests, that "
                    + "the API token may not see."
        );
    }

    /// <exception cref="ReadFailedException">There is no such storage, there are several, or it is not available.</exception>
    internal static (LiveCluster Cluster, StorageView Storage) FindStorage(
        TargetResolver resolver,
        StorageId storage,
        NodeName? node,
        ClusterKey? cluster
    )
    {
        if (node is { } nodeName)
        {
            resolver.GetNode(nodeName, cluster);
        }

        var matches = resolver
            .GetClusters(cluster)
            .SelectMany(c =>
                c.Current.View.Storages.Where(s =>
                        !s.Missing
                        && s.Name == storage.Value
                        && (node is null || s.Shared || s.Node == node.Value.Value)
                    )
                    .Select(s => (Cluster: c, Storage: s))
            )
            .ToList();
        var match = matches switch
        {
            [var only] => only,
            [] => throw new ReadFailedException(
                $"There is no storage {storage}{(node is null ? "" : $" on {node}")}. Available: "
                    + string.Join(
                        ", ",
                        resolver
                            .GetClusters(cluster)
                            .SelectMany(c => c.Current.View.Storages)
                            .Select(s => s.Name)
                            .Distinct()
                            .Order(StringComparer.Ordinal)
                    )
                    + "."
            ),
            _ when matches.Select(f => f.Cluster).Distinct().Count() > 1 => throw new ReadFailedException(
                $"Several clusters have a storage {storage}: "
                    + $"{string.Join(", ", matches.Select(f => f.Cluster.Key).Distinct())}. Specify the cluster."
            ),
            _ => throw new ReadFailedException(
                $"Each node has its own storage {storage}. Specify the node: "
                    + $"{string.Join(", ", matches.Select(f => f.Storage.Node))}."
            ),
        };
        return match.Storage is { Status: StorageStatus.Available }
            ? match
            : throw new ReadFailedException(
                $"Cannot list storage {match.Storage.Id}: it is not available, or its state is unknown."
            );
    }
}

/// <summary>The content type of a volume.</summary>
public enum VolumeKind
{
    Iso,
    Vztmpl,
    Backup,
    Images,
    Rootdir,
    Snippets,
    Import,
}

/// <summary>
/// The content of a storage (<c>NAME</c> if shared, otherwise <c>NODE/NAME</c>). <c>Partial</c> explains why the list
/// may be incomplete.
/// </summary>
public sealed record StorageListing(
    string Cluster,
    string Storage,
    [Unit(UnitKind.Count)] int Total,
    IReadOnlyList<VolumeRow> Items,
    [Unit(UnitKind.Count)] int NotShown,
    string? Partial
);

public sealed record VolumeRow(
    string Volume,
    string? Kind,
    string? Format,
    [Unit(UnitKind.Bytes)] long? SizeBytes,
    DateTimeOffset? At,
    [Unit(UnitKind.GuestId)] int? Vmid,
    bool Protected
);

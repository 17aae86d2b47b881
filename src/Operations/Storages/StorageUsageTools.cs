using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Storages;

/// <summary>The read-only tool that lists what uses a storage.</summary>
internal sealed class StorageUsageTools(
    TargetResolver resolver,
    ManagedSnapshotStore managedSnapshots,
    SpaceBreakdownReader breakdowns
)
{
    [Limit("Volumes in the list of what uses a storage")]
    private const int MaxVolumes = 30;

    [Limit("Snapshots in the list of what uses a storage")]
    private const int MaxSnapshots = 20;

    /// <summary>Each guest takes two calls. As many again are read if they have snapshots that Jarvis created.</summary>
    [Limit("Largest guests of a storage whose snapshots and unused disks are read")]
    private const int MaxOwners = 12;

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "What uses a storage's space, largest first (disks, snapshots, backups, ISO images), and how to free it."
        )
    ]
    [Examples(
        "what is eating the space on {storage}",
        "why is {storage} so full",
        "why is {storage} full",
        "why is {storage} on {node} full",
        "biggest consumers on {storage}",
        "how can I free up space on {storage}",
        "which guest takes the most room on {storage}",
        "what can I delete to reclaim disk space",
        "break down what fills {storage}",
        "what is taking up space on {storage}",
        "what uses the most space on {storage} on {node}",
        "which guests use {storage}",
        "how much space do snapshots take on {storage}",
        "are there orphaned or unused disks",
        "what is the largest thing on {storage}",
        "where can I reclaim some space",
        "why did {storage} grow so much",
        "which guests have disks on {storage}",
        "are there leftover volumes without a guest",
        "how much space do the snapshots take",
        "what is hogging {storage}",
        "what is using {number} GB on {storage}",
        "what is using all the space on {storage}",
        "where did the space on {storage} go",
        "which VM disks are the biggest on {storage}",
        "what is taking the space on {node}",
        "any orphaned volumes",
        "any disks left over from deleted VMs",
        "what fills {storage}"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Headline(
        "{?@unused_only}{storage} has {items#unused disk}.",
        "{?@unused_only}No unused disks were found on {storage}.",
        "{storage} uses {usedBytes/totalBytes}.",
        "Usage of {storage}:"
    )]
    [ShowTable(
        "items",
        "Used by: description | Type: kind | sizeBytes | Created: at | Notes: {?createdByJarvis}created by Jarvis"
    )]
    [ShowList("notes")]
    [ShowList("advice")]
    public async Task<StorageUsage> GetStorageUsageAsync(
        StorageId storage,
        NodeName? node = null,
        bool unusedOnly = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = StorageTools.FindStorage(resolver, storage, node, cluster);
        var permissions = await resolver.QueryAsync(
            live,
            client => client.GetPermissionsAsync(cancellationToken),
            cancellationToken
        );
        var listed = await resolver.QueryAsync(
            live,
            client => client.GetStorageContentAsync(view.QueryNode!, view.Name, null, null, cancellationToken),
            cancellationToken
        );
        var volumes = listed.Where(volume => BackupOwner.IsVisible(volume, live)).ToList();
        var ownSnapshots = await managedSnapshots.ListAllAsync(live.Key, cancellationToken);
        var (owners, unreadCount) = await ReadOwnersAsync(
            live,
            volumes,
            [.. ownSnapshots.Select(s => s.Vmid)],
            cancellationToken
        );
        var seesAllDisks = OrphanedDisks.CanFind(permissions, view.Name);
        var orphans = OrphanedDisks
            .Select(volumes.Where(v => seesAllDisks && !live.TemporaryGuests.Contains(v.VmId ?? 0)), live.Current)
            .Select(orphan => orphan.Volume)
            .ToHashSet();
        var space = await breakdowns.ReadAsync(live, view, cancellationToken);
        var promised = volumes.Where(StorageUseClassifier.IsGuestVolume).Sum(volume => volume.Size);
        var uses = new StorageUseClassifier(live.Current, owners, orphans, ownSnapshots, space).Classify(volumes);
        uses.RemoveAll(use => unusedOnly && use.Kind is not (StorageUseKind.UnusedDisk or StorageUseKind.OrphanedDisk));

        // Snapshots have a limit of their own, because most have no size and would otherwise be cut off.
        var snapshots = uses.Where(use => use.Kind is StorageUseKind.Snapshot)
            .OrderByDescending(use => use.CreatedByJarvis);
        var shown = uses.Where(use => use.Kind is not StorageUseKind.Snapshot)
            .Take(MaxVolumes)
            .Concat(snapshots.Take(MaxSnapshots))
            .ToHashSet();
        var isPartial =
            (view.Content.Contains("backup") && !PermissionEvaluator.CanListBackups(permissions, view.Name))
            || (view.Content.Any(kind => kind is "images" or "rootdir") && !seesAllDisks);
        var usage = new StorageUsage
        {
            Cluster = live.Key,
            Storage = view.Id,
            UsedBytes = view.Used,
            TotalBytes = view.Total,
            WrittenBytes = space.Written,
            ReservedBytes = space.Reserved,
            SnapshotBytes = space.Snapshots,
            PromisedBytes = promised > 0 ? promised : null,
            Items = uses.FindAll(shown.Contains),
            NotShown = uses.Count - shown.Count,
            Advice = StorageAdvice.ForUses(
                view.Type,
                uses.Select(use => use.Kind),
                StorageAdvice.IsMostlyReserved(space.Reserved, view.Used)
            ),
            Notes =
            [
                .. DescribeSpace(view, space, promised),
                .. DescribeGaps(isPartial, unreadCount),
                .. DescribeSizes(view, volumes, space),
            ],
        };
        if (unusedOnly)
        {
            return usage with { Notes = [.. DescribeGaps(isPartial, unreadCount)] };
        }

        return usage.DescribeUnlisted() is { } unlisted ? usage with { Notes = [unlisted, .. usage.Notes] } : usage;
    }

    private static IEnumerable<string> DescribeSpace(StorageView storage, SpaceBreakdown space, long? promised)
    {
        if (StorageAdvice.IsMostlyReserved(space.Reserved, storage.Used))
        {
            yield return $"{Sizes.Format(space.Reserved)} of the used space is reserved, not written.";
        }

        if (space.Snapshots > 0)
        {
            yield return $"Snapshots hold {Sizes.Format(space.Snapshots)}.";
        }

        if (promised > storage.Total)
        {
            yield return $"The disks can grow to {Sizes.Format(promised)}, which is more than the storage's {Sizes.Format(storage.Total)}.";
        }
    }

    private static IEnumerable<string> DescribeGaps(bool isPartial, int unreadCount)
    {
        if (isPartial)
        {
            yield return "The list may be incomplete: Proxmox omits the backups and disks that the API token may not see.";
        }

        if (unreadCount > 0)
        {
            yield return $"The snapshots and unused disks of {Plural.Format(unreadCount, "guest")} were not checked.";
        }
    }

    private static IEnumerable<string> DescribeSizes(
        StorageView storage,
        List<StorageVolume> volumes,
        SpaceBreakdown space
    )
    {
        if (space is { IsThin: true, Datasets.Count: 0 } && volumes.Exists(volume => volume.Used is not > 0))
        {
            yield return "Disks are listed with their configured size, and running containers with the size of their files. "
                + "The space that they take can differ.";
        }

        if (storage.Type is "pbs")
        {
            yield return "Backups are listed with their size before deduplication.";
        }
    }

    /// <summary>Reads the guests with the most data on the storage, and counts those that were not read.</summary>
    private async Task<(Dictionary<int, VolumeOwner> Owners, int UnreadCount)> ReadOwnersAsync(
        LiveCluster cluster,
        List<StorageVolume> volumes,
        HashSet<int> withOwnSnapshots,
        CancellationToken cancellationToken
    )
    {
        var guests = volumes
            .Where(StorageUseClassifier.IsGuestVolume)
            .GroupBy(volume => volume.VmId!.Value)
            .OrderByDescending(group => group.Sum(StorageUseClassifier.GetSize))
            .Select(group => cluster.Current.Guest(group.Key))
            .OfType<GuestView>()
            .ToList();
        var readable = guests.FindAll(g => cluster.Current.Node(g.Node) is { Status: NodeStatus.Online });
        var smaller = readable.Skip(MaxOwners).Where(guest => withOwnSnapshots.Contains(guest.Vmid));
        Dictionary<int, VolumeOwner> owners = [];
        foreach (var guest in readable.Take(MaxOwners).Concat(smaller.Take(MaxOwners)))
        {
            var type = guest.GetApiType();
            try
            {
                owners[guest.Vmid] = await resolver.QueryAsync(
                    cluster,
                    async client => new VolumeOwner(
                        GuestVolume.From(
                            await client.GetGuestConfigAsync(guest.Node, type, guest.Vmid, cancellationToken)
                        ),
                        await client.GetSnapshotsAsync(guest.Node, type, guest.Vmid, cancellationToken)
                    ),
                    cancellationToken
                );
            }
            catch (ReadFailedException)
            {
                // The guest's disks are still listed, and a note counts it as not checked.
            }
        }

        return (owners, guests.Count - owners.Count);
    }
}

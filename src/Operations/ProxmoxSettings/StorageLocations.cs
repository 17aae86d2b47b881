using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Checks that a storage's data can be reached through no other storage, mapping or bind mount.</summary>
internal static class StorageLocations
{
    /// <summary>The settings that say where a storage without a local folder keeps its data.</summary>
    private static readonly string[] Keys =
    [
        "type",
        "server",
        "export",
        "share",
        "subdir",
        "datastore",
        "namespace",
        "vgname",
        "thinpool",
        "pool",
        "portal",
        "target",
    ];

    public static bool IsOn(RequestParameters storage, string node) =>
        storage.Find("nodes")?.Split(',').Contains(node) is not false;

    public static bool AreEqual(RequestParameters first, RequestParameters second) =>
        Array.TrueForAll(Keys, key =>
            string.Equals(first.Find(key)?.Trim('/'), second.Find(key)?.Trim('/'), StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>What was already exposed before the change does not refuse it.</summary>
    /// <exception cref="WrongStateException">The change exposes data.</exception>
    public static async Task RequireOwnAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var storage = edit.After!;
        var folder = GetLocalFolder(storage);
        if (edit.Before is null && folder is not null && HostFolders.IsSystemFolder(folder))
        {
            throw edit.Forbid($"{folder} belongs to the node's system.");
        }

        if (!edit.ChangedKeys.Intersect([.. Keys, "nodes", "content"]).Any())
        {
            return;
        }

        // A second storage would let its retention or a deletion remove the first one's volumes.
        var twin = edit.State.Rows.FirstOrDefault(other =>
            other != edit.Before && IsNew(own => Overlaps(edit, own, other))
        );
        if (twin is not null)
        {
            throw edit.Refuse($"it would expose the data of the storage {twin.Find("storage")} a second time.");
        }

        var mappings = await ReadMappingsAsync(edit, cancellationToken);
        if (mappings.Find(row => HostFolders.ListFolders(row).Any(IsExposedBy)) is { } mapping)
        {
            throw edit.Refuse($"the directory mapping {mapping.Find("id")} would expose its disks or backups to a VM.");
        }

        var containers = folder is null
            ? []
            : await GuestScanner.FindByConfigAsync(
                edit,
                (guest, config) =>
                    IsOn(storage, guest.Node)
                    && GuestVolume
                        .From(config)
                        .Any(volume => volume.IsHostPath && IsExposedBy(volume.Source.TrimEnd('/'))),
                cancellationToken
            );
        if (containers.Count > 0)
        {
            var names = edit.NameGuests(containers.Select(guest => guest.Vmid));
            throw edit.Refuse($"a bind mount would expose its disks or backups to {names}.");
        }

        bool IsExposedBy(string shared) => IsNew(own => HostFolders.Exposes(shared, own));

        bool IsNew(Func<RequestParameters, bool> holds) =>
            holds(storage) && (edit.Before is null || !holds(edit.Before));
    }

    private static string? GetLocalFolder(RequestParameters storage) =>
        storage.Find("type") is "dir" or "btrfs" ? storage.Find("path") : null;

    private static bool Overlaps(SettingEdit edit, RequestParameters own, RequestParameters other)
    {
        var isRemote = own.ContainsKey("server") || own.ContainsKey("portal");
        if (
            !isRemote && !edit.Cluster.Unfiltered.View.Nodes.Any(node => IsOn(own, node.Name) && IsOn(other, node.Name))
        )
        {
            return false;
        }

        var sharesContent = own.Find("content")?.Split(',').Intersect($"{other.Find("content")}".Split(',')).Any()
            ?? true;
        if (GetLocalFolder(own) is not { } folder)
        {
            return sharesContent && AreEqual(own, other);
        }

        // A ZFS storage keeps its disks in datasets, so a directory storage can use the pool's own folder.
        var root = HostFolders.GetRoot(other);
        var isSameFolder = root == folder && sharesContent && other.Find("type") is not "zfspool";
        return isSameFolder || (root is not null && HostFolders.IsInGuestFolder(folder, root));
    }

    private static async Task<List<RequestParameters>> ReadMappingsAsync(
        SettingEdit edit,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await edit.ReadAsync(HostFolders.MappingsPath, [], cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            // Directory mappings exist from Proxmox VE 8.4.
            return [];
        }
    }
}

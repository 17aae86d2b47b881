using System.Collections.Frozen;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.ProxmoxApi;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.Settings;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Settings.Editors;

namespace Jarvis.Server.Operations.Settings;

/// <summary>Checks that a storage is valid, duplicates no other, and stays usable for the guests that are on it.</summary>
internal sealed class StorageRules(GuestScanner guests) : ISettingRules
{
    private const string FileContent = "images,rootdir,vztmpl,iso,backup,snippets,import";

    /// <summary>The content of each type that Jarvis can add. Proxmox silently drops any other content.</summary>
    private static readonly FrozenDictionary<string, string> ContentByType = new Dictionary<string, string>
    {
        ["dir"] = FileContent,
        ["nfs"] = FileContent,
        ["cifs"] = FileContent,
        ["btrfs"] = FileContent,
        ["pbs"] = "backup",
        ["lvm"] = "images,rootdir",
        ["lvmthin"] = "images,rootdir",
        ["zfspool"] = "images,rootdir",
        ["iscsi"] = "images,none",
    }.ToFrozenDictionary();

    /// <summary>The settings that say where a storage without a local folder keeps its data.</summary>
    private static readonly string[] LocationKeys =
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

    /// <summary>Whether the change takes the storage away from something on this node that stores this content.</summary>
    /// <param name="edit">The change of a storage.</param>
    /// <param name="node">The node, or null for any.</param>
    /// <param name="content">A content type.</param>
    public static bool TakesAway(SettingEdit edit, string? node, string content)
    {
        if (edit is not { Before: { } before, After: { } after })
        {
            return edit.After is null;
        }

        var nodes = node is null ? edit.Cluster.Unfiltered.View.Nodes.Select(other => other.Name) : [node];
        return GetLocation(before) != GetLocation(after) || nodes.Any(n => Offers(before, n) && !Offers(after, n));

        bool Offers(RequestParameters storage, string name) =>
            storage.Find("disable") is not "1"
            && IsOn(storage, name)
            && storage.Find("content")?.Split(',').Contains(content) is true;
    }

    public async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.Call.Kind is not "storage")
        {
            return;
        }

        if (edit.After is { } storage)
        {
            RequireValid(edit, storage);
            await RequireOwnLocationAsync(edit, storage, cancellationToken);
        }
        else
        {
            RequireRemovable(edit, edit.Before!);
        }

        if (FileContent.Split(',').Any(content => TakesAway(edit, null, content)))
        {
            var users = await guests.FindByConfigAsync(
                edit,
                (guest, config) => Loses(edit, guest, config),
                cancellationToken
            );
            if (users.Count > 0)
            {
                throw edit.Refuse($"it is in use by {edit.NameGuests(users.Select(guest => guest.Vmid))}.");
            }
        }
    }

    private static bool IsOn(RequestParameters storage, string node) =>
        storage.Find("nodes")?.Split(',').Contains(node) is not false;

    private static string GetLocation(RequestParameters storage) =>
        string.Join('\n', LocationKeys.Select(key => storage.Find(key)?.Trim('/').ToUpperInvariant()));

    private static bool Loses(SettingEdit edit, GuestView guest, GuestConfig config)
    {
        var diskContent = guest.Type is Clusters.State.GuestType.Vm ? "images" : "rootdir";
        return GuestVolume
                .From(config)
                .Where(volume => volume.Storage == edit.Call.Id)
                .Any(volume => TakesAway(edit, guest.Node, volume.IsCdrom && !volume.IsCloudInit ? "iso" : diskContent))
            || (config["vmstatestorage"] == edit.Call.Id && TakesAway(edit, guest.Node, "images"))
            || (Names(config["cicustom"]) || Names(config["hookscript"])) && TakesAway(edit, guest.Node, "snippets");

        bool Names(string? value) =>
            value?.Split(',', '=').Any(part => part.StartsWith($"{edit.Call.Id}:", StringComparison.Ordinal)) is true;
    }

    private static void RequireValid(SettingEdit edit, RequestParameters storage)
    {
        var type = storage.Find("type") ?? throw edit.Forbid("the parameter “type” is required.");
        var changed = edit.ChangedKeys.Where(storage.ContainsKey).ToList();
        foreach (var parameter in edit.Call.Object.Parameters.Where(parameter => parameter.Types.Count > 0))
        {
            var isRequired = parameter.Types.Contains($"{type}!");
            if (isRequired && !storage.ContainsKey(parameter.Name))
            {
                throw edit.Forbid($"the type {type} needs the parameter “{parameter.Name}”.");
            }

            if (!isRequired && changed.Contains(parameter.Name) && !parameter.Types.Contains(type))
            {
                throw edit.Forbid($"the type {type} has no parameter “{parameter.Name}”.");
            }
        }

        if (edit.Call.Values.Find("content") is "")
        {
            throw edit.Forbid("a storage needs at least one type of content.");
        }

        var possible = ContentByType.GetValueOrDefault(type, FileContent);
        if (edit.Call.ListItems("content").Except(possible.Split(',')).Any())
        {
            throw edit.Forbid($"the content of the type {type} can be {possible}.");
        }

        if (
            edit.Call.ListItems("nodes").FirstOrDefault(node => edit.Cluster.Unfiltered.Node(node) is null) is
            { } unknown
        )
        {
            throw edit.Refuse($"there is no node {PlainText.Shown(unknown, 64)}.");
        }
    }

    /// <summary>A second storage for the same data would let its retention or a deletion remove the first one's volumes.</summary>
    private static async Task RequireOwnLocationAsync(
        SettingEdit edit,
        RequestParameters storage,
        CancellationToken cancellationToken
    )
    {
        var folder = storage.Find("type") is "dir" or "btrfs" ? storage.Find("path") : null;
        if (edit.Before is null && folder is not null && HostFolders.IsSystemFolder(folder))
        {
            throw edit.Forbid($"{folder} belongs to the node's system.");
        }

        if (!edit.ChangedKeys.Intersect([.. LocationKeys, "nodes", "content"]).Any())
        {
            return;
        }

        var nodes = edit.Cluster.Unfiltered.View.Nodes.Select(node => node.Name).Where(node => IsOn(storage, node));
        var twin = edit
            .State.Rows.Where(other => other != edit.Before && nodes.Any(node => IsOn(other, node)))
            .FirstOrDefault(other =>
                Overlaps(storage, other) && (edit.Before is null || !Overlaps(edit.Before, other))
            );
        if (twin is not null)
        {
            throw edit.Refuse($"it would expose the data of the storage {twin.Find("storage")} a second time.");
        }

        var mapping = (await ReadMappingsAsync(edit, cancellationToken)).Find(row =>
            HostFolders
                .ListFolders(row)
                .Any(shared =>
                    HostFolders.Exposes(shared, storage)
                    && (edit.Before is null || !HostFolders.Exposes(shared, edit.Before))
                )
        );
        if (mapping is not null)
        {
            throw edit.Refuse($"the directory mapping {mapping.Find("id")} would expose its disks or backups to a VM.");
        }

        bool Overlaps(RequestParameters own, RequestParameters other)
        {
            var sharesContent = (own.Find("content") ?? FileContent)
                .Split(',')
                .Intersect($"{other.Find("content")}".Split(','))
                .Any();
            if (folder is null)
            {
                return sharesContent && GetLocation(own) == GetLocation(other);
            }

            return HostFolders.GetRoot(other) is { } root
                && (
                    (root == folder && sharesContent && other.Find("type") is not "zfspool")
                    || HostFolders.IsInGuestFolder(folder, root)
                );
        }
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

    private static void RequireRemovable(SettingEdit edit, RequestParameters storage)
    {
        if (storage.ContainsKey("encryption-key") || !ContentByType.ContainsKey(storage.Find("type")!))
        {
            throw edit.Forbid(
                "Proxmox would delete its keys. Save them, and remove it in Proxmox under Datacenter → Storage."
            );
        }

        if (edit.Call.Id is "local")
        {
            throw edit.Forbid("Proxmox always has this storage. You can disable it.");
        }

        edit.Warnings.Add(PlanWarning.Note("Only the definition is removed. The data on the storage stays."));
        edit.Warnings.Add(
            "Proxmox deletes the storage's permissions and pool memberships, and an undo does not restore them."
        );
        if (StorageEditor.HasPassword(storage))
        {
            edit.Warnings.Add("Proxmox deletes the stored password.");
        }
    }
}

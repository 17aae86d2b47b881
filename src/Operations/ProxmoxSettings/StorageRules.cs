using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Checks that a storage is valid, duplicates no other, and stays usable for the guests that are on it.</summary>
internal sealed class StorageRules : ISettingRules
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

    public async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.Call.Kind is not "storage")
        {
            return;
        }

        // An undo restores what Proxmox had before, which can be more than a request may ask for.
        if (edit is { After: { } storage, IsUndo: false })
        {
            RequireValid(edit, storage);
            await StorageLocations.RequireOwnAsync(edit, cancellationToken);
        }

        if (edit.After is null)
        {
            RequireRemovable(edit, edit.Before!);
        }

        await StorageUseRules.RequireUnusedAsync(edit, cancellationToken);
        await StorageUseRules.WarnOfBackupsAsync(edit, cancellationToken);
    }

    private static void RequireValid(SettingEdit edit, RequestParameters storage)
    {
        var type = storage.Find("type") ?? throw edit.Forbid("the parameter “type” is required.");
        var changed = edit.ChangedKeys.ToList();
        foreach (var parameter in edit.Call.Object.Parameters.Where(parameter => parameter.Types.Count > 0))
        {
            var isRequired = parameter.Types.Contains($"{type}!");
            if (
                isRequired
                && !storage.ContainsKey(parameter.Name)
                && (edit.Before is null || changed.Contains(parameter.Name))
            )
            {
                throw edit.Forbid($"the type {type} needs the parameter “{parameter.Name}”.");
            }

            if (!isRequired && changed.Contains(parameter.Name) && !parameter.Types.Contains(type))
            {
                throw edit.Forbid($"Jarvis does not set “{parameter.Name}” for the type {type}.");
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

    private static void RequireRemovable(SettingEdit edit, RequestParameters storage)
    {
        if (storage.ContainsKey("encryption-key"))
        {
            throw edit.Forbid(
                "Proxmox would delete its encryption key. Save the key, and remove it in Proxmox under Datacenter → Storage."
            );
        }

        if (!ContentByType.ContainsKey(storage.Find("type")!))
        {
            throw edit.Forbid("Jarvis does not remove this type. Remove it in Proxmox under Datacenter → Storage.");
        }

        if (edit.Call.Id is "local")
        {
            throw edit.Forbid("Proxmox always has this storage. You can disable it.");
        }

        if (StorageEditor.HasPassword(storage))
        {
            edit.Warnings.Add("Proxmox deletes the stored password.");
        }
    }
}

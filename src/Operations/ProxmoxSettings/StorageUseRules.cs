using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Checks that a change takes a storage away from nothing that uses it.</summary>
internal static class StorageUseRules
{
    private static readonly string[] GuestContent = ["images", "rootdir", "iso", "snippets"];

    /// <summary>The settings of a guest, besides its drives, that name a storage or a volume, with their content.</summary>
    private static readonly (string Key, string Content)[] References =
    [
        ("vmstate", "images"),
        ("vmstatestorage", "images"),
        ("cicustom", "snippets"),
        ("hookscript", "snippets"),
    ];

    /// <summary>Whether the change takes the storage away from something on this node that stores this content.</summary>
    /// <param name="edit">The change of a storage.</param>
    /// <param name="node">The node, or null for any.</param>
    /// <param name="content">A content type, or null for any use.</param>
    public static bool TakesAway(SettingEdit edit, string? node, string? content)
    {
        if (edit is not { Before: { } before, After: { } after })
        {
            return edit.After is null;
        }

        var nodes = node is null ? edit.Cluster.Unfiltered.View.Nodes.Select(other => other.Name) : [node];
        return !StorageLocations.AreEqual(before, after)
            || nodes.Any(name => Offers(before, name) && !Offers(after, name));

        bool Offers(RequestParameters storage, string name) =>
            storage.Find("disable") is not "1"
            && StorageLocations.IsOn(storage, name)
            && (content is null || storage.Find("content")?.Split(',').Contains(content) is true);
    }

    /// <exception cref="WrongStateException">A guest, its replication or another storage needs what the change removes.</exception>
    public static async Task RequireUnusedAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var dependent = edit.State.Rows.FirstOrDefault(other => Names(edit, other.Find("base")));
        if (dependent is not null && TakesAway(edit, null, null))
        {
            throw edit.Refuse($"the storage {dependent.Find("storage")} is based on it.");
        }

        if (!Array.Exists(GuestContent, content => TakesAway(edit, null, content)))
        {
            return;
        }

        var replicas = (await edit.Client.GetReplicationJobsNowAsync(cancellationToken)).ToLookup(job => job.Guest);
        var users = await GuestScanner.FindByConfigAsync(
            edit,
            (guest, config) =>
                ListContent(edit, guest, config).Any(content => TakesAway(edit, guest.Node, content))
                || (
                    GuestVolume.From(config).Any(volume => volume.IsDisk && volume.Storage == edit.Call.Id)
                    && replicas[guest.Vmid].Any(job => TakesAway(edit, job.Target, null))
                ),
            cancellationToken
        );
        if (users.Count > 0)
        {
            throw edit.Refuse($"it is in use by {edit.NameGuests(users.Select(guest => guest.Vmid))}.");
        }
    }

    /// <summary>Warns of the backups that no node can list or restore after the change.</summary>
    public static async Task WarnOfBackupsAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var view = edit.Cluster.Unfiltered.View;
        var lost =
            from storage in view.Storages
            where storage.Name == edit.Call.Id && !storage.Missing && storage.Content.Contains("backup")
            let nodes = view.Nodes.Select(node => node.Name).Where(node => storage.StatusOn(node) is not null).ToList()
            where nodes.Count > 0 && nodes.TrueForAll(node => TakesAway(edit, node, "backup"))
            select nodes.Find(node => storage.CanStore(node, "backup"));
        var counts = await ParallelReads.SelectAsync(lost, CountAsync, cancellationToken);
        if (counts.Any(count => count is not 0))
        {
            var backups = counts.Contains(null) ? "Any backups" : Plural.Format(counts.Sum()!.Value, "backup");
            edit.Warnings.Add($"{backups} on {edit.Call.Id} can no longer be restored after this change.");
        }

        async Task<int?> CountAsync(string? node, CancellationToken token)
        {
            if (node is null)
            {
                return null;
            }

            var (backups, _) = await OptionalPlanRead.TryAsync(
                limited => edit.Client.GetStorageContentNowAsync(node, edit.Call.Id!, "backup", limited),
                OptionalPlanRead.Timeout,
                edit.Client.TimeoutClock,
                token
            );
            return backups?.Count;
        }
    }

    private static bool Names(SettingEdit edit, string? value) =>
        value?.Split(',', '=').Any(part => part.Split(':')[0] == edit.Call.Id) is true;

    /// <summary>Returns the types of content that a guest keeps on the storage.</summary>
    private static IEnumerable<string> ListContent(SettingEdit edit, GuestView guest, GuestConfig config)
    {
        var diskContent = guest.Type is GuestType.Vm ? "images" : "rootdir";
        return GuestVolume
            .From(config)
            .Where(volume => volume.Storage == edit.Call.Id)
            .Select(volume => volume.IsCdrom && !volume.IsCloudInit ? "iso" : diskContent)
            .Concat(
                References.Where(reference => Names(edit, config[reference.Key])).Select(reference => reference.Content)
            );
    }
}

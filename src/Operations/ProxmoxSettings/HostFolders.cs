using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Decides which folders of a node a storage or a mapping may use. The API cannot resolve links.</summary>
internal static partial class HostFolders
{
    public const string MappingsPath = "/cluster/mapping/dir";

    /// <summary>The content that lets a guest read other guests, or run code on the node.</summary>
    private static readonly string[] PrivateContent = ["images", "rootdir", "backup", "snippets"];

    [GeneratedRegex(
        @"\A/(?:(?:bin|boot|dev|etc|lib(?:32|64|x32)?|proc|root|run|sbin|sys|tmp|usr|var|home/jarvis[^/]*)(?:/|\z)|(?:home|mnt|mnt/pve)\z)"
    )]
    private static partial Regex SystemFolder { get; }

    /// <summary>Matches a path, relative to a storage, that is in one of its folders for guests.</summary>
    [GeneratedRegex(@"\A/(?:(?:images|private|dump|snippets|\.zfs)(?:/|\z)|(?:subvol|basevol)-[0-9])")]
    private static partial Regex GuestFolder { get; }

    public static bool IsSystemFolder(string folder) => SystemFolder.IsMatch(folder);

    /// <summary>Returns where Proxmox mounts a network storage by default.</summary>
    public static string GetMountPath(RequestParameters storage) => $"/mnt/pve/{storage.Find("storage")}";

    /// <summary>Returns the folder of a storage, or null if it has none.</summary>
    public static string? GetRoot(RequestParameters storage) =>
        storage.Find("path")?.TrimEnd('/')
        ?? storage.Find("type") switch
        {
            "nfs" or "cifs" => GetMountPath(storage),
            "zfspool" => storage.Find("mountpoint") ?? $"/{storage.Find("pool")}",
            _ => null,
        };

    /// <summary>Whether a folder is one of a storage's folders for disks or backups, or is inside one.</summary>
    public static bool IsInGuestFolder(string folder, string root) =>
        folder.StartsWith(root, StringComparison.Ordinal) && GuestFolder.IsMatch(folder[root.Length..]);

    /// <summary>Whether a guest that gets this folder could reach the disks or backups on a storage.</summary>
    public static bool Exposes(string folder, RequestParameters storage)
    {
        if (GetRoot(storage) is not { } root)
        {
            return false;
        }

        // With "content-dirs", any folder of the storage can hold its content.
        var containsData =
            $"{root}/".StartsWith($"{folder}/", StringComparison.Ordinal)
            || (storage.ContainsKey("content-dirs") && folder.StartsWith($"{root}/", StringComparison.Ordinal));
        var isPrivate = (storage.Find("content") ?? "images").Split(',').Intersect(PrivateContent).Any();
        return (containsData && isPrivate) || IsInGuestFolder(folder, root);
    }

    public static IEnumerable<string> ListFolders(RequestParameters mapping) =>
        (mapping.GetValueOrDefault("map") ?? []).Select(entry =>
            PropertyString.Parse(entry, "")["path"]?.TrimEnd('/') ?? ""
        );

    /// <exception cref="WrongStateException">A guest must not get a folder of this directory mapping.</exception>
    public static async Task RequireShareableAsync(
        SettingEdit edit,
        RequestParameters mapping,
        CancellationToken cancellationToken
    )
    {
        // An undo restores what Proxmox had before.
        if (edit.IsUndo)
        {
            return;
        }

        var storages = await edit.ReadAsync("/storage", [], cancellationToken);
        var dumpFolders = (await edit.Client.GetBackupJobsNowAsync(cancellationToken))
            .Select(job => job.DumpDir)
            .OfType<string>()
            .ToList();
        foreach (var folder in ListFolders(mapping))
        {
            if (!SettingParameter.IsFolder(folder))
            {
                throw edit.Forbid(
                    "each folder needs an absolute path without . or .. in it, as in node=pve1,path=/tank/media."
                );
            }

            if (IsSystemFolder(folder))
            {
                throw edit.Forbid($"{folder} belongs to the node's system.");
            }

            if (dumpFolders.Exists(dump => $"{dump}/".StartsWith($"{folder}/", StringComparison.Ordinal)))
            {
                throw edit.Forbid($"{folder} would expose the backups of a backup job. Choose a folder of its own.");
            }

            if (storages.Find(storage => Exposes(folder, storage)) is { } exposed)
            {
                throw edit.Forbid(
                    $"{folder} would expose the disks or backups on the storage {exposed.Find("storage")}. Choose a folder of its own."
                );
            }
        }
    }
}

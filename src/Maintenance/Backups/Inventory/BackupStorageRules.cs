using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>What a storage's settings mean for the jobs that write to it and for the backups on it.</summary>
internal static class BackupStorageRules
{
    /// <summary>Proxmox reports this instead of a fingerprint for a key that is too old to have one.</summary>
    private const string UnknownKey = "1";

    /// <summary>Returns the storage that a node knows by this name, or null if the cluster does not list it.</summary>
    public static StorageView? Find(ClusterView view, string? name, string node) =>
        view.Storages.FirstOrDefault(s => s.Name == name && !s.Missing && (s.Node ?? node) == node);

    /// <summary>Returns why every backup to the storage fails, such as "is disabled", or null.</summary>
    /// <param name="storage">The storage's settings.</param>
    /// <param name="node">The node that writes to it, or null if that is not known.</param>
    /// <param name="mayBeDisabled">Whether a script may enable the storage for each run.</param>
    public static string? FindObstacle(StorageConfig storage, string? node, bool mayBeDisabled) =>
        storage switch
        {
            _ when !Contains(storage.Content, "backup") => "is not allowed to hold backups",
            { Nodes.Length: > 0 } when node is not null && !Contains(storage.Nodes, node) =>
                $"is not available on {node}",
            { Disable: true } when !mayBeDisabled => "is disabled",
            _ => null,
        };

    /// <summary>Whether the backup is encrypted with a key that the storage does not have.</summary>
    public static bool LacksKey(StorageConfig storage, StorageVolume backup)
    {
        if (backup.Encrypted is null or "" or "0")
        {
            return false;
        }

        if (storage.EncryptionKey is not { Length: > 0 } key)
        {
            return true;
        }

        // A fingerprint can be shortened to its first bytes.
        return key != UnknownKey
            && backup.Encrypted != UnknownKey
            && !key.StartsWith(backup.Encrypted, StringComparison.OrdinalIgnoreCase)
            && !backup.Encrypted.StartsWith(key, StringComparison.OrdinalIgnoreCase);
    }

    private static bool Contains(string? list, string item) => (list ?? "").Split(',', ';', ' ').Contains(item);
}

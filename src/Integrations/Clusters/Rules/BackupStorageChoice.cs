namespace Jarvis.Integrations.Clusters;

/// <summary>Chooses the storage for a backup when the user names none.</summary>
internal static class BackupStorageChoice
{
    /// <summary>Prefers a backup server, then shared storage.</summary>
    public static StorageView? GetDefault(IEnumerable<StorageView> candidates) =>
        candidates
            .OrderByDescending(s => s.Type == "pbs")
            .ThenByDescending(s => s.Shared)
            .ThenBy(s => s.Name, StringComparer.Ordinal)
            .FirstOrDefault();
}

using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;

namespace Jarvis.Maintenance.Backups;

/// <summary>Builds the call that restores a backup job's previous settings.</summary>
internal static class BackupJobUndo
{
    /// <summary>Returns null if nothing changed, or if an edit cannot restore one of the settings.</summary>
    public static UndoCall? Create(LiveCluster cluster, string job, BackupJobSettings before, BackupJobSettings after)
    {
        var changed = after.GetChangedKeys(before);
        JsonObject arguments = new() { ["job"] = job };
        foreach (var key in changed)
        {
            var (name, value) = BackupJobSettings.SelectionKeys.Contains(key)
                ? GetSelection(cluster, before, after)
                : GetSetting(key, before);
            if (value is null)
            {
                return null;
            }

            arguments[name] = value;
        }

        return changed.Count == 0 ? null : UndoCall.Create("update_backup_job", cluster, arguments);
    }

    private static (string Name, JsonNode? Value) GetSetting(string key, BackupJobSettings before) =>
        key switch
        {
            "storage" or "schedule" => (key, before[key]),
            "node" => (key, before[key] ?? ""),
            "prune-backups" => ("retention", before[key] ?? ""),
            "mode" => (key, before.Mode),
            "enabled" => (key, before.Enabled),
            // The results of these tools count as trusted, so they must not quote a comment.
            "comment" when before[key] is null => (key, ""),
            _ => (key, null),
        };

    private static (string Name, JsonNode? Value) GetSelection(
        LiveCluster cluster,
        BackupJobSettings before,
        BackupJobSettings after
    )
    {
        if (before["pool"] is { } pool)
        {
            return ("pool", pool);
        }

        if (before.All)
        {
            return ("all_except", ToArray(before.Exclude));
        }

        // A job cannot regain the ID of a deleted guest.
        var allExist = before
            .Guests.Except(after.Guests)
            .All(vmid => cluster.Current.Guest(vmid) is { Missing: false });
        return ("guests", allExist && before.Guests.Count > 0 ? ToArray(before.Guests) : null);
    }

    private static JsonArray ToArray(IEnumerable<int> vmids) => [.. vmids.Select(vmid => (JsonNode)vmid)];
}

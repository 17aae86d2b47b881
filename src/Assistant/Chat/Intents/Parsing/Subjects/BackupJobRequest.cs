using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Turns a recurring backup into a request for a Proxmox backup job.</summary>
internal static class BackupJobRequest
{
    public const string Tool = "create_backup_job";

    public const string Explanation =
        "A Proxmox backup job suits this best: it also runs while Jarvis is down, and prunes old backups. "
        + "It runs in node time.";

    /// <summary>Returns null if a job cannot select these guests or run at these times.</summary>
    /// <exception cref="FormatException">There is no backup storage.</exception>
    public static ToolCallRequest? Create(Utterance message, Intent.ToolCalls action, string schedule, int? keep)
    {
        var backup = action.Requests[0].Arguments;
        var key = action.Target?.Cluster ?? backup["cluster"]?.ToString();
        if (
            keep == 0
            || message.Clusters.Where(c => key is null || c.Key == key).ToList() is not [var cluster]
            || TryReadCalendarEvent(schedule) is not { } calendarEvent
        )
        {
            return null;
        }

        var job = new JsonObject();
        var guests = Select(cluster, action.Target?.Guest, backup["selector"] as JsonObject, job);
        if (guests.Count == 0)
        {
            return null;
        }

        var storages = cluster.Storages.Where(s =>
            !s.Missing && s.Content.Contains("backup") && s.StatusOn(guests[0].Node) is StorageStatus.Available
        );
        job["storage"] = backup["storage"]?.ToString()
            ?? BackupStorageChoice.GetDefault(storages)?.Name
            ?? throw new FormatException($"{guests[0].Node} has no backup storage.");
        job["schedule"] = calendarEvent;
        foreach (var (name, value) in backup.Where(argument => argument.Key is "mode" or "cluster"))
        {
            job[name] = value?.DeepClone();
        }

        if (keep is not null)
        {
            job["retention"] = $"keep-last={keep}";
        }

        return new(Tool, job);
    }

    /// <summary>Adds the selection to the job and returns its guests. A job cannot select by tag.</summary>
    private static List<GuestView> Select(ClusterView cluster, GuestView? guest, JsonObject? selector, JsonObject job)
    {
        var all = cluster.Guests.Where(g => !g.Missing).ToList();
        List<GuestView> listed = selector is null && guest is not null ? [guest] : [];
        switch (selector?.ToList())
        {
            case [{ Key: "pool", Value: var pool }]:
                job["pool"] = $"{pool}";
                return all.FindAll(g => g.Pool == $"{pool}");
            case [{ Key: "node", Value: var node }]:
                job["node"] = $"{node}";
                job["all_except"] = new JsonArray();
                return all.FindAll(g => g.Node == $"{node}");
            case [{ Key: "names", Value: JsonArray names }]:
                var texts = names.Select(name => $"{name}").ToHashSet(StringComparer.Ordinal);
                listed = all.FindAll(g =>
                    texts.Contains(g.Name) || texts.Contains(g.Vmid.ToString(CultureInfo.InvariantCulture))
                );
                break;
        }

        job["guests"] = new JsonArray([.. listed.Select(g => JsonValue.Create(g.Vmid))]);
        return listed;
    }

    private static string? TryReadCalendarEvent(string schedule)
    {
        try
        {
            return ScheduleReader.ReadCalendarEvent(schedule);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}

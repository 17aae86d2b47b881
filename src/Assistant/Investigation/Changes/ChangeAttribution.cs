using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Assistant.Investigation;

/// <summary>The time and the user of a configuration change, as far as the cluster log or a task reports them.</summary>
internal sealed partial record ChangeAttribution(DateTimeOffset At, DateTimeOffset? NotBefore, string? User)
{
    /// <summary>Proxmox logs a request before it writes the configuration, and its clock can differ from ours.</summary>
    private const int ToleranceSeconds = 5;

    [GeneratedRegex(@"^(?:update|move disk|move volume) (?:VM|CT) (?<vmid>[0-9]+): (?<arguments>.*)")]
    private static partial Regex GuestUpdate { get; }

    [GeneratedRegex(@"(?:^| )(?:--?(?:delete|revert|disk|volume) (?<keys>\S+)|-(?<keys>[a-z][\w-]*))")]
    private static partial Regex Option { get; }

    /// <summary>Returns the VMID whose configuration a row of the cluster log changes, or null.</summary>
    public static string? GetUpdatedGuest(ClusterLogRow row) =>
        GuestUpdate.Match(row.Msg ?? "") is { Success: true } match ? match.Groups["vmid"].Value : null;

    /// <summary>
    /// Finds who changed the settings in <paramref name="keys"/> after <paramref name="lastSeenAt"/>, when Proxmox last
    /// returned the previous version.
    /// </summary>
    public static ChangeAttribution Create(
        ConfigSubject subject,
        IReadOnlyList<string> keys,
        DateTimeOffset lastSeenAt,
        DateTimeOffset detectedAt,
        IReadOnlyList<ClusterLogRow> log,
        IReadOnlyList<TaskView> tasks
    )
    {
        var from = lastSeenAt.ToUnixTimeSeconds();
        var to = detectedAt.ToUnixTimeSeconds();
        var rows = log.Where(row => subject.Kind is ConfigKind.Guest && GetUpdatedGuest(row) == subject.Name)
            .Where(row => row.Time >= from - ToleranceSeconds && row.Time <= to + ToleranceSeconds)
            .Where(row => GetKeys(row).Any(keys.Contains))
            .OrderBy(row => row.Time)
            .ToList();
        if (rows.Exists(row => row.Time > from))
        {
            // The earlier rows belong to the previous version.
            rows.RemoveAll(row => row.Time <= from);
        }

        if (rows.Count == 0)
        {
            var users = tasks
                .Where(task => task.State is not TaskState.Failed && CanCause(task, subject, keys))
                .Where(task => task.StartedAt <= detectedAt && (task.EndedAt ?? detectedAt).ToUnixTimeSeconds() >= from)
                .Select(task => task.User);
            return new(detectedAt, lastSeenAt, JoinUsers(users));
        }

        var user = JoinUsers(rows.Select(row => row.User));
        if (keys.Except(rows.SelectMany(GetKeys), StringComparer.Ordinal).Any())
        {
            return new(detectedAt, lastSeenAt, user);
        }

        var first = DateTimeOffset.FromUnixTimeSeconds(Math.Min(rows[0].Time!.Value, to));
        var last = DateTimeOffset.FromUnixTimeSeconds(Math.Min(rows[^1].Time!.Value, to));
        return new(last, first < last ? first : null, user);
    }

    private static IEnumerable<string> GetKeys(ClusterLogRow row) =>
        Option
            .Matches(GuestUpdate.Match(row.Msg ?? "").Groups["arguments"].Value)
            .SelectMany(match => match.Groups["keys"].Value.Split(',', ';'));

    private static bool CanCause(TaskView task, ConfigSubject subject, IReadOnlyList<string> keys) =>
        subject.Kind switch
        {
            ConfigKind.Network => task is { Type: "srvreload", Target: "networking" } && task.Node == subject.Name,
            ConfigKind.Guest when task.Target == subject.Name => task.Type switch
            {
                "qmconfig" or "qmrollback" or "vzrollback" or "qmrestore" or "vzrestore" => true,
                "qmtemplate" or "vztemplate" => keys.Contains("template"),
                "resize" or "qmmove" or "move_volume" => keys.Any(key => GuestVolume.IsSlot(key)),
                _ => false,
            },
            _ => false,
        };

    private static string? JoinUsers(IEnumerable<string?> users)
    {
        var names = users.Where(user => !string.IsNullOrEmpty(user)).Distinct(StringComparer.Ordinal).ToList();
        return names.Count == 0 ? null : string.Join(", ", names);
    }
}

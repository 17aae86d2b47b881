using System.Collections.Immutable;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>The editable settings of a backup job, by their Proxmox keys. Immutable.</summary>
internal sealed class BackupJobSettings
{
    public const string ObjectKind = "backup-job";
    public static readonly string[] SelectionKeys = ["all", "exclude", "pool", "vmid"];

    private BackupJobSettings(ImmutableSortedDictionary<string, string> values) => Values = values;

    public static BackupJobSettings Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal));

    public ImmutableSortedDictionary<string, string> Values { get; }

    public bool Enabled => this["enabled"] != "0";

    public string Mode => this["mode"] ?? "snapshot";

    public string Name => ScheduledBackup.GetName(this["comment"], this["schedule"], this["storage"]);

    /// <summary>Whether <see cref="Name"/> is the job's comment, which is untrusted text.</summary>
    public bool HasComment => !string.IsNullOrWhiteSpace(this["comment"]);

    /// <summary>
    /// Identifies the job in a plan's summary or an error. Models read those, so a job whose comment is untrusted
    /// text is described instead of named.
    /// </summary>
    public string Description =>
        HasComment
            ? Pruner.NameJob(this["comment"], this["schedule"], this["storage"] ?? "the default storage")
            : $"backup job \"{Name}\"";

    public bool All => this["all"] == "1";

    public IReadOnlyList<int> Guests => [.. BackupSelection.ParseIds(this["vmid"]).Order()];

    public IReadOnlyList<int> Exclude => [.. BackupSelection.ParseIds(this["exclude"]).Order()];

    public string? this[string key] => Values.TryGetValue(key, out var value) ? value : null;

    public static BackupJobSettings FromJob(BackupJob job)
    {
        var settings = Empty
            .With("enabled", job.Enabled is false ? "0" : "1")
            .With("schedule", job.Schedule ?? $"{job.Dow} {job.StartTime}".Trim())
            .With("storage", job.Storage)
            .With("dumpdir", job.DumpDir)
            .With("mode", job.Mode)
            .With("node", job.Node)
            .With("comment", job.Comment)
            .With("maxfiles", job.MaxFiles?.ToString(CultureInfo.InvariantCulture))
            .With("remove", job.Remove is false ? "0" : null)
            .With("protected", job.Protected is true ? "1" : null)
            .With(
                "prune-backups",
                job.PruneBackups is { } prune ? JobParameter.GetValues(prune).FirstOrDefault() : null
            );
        return job switch
        {
            { Pool.Length: > 0 } => settings.WithPool(job.Pool),
            { VmId.Length: > 0 } => settings.WithGuests(BackupSelection.ParseIds(job.VmId)),
            { All: true } or { Exclude.Length: > 0 } => settings.WithAllExcept(BackupSelection.ParseIds(job.Exclude)),
            _ => settings,
        };
    }

    /// <summary>Null keeps the setting, and an empty value removes it.</summary>
    public BackupJobSettings With(string key, string? value) =>
        value switch
        {
            null => this,
            "" => new(Values.Remove(key)),
            _ => new(Values.SetItem(key, value)),
        };

    public BackupJobSettings WithPool(string pool) => WithoutSelection().With("pool", pool);

    public BackupJobSettings WithGuests(IEnumerable<int> vmids) => WithoutSelection().With("vmid", JoinIds(vmids));

    public BackupJobSettings WithAllExcept(IEnumerable<int> vmids) =>
        WithoutSelection().With("all", "1").With("exclude", JoinIds(vmids));

    public IReadOnlyList<GuestView> SelectGuests(ClusterView view)
    {
        var selection = new BackupSelection(this["pool"], this["vmid"], All, this["exclude"]);
        var node = this["node"];
        return [.. view.Guests.Where(g => !g.Missing && (node is null || g.Node == node) && selection.Includes(g))];
    }

    /// <param name="id">Null for a job that does not exist yet.</param>
    /// <param name="view">The cluster whose guests the job selects.</param>
    public Pruner ToPruner(string? id, ClusterView view) =>
        new(
            Pruner.NameJob(this["comment"], this["schedule"], this["storage"]),
            this["storage"],
            this["prune-backups"] ?? (this["maxfiles"] is { } count ? $"keep-last={count}" : null),
            SelectGuests(view)
        )
        {
            JobId = id,
            Schedule = CalendarEvent.Parse(this["schedule"]),
            Prunes = this["remove"] != "0",
            Protects = this["protected"] == "1",
        };

    public IReadOnlyList<string> GetChangedKeys(BackupJobSettings before) =>
        [.. Values.Keys.Union(before.Values.Keys).Where(key => this[key] != before[key])];

    /// <summary>Returns the parameters of a change. One without a value removes its setting.</summary>
    public RequestParameters GetUpdate(BackupJobSettings before)
    {
        var changed = GetChangedKeys(before);
        // Proxmox validates a changed selection as a whole.
        var selection = changed.Intersect(SelectionKeys).Any() ? SelectionKeys.Where(Values.ContainsKey) : [];
        RequestParameters update = [];
        foreach (var key in changed.Union(selection))
        {
            update[key] = this[key] is { } value ? [value] : [];
        }

        return update;
    }

    private static string JoinIds(IEnumerable<int> vmids) =>
        string.Join(',', vmids.Distinct().Order().Select(vmid => vmid.ToString(CultureInfo.InvariantCulture)));

    private BackupJobSettings WithoutSelection() => new(Values.RemoveRange(SelectionKeys));
}

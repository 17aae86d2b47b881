using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>A <c>prune-backups</c> setting, such as <c>keep-last=3,keep-weekly=2</c>.</summary>
internal sealed partial class BackupRetention(string? setting)
{
    private const double Tolerance = 1e-6;

    /// <summary>In the order in which Proxmox applies them. Each rule keeps the newest backup of a period.</summary>
    private static readonly (string Name, double Days, Func<DateTime, long> Period)[] Rules =
    [
        ("keep-last", 0, t => t.Ticks),
        ("keep-hourly", 1.0 / 24, t => t.Ticks / TimeSpan.TicksPerHour),
        ("keep-daily", 1, t => t.Date.Ticks),
        ("keep-weekly", 7, t => (ISOWeek.GetYear(t) * 100) + ISOWeek.GetWeekOfYear(t)),
        ("keep-monthly", 30, t => (t.Year * 100) + t.Month),
        ("keep-yearly", 365, t => t.Year),
    ];

    private readonly PropertyString _options = PropertyString.Parse(setting ?? "", "keep-all");

    /// <summary>The number of unprotected backups of a guest at which a backup without pruning fails; 0 means no limit.</summary>
    public int Limit => GetCount("keep-all") > 0 ? 0 : Rules.Sum(rule => GetCount(rule.Name));

    /// <summary>Proxmox never prunes an archive whose name it did not generate.</summary>
    public static bool IsRenamed(StorageVolume backup) =>
        backup.VolId.Contains("/vzdump-", StringComparison.Ordinal) && !StandardName().IsMatch(backup.VolId);

    /// <summary>Roughly how many days the kept backups reach back. Infinite if all are kept.</summary>
    public double GetReach(double backupsPerDay) =>
        Limit == 0 ? double.PositiveInfinity : GetReach(1 / backupsPerDay, double.PositiveInfinity);

    /// <summary>Whether this retention keeps backups at least as densely and as long as another one, in the long run.</summary>
    public bool Preserves(BackupRetention other, double backupsPerDay)
    {
        // Every retention keeps the newest backup.
        if (Limit == 0 || other.Limit == 1)
        {
            return true;
        }

        var interval = 1 / backupsPerDay;
        return other.Limit > 0
            && Rules
                .Where(rule => other.GetCount(rule.Name) > 0)
                .Select(rule => Math.Max(rule.Days, interval))
                .All(spacing =>
                    Math.Max(interval, GetReach(interval, spacing)) + Tolerance >= other.GetReach(interval, spacing)
                );
    }

    /// <summary>Returns the backups that pruning deletes after one more backup, newest first.</summary>
    /// <param name="unprotected">The backups of one VMID that pruning may delete.</param>
    /// <param name="clock">The time of the new backup. Periods follow the node's local time.</param>
    /// <param name="countsNewBackup">False if the new backup is protected.</param>
    public IReadOnlyList<StorageVolume> SelectPruned(
        IEnumerable<StorageVolume> unprotected,
        NodeTime clock,
        bool countsNewBackup = true
    )
    {
        if (Limit == 0)
        {
            return [];
        }

        var zone = TimeZones.Find(clock.TimeZone);
        var offset = (clock.LocalTime ?? clock.Time) - clock.Time;
        var dated = unprotected.Where(b => b.CTime is > 0 and < uint.MaxValue).OrderByDescending(b => b.CTime).ToList();
        long[] added = countsNewBackup ? [clock.Time] : [];
        var times = dated.Select(b => b.CTime!.Value).Concat(added).OrderDescending().ToList();
        HashSet<long> kept = [];
        HashSet<long> superseded = [];
        foreach (var (name, _, period) in Rules)
        {
            long PeriodOf(long time) =>
                period(name is "keep-last" ? DateTime.UnixEpoch.AddSeconds(time) : ToLocal(time));

            var covered = kept.Select(PeriodOf).ToHashSet();
            var periods = times
                .Where(t => !kept.Contains(t) && !superseded.Contains(t) && !covered.Contains(PeriodOf(t)))
                .GroupBy(PeriodOf)
                .Take(GetCount(name))
                .ToList();
            kept.UnionWith(periods.Select(p => p.First()));
            superseded.UnionWith(periods.SelectMany(p => p.Skip(1)));
        }

        return dated.FindAll(b => !kept.Contains(b.CTime!.Value));

        DateTime ToLocal(long time) =>
            zone is null
                ? DateTime.UnixEpoch.AddSeconds(time + offset)
                : TimeZoneInfo.ConvertTimeFromUtc(DateTime.UnixEpoch.AddSeconds(time), zone);
    }

    /// <summary>Returns what is kept, such as "the last 3, 7 daily and 4 weekly backups".</summary>
    public override string ToString()
    {
        if (Limit == 0)
        {
            return "all backups";
        }

        if (Limit == 1 && GetCount("keep-last") == 1)
        {
            return "the last backup";
        }

        var parts = Rules
            .Where(rule => GetCount(rule.Name) > 0)
            .Select(rule => DescribeRule(rule.Name["keep-".Length..], GetCount(rule.Name)))
            .ToList();
        var list = parts.Count == 1 ? parts[0] : $"{string.Join(", ", parts[..^1])} and {parts[^1]}";
        return $"{list} {(Limit == 1 ? "backup" : "backups")}";
    }

    private static string DescribeRule(string period, int count) =>
        period is "last"
            ? string.Create(CultureInfo.InvariantCulture, $"the last {count}")
            : string.Create(CultureInfo.InvariantCulture, $"{count} {period}");

    [GeneratedRegex(
        @"/vzdump-(?:qemu|lxc|openvz)-[0-9]+-[0-9]{4}(?:_[0-9]{2}){2}-[0-9]{2}(?:_[0-9]{2}){2}\.(?:tgz|tar|vma)(?:\.(?:gz|lzo|zst|bz2))?\z"
    )]
    private static partial Regex StandardName();

    /// <summary>The days for which kept backups are at most <paramref name="maxSpacing"/> days apart. Each rule begins where the previous one ends.</summary>
    private double GetReach(double interval, double maxSpacing) =>
        Rules
            .Select(rule => (Count: GetCount(rule.Name), Spacing: Math.Max(rule.Days, interval)))
            .Where(rule => rule.Spacing <= maxSpacing + Tolerance)
            .Sum(rule => rule.Count * rule.Spacing);

    private int GetCount(string name) =>
        int.TryParse(_options[name], NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? Math.Min(count, 1_000_000)
            : 0;
}

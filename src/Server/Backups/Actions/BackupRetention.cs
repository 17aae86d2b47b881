using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Backups.Actions;

/// <summary>A <c>prune-backups</c> setting, such as <c>keep-last=3,keep-weekly=2</c>.</summary>
internal sealed class BackupRetention(string? setting)
{
    /// <summary>In the order in which Proxmox applies them. Each rule keeps the newest backup of a period.</summary>
    private static readonly (string Name, int Days, Func<DateTime, long> Period)[] Rules =
    [
        ("keep-last", 1, t => t.Ticks),
        ("keep-hourly", 1, t => t.Ticks / TimeSpan.TicksPerHour),
        ("keep-daily", 1, t => t.Date.Ticks),
        ("keep-weekly", 7, t => (ISOWeek.GetYear(t) * 100) + ISOWeek.GetWeekOfYear(t)),
        ("keep-monthly", 30, t => (t.Year * 100) + t.Month),
        ("keep-yearly", 365, t => t.Year),
    ];

    private readonly PropertyString _options = PropertyString.Parse(setting ?? "", "keep-all");

    /// <summary>The number of unprotected backups of a guest at which a backup without pruning fails; 0 means no limit.</summary>
    public int Limit => GetCount("keep-all") > 0 ? 0 : Rules.Sum(rule => GetCount(rule.Name));

    /// <summary>Roughly how far back the kept backups reach if there is one a day. Infinite if all are kept.</summary>
    public double Days => Limit == 0 ? double.PositiveInfinity : Rules.Sum(rule => rule.Days * GetCount(rule.Name));

    /// <summary>Returns the backups that pruning deletes after one more backup. Periods follow the node's local time.</summary>
    public IReadOnlyList<StorageVolume> SelectPruned(IEnumerable<StorageVolume> unprotected, NodeTime clock)
    {
        if (Limit == 0)
        {
            return [];
        }

        var offset = (clock.LocalTime ?? clock.Time) - clock.Time;
        var dated = unprotected.Where(b => b.CTime is > 0 and < uint.MaxValue).OrderByDescending(b => b.CTime).ToList();
        var times = dated.Select(b => b.CTime!.Value).Append(clock.Time).OrderDescending().ToList();
        HashSet<long> kept = [];
        HashSet<long> superseded = [];
        foreach (var (name, _, period) in Rules)
        {
            long PeriodOf(long time) => period(DateTime.UnixEpoch.AddSeconds(time + offset));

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
    }

    /// <summary>Returns what is kept, such as "the last 3, 7 daily and 4 weekly backups".</summary>
    public override string ToString()
    {
        if (Limit == 0)
        {
            return "all backups";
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

    private int GetCount(string name) =>
        int.TryParse(_options[name], NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? Math.Min(count, 1_000_000)
            : 0;
}

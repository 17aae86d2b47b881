using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Applies a retention setting such as keep-last=3,keep-daily=7.</summary>
internal static class PruneRules
{
    private static readonly (string Key, Func<DateTimeOffset, string> Slot)[] Rules =
    [
        ("keep-last", t => t.UtcTicks.ToString(CultureInfo.InvariantCulture)),
        ("keep-hourly", t => t.ToString("yyyy-MM-dd-HH", CultureInfo.InvariantCulture)),
        ("keep-daily", t => t.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)),
        ("keep-weekly", t => ISOWeek.GetYear(t.UtcDateTime) + "-" + ISOWeek.GetWeekOfYear(t.UtcDateTime)),
        ("keep-monthly", t => t.ToString("yyyy-MM", CultureInfo.InvariantCulture)),
        ("keep-yearly", t => t.ToString("yyyy", CultureInfo.InvariantCulture)),
    ];

    /// <summary>Marks each backup of one guest as keep, remove or protected.</summary>
    public static Dictionary<VirtualStorageVolume, string> Mark(IEnumerable<VirtualStorageVolume> backups, string spec)
    {
        var keepCounts = Parse(spec);
        var marks = new Dictionary<VirtualStorageVolume, string>();
        var entries = backups.OrderByDescending(b => b.Created).ToList();
        foreach (var backup in entries.Where(b => b.Protected))
        {
            marks[backup] = "protected";
        }

        entries.RemoveAll(b => b.Protected);
        if (keepCounts.Count == 0 || keepCounts.ContainsKey("keep-all"))
        {
            entries.ForEach(e => marks[e] = "keep");
            return marks;
        }

        foreach (var (key, getPeriod) in Rules)
        {
            var coveredPeriods = entries
                .Where(e => marks.GetValueOrDefault(e) == "keep")
                .Select(e => getPeriod(e.Created))
                .ToHashSet();
            var newPeriods = new HashSet<string>();
            foreach (var entry in entries.Where(e => keepCounts.GetValueOrDefault(key) > 0 && !marks.ContainsKey(e)))
            {
                var id = getPeriod(entry.Created);
                if (!coveredPeriods.Contains(id) && newPeriods.Count < keepCounts[key] && newPeriods.Add(id))
                {
                    marks[entry] = "keep";
                }
            }
        }

        entries.ForEach(e => marks.TryAdd(e, "remove"));
        return marks;
    }

    public static Dictionary<string, int> Parse(string spec)
    {
        var keepCounts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var part in spec.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            var pair = part.Split('=');
            if (
                pair.Length == 2
                && int.TryParse(pair[1], out var n)
                && (pair[0] == "keep-all" || Rules.Any(r => r.Key == pair[0]))
            )
            {
                keepCounts[pair[0]] = n;
            }
        }

        return keepCounts;
    }
}

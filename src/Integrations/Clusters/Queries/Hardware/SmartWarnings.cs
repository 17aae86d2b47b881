using System.Collections.Frozen;
using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds media errors in SMART data. A disk with such errors usually still reports PASSED.</summary>
internal static class SmartWarnings
{
    /// <summary>smartctl's names of error counters: ATA attributes, then lines of the NVMe and SAS reports.</summary>
    private static readonly FrozenDictionary<string, string> Counters = new Dictionary<string, string>
    {
        ["Reallocated_Sector_Ct"] = "reallocated sector",
        ["Reallocate_NAND_Blk_Cnt"] = "reallocated block",
        ["Current_Pending_Sector"] = "pending sector",
        ["Offline_Uncorrectable"] = "uncorrectable sector",
        ["Reported_Uncorrect"] = "uncorrectable error",
        ["Media and Data Integrity Errors"] = "media error",
        ["Elements in grown defect list"] = "grown defect",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public static IReadOnlyList<string> Find(SmartHealth smart)
    {
        List<string?> warnings = [];
        foreach (var attribute in smart.Attributes ?? [])
        {
            warnings.Add(DescribeCounter(attribute.Name, attribute.Raw ?? ""));
            if (attribute.Fail is "NOW")
            {
                warnings.Add($"{attribute.Name} at or below its threshold");
            }
        }

        foreach (var line in (smart.Text ?? "").Split('\n'))
        {
            if (line.Split(':', 2, StringSplitOptions.TrimEntries) is not [var name, var value])
            {
                continue;
            }

            warnings.Add(DescribeCounter(name, value));
            if (name is "Critical Warning" && value is not "0x00")
            {
                warnings.Add($"critical warning {value}");
            }
        }

        return [.. warnings.OfType<string>()];
    }

    private static string? DescribeCounter(string name, string value)
    {
        // A value can have thousands separators, or details after the count: "1,024", "0 (2000 0)".
        var digits = string.Concat(value.TrimStart().TakeWhile(c => c is not ' ').Where(char.IsAsciiDigit));
        if (
            !Counters.TryGetValue(name, out var noun)
            || !long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            || count == 0
        )
        {
            return null;
        }

        return Plural.Format(count, noun);
    }
}

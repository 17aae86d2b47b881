using System.Globalization;

namespace Jarvis.Integrations.Clusters;

/// <summary>What one log line reports, and the values that it names. A value is null if the line has none.</summary>
internal sealed class LogTags(IReadOnlySet<LogTag> tags, IReadOnlyDictionary<string, string> values)
{
    public static LogTags None { get; } = new(new HashSet<LogTag>(), new Dictionary<string, string>());

    /// <summary>The guest to which the reported event happened.</summary>
    public int? Vmid => Find("vmid") is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    /// <summary>A network port, bridge port, USB port or disk.</summary>
    public string? Device => Find("device") ?? Find("nic") ?? Find("disk");

    public string? Process => Find("process");

    public string? ProcessId => Find("pid");

    public string? Node => Find("node");

    public string? User => Find("user");

    public string? Server => Find("server");

    public string? Pool => Find("pool");

    /// <summary><c>scrub</c> or <c>resilver</c>.</summary>
    public string? Scan => Find("scan");

    /// <summary>The speed in Mbit/s of a link that is slower than 1 Gbit/s.</summary>
    public string? LowSpeed => Find("speed");

    /// <summary>The vendor and product of a USB device, as in <c>1a86:7523</c>.</summary>
    public string? UsbId => Find("vendor") is { } vendor ? $"{vendor}:{Find("product")}" : null;

    public bool IsOutOfSpace => Has(LogTag.NoSpace) && !Has(LogTag.KernelLimit);

    public bool Has(LogTag tag) => tags.Contains(tag);

    public bool HasAny(params ReadOnlySpan<LogTag> candidates)
    {
        foreach (var tag in candidates)
        {
            if (Has(tag))
            {
                return true;
            }
        }

        return false;
    }

    private string? Find(string name) => values.GetValueOrDefault(name);
}

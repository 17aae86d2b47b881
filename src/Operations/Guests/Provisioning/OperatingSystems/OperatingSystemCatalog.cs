using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Operations.Guests;

/// <summary>The operating systems of new VMs, and the ISO names that suggest them.</summary>
internal static partial class OperatingSystemCatalog
{
    private const string Drivers = "drivers";

    private static readonly (string Type, Regex Pattern)[] NameRules =
    [
        .. ReadRows("iso-names.tsv")
            .Select(row =>
                (row[0], new Regex($@"\b(?:{row[1]})\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant))
            ),
    ];

    public static IReadOnlyList<OperatingSystemProfile> All { get; } =
    [.. ReadRows("operating-systems.tsv").Select(ParseProfile)];

    public static OperatingSystemProfile Linux { get; } = Get(OsType.L26);

    /// <summary>Returns the profile for a tool's argument. The default is Linux, also for a name that suggests nothing.</summary>
    public static OperatingSystemProfile Select(OsType? type, string image) =>
        type switch
        {
            null => Linux,
            OsType.Auto => Suggest(image) ?? Linux,
            _ => Get(type.Value),
        };

    /// <summary>Returns the operating system that a file name or volume ID suggests, or null.</summary>
    public static OperatingSystemProfile? Suggest(string image)
    {
        var type = Classify(image);
        return All.FirstOrDefault(profile => profile.Type == type);
    }

    /// <summary>Whether a file name or volume ID is that of the VirtIO drivers for Windows.</summary>
    public static bool IsDriverCd(string image) => Classify(image) == Drivers;

    private static OperatingSystemProfile Get(OsType type) =>
        All.First(profile => profile.Type.Equals(type.ToString(), StringComparison.OrdinalIgnoreCase));

    private static string? Classify(string image)
    {
        var name = string.Join(' ', Word().Matches(Path.GetFileNameWithoutExtension(image)).Select(word => word.Value));
        return Array.Find(NameRules, rule => rule.Pattern.IsMatch(name)).Type;
    }

    private static OperatingSystemProfile ParseProfile(string[] row) =>
        new()
        {
            Type = row[0],
            Name = row[1],
            DiskBus = row[2],
            NetworkModel = row[3],
            ScsiController = row[4] == "-" ? null : row[4],
            NeedsUefiAndTpm = row[5] == "uefi-tpm",
            SupportsDriverCd = row[6] != "-",
            HasDriverCdByDefault = row[6] == "default",
            MemoryMib = int.Parse(row[7], CultureInfo.InvariantCulture),
            DiskGib = int.Parse(row[8], CultureInfo.InvariantCulture),
        };

    private static List<string[]> ReadRows(string file) =>
        [
            .. EmbeddedText
                .Read(typeof(OperatingSystemCatalog), file)
                .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Where(line => !line.StartsWith('#'))
                .Select(line => line.Split('\t')),
        ];

    [GeneratedRegex("[A-Za-z]+|[0-9]+")]
    private static partial Regex Word();
}

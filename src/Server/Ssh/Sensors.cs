using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Ssh;

public sealed record Temperature(string Sensor, double Celsius);

/// <summary>The temperatures of a host, as the files of its kernel have them.</summary>
internal static partial class Sensors
{
    /// <summary>Chips that stand in or at the processor; the others are disks and cards, which are warm by nature.</summary>
    private static readonly string[] Processor =
    [
        "coretemp",
        "k10temp",
        "k8temp",
        "zenpower",
        "x86_pkg_temp",
        "cpu",
        "soc",
        "acpitz",
    ];

    public static RemoteCommand Look { get; } =
        new(
            "find",
            "-L",
            "/sys/class/thermal/",
            "/sys/class/hwmon/",
            "-maxdepth",
            "2",
            "(",
            "-name",
            "temp",
            "-o",
            "-name",
            "type",
            "-o",
            "-name",
            "name",
            "-o",
            "-name",
            "temp*_input",
            "-o",
            "-name",
            "temp*_label",
            ")",
            "-exec",
            "grep",
            "-sH",
            "",
            "{}",
            "+"
        );

    /// <summary>The processor alone, for what looks again and again: a disk that is asked how warm it is never goes to sleep.</summary>
    public static RemoteCommand LookAtProcessor { get; } =
        new(
            "find",
            "-L",
            "/sys/class/thermal/",
            "/sys/class/hwmon/",
            "-mindepth",
            "1",
            "-maxdepth",
            "1",
            "-exec",
            "grep",
            "-qsiE",
            $"^({string.Join('|', Processor)})",
            "{}/name",
            "{}/type",
            ";",
            "-exec",
            "grep",
            "-rsH",
            "--include=temp",
            "--include=type",
            "--include=name",
            "--include=temp*_input",
            "--include=temp*_label",
            "",
            "{}/",
            ";"
        );

    /// <summary>All of them, the hottest first.</summary>
    public static IReadOnlyList<Temperature> Read(string lines)
    {
        var files = lines
            .Split('\n')
            .Select(line => Line().Match(line))
            .Where(m => m.Success)
            .GroupBy(
                m => (Place: m.Groups["place"].Value, File: m.Groups["file"].Value),
                m => m.Groups["value"].Value.Trim()
            )
            .ToDictionary(same => same.Key, same => same.Last());
        return
        [
            .. from file in files
            where file.Key.File == "temp" || file.Key.File.EndsWith("_input", StringComparison.Ordinal)
            where int.TryParse(file.Value, CultureInfo.InvariantCulture, out _)
            let chip = files.GetValueOrDefault(
                (file.Key.Place, file.Key.File == "temp" ? "type" : "name"),
                file.Key.Place
            )
            let label = files.GetValueOrDefault(
                (file.Key.Place, file.Key.File.Replace("_input", "_label", StringComparison.Ordinal))
            )
            let celsius = int.Parse(file.Value, CultureInfo.InvariantCulture) / 1000.0
            orderby celsius descending
            select new Temperature(label is null || file.Key.File == "temp" ? chip : $"{chip} {label}", celsius),
        ];
    }

    /// <summary>How warm the processor is; null where no sensor tells.</summary>
    public static double? OfProcessor(IReadOnlyList<Temperature> sensors) =>
        Processor
            .Select(chip =>
                sensors.FirstOrDefault(s =>
                    s.Sensor.StartsWith(chip, StringComparison.OrdinalIgnoreCase) && s.Celsius is > 0 and < 150
                )
            )
            .FirstOrDefault(s => s is not null)
            ?.Celsius;

    [GeneratedRegex(@"\A/sys/class/\w+/(?<place>\w+)/(?<file>\w+):(?<value>.*)\z")]
    private static partial Regex Line();
}

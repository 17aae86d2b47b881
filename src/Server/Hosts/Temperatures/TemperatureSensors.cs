using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Server.Hosts.Commands;

namespace Jarvis.Server.Hosts.Temperatures;

public sealed record Temperature(string Sensor, double Celsius);

/// <summary>Reads a host's temperature sensors from sysfs.</summary>
internal static partial class TemperatureSensors
{
    /// <summary>
    /// Sensor chips in or near the CPU. The others belong to disks and cards, which normally run warm.
    /// </summary>
    private static readonly string[] CpuSensorNames =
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

    public static RemoteCommand ReadAllCommand { get; } =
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

    /// <summary>
    /// Reads only the CPU sensors, for regular polling, because reading a disk's temperature keeps it from spinning
    /// down.
    /// </summary>
    public static RemoteCommand ReadCpuCommand { get; } =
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
            $"^({string.Join('|', CpuSensorNames)})",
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

    /// <summary>Returns all readings, hottest first.</summary>
    public static IReadOnlyList<Temperature> Parse(string lines)
    {
        var files = lines
            .Split('\n')
            .Select(line => LinePattern().Match(line))
            .Where(m => m.Success)
            .GroupBy(
                m => (Place: m.Groups["place"].Value, File: m.Groups["file"].Value),
                m => m.Groups["value"].Value.Trim()
            )
            .ToDictionary(group => group.Key, group => group.Last());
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

    /// <summary>Returns the CPU temperature, or null if no sensor reports one.</summary>
    public static double? GetCpuTemperature(IReadOnlyList<Temperature> sensors) =>
        CpuSensorNames
            .Select(chip =>
                sensors.FirstOrDefault(s =>
                    s.Sensor.StartsWith(chip, StringComparison.OrdinalIgnoreCase) && s.Celsius is > 0 and < 150
                )
            )
            .FirstOrDefault(s => s is not null)
            ?.Celsius;

    [GeneratedRegex(@"\A/sys/class/\w+/(?<place>\w+)/(?<file>\w+):(?<value>.*)\z")]
    private static partial Regex LinePattern();
}

using System.Globalization;
using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the temperatures, fans and power of a node.</summary>
internal static class SensorFormatter
{
    private const int MaxListed = 4;

    public static string Describe(JsonElement result)
    {
        var node = result.ReadString("node");
        var sensors = result.ReadRows("sensors");

        // An SSD has several sensors, and the one that has limits is often not its hottest.
        var disks = sensors.Where(sensor => sensor.ReadString("device") is not null).OrderByDescending(IsTooHot);
        var others = sensors
            .Where(sensor => sensor.ReadString("device") is null)
            .ToLookup(sensor => sensor.ReadBoolean("mayBeUnconnected") is true, DescribeTemperature);
        var unreadDisks = result
            .ReadRows("unreadDisks")
            .ToLookup(disk => disk.ReadString("state") is "idle", disk => disk.ReadString("device") ?? "");
        string?[] sentences =
        [
            List($"Temperatures on {node}, highest first", others[false])
                ?? List($"Mainboard inputs on {node}, which are unreliable if they are not connected", others[true]),
            List("Disks", disks.DistinctBy(disk => disk.ReadString("device")).Select(DescribeTemperature)),
            List("Idle disks that were not read", unreadDisks[true]),
            List("Disks with an unknown temperature", unreadDisks[false]),
            List("Fans", result.ReadRows("fans").OrderBy(fan => fan.ReadNumber("rpm")).Select(DescribeFan)),
            result.ReadNumber("watts") is { } watts ? $"{node} draws {Format(watts)} W." : null,
            .. result.ReadRows("ups").Select(DescribeUps),
            .. result.ReadRows("hints").Select(hint => hint.ToString()),
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    private static string? List(string label, IEnumerable<string> items) =>
        items.ToList() is { Count: > 0 } all ? $"{label}: {DisplayFormat.List(all, MaxListed)}." : null;

    private static bool IsTooHot(JsonElement sensor) => sensor.ReadString("state") is "warning" or "critical";

    private static string DescribeTemperature(JsonElement sensor)
    {
        var name = sensor.ReadString("device") ?? sensor.ReadString("sensor");
        var state = IsTooHot(sensor) ? " (too hot)" : "";
        return $"{name} {Format(sensor.ReadNumber("celsius"))} °C{state}";
    }

    private static string DescribeFan(JsonElement fan) =>
        fan.ReadString("state") switch
        {
            "ok" => $"{fan.ReadString("name")} {Format(fan.ReadNumber("rpm"))} RPM",
            var state => $"{fan.ReadString("name")} ({state})",
        };

    private static string? DescribeUps(JsonElement ups)
    {
        var about = ups.ReadBoolean("estimated") is true ? "about " : "";
        return ups.ReadNumber("watts") is { } watts
            ? $"Everything on {ups.ReadString("name")} draws {about}{Format(watts)} W together."
            : null;
    }

    private static string Format(double? value) => string.Create(CultureInfo.InvariantCulture, $"{value:0}");
}

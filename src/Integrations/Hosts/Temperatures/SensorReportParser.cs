using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Parses the output of <c>read-sensors.sh</c>. Lines that it does not understand are skipped.</summary>
internal static partial class SensorReportParser
{
    private const int MaxTemperatures = 512;
    private const int MaxFans = 32;
    private const int MaxDisks = 128;
    private const double MaxWatts = 50_000;

    public static SensorReport Parse(string output)
    {
        var lines = output.Split('\n');
        var chips = ParseChips(lines);
        var words = lines.Select(line => line.Split(' ', 2)).Where(parts => parts.Length == 2);
        var byType = words.ToLookup(parts => parts[0], parts => parts[1], StringComparer.Ordinal);
        var samples = byType["drivetemp"].Select(ParseDrivetemp).Concat(byType["smart"].Select(ParseSmart));
        return new()
        {
            Temperatures = ListTemperatures(chips),
            CpuCelsius = GetCpuTemperature(chips),
            Fans = [.. chips.SelectMany(chip => chip.ListFans()).DistinctBy(fan => fan.Id).Take(MaxFans)],
            Disks = ParseDisks(byType["disk"]),
            DiskSamples = samples.DistinctBy(sample => sample.Device).ToDictionary(StringComparer.Ordinal),
            Ipmi = byType["ipmi"].FirstOrDefault() is { } status
                ? new(ParseStatus(status), ParseWatts([.. byType["ipmi-power"]]), ParseIpmiFans(byType["ipmi-fan"]))
                : null,
        };
    }

    private static List<SensorChip> ParseChips(string[] lines) =>
        [
            .. lines
                .Select(line => FilePattern().Match(line))
                .Where(match => match.Success)
                .GroupBy(match => match.Groups["place"].Value)
                .Select(chip => new SensorChip(
                    chip.Key,
                    chip.GroupBy(match => match.Groups["file"].Value)
                        .ToDictionary(file => file.Key, file => file.Last().Groups["value"].Value.Trim())
                )),
        ];

    private static List<SensorReading> ListTemperatures(List<SensorChip> chips)
    {
        // Thermal zones repeat the sensors of the chips.
        var hasChips = chips.Exists(chip => !chip.IsThermalZone && chip.ListTemperatures().Any());
        var readings =
            from chip in chips
            from reading in chip.ListTemperatures()
            select chip.IsThermalZone && hasChips ? reading with { IsDetail = true } : reading;
        var unique = readings.GroupBy(reading => reading.Id).SelectMany(twins => twins.Select(MakeIdUnique));
        return [.. unique.OrderByDescending(reading => reading.Value).Take(MaxTemperatures)];
    }

    /// <summary>The thermal zones of two CPUs look alike, and cheap SSDs can share a serial number.</summary>
    private static SensorReading MakeIdUnique(SensorReading reading, int index) =>
        index == 0 ? reading : reading with { Id = $"{reading.Id}-{index + 1}" };

    /// <summary>Returns the highest temperature of the best kind of CPU chip.</summary>
    private static double? GetCpuTemperature(List<SensorChip> chips) =>
        (
            from chip in chips
            where chip.CpuRank >= 0
            from reading in chip.ListTemperatures()
            where reading.Value > 0
            orderby chip.CpuRank, reading.Value descending
            select reading.Value
        ).FirstOrDefault();

    private static List<ListedDisk> ParseDisks(IEnumerable<string> lines)
    {
        var disks = lines.Select(line => DiskPattern().Match(line)).Where(match => match.Success).Take(MaxDisks);
        List<ListedDisk> listed = [];
        foreach (var groups in disks.Select(match => match.Groups))
        {
            // Cheap USB enclosures have no ID, or one for all of their bays.
            var device = groups["device"].Value;
            var id = SensorText.ToId("disk", groups["wwid"].Value.Trim());
            if (groups["wwid"].Value.Trim() is "" || listed.Exists(other => other.Id == id))
            {
                id = $"disk-{device}";
            }

            listed.Add(new(id, device, groups["rotational"].Value is not "0", groups["counters"].Value));
        }

        return [.. listed.DistinctBy(disk => disk.Device)];
    }

    private static (string Device, DiskSample Sample) ParseDrivetemp(string line)
    {
        var words = line.Split(' ');
        var values = words.Skip(1).Select(word => SensorText.ToCelsius(word)).ToList();
        return values is [> 0 and var celsius, var max, var crit]
            ? (words[0], new(SourceStatus.Ok, celsius, max, crit))
            : (words[0], new(SourceStatus.Absent));
    }

    /// <summary>smartctl's exit status is a bit mask, and is not zero for a disk that merely has logged errors.</summary>
    private static (string Device, DiskSample Sample) ParseSmart(string line)
    {
        var words = line.Split(' ', 3);
        var status = words.ElementAtOrDefault(1) ?? "";
        if (!status.All(char.IsAsciiDigit) || status is "3")
        {
            return (words[0], new(status is "3" ? SourceStatus.Asleep : ParseStatus(status)));
        }

        try
        {
            var report = JsonElement.Parse(words.ElementAtOrDefault(2) ?? "");
            var temperature = ReadProperty(report, "temperature");
            var crit = ReadCelsius("limit_max") ?? ReadCelsius("drive_trip");
            var missing = status is "2" ? SourceStatus.Failed : SourceStatus.Absent;
            return ReadCelsius("current") is > 0 and var celsius
                ? (words[0], new(SourceStatus.Ok, celsius, ReadCelsius("op_limit_max"), crit))
                : (words[0], new(missing));

            double? ReadCelsius(string name) => SensorText.ToCelsius(ReadProperty(temperature, name).ToString(), 1);
        }
        catch (JsonException)
        {
            return (words[0], new(SourceStatus.Failed));
        }
    }

    private static JsonElement ReadProperty(JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object && element.TryGetProperty(name, out var value) ? value : default;

    private static SourceStatus ParseStatus(string status) =>
        status.Trim() switch
        {
            "ok" => SourceStatus.Ok,
            "absent" => SourceStatus.Absent,
            "missing" => SourceStatus.NotInstalled,
            "denied" => SourceStatus.Denied,
            _ => SourceStatus.Failed,
        };

    /// <summary>A board without a measuring power supply reports 0 W, or a reading that is "deactivated".</summary>
    private static double? ParseWatts(List<string> lines)
    {
        var reading = lines.Select(line => WattsPattern().Match(line)).FirstOrDefault(match => match.Success);
        return lines.Exists(line => line.Contains("deactivated", StringComparison.Ordinal))
            ? null
            : SensorText.ToNumber(reading?.Groups["watts"].Value, 1, MaxWatts);
    }

    /// <summary>"No Reading" is unknown, not 0 RPM: a controller that is being reset reports it for every fan.</summary>
    private static List<FanSample> ParseIpmiFans(IEnumerable<string> lines)
    {
        var fans =
            from line in lines
            let match = IpmiFanPattern().Match(line)
            where match.Success
            let number = match.Groups["number"].Value
            select new FanSample(
                $"ipmi-fan-{number}",
                SensorText.ToName(match.Groups["name"].Value) ?? $"Fan {number}",
                match.Groups["rpm"].Success ? SensorText.ToRpm(match.Groups["rpm"].Value) : null
            );
        return [.. fans.DistinctBy(fan => fan.Id).Take(MaxFans)];
    }

    [GeneratedRegex(@"\A/sys/class/\w+/(?<place>\w{1,32})/(?<file>\w+):(?<value>.*)\z")]
    private static partial Regex FilePattern();

    [GeneratedRegex(@"\A(?<device>sd[a-z]{1,3}) (?<rotational>[01]?) (?<counters>[0-9]+/[0-9]+)(?: (?<wwid>.*))?\z")]
    private static partial Regex DiskPattern();

    [GeneratedRegex(@"Instantaneous power reading: +(?<watts>[0-9]+) Watts")]
    private static partial Regex WattsPattern();

    [GeneratedRegex(@"\A(?<name>[^|]*)\| (?<number>[0-9A-F]{2})h \|[^|]*\|[^|]*\| (?:(?<rpm>[0-9.]+) RPM|No Reading)")]
    private static partial Regex IpmiFanPattern();
}

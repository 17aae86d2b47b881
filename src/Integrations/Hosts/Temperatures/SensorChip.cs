using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>A sensor chip or thermal zone in sysfs.</summary>
/// <param name="place">Its folder, such as <c>hwmon3</c>. The number can change with each boot.</param>
/// <param name="files">The content of its files, by name.</param>
internal sealed partial class SensorChip(string place, IReadOnlyDictionary<string, string> files)
{
    /// <summary>Below 20% of full power, many fans stand still by design.</summary>
    private const double MinStartingPwm = 51;

    /// <summary>The board's own sensor, which counts as the CPU's only if there is no other.</summary>
    private const string AcpiZone = "acpitz";

    /// <summary>Chips in or near the CPU, best first.</summary>
    private static readonly string[] CpuChips =
    [
        "coretemp",
        "k10temp",
        "k8temp",
        "zenpower",
        "x86_pkg_temp",
        "cpu",
        "soc",
        AcpiZone,
    ];

    /// <summary>Graphics cards and laptop-style controllers, which stop their fans whenever they are cool.</summary>
    private static readonly string[] FanStopChips = ["amdgpu", "nouveau", "i915", "xe", "thinkpad", "dell_smm"];

    public bool IsThermalZone => files.ContainsKey("temp");

    /// <summary>The position in the list of CPU chips, or -1.</summary>
    public int CpuRank => Array.FindIndex(CpuChips, chip => Name.StartsWith(chip, StringComparison.OrdinalIgnoreCase));

    private string Name => SensorText.ToName(Read("name") ?? Read("type")) ?? place;

    private SensorKind Kind =>
        Name switch
        {
            "nvme" => SensorKind.Nvme,
            not AcpiZone when CpuRank >= 0 => SensorKind.Cpu,
            _ => SensorKind.Other,
        };

    public IEnumerable<SensorReading> ListTemperatures()
    {
        List<string> channels = IsThermalZone ? ["temp"] : ListChannels("temp");
        foreach (var channel in channels)
        {
            if (SensorText.ToCelsius(Read(IsThermalZone ? channel : $"{channel}_input")) is not { } celsius)
            {
                continue;
            }

            // The first channel is that of the whole CPU package or SSD.
            var isDetail = Kind is not SensorKind.Other && channel != channels[0];
            var label = SensorText.ToName(Read($"{channel}_label"));
            var chipLabel = $"{Name} {label}".TrimEnd();
            var name = Kind switch
            {
                SensorKind.Cpu => $"CPU {label}".TrimEnd(),
                SensorKind.Nvme => SensorText.ToName(Read("device")) ?? Name,
                _ => chipLabel,
            };
            yield return new(GetId(channel), Kind, name, celsius)
            {
                ChipLabel = chipLabel,
                IsDetail = isDetail,
                Limits = isDetail ? null : GetLimits(channel),
            };
        }
    }

    public IEnumerable<FanSample> ListFans() =>
        from channel in ListChannels("fan")
        let pwm = SensorText.ToNumber(Read($"pwm{channel["fan".Length..]}"), 0, 255)
        select new FanSample(
            GetId(channel),
            SensorText.ToName(Read($"{channel}_label")) ?? $"{Name} {channel}",
            SensorText.ToRpm(Read($"{channel}_input")),
            MayRest: pwm < MinStartingPwm || FanStopChips.Contains(Name)
        );

    private string? Read(string file) => files.GetValueOrDefault(file) is { Length: > 0 } text ? text : null;

    private string GetId(string channel) =>
        SensorText.ToId(channel, $"{Name}/{IsThermalZone}/{Read("serial") ?? Read("device")}");

    private List<string> ListChannels(string type) =>
        [
            .. from file in files.Keys
            let match = InputPattern().Match(file)
            where match.Groups["type"].Value == type
            orderby int.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture)
            select type + match.Groups["number"].Value,
        ];

    /// <summary>The limits of mainboard chips are often unset or arbitrary.</summary>
    private TemperatureLimits? GetLimits(string channel)
    {
        var crit = SensorText.ToCelsius(Read($"{channel}_crit"));
        return Kind switch
        {
            SensorKind.Cpu => DeviceLimits.ForCpu(crit),
            SensorKind.Nvme => DeviceLimits.ForNvme(SensorText.ToCelsius(Read($"{channel}_max")), crit),
            _ => null,
        };
    }

    [GeneratedRegex(@"\A(?<type>temp|fan)(?<number>[0-9]{1,4})_input\z")]
    private static partial Regex InputPattern();
}

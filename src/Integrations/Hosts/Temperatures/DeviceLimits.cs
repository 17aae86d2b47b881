using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Derives temperature limits from what a device reports, and judges a temperature against them.</summary>
internal static class DeviceLimits
{
    /// <summary>Some hard disks name 25 or 40 °C as their recommended maximum, and are rated for 60 °C.</summary>
    [Limit("Lowest temperature limit of a device that is used, in °C")]
    private const double MinPlausible = 50;

    [Limit("Highest temperature limit of a device that is used, in °C")]
    private const double MaxPlausible = 125;

    /// <summary>The distance between the two limits if a device reports only one.</summary>
    [Limit("Distance between the warning and the critical temperature if a device reports only one, in °C")]
    private const double Margin = 5;

    [Limit("Distance below its limit at which a temperature alert ends, in °C")]
    private const double Hysteresis = 3;

    /// <summary>A CPU's "max" is where its fans should run at full speed, so only its critical limit counts.</summary>
    public static TemperatureLimits? ForCpu(double? crit) => FromDevice(null, crit);

    public static TemperatureLimits ForNvme(double? max, double? crit) => FromDevice(max, crit) ?? new(70, 80, false);

    public static TemperatureLimits ForDisk(bool isRotational, double? max, double? crit) =>
        FromDevice(max, crit) ?? (isRotational ? new(55, 60, false) : new(65, 70, false));

    /// <summary>A state ends only a few degrees below its limit.</summary>
    public static SensorState Judge(double celsius, TemperatureLimits? limits, SensorState previous)
    {
        if (limits is null)
        {
            return SensorState.NoLimit;
        }

        if (celsius >= limits.CriticalCelsius - (previous is SensorState.Critical ? Hysteresis : 0))
        {
            return SensorState.Critical;
        }

        var wasHot = previous is SensorState.Warning or SensorState.Critical;
        return celsius >= limits.WarningCelsius - (wasHot ? Hysteresis : 0) ? SensorState.Warning : SensorState.Ok;
    }

    private static TemperatureLimits? FromDevice(double? max, double? crit) =>
        (KeepPlausible(max), KeepPlausible(crit)) switch
        {
            ({ } warning, { } critical) when warning < critical => new(warning, critical, true),
            (_, { } critical) => new(critical - Margin, critical, true),
            ({ } warning, null) => new(warning, warning + Margin, true),
            _ => null,
        };

    private static double? KeepPlausible(double? limit) =>
        limit is >= MinPlausible and <= MaxPlausible ? Math.Round(limit.Value) : null;
}

using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>Describes a UPS for users. The texts contain nothing that the UPS chooses, except numbers.</summary>
internal static class UpsText
{
    public static string FormatPercent(double percent) => string.Create(CultureInfo.InvariantCulture, $"{percent:0}%");

    /// <summary>For example "64% charge, about 12 min left".</summary>
    public static string DescribeBattery(UpsStatus status)
    {
        var charge = status.ChargePercent is { } percent ? $"{FormatPercent(percent)} charge" : "unknown charge";
        return status.RuntimeSeconds is { } seconds ? $"{charge}, about {Durations.FormatShort(seconds)} left" : charge;
    }

    public static string Summarize(UpsStatus status)
    {
        var state = status.State switch
        {
            UpsState.Online => $"{status.Name} is on mains power ({DescribeBattery(status)}).",
            UpsState.OnBattery => $"{status.Name} is on battery ({DescribeBattery(status)}).",
            UpsState.Calibrating => $"{status.Name} is testing its battery ({DescribeBattery(status)}).",
            UpsState.Off => $"{status.Name} has switched its outlets off.",
            UpsState.NoContact => $"There is no contact with {status.Name}, so its state is unknown.",
            _ => $"{status.Name} has not been read yet.",
        };
        (bool Applies, string Text)[] warnings =
        [
            (status.LowBattery, " The battery is low."),
            (status.ReplaceBattery, " The battery needs to be replaced."),
            (status.Overloaded, " The UPS is overloaded."),
            (status.Bypass, " The battery is bypassed."),
            (status.Alarm, " The UPS reports an alarm."),
            (status.ForcedShutdown && !status.ForcedShutdownStale, " NUT has ordered a shutdown."),
            (status.ForcedShutdownStale, " NUT still reports an earlier forced shutdown (FSD)."),
        ];
        return state + string.Concat(warnings.Where(warning => warning.Applies).Select(warning => warning.Text));
    }
}

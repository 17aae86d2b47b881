using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Ups.Nut;

namespace Jarvis.Server.Ups;

/// <summary>Converts NUT's variables to a status. Only known status words and numbers in range are used.</summary>
internal static class UpsStatusFactory
{
    private const int MaxModelLength = 60;
    private const double MaxRuntimeSeconds = 7 * 86_400;
    private const double MaxWatts = 1_000_000;

    /// <summary>An overloaded UPS reports more than 100%.</summary>
    private const double MaxLoadPercent = 300;

    public static UpsStatus CreateUnknown(UpsConnection connection, DateTimeOffset now) =>
        Describe(
            new()
            {
                Key = connection.Key,
                Name = connection.Name,
                State = UpsState.Unknown,
                Since = now,
            },
            connection
        );

    /// <summary>Applies the settings of a connection to a status of the same device.</summary>
    public static UpsStatus Describe(UpsStatus status, UpsConnection connection) =>
        status with
        {
            Name = connection.Name,
            Simulated = connection.IsDemo,
            Cluster = connection.Cluster,
            Nodes = connection.Nodes,
        };

    /// <exception cref="NutException">The variables do not say whether the UPS has mains power.</exception>
    public static UpsStatus FromVariables(
        UpsStatus previous,
        IReadOnlyDictionary<string, string> variables,
        DateTimeOffset now
    )
    {
        var flags = variables
            .GetValueOrDefault("ups.status", "")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var state = GetState(flags);
        var load = ReadNumber("ups.load", MaxLoadPercent);
        var measuredWatts = ReadNumber("ups.realpower", MaxWatts) ?? ReadNumber("output.realpower", MaxWatts);
        var estimatedWatts = load * ReadNumber("ups.realpower.nominal", MaxWatts) / 100;
        return Reset(previous, state, now) with
        {
            LastContactAt = now,
            OnBatterySince = state is UpsState.OnBattery ? previous.OnBatterySince ?? now : null,
            LowBattery = flags.Contains("LB"),
            ReplaceBattery = flags.Contains("RB"),
            ForcedShutdown = flags.Contains("FSD"),
            Overloaded = flags.Contains("OVER"),
            Bypass = flags.Contains("BYPASS"),
            Charging = flags.Contains("CHRG"),
            ChargePercent = ReadNumber("battery.charge", 100),
            RuntimeSeconds = ReadNumber("battery.runtime", MaxRuntimeSeconds),
            LoadPercent = load,
            Watts = measuredWatts ?? (estimatedWatts is { } watts ? Math.Round(watts) : null),
            WattsEstimated = measuredWatts is null && estimatedWatts is not null,
            InputVolts = ReadNumber("input.voltage", 1_000),
            LowChargePercent = ReadNumber("battery.charge.low", 100),
            LowRuntimeSeconds = ReadNumber("battery.runtime.low", MaxRuntimeSeconds),
            Model = GetModel(variables),
        };

        double? ReadNumber(string name, double max) => ParseNumber(variables.GetValueOrDefault(name), max);
    }

    public static UpsStatus FromError(UpsStatus previous, string error, DateTimeOffset now) =>
        Reset(previous, UpsState.NoContact, now) with
        {
            Error = error,
            LastContactAt = previous.LastContactAt,
            LastKnownState = previous.HasContact ? previous.State : previous.LastKnownState,
            OnBatterySince = previous.OnBatterySince,
            Model = previous.Model,
        };

    private static UpsStatus Reset(UpsStatus previous, UpsState state, DateTimeOffset now) =>
        new()
        {
            Key = previous.Key,
            Name = previous.Name,
            Simulated = previous.Simulated,
            Cluster = previous.Cluster,
            Nodes = previous.Nodes,
            State = state,
            Since = previous.State == state ? previous.Since : now,
            CheckedAt = now,
        };

    private static UpsState GetState(HashSet<string> flags) =>
        flags switch
        {
            _ when flags.Contains("CAL") => UpsState.Calibrating,
            _ when flags.Contains("OB") => UpsState.OnBattery,
            _ when flags.Contains("OFF") => UpsState.Off,
            _ when flags.Contains("OL") || flags.Contains("BYPASS") => UpsState.Online,
            _ => throw new NutException("The UPS does not report whether it has mains power. Check the NUT driver."),
        };

    private static double? ParseNumber(string? text, double max)
    {
        var isNumber = double.TryParse(
            text?.Trim(),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var number
        );
        return isNumber && number >= 0 && number <= max ? number : null;
    }

    private static string? GetModel(IReadOnlyDictionary<string, string> variables)
    {
        var manufacturer = variables.GetValueOrDefault("device.mfr") ?? variables.GetValueOrDefault("ups.mfr");
        var model = variables.GetValueOrDefault("device.model") ?? variables.GetValueOrDefault("ups.model");
        var text = $"{manufacturer?.Trim()} {model?.Trim()}".Trim();
        return text.Length == 0 ? null : PlainText.Shown(text, MaxModelLength);
    }
}

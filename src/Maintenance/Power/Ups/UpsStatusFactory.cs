using System.Collections.Immutable;
using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// Converts NUT's variables to a status. Only known status words and numbers in range are used, and a placeholder or a
/// value that the other readings contradict is unknown.
/// </summary>
internal static class UpsStatusFactory
{
    private const int MaxModelLength = 60;
    private const int MaxAlarmLength = 200;
    private const double MaxRuntimeSeconds = 7 * 86_400;
    private const double MaxWatts = 1_000_000;

    /// <summary>An overloaded UPS reports more than 100%.</summary>
    private const double MaxLoadPercent = 300;

    /// <summary>The largest value of a 16-bit register, which devices report for "not available".</summary>
    private const double UnavailableRuntime = ushort.MaxValue;

    /// <summary>From this charge, a runtime of 0 is not a measurement.</summary>
    private const double AmpleChargePercent = 50;

    /// <summary>From this runtime, a charge of 0 is not a measurement.</summary>
    private const double AmpleRuntimeSeconds = 600;

    private const double MinMainsVolts = 50;

    private static readonly string[] DrainedFlags = [UpsFlags.Online, UpsFlags.Discharging, UpsFlags.LowBattery];

    private static readonly TimeSpan MaxTestStartDelay = TimeSpan.FromMinutes(1);

    /// <summary>NUT cuts the output within minutes of its order, but keeps the flag until its server restarts.</summary>
    [Limit("Time on mains power after which NUT's shutdown order (`FSD`) is ignored")]
    private static readonly TimeSpan MaxOrderAge = TimeSpan.FromMinutes(10);

    /// <summary>After a longer gap, the flag can come from a power cut that is over.</summary>
    private static readonly TimeSpan MaxGapBeforeOrder = TimeSpan.FromMinutes(1);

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
        var volts = ReadNumber("input.voltage", 1_000);
        if (
            variables.GetValueOrDefault("ups.test.result")?.Contains("progress", StringComparison.OrdinalIgnoreCase)
            is true
        )
        {
            flags.Add(UpsFlags.Testing);
        }

        var since = flags.ToImmutableDictionary(
            flag => flag,
            flag => previous.Trend.Flags.GetValueOrDefault(flag, now),
            StringComparer.OrdinalIgnoreCase
        );
        var charge = ReadNumber("battery.charge", 100);
        var hasMainsVoltage = volts >= Math.Max(MinMainsVolts, ReadNumber("input.transfer.low", 1_000) ?? 0);
        var hasLostInput = previous.Trend.MeasuresInput && volts < MinMainsVolts;
        // The power can fail during a test, and the test's result can be stuck.
        var mayRunOut = hasLostInput || (flags.Contains(UpsFlags.LowBattery) && !hasMainsVoltage);
        var isTesting = flags.Contains(UpsFlags.Calibrating) || (BeganWithTest(since) && !mayRunOut);
        var isInDoubt =
            flags.IsSupersetOf([UpsFlags.Online, UpsFlags.Discharging])
            && !flags.Contains(UpsFlags.Charging)
            && !isTesting
            && !hasMainsVoltage;
        var drain =
            isInDoubt && charge is { } percent
                ? ChargeDrain.Update(previous.Trend.Drain, percent, flags.Contains(UpsFlags.LowBattery), now)
                : null;
        var isDraining = drain?.IsPowerCut ?? (isInDoubt && HasLastingLowBattery(since, now));
        var state = GetState(flags, isTesting, hasLostInput || isDraining);
        var runtime = ReadNumber("battery.runtime", MaxRuntimeSeconds);
        runtime = runtime is UnavailableRuntime ? null : runtime;
        var trend = new UpsTrend
        {
            Flags = since,
            Drain = drain,
            Charge = ValueTrend.Update(previous.Trend.Charge, charge, state is UpsState.Online, now),
            Runtime = ValueTrend.Update(previous.Trend.Runtime, runtime, state is UpsState.Online, now),
            MeasuresInput = previous.Trend.MeasuresInput || volts >= MinMainsVolts,
            ShutdownOrderedAt = flags.Contains(UpsFlags.ForcedShutdown) ? GetOrderTime(previous, state, now) : null,
        };
        var load = ReadNumber("ups.load", MaxLoadPercent);
        var measuredWatts = ReadNumber("ups.realpower", MaxWatts) ?? ReadNumber("output.realpower", MaxWatts);
        var estimatedWatts = load * ReadNumber("ups.realpower.nominal", MaxWatts) / 100;
        return Reset(previous, state, now) with
        {
            LastContactAt = now,
            OnBatterySince = state is UpsState.OnBattery ? previous.OnBatterySince ?? drain?.FallingSince ?? now : null,
            Trend = trend,
            LowBattery = flags.Contains(UpsFlags.LowBattery),
            ReplaceBattery = flags.Contains(UpsFlags.ReplaceBattery),
            ForcedShutdown = flags.Contains(UpsFlags.ForcedShutdown),
            ForcedShutdownStale = flags.Contains(UpsFlags.ForcedShutdown) && trend.ShutdownOrderedAt is null,
            Overloaded = flags.Contains(UpsFlags.Overloaded),
            Bypass = flags.Contains(UpsFlags.Bypass),
            Alarm = flags.Contains(UpsFlags.Alarm),
            AlarmText = flags.Contains(UpsFlags.Alarm)
                ? Shorten(variables.GetValueOrDefault("ups.alarm"), MaxAlarmLength)
                : null,
            Charging = flags.Contains(UpsFlags.Charging),
            ChargePercent = DropFalseZero(charge, trend.Charge, isContradicted: runtime >= AmpleRuntimeSeconds),
            RuntimeSeconds = DropFalseZero(runtime, trend.Runtime, isContradicted: charge >= AmpleChargePercent),
            LoadPercent = load,
            Watts = measuredWatts ?? (estimatedWatts is { } watts ? Math.Round(watts) : null),
            WattsEstimated = measuredWatts is null && estimatedWatts is not null,
            InputVolts = volts,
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
            Trend = previous.Trend,
        };

    /// <summary>A test that was "in progress" long before the discharge is a stuck value, and must not hide a power cut.</summary>
    private static bool BeganWithTest(ImmutableDictionary<string, DateTimeOffset> since) =>
        since.TryGetValue(UpsFlags.Testing, out var testSince)
        && (since.TryGetValue(UpsFlags.OnBattery, out var start) || since.TryGetValue(UpsFlags.Discharging, out start))
        && start - testSince <= MaxTestStartDelay;

    /// <summary>The only evidence of a UPS that reports no charge.</summary>
    private static bool HasLastingLowBattery(ImmutableDictionary<string, DateTimeOffset> since, DateTimeOffset now) =>
        DrainedFlags.All(flag => now - since.GetValueOrDefault(flag, now) >= ChargeDrain.MinDuration);

    /// <summary>Outside a test, a battery that discharges without mains power is in a power cut, even if the UPS says OL.</summary>
    private static UpsState GetState(HashSet<string> flags, bool isTesting, bool hasLostMains) =>
        flags switch
        {
            _ when isTesting => UpsState.Calibrating,
            _ when hasLostMains && flags.Contains(UpsFlags.Discharging) => UpsState.OnBattery,
            _ when flags.Contains(UpsFlags.OnBattery) => UpsState.OnBattery,
            _ when flags.Contains(UpsFlags.Off) => UpsState.Off,
            _ when flags.Overlaps([UpsFlags.Online, UpsFlags.Bypass]) => UpsState.Online,
            _ => throw new NutException("The UPS does not report whether it has mains power. Check the NUT driver."),
        };

    /// <summary>Returns when the forced shutdown that the UPS reports was ordered, or null if the order is old.</summary>
    private static DateTimeOffset? GetOrderTime(UpsStatus previous, UpsState state, DateTimeOffset now)
    {
        var isOnBattery = state is UpsState.OnBattery;
        if (!previous.Trend.Flags.ContainsKey(UpsFlags.ForcedShutdown))
        {
            return isOnBattery || now - previous.LastContactAt <= MaxGapBeforeOrder ? now : null;
        }

        var orderedAt = previous.Trend.ShutdownOrderedAt;
        return isOnBattery || now - orderedAt < MaxOrderAge ? orderedAt : null;
    }

    private static double? DropFalseZero(double? value, ValueTrend? trend, bool isContradicted) =>
        value is 0 && (isContradicted || trend is { IsFixed: true }) ? null : value;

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
        return Shorten($"{manufacturer?.Trim()} {model?.Trim()}", MaxModelLength);
    }

    private static string? Shorten(string? text, int maxLength) =>
        string.IsNullOrWhiteSpace(text) ? null : PlainText.Shown(text.Trim(), maxLength);
}

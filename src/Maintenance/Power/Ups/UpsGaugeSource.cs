using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The Prometheus series of each UPS. Without contact, only <c>jarvis_ups_up</c> has a value.</summary>
internal sealed class UpsGaugeSource(IUpsStatusSource source) : IGaugeSource
{
    public IEnumerable<GaugeFamily> Collect()
    {
        var polled = source.All.Where(ups => ups.State is not UpsState.Unknown).ToList();
        return
        [
            Value("jarvis_ups_up", "1 if the last poll of the UPS succeeded.", ups => ups.HasContact ? 1 : 0),
            Flag("jarvis_ups_on_battery", "1 if mains power has failed.", ups => ups.State is UpsState.OnBattery),
            Flag("jarvis_ups_low_battery", "1 if the UPS reports a low battery.", ups => ups.LowBattery),
            Flag("jarvis_ups_replace_battery", "1 if the battery needs to be replaced.", ups => ups.ReplaceBattery),
            Value("jarvis_ups_charge_ratio", "Battery charge, from 0 to 1.", ups => ups.ChargePercent / 100),
            Value("jarvis_ups_runtime_seconds", "Estimated runtime on battery.", ups => ups.RuntimeSeconds),
            Value("jarvis_ups_load_ratio", "Load, where 1 is the rated load.", ups => ups.LoadPercent / 100),
            Value("jarvis_ups_power_watts", "Output power, measured or estimated from the load.", ups => ups.Watts),
            Value("jarvis_ups_input_volts", "Mains voltage.", ups => ups.InputVolts),
        ];

        GaugeFamily Value(string name, string help, Func<UpsStatus, double?> read) =>
            new(name, help, polled.Select(ups => new GaugeSample(GetLabels(ups), read(ups))));

        GaugeFamily Flag(string name, string help, Func<UpsStatus, bool> read) =>
            Value(name, help, ups => ups.HasContact ? Convert.ToDouble(read(ups)) : null);
    }

    private static string GetLabels(UpsStatus ups) => PrometheusText.Labels(("ups", ups.Key), ("name", ups.Name));
}

using System.Text.Json;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Temperatures;
using Jarvis.Server.Ups;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class HardwareFormatterTests
{
    private static readonly DateTimeOffset Noon = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly UpsStatus Unknown = UpsStatusFactory.CreateUnknown(
        new("a1", "Rack", "127.0.0.1", 3493, "rack", "lab", []),
        Noon
    );

    [Fact]
    public void A_hot_SSD_is_not_hidden_by_its_other_sensors_and_an_unread_disk_is_named()
    {
        Temperature[] sensors =
        [
            new("nvme Sensor 2", 95) { Device = "nvme0", State = SensorState.NoLimit },
            new("nvme Composite", 83) { Device = "nvme0", State = SensorState.Warning },
        ];
        var result = new NodeTemperature("lab", "pve1", sensors)
        {
            UnreadDisks = [new("sda", SensorState.Idle), new("sdb", SensorState.Unknown)],
            Ups = [new("Rack", 225, Estimated: true)],
        };

        Assert.Equal(
            "Disks: nvme0 83 °C (too hot). Idle disks that were not read: sda. "
                + "Disks with an unknown temperature: sdb. Everything on Rack draws about 225 W together.",
            SensorFormatter.Describe(JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web))
        );
    }

    [Fact]
    public void A_UPS_is_described_with_its_estimated_watts_and_its_last_power_cut()
    {
        var status = Unknown with
        {
            State = UpsState.Online,
            ChargePercent = 100,
            LoadPercent = 25,
            Watts = 225,
            WattsEstimated = true,
        };

        Assert.Equal(
            "Rack is on mains power (100% charge). The load is 25% (about 225 W). "
                + "The last power cut began 30 minutes ago and lasted 10 minutes.",
            Describe(status, new(Noon.AddMinutes(-30), Noon.AddMinutes(-20)))
        );
    }

    [Fact]
    public void Lost_contact_does_not_end_a_power_cut() =>
        Assert.Equal(
            "There is no contact with Rack, so its state is unknown. No answer. The power cut began 5 minutes ago.",
            Describe(UpsStatusFactory.FromError(Unknown, "No answer.", Noon), new(Noon.AddMinutes(-5), null))
        );

    private static string Describe(UpsStatus status, PowerCut powerCut)
    {
        UpsReport[] reports = [new(UpsText.Summarize(status), status, [powerCut], null)];
        return UpsFormatter.Describe(JsonSerializer.SerializeToElement(reports, JsonSerializerOptions.Web), Noon);
    }
}

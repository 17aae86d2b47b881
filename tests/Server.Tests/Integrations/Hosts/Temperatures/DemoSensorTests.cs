using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Demo;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.All)]
public sealed class DemoSensorTests
{
    [Fact]
    public async Task Faults_of_the_demo_reach_the_alerts_the_history_the_metrics_and_the_diagnosis()
    {
        await using var rig = await ClusterRig.StartAsync(
            [],
            [("Demo:Scenario", "homelab"), ("Demo:AdminPort", "0"), ("Auth:AccessMinutes", "60")],
            sharesClockWithDemo: true
        );
        var (cluster, tools) = (rig.Clusters.Only!, new ToolRig { Cluster = rig });
        var alerts = rig.Server.Services.GetRequiredService<AlertStore>();
        var warmedUp = rig.Server.Time.GetUtcNow().AddMinutes(3);
        await rig.WaitForViewAsync(cluster, view => view.Header.ObservedAt >= warmedUp);

        var result = await tools.ReadAsync("get_node_temperature", new { node = "atlas" });
        Assert.Equal(
            "sdc",
            Assert.Single(result.GetProperty("unreadDisks").EnumerateArray()).GetProperty("device").GetString()
        );
        Assert.Equal(2, result.GetProperty("fans").GetArrayLength());
        Assert.True(
            result.GetProperty("ups")[0].GetProperty("watts").GetDouble() > result.GetProperty("watts").GetDouble()
        );
        Assert.Empty(ListSensorAlerts());

        await AddFaultAsync(rig, "fan-fail");
        await AddFaultAsync(rig, "overheat");
        await rig.WaitForViewAsync(cluster, _ => ListSensorAlerts().Count == 2);
        Assert.Equal([AlertKinds.CpuTemperatureLimit, AlertKinds.FanStopped], ListSensorAlerts());

        var cpu = cluster.Temperatures.Find("atlas")!.MainSensors.Single(sensor => sensor.Kind is SensorKind.Cpu);
        var history = await rig.RequestAsync($"/api/clusters/demo/nodes/atlas/sensors/{cpu.Id}/history?hours=1");
        Assert.Contains(history.GetProperty("values").EnumerateArray(), value =>
            value.ValueKind is JsonValueKind.Number && value.GetDouble() > 99
        );
        using var scrape = await rig.RequestAsync(HttpMethod.Get, "/metrics");
        var metrics = await scrape.Content.ReadAsStringAsync(ToolRig.Cancellation);
        Assert.Contains(
            "jarvis_node_cpu_temperature_celsius{cluster=\"demo\",node=\"atlas\"} 100",
            metrics,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("nct6798 fan3", metrics, StringComparison.Ordinal);
        var diagnosis = await tools.ReadAsync("diagnose", new { target = "node/atlas", symptom = "slow" });
        Assert.Equal("overheating", diagnosis.GetProperty("cause").GetString());

        List<string> ListSensorAlerts() =>
            [
                .. alerts
                    .Active.Select(alert => alert.Kind)
                    .Where(kind =>
                        kind is AlertKinds.CpuTemperatureLimit or AlertKinds.DiskTemperature or AlertKinds.FanStopped
                    )
                    .Order(StringComparer.Ordinal),
            ];
    }

    private static async Task AddFaultAsync(ClusterRig rig, string kind)
    {
        var admin = rig.Server.Services.GetRequiredService<DemoSimulator>().Admin!;
        using var http = new HttpClient(MemoryNetwork.CreateHandler());
        using var body = new StringContent(JsonSerializer.Serialize(new { kind, target = "atlas" }));
        using var response = await http.PostAsync(new Uri(admin, "/faults"), body, ToolRig.Cancellation);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }
}

using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class SensorCheckTests
{
    [Theory]
    [InlineData(NodeStatus.Online, false, 0)]
    [InlineData(NodeStatus.Online, true, 1)]
    [InlineData(NodeStatus.Offline, false, 1)]
    public async Task Without_readings_an_alert_ends_only_30_minutes_after_the_sensors_were_turned_off(
        NodeStatus status,
        bool readsFail,
        int remaining
    )
    {
        var time = new FakeTimeProvider();
        var check = new SensorCheck(time);
        var cluster = new LiveCluster(new("lab", "Lab", false, ClusterOrigin.Added), 10);
        var node = new NodeView
        {
            Name = "pve1",
            Status = NodeStatus.Online,
            ObservedAt = time.GetUtcNow(),
        };
        var fan = new SensorReading("fan1", SensorKind.Fan, "CPU fan", 0) { State = SensorState.Stopped };
        cluster.Publish(cluster.Current.View with { Nodes = [node] });
        cluster.Temperatures.Record("pve1", new(null, time.GetUtcNow()) { Sensors = [fan] });
        IReadOnlyList<AlertCondition> conditions = [];

        await EvaluateAsync(minutesLater: 0);
        Assert.Equal(AlertKinds.FanStopped, Assert.Single(conditions).Kind);

        cluster.Publish(cluster.Current.View with { Nodes = [node with { Status = status }] });
        await EvaluateAsync(minutesLater: 3);
        await EvaluateAsync(minutesLater: 29);
        Assert.Single(conditions);

        if (readsFail)
        {
            cluster.Temperatures.Record("pve1", new(null, time.GetUtcNow()));
        }

        await EvaluateAsync(minutesLater: 1);
        Assert.Equal(remaining, conditions.Count);

        async Task EvaluateAsync(int minutesLater)
        {
            time.Advance(TimeSpan.FromMinutes(minutesLater));
            var context = new AlertCheckContext(cluster, new(), conditions, _ => { });
            conditions = (await check.EvaluateAsync(context, TestContext.Current.CancellationToken))!;
        }
    }
}

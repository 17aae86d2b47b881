using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

public sealed class UpsApiTests
{
    [Fact]
    [CoversTools("get_ups_status")]
    public async Task A_power_cut_is_one_problem_with_history_and_lost_contact_is_its_own_state()
    {
        await using var rig = await UpsRig.StartAsync();
        Assert.Contains(
            "Settings → UPS",
            await rig.Tools.GetErrorAsync("get_ups_status", new { }),
            StringComparison.Ordinal
        );
        Assert.Equal("online", (await rig.AddAsync()).GetProperty("state").GetString());
        List<UpsState?> changes = [];
        rig.Cluster.Server.Services.GetRequiredService<IUpsStatusSource>().Changed += change =>
            changes.AddRange(change.HasStateChanged ? [change.Current?.State] : []);

        var powerCut = await rig.FaultAsync("power-cut", ("charge", "60"), ("runtime", "6000"));
        Assert.Equal("ups-on-battery", await rig.PollAsync(3));
        Assert.Matches(@"jarvis_ups_on_battery\{[^}]*\} 1\n", await rig.ScrapeAsync());

        var silence = await rig.FaultAsync("ups-no-contact");
        Assert.Equal("ups-on-battery", await rig.PollAsync());
        Assert.Equal((UpsState.NoContact, null), (rig.Status.State, rig.Status.ChargePercent));
        Assert.Equal("ups-no-contact", await rig.PollAsync(2));
        var metrics = await rig.ScrapeAsync();
        Assert.Matches(@"jarvis_ups_up\{[^}]*\} 0\n", metrics);
        Assert.DoesNotContain("jarvis_ups_on_battery", metrics, StringComparison.Ordinal);

        await rig.Simulator.RemoveFaultAsync(silence, ToolRig.Cancellation);
        Assert.Equal("ups-on-battery", await rig.PollAsync());
        await rig.Simulator.RemoveFaultAsync(powerCut, ToolRig.Cancellation);
        Assert.Equal("", await rig.PollAsync());

        Assert.Equal([UpsState.OnBattery, UpsState.NoContact, UpsState.OnBattery, UpsState.Online], changes);
        var report = (await rig.Tools.ReadAsync("get_ups_status", new { ups = "rack", hours = 1 })).GetProperty(
            "items"
        )[0];
        Assert.StartsWith(
            "Rack is on mains power",
            report.GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        var recorded = Assert.Single(report.GetProperty("powerCuts").EnumerateArray());
        Assert.Equal(JsonValueKind.String, recorded.GetProperty("endedAt").ValueKind);
        var history = await rig.Cluster.RequestAsync($"/api/ups/{rig.Status.Key}/history?hours=1");
        Assert.Contains(history.GetProperty("chargePercent").EnumerateArray(), charge =>
            charge.ValueKind is JsonValueKind.Number && charge.GetDouble() is > 55 and < 61
        );
    }

    [Fact]
    public async Task Alerts_follow_the_UPS_while_the_database_is_full()
    {
        await using var rig = await UpsRig.StartAsync();
        await rig.AddAsync();
        var services = rig.Cluster.Server.Services;
        await services
            .GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText =
                        "CREATE TRIGGER full BEFORE INSERT ON monitor_entries BEGIN SELECT RAISE(ABORT, 'disk full'); END";
                    command.ExecuteNonQuery();
                },
                ToolRig.Cancellation
            );

        var powerCut = await rig.FaultAsync("power-cut", ("charge", "60"), ("runtime", "6000"));
        Assert.Equal("ups-on-battery", await rig.PollAsync(3));
        Assert.False(await services.GetRequiredService<AlertStore>().Entries.TryCatchUpAsync(ToolRig.Cancellation));

        await rig.Simulator.RemoveFaultAsync(powerCut, ToolRig.Cancellation);
        Assert.Equal("", await rig.PollAsync());
    }

    [Fact]
    public async Task Settings_are_validated_and_tested_and_survive_a_restart()
    {
        await using var rig = await UpsRig.StartAsync();
        var (host, port) = ("127.0.0.1", rig.Port);
        (object Request, HttpStatusCode Status, string Detail)[] refused =
        [
            (new { host = "ups@127.0.0.1", port }, HttpStatusCode.BadRequest, "without a port or UPS name"),
            (new { host, port = 0 }, HttpStatusCode.BadRequest, "The port must be"),
            (
                new
                {
                    host,
                    port,
                    upsName = "ups\nFSD ups",
                },
                HttpStatusCode.BadRequest,
                "letters, digits"
            ),
            (
                new
                {
                    host,
                    port,
                    cluster = "other",
                },
                HttpStatusCode.BadRequest,
                "no cluster"
            ),
            (
                new
                {
                    host,
                    port,
                    cluster = "lab1",
                    nodes = (string[])["pve9"],
                },
                HttpStatusCode.BadRequest,
                "no node"
            ),
            (
                new
                {
                    host,
                    port,
                    upsName = "other",
                },
                HttpStatusCode.UnprocessableEntity,
                "It has ups."
            ),
        ];
        foreach (var (request, status, detail) in refused)
        {
            var problem = await rig.SendAsync(HttpMethod.Post, "/api/ups", request, status);
            Assert.Contains(detail, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }

        var tested = await rig.SendAsync(HttpMethod.Post, "/api/ups/test", new { host, port }, HttpStatusCode.OK);
        Assert.Equal("ups", tested.GetProperty("upsName").GetString());
        var path = $"/api/ups/{(await rig.AddAsync()).GetProperty("key")}";
        await rig.SendAsync(HttpMethod.Post, "/api/ups", new { host, port }, HttpStatusCode.Conflict);

        // An unreachable UPS can be renamed.
        await rig.FaultAsync("ups-no-contact", ("reason", "closed"));
        await rig.SendAsync(
            HttpMethod.Put,
            path,
            new
            {
                host,
                port,
                upsName = "ups",
                name = "Closet",
            },
            HttpStatusCode.OK
        );
        await rig.Cluster.RestartAsync();
        Assert.Equal("ups-no-contact", await rig.PollAsync(3));
        Assert.Equal("Closet", rig.Status.Name);

        await rig.SendAsync(HttpMethod.Delete, path, null, HttpStatusCode.NoContent);
        Assert.Equal("", await rig.PollAsync());
        await rig.SendAsync(HttpMethod.Delete, path, null, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_restart_keeps_that_an_order_is_stale_and_that_the_ups_measures_its_input()
    {
        await using var rig = await UpsRig.StartAsync();
        await rig.FaultAsync("ups-status", ("text", "OL FSD"));
        await rig.AddAsync();
        await rig.PollAsync();
        Assert.True(rig.Status.ForcedShutdownStale);

        await rig.FaultAsync("power-cut");
        await rig.FaultAsync("ups-status", ("text", "OL DISCHRG FSD"));
        await rig.Cluster.RestartAsync();
        await rig.PollAsync();

        Assert.Equal((UpsState.OnBattery, true), (rig.Status.State, rig.Status.ForcedShutdownStale));
    }
}

using System.Text.Json;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class HaToolsTests
{
    private const string Api = "/api/clusters/lab";

    [Fact]
    [CoversTools("add_to_ha", "remove_from_ha")]
    public async Task Adding_and_removing_guests_keeps_their_power_state_and_node()
    {
        await using var rig = await StartAsync("three-nodes", "8.4.1");
        var before = await rig.GetGuestStatesAsync();
        rig.ConfigureAsRoot(105, ("hostpci0", "0000:01:00"));
        var plan = await rig.PlanTextAsync("add_to_ha", new { guest = 105 });
        Assert.All(
            [
                "It stays stopped on pve3",
                "is on the local storage local-lvm, with no replica on pve2",
                "hostpci0 passes through a device",
                "fences itself when it loses quorum",
            ],
            (string text) => Assert.Contains(text, plan, StringComparison.Ordinal)
        );
        await rig.AssertRefusedAsync("add_to_ha", new { guest = 100 }, "already an HA resource");
        await rig.AssertRefusedAsync("add_to_ha", new { guest = 900 }, "it is a template");
        await rig.AssertRefusedAsync("remove_from_ha", new { guest = 104 }, "not an HA resource");
        await rig.PostToProxmoxAsync("/cluster/ha/groups", ("group", "main"), ("nodes", "pve1,pve3"));
        await rig.AssertRefusedAsync(
            "add_to_ha",
            new { guest = 103, group = "main" },
            "would move cache (103) off pve2"
        );
        await rig.AssertRefusedAsync("add_to_ha", new { guest = 103, group = "other" }, "Available: main");

        await rig.RunAsync("add_to_ha", new { guest = 106 }, confirmed: true);
        await rig.RunAsync("add_to_ha", new { guest = 104, group = "main" }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();

        var ha = (await rig.Cluster.RequestAsync($"{Api}/ha")).GetProperty("ha");
        Assert.Equal(
            ["files stopped inactive", "web started ok", "ci started ok"],
            Describe(ha.GetProperty("guests"), "name", "state", "health")
        );
        var ci = await rig.Cluster.RequestAsync($"{Api}/guests/104/ha");
        Assert.Equal(["Group main: prefers pve1, pve3"], ci.GetProperty("ha").GetProperty("placement").ListStrings());
        Assert.Equal("moveDisk", ci.GetProperty("recovery").GetText("fix"));

        await rig.RunAsync("remove_from_ha", new { guest = 104 }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();
        var after = await rig.GetGuestStatesAsync();
        Assert.Equal((before[104], before[106]), (after[104], after[106]));
    }

    [Fact]
    [CoversTools("create_replication_job", "run_replication")]
    public async Task The_fixes_of_the_prediction_lead_to_a_guest_that_fails_over()
    {
        await using var rig = await StartAsync("homelab", "9.1.1");
        Assert.Equal(("down", "addToHa"), await PredictAsync());
        await rig.AssertRefusedAsync("add_to_ha", new { guest = 126, group = "main" }, "replaced HA groups with rules");
        await rig.RunAsync("add_to_ha", new { guest = 126 }, confirmed: true);
        await rig.PostToProxmoxAsync(
            "/cluster/ha/rules",
            ("rule", "near"),
            ("type", "node-affinity"),
            ("resources", "ct:126"),
            ("nodes", "hermes,atlas")
        );
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal(("down", "createReplicationJob"), await PredictAsync());

        await AssertCannotReplicateAsync(120, "hermes", "on shared storage");
        await AssertCannotReplicateAsync(111, "hermes", "hermes has no ZFS storage named tank");
        await AssertCannotReplicateAsync(121, "hermes", "already exists");
        await AssertCannotReplicateAsync(126, "hermes", "the guest is on hermes");
        await rig.AssertRefusedAsync(
            "create_replication_job",
            new
            {
                guest = 126,
                target_node = "atlas",
                schedule = "often",
            },
            "not a Proxmox calendar event"
        );
        await rig.AssertRefusedAsync("run_replication", new { guest = 126 }, "has no replication job");
        var job = new
        {
            guest = 126,
            target_node = "atlas",
            schedule = "*/5",
        };
        Assert.Contains(
            "Replicate grafana (126) from hermes to atlas every 5 minutes.",
            await rig.PlanTextAsync("create_replication_job", job),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Europe/Berlin (node time)",
            $"{await rig.PreviewPlanAsync("create_replication_job", job)}",
            StringComparison.Ordinal
        );
        await rig.RunAsync("create_replication_job", job, confirmed: true);
        await rig.RunAsync("run_replication", new { guest = 126 });
        Assert.Equal(("restarts", null), await PredictAsync());
        Assert.Contains(
            "deletes the HA rule near",
            await rig.PlanTextAsync("remove_from_ha", new { guest = 126 }),
            StringComparison.Ordinal
        );

        await rig.FaultAsync("replication-fail", "126");
        var (_, started) = await rig.CallAsync("run_replication", new { guest = 126 }, respondAsync: true);
        var failed = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(2));
        Assert.Equal("failed", failed.GetText("outcome"));
        Assert.Contains("snapshot in common", failed.GetText("why"), StringComparison.Ordinal);
        Assert.Equal(["grafana failed", "postgres ok"], await DescribeJobsAsync());

        await rig.FaultAsync("node-off", "hermes");
        await rig.AdvanceOneMinuteAsync();
        Assert.Contains("grafana unknown", await DescribeJobsAsync());
        await rig.AssertRefusedAsync("run_replication", new { guest = 121 }, "hermes is not online");

        async Task<(string? Outcome, string? Fix)> PredictAsync()
        {
            var prediction = await rig.ReadAsync("predict_node_loss", new { node = "hermes" });
            var guest = prediction.GetProperty("guests").EnumerateArray().Single(g => g.GetText("name") == "grafana");
            return (guest.GetText("outcome"), guest.GetText("fix"));
        }

        async Task<IEnumerable<string>> DescribeJobsAsync() =>
            Describe((await rig.Cluster.RequestAsync($"{Api}/ha")).GetProperty("replication"), "name", "state");

        Task AssertCannotReplicateAsync(int guest, string node, string reason) =>
            rig.AssertRefusedAsync("create_replication_job", new { guest, target_node = node }, reason);
    }

    private static Task<ToolRig> StartAsync(string scenario, string version) =>
        ActionTestSupport.StartAsync(new() { Scenario = scenario, Version = version });

    private static IEnumerable<string> Describe(JsonElement rows, params string[] fields) =>
        rows.EnumerateArray().Select(row => string.Join(' ', fields.Select(field => row.GetText(field))));
}

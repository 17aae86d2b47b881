using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Gate.Hosting;

namespace Jarvis.Server.Tests.Operations.Nodes;

public sealed class EvacuationTests
{
    private static readonly object Pve1 = new { node = "pve1" };

    [Fact]
    public async Task An_evacuation_that_leaves_a_guest_behind_is_partly_done_and_its_undo_returns_the_others()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("stale-lock", "100", ("lock", "backup"));
        var before = await rig.GetGuestStatesAsync();

        var (answer, summary) = await RunPartlyAsync(rig, "evacuate_node", Pve1);

        Assert.Equal("Migrated 1 of 2 guests", summary.Headline);
        var left = Assert.Single(summary.Targets, target => target.Outcome is TargetOutcome.Skipped);
        Assert.Equal("web (100)", left.Target);
        Assert.Contains("is locked", left.Detail, StringComparison.Ordinal);
        var undo = answer.GetProperty("undo");
        await rig.RunAsync(undo.GetProperty("tool").GetString()!, undo.GetProperty("args"), confirmed: true);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Guests_return_after_a_restart_and_a_failed_return_is_partly_done()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var run = await rig.RunAsync("evacuate_node", new { node = "pve1", target_nodes = new[] { "pve2" } }, true);
        Assert.Equal("2 guests are on pve2", run.GetProperty("verification").GetProperty("detail").GetString());

        await rig.Cluster.RestartAsync();
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal([100, 101], await GetEvacuatedAsync(rig));
        var fault = await rig.FaultAsync("errors", "*", ("status", "403"), ("path", "/nodes/pve2/lxc/101/migrate"));
        var (_, summary) = await RunPartlyAsync(rig, "return_guests", Pve1);
        Assert.Equal("Migrated 1 of 2 guests", summary.Headline);
        Assert.Equal([101], await GetEvacuatedAsync(rig));

        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);
        await rig.RunAsync("return_guests", Pve1, confirmed: true);
        Assert.Equal(before, await rig.GetGuestStatesAsync());

        // A later migration to the same node is no evacuation.
        await rig.RunAsync("migrate_guest", new { guest = 101, target_node = "pve2" }, confirmed: true);
        Assert.Empty(await GetEvacuatedAsync(rig));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_plan_for_a_node_with_twelve_guests_is_one_plan()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "homelab" });

        var plan = (await rig.PreviewAsync("evacuate_node", new { node = "hermes" })).Answer.GetProperty("plan");

        var warnings = plan.GetProperty("warningDetails").EnumerateArray().ToList();
        var texts = warnings.ConvertAll(warning => warning.GetProperty("text").GetString()!);
        Assert.Matches(@"^up to \d+ (minutes|hours) at 100 MB/s$", plan.GetProperty("duration").GetString());
        Assert.InRange(texts.Count(text => text.Contains("will be down", StringComparison.Ordinal)), 1, 2);
        Assert.Single(texts, text => text.StartsWith("atlas/local-zfs", StringComparison.Ordinal));
        Assert.Single(texts, text => text.StartsWith("atlas ", StringComparison.Ordinal));
        Assert.InRange(warnings.Count(warning => warning.GetProperty("severity").GetString() != "note"), 1, 6);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Disks_that_fit_only_one_at_a_time_are_not_planned_together()
    {
        await using var rig = await ToolRig.StartAsync();
        var args = new { node = "pve3", target_nodes = new[] { "pve2" } };
        await rig.FaultAsync("disk-fill", "local-lvm", ("node", "pve3"), ("to-percent", "50"));
        var cluster = rig.Cluster.Simulators[0].Cluster;
        using (cluster.Enter())
        {
            // 88 GiB stay free, for disks of 80 and 20 GiB.
            var storage = cluster.Storages["local-lvm"];
            storage.Total["pve2"] = storage.UsedOn("pve2", cluster.Now) + (88L << 30);
        }

        await rig.AdvanceOneMinuteAsync();

        var plan = await rig.PlanTextAsync("evacuate_node", args);

        Assert.StartsWith("Migrate 2 of 3 guests", plan, StringComparison.Ordinal);
        Assert.Contains(
            "spare (105) will stay on pve3. pve2/local-lvm does not have enough free space.",
            plan,
            StringComparison.Ordinal
        );
    }

    private static async Task<(JsonElement Answer, RunSummary Summary)> RunPartlyAsync(
        ToolRig rig,
        string tool,
        object args
    )
    {
        var (_, started) = await rig.CallAsync(tool, args, confirmed: true, respondAsync: true);
        var answer = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(2));
        var auditId = answer.GetProperty("auditId").GetString()!;
        var services = rig.Cluster.Server.Services;
        return (answer, (await OutcomeAssert.NoSurfaceClaimsSuccessAsync(services, auditId, RunResult.PartlyDone))!);
    }

    private static async Task<List<int>> GetEvacuatedAsync(ToolRig rig)
    {
        var answer = await rig.Cluster.RequestAsync("/api/clusters/lab1/nodes/pve1/evacuated-guests");
        return [.. answer.GetProperty("vmids").EnumerateArray().Select(vmid => vmid.GetInt32())];
    }
}

using System.Text;
using System.Text.Json;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class ImpactAnalyzerTests
{
    [Fact]
    public async Task Only_a_user_can_delete_the_newest_backup()
    {
        await using var rig = await ToolRig.StartAsync();
        var volumes = (await rig.GetFromProxmoxAsync("/nodes/pve2/storage/nfs/content?content=backup&vmid=102"))
            .EnumerateArray()
            .OrderByDescending(v => v.GetProperty("ctime").GetInt64())
            .Select(v => v.GetProperty("volid").GetString()!)
            .ToList();

        Assert.Equal(
            VerdictCode.DenyProtected,
            (await InvokeAsModelAsync(rig, "delete_backup", new { volume = volumes[0] })).Verdict.Code
        );
        Assert.Equal(
            VerdictCode.NeedsHuman,
            (await InvokeAsModelAsync(rig, "delete_backup", new { volume = volumes[1] })).Verdict.Code
        );
    }

    [Fact]
    public async Task Only_a_user_can_stop_the_last_running_member_of_an_HA_group()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "three-nodes", Version = "8" });
        using var lab = ClusterConnectionTesterTests.CreateAdminClient(rig.Cluster.Simulators[0]);
        foreach (var (sid, state) in new[] { ("vm:102", "started"), ("vm:104", "started"), ("vm:105", "stopped") })
        {
            using var form = new FormUrlEncodedContent([new("sid", sid), new("state", state), new("group", "twins")]);
            using var added = await rig.WithClockAsync(
                lab.PostAsync(new Uri("/api2/json/cluster/ha/resources", UriKind.Relative), form, ToolRig.Cancellation)
            );
            Assert.True(added.IsSuccessStatusCode);
        }

        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Count(g => g.HaState is not null) == 4
        );
        Assert.Equal(
            VerdictCode.NeedsHuman,
            (await InvokeAsModelAsync(rig, "stop_vm", new { guest = 102 })).Verdict.Code
        );
        Assert.Equal(
            VerdictCode.DenyProtected,
            (
                await InvokeAsModelAsync(
                    rig,
                    "bulk_guests",
                    new { action = "stop", selector = new { names = new[] { 102, 104 } } }
                )
            )
                .Verdict
                .Code
        );

        await rig.RunAsync("stop_vm", new { guest = 104 }, confirmed: true);
        var refused = await InvokeAsModelAsync(rig, "stop_vm", new { guest = 102 });
        Assert.Equal(VerdictCode.DenyProtected, refused.Verdict.Code);
        Assert.Contains(
            "No replica of the HA group twins would be left running: 102 is the last.",
            refused.Verdict.Why,
            StringComparison.Ordinal
        );
        var plan = (await rig.CallAsync("stop_vm", new { guest = 102 }))
            .Answer.GetProperty("approval")
            .GetProperty("plan");
        Assert.StartsWith(
            "No replica of the HA group twins",
            plan.GetWarningTexts()[1].GetString(),
            StringComparison.Ordinal
        );
        Assert.True(plan.GetProperty("warningDetails")[1].GetProperty("isDowntime").GetBoolean());
    }

    [Fact]
    public async Task Quorum_loss_is_predicted_when_one_node_too_many_stops()
    {
        await using var rig = await ToolRig.StartAsync();
        var analyzer = rig.Cluster.Server.Services.GetRequiredService<ImpactAnalyzer>();
        Task<IReadOnlyList<Consequence>> Analyze(Effect effect, params string[] nodes) =>
            analyzer
                .AnalyzeAsync(
                    new(
                        "reboot",
                        [
                            .. nodes.Select(n => new Touched(
                                new() { Target = new("lab1", Kind.Node, n), Fingerprint = "" },
                                effect
                            )),
                        ]
                    ),
                    ToolRig.Cancellation
                )
                .AsTask();

        Assert.Empty(await Analyze(Effect.Interrupts, "pve2"));
        Assert.Empty(await Analyze(Effect.Changes, "pve2", "pve3"));
        Assert.Equal(ConsequenceKind.LosesQuorum, Assert.Single(await Analyze(Effect.Interrupts, "pve2", "pve3")).Kind);

        await rig.Cluster.Simulators[0].AddFaultAsync("node-off", "pve3", null, ToolRig.Cancellation);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Nodes.Any(n => n.Name == "pve3" && n.Status is NodeStatus.Offline)
        );
        Assert.Contains(
            "1 of 3 nodes would remain, but 2 are needed",
            Assert.Single(await Analyze(Effect.Interrupts, "pve2")).Text,
            StringComparison.Ordinal
        );
    }

    private static async Task<ToolOutcome> InvokeAsModelAsync(ToolRig rig, string tool, object args)
    {
        var kernel = rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>();
        return await rig.WithClockAsync(
            kernel.Invoker.InvokeAsync(
                tool,
                Encoding.UTF8.GetBytes(JsonSerializer.Serialize(args)),
                new Caller.Model { User = "admin", Role = Role.Operator },
                new Turn("test", "one"),
                ToolRig.Cancellation
            )
        );
    }
}

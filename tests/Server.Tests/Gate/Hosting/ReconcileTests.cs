using Jarvis.Gate.Hosting;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class ReconcileTests
{
    [Fact]
    public async Task Task_outcome_resolves_a_run_only_if_the_run_consisted_of_that_task()
    {
        await using var rig = await ToolRig.StartAsync();
        var upid = (await rig.RunAsync("create_snapshot", new { guest = 104, name = "one" }))
            .GetProperty("upid")
            .GetString()!;
        var reconciler = rig.Cluster.Server.Services.GetRequiredService<TaskRunReconciler>();

        Assert.Equal(
            RunState.Completed,
            (await ReconcileAsync(upid, Guest(104), new("lab1", Kind.Node, "pve3"))).State
        );
        // More guests were to follow after this task.
        Assert.Equal(RunState.Unknown, (await ReconcileAsync(upid, Guest(104), Guest(105))).State);
        // The only guest had been migrated, but the node still had to reboot.
        Assert.Equal(RunState.Unknown, (await ReconcileToolAsync("maintain_node", upid, Guest(104))).State);
        // An HA task only records the request. The HA manager may or may not carry it out.
        Assert.Equal(
            RunState.Unknown,
            (await ReconcileAsync(upid.Replace("qmsnapshot", "hastart", StringComparison.Ordinal), Guest(104))).State
        );
        Assert.Equal(RunState.Unknown, (await ReconcileAsync(null, Guest(104))).State);

        static Target Guest(int vmid) => new("lab1", Kind.Guest, $"{vmid}");
        Task<Reconciled> ReconcileAsync(string? task, params Target[] runTargets) =>
            ReconcileToolAsync("some_tool", task, runTargets);
        async Task<Reconciled> ReconcileToolAsync(string tool, string? task, params Target[] runTargets) =>
            await reconciler.ReconcileAsync(
                new("a1", tool, "{}", runTargets, task, rig.Cluster.Server.Time.GetUtcNow()),
                ToolRig.Cancellation
            );
    }
}

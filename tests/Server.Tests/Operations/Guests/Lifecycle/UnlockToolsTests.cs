using System.Net;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class UnlockToolsTests
{
    private const string StatusPath = "/nodes/pve3/qemu/104/status/current";
    private const string UnlockRequest = """{"tool":"unlock_guest","args":{"guest":104},"confirmed":true}""";

    [Fact]
    [CoversTools("unlock_guest")]
    public async Task Without_SSH_the_plan_is_refused_with_the_manual_command_and_nothing_changes()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        await LockAsync(rig, 104, "migrate");

        await rig.AssertRefusedAsync(
            "unlock_guest",
            new { guest = 104 },
            "Run this as root on pve3: `qm unlock 104`. The guest was being migrated. Make sure that it is not running on another node"
        );

        Assert.Equal("migrate", (await rig.GetFromProxmoxAsync(StatusPath)).GetProperty("lock").GetString());

        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task With_SSH_the_lock_is_removed_on_the_node()
    {
        await using var rig = await HostRig.StartAsync();
        var log = Path.Combine(rig.Host.StubFolder, "unlocked");
        foreach (var program in new[] { "qm", "pct" })
        {
            rig.Host.AddStub(program, $"echo {program} \"$@\" >> {log}");
        }

        foreach (var (vmid, command) in new[] { (102, "qm unlock 102"), (101, "pct unlock 101") })
        {
            await LockAsync(rig.Tools, vmid, "migrate");
            var plan = (await rig.Tools.PreviewAsync("unlock_guest", new { guest = vmid })).Answer.GetProperty("plan");
            Assert.Contains(plan.GetWarningTexts().EnumerateArray(), w =>
                w.GetString()!.Contains($"`{command}`", StringComparison.Ordinal)
            );
            Assert.False(File.Exists(log) && File.ReadAllText(log).Contains(command, StringComparison.Ordinal));

            var (_, started) = await rig.Tools.CallAsync(
                "unlock_guest",
                new { guest = vmid },
                confirmed: true,
                respondAsync: true
            );
            // The stub cannot reach the simulator, so the test removes the lock once the command has run.
            await Polling.UntilAsync(command, () =>
                File.Exists(log) && File.ReadAllText(log).Contains(command, StringComparison.Ordinal)
            );

            rig.Tools.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests[vmid].Lock = null);
            var run = await rig.Tools.WaitForSuccessAsync(started);

            Assert.Equal("migrate", run.GetProperty("result").GetProperty("lock").GetString());
            Assert.EndsWith(
                $"{command}\n",
                await File.ReadAllTextAsync(log, ToolRig.Cancellation),
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task Unlocking_a_guest_without_a_lock_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AssertDeniedAsync(HttpStatusCode.Conflict, "DENY_STATE", UnlockRequest);
    }

    [Fact]
    public async Task Lock_of_a_running_task_is_not_removed()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "104"), ("storage", "nfs"), ("mode", "snapshot"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Guests.Any(g => g is { Vmid: 104, Lock: "backup" })
        );

        await rig.AssertDeniedAsync(HttpStatusCode.Conflict, "DENY_STATE", UnlockRequest);

        Assert.Equal("backup", (await rig.GetFromProxmoxAsync(StatusPath)).GetProperty("lock").GetString());
    }

    [Theory]
    [InlineData(103, "disk", "`pct unlock 103`")]
    [InlineData(105, "suspended", "Start it to resume it")]
    public async Task Lock_that_cannot_be_removed_is_refused_with_the_next_step(
        int vmid,
        string lockName,
        string expected
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await LockAsync(rig, vmid, lockName);
        var (status, answer) = await rig.CallAsync("unlock_guest", new { guest = vmid }, confirmed: true);
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains(expected, answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static async Task LockAsync(ToolRig rig, int vmid, string lockName)
    {
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync(
                "stale-lock",
                $"{vmid}",
                new Dictionary<string, string> { ["lock"] = lockName },
                ToolRig.Cancellation
            );
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Guests.Any(g => g.Vmid == vmid && g.Lock == lockName)
        );
    }
}

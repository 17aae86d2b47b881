namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class VmRebootTests
{
    [Theory]
    [InlineData(102, "pve2", "qmstart")]
    [InlineData(100, "pve1", "hastart")]
    public async Task A_reboot_completes_only_after_the_second_task_has_started_the_VM(
        int vmid,
        string node,
        string task
    )
    {
        await using var rig = await ToolRig.StartAsync();
        var since = rig.Cluster.Server.Time.GetUtcNow().ToUnixTimeSeconds();

        await rig.RunAsync("restart_vm", new { guest = vmid }, confirmed: true);

        var status = await rig.GetFromProxmoxAsync($"/nodes/{node}/qemu/{vmid}/status/current");
        Assert.Equal("running", status.GetProperty("status").GetString());
        var tasks = await rig.GetFromProxmoxAsync($"/nodes/{node}/tasks?vmid={vmid}&since={since}&source=all");
        Assert.Contains(tasks.EnumerateArray(), t => t.GetProperty("type").GetString() == task);
    }

    [Fact]
    public async Task A_reboot_whose_start_task_fails_reports_that_error()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Simulators[0].AddFaultAsync("storage-offline", "local-lvm", null, ToolRig.Cancellation);

        var (_, started) = await rig.CallAsync("restart_vm", new { guest = 102 }, confirmed: true, respondAsync: true);
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(2));

        Assert.Equal("failed", run.GetProperty("outcome").GetString());
        Assert.Contains(
            "failed to start again: storage 'local-lvm' is not online",
            run.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }
}

namespace Jarvis.Server.Tests.Operations;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RepairStateTests
{
    [Fact]
    public async Task A_VM_that_a_full_storage_has_halted_during_its_backup_is_resumed()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("guest-halt", "104", ("state", "io-error"));
        await rig.FaultAsync("stale-lock", "104", ("lock", "backup"));

        await rig.RunAsync("resume_vm", new { guest = 104 }, confirmed: true);

        var status = await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/104/status/current");
        Assert.Equal("running", status.GetProperty("qmpstatus").GetString());
    }
}

namespace Jarvis.Server.Tests.Operations.Guests;

[WithWorkers(WorkerGroups.Automation)]
public sealed class TemplateConversionTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Tool = "convert_to_template";

    [Fact]
    [CoversTools(Tool)]
    public async Task A_VM_becomes_a_template_once_it_has_no_snapshots()
    {
        var rig = await shared.GetToolRigAsync();
        var args = new { guest = 105 };
        var snapshot = new { guest = 105, name = "before" };
        await rig.RunAsync("create_snapshot", snapshot);
        await rig.AssertRefusedAsync(Tool, args, "cannot have snapshots, and spare (105) has before");
        await rig.RunAsync("delete_snapshot", snapshot, confirmed: true);
        var schedule = new
        {
            tool = "start_vm",
            args,
            schedule = "0 3 1 1 *",
        };
        await rig.RunAsync("create_schedule", schedule, confirmed: true);

        var plan = await rig.PlanTextAsync(Tool, args);
        await rig.RunAsync(Tool, args, confirmed: true);

        Assert.Contains("This cannot be undone.", plan, StringComparison.Ordinal);
        Assert.Contains("Its schedules are kept (Start VM)", plan, StringComparison.Ordinal);
        Assert.Equal(
            1,
            (await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/105/config")).GetProperty("template").GetInt32()
        );
        Assert.True(rig.Cluster.Clusters.Only!.Current.Guest(105)!.Template);
    }

    [Fact]
    public async Task A_container_is_converted_by_a_task_that_Proxmox_does_not_name()
    {
        var rig = await shared.GetToolRigAsync();
        var container = new
        {
            node = "pve2",
            name = "base",
            new_vmid = 250,
            template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst",
        };
        await rig.RunAsync("create_container", container, confirmed: true);

        var run = await rig.RunAsync(Tool, new { guest = 250 }, confirmed: true);

        Assert.Contains(
            ":vztemplate:250:",
            run.GetProperty("result").GetProperty("upid").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(104, "Shut it down first")]
    [InlineData(900, "already a template")]
    public async Task Running_guests_and_templates_are_refused(int guest, string reason) =>
        await (await shared.GetToolRigAsync()).AssertRefusedAsync(Tool, new { guest }, reason);
}

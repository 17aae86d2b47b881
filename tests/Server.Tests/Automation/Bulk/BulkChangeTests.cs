using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Clusters;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine.Guests;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Automation.Bulk;

public sealed class BulkChangeTests
{
    [Fact]
    [CoversTools("delete_old_snapshots")]
    public async Task Only_old_snapshots_are_deleted_and_excepted_or_protected_guests_keep_theirs()
    {
        await using var rig = await ToolRig.StartAsync();
        foreach (var vmid in (int[])[102, 104, 105])
        {
            AddSnapshot(rig, vmid, "old", days: 15);
            AddSnapshot(rig, vmid, "recent", days: 13);
        }

        rig.AccessGuest(105, guest => guest.Config["tags"] = "jarvis-protected");
        await rig.AdvanceOneMinuteAsync();
        var args = new { older_than_days = 14, except = (string[])["db"] };

        Assert.Contains(
            "It is protected.",
            await rig.PlanTextAsync("delete_old_snapshots", args),
            StringComparison.Ordinal
        );
        await rig.WaitForSuccessAsync(await rig.ApproveAsync("delete_old_snapshots", args));

        var table = await rig.ReadAsync("get_snapshots", new { guest = "102,104,105" });
        Assert.Equal(
            ["db old", "db recent", "ci recent", "spare old", "spare recent"],
            table
                .GetProperty("items")
                .EnumerateArray()
                .Where(row => row.GetText("name") is "old" or "recent")
                .Select(row => $"{row.GetText("guest")} {row.GetText("name")}")
        );
    }

    [Fact]
    [CoversTools("set_guest_purposes")]
    public async Task Purposes_are_written_above_the_notes_and_appear_in_the_lab_record()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.AccessGuest(104, guest => guest.Config["description"] = "password: hunter2");
        object[] purposes =
        [
            new { guest = "ci", purpose = "Builds the website" },
            new { guest = 103, purpose = "Docs" },
        ];

        await rig.WaitForSuccessAsync(await rig.ApproveAsync("set_guest_purposes", new { purposes }));

        rig.AccessGuest(104, guest =>
            Assert.Equal("Purpose: Builds the website\n\npassword: hunter2", guest.Config["description"]?.TrimEnd())
        );
        var record = (await rig.ReadAsync("get_lab_record", new { part = "guests" })).GetText("markdown");
        Assert.Contains("| ci (104) | Builds the website |", record, StringComparison.Ordinal);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(30)]
    [InlineData(500)]
    public async Task A_model_needs_no_approval_to_read_the_lab_and_one_for_each_bulk_change(int count)
    {
        await using var cluster = await ClusterRig.StartAsync(
            [1],
            [],
            TestServices.RemoveMonitor,
            new()
            {
                Scenario = "fleet",
                Nodes = 5,
                Guests = count,
            }
        );
        var rig = new ToolRig { Cluster = cluster };
        var vmids = cluster.Clusters.Only!.Current.View.Guests.Where(g => !g.Template).Select(g => g.Vmid).ToList();
        vmids.ForEach(vmid => AddSnapshot(rig, vmid, "old", days: 15));
        var purposes = vmids.Select(vmid => new { guest = vmid, purpose = "Test" });

        Assert.IsNotType<ToolOutcome.Refused>(await InvokeAsModelAsync(rig, "get_lab_record", new { }));
        ToolOutcome[] requests =
        [
            await InvokeAsModelAsync(rig, "delete_old_snapshots", new { older_than_days = 14 }),
            await InvokeAsModelAsync(rig, "set_guest_purposes", new { purposes }),
        ];

        Assert.All(requests, request =>
            Assert.Equal(vmids.Count, Assert.IsType<ToolOutcome.Waiting>(request).Approval.Plan.Targets.Count)
        );
    }

    private static Task<ToolOutcome> InvokeAsModelAsync(ToolRig rig, string tool, object args) =>
        rig
            .Cluster.Server.Services.GetRequiredService<SafetyKernel>()
            .Invoker.InvokeAsync(
                tool,
                JsonSerializer.SerializeToUtf8Bytes(args),
                new Caller.Model { User = "admin", Role = Role.Admin },
                new Turn("test", "c1"),
                ToolRig.Cancellation
            );

    private static void AddSnapshot(ToolRig rig, int vmid, string name, int days)
    {
        var at = rig.Cluster.Server.Time.GetUtcNow().AddDays(-days);
        rig.AccessGuest(vmid, guest =>
        {
            guest.Snapshots.Add(new GuestSnapshot(name, guest.SnapshotParent, at, "", false, guest.Config.Copy()));
            guest.SnapshotParent = name;
        });
    }
}

using System.Net;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Automation.BulkActions;

public sealed class BulkChangeTests(ITestOutputHelper output)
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

        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("tags", "jarvis-protected"));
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
            [("Auth:AccessMinutes", "60")],
            scenario: new()
            {
                Scenario = "fleet",
                Nodes = 5,
                Guests = count,
            }
        );
        var rig = new ToolRig { Cluster = cluster };
        var vmids = cluster.Clusters.Only!.Current.View.Guests.Where(g => !g.Template).Select(g => g.Vmid).ToList();
        vmids.ForEach(vmid => AddSnapshot(rig, vmid, "old", days: 15));
        vmids.ForEach(vmid => AddSnapshot(rig, vmid, "recent", days: 1));
        var purposes = vmids.Select(vmid => new { guest = vmid, purpose = $"Serves team {vmid}" });
        var latency = await rig.FaultAsync("slow", "*", ("seconds", "0.1"));

        var read = await InvokeAsModelAsync(rig, "get_lab_record", new { });
        Assert.True(read is ToolOutcome.Completed or ToolOutcome.Running, read.ToString());
        var writing = await ApproveOnceAsync(rig, "set_guest_purposes", new { purposes }, vmids.Count);
        await WaitForSuccessAsync(rig, writing, TimeSpan.FromMilliseconds(100));
        var record = (await rig.WithClockAsync(cluster.RequestAsync("/api/lab-record"))).GetText("markdown");
        var deletion = await ApproveOnceAsync(rig, "delete_old_snapshots", new { older_than_days = 14 }, vmids.Count);
        // Without the latency, the clock can take larger steps through the tasks.
        await cluster.Simulators[0].RemoveFaultAsync(latency, ToolRig.Cancellation);
        await WaitForSuccessAsync(rig, deletion, TimeSpan.FromSeconds(2));

        Assert.All(vmids, vmid =>
        {
            Assert.Contains($"({vmid}) | Serves team {vmid} |", record, StringComparison.Ordinal);
            rig.AccessGuest(vmid, guest =>
            {
                Assert.DoesNotContain(guest.Snapshots, snapshot => snapshot.Name is "old");
                Assert.Contains(guest.Snapshots, snapshot => snapshot.Name is "recent");
            });
        });
    }

    private static SafetyKernel GetKernel(ToolRig rig) =>
        rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>();

    private static Task<ToolOutcome> InvokeAsModelAsync(ToolRig rig, string tool, object args) =>
        rig.WithClockAsync(
            GetKernel(rig)
                .Invoker.InvokeAsync(
                    tool,
                    JsonSerializer.SerializeToUtf8Bytes(args),
                    new Caller.Model { User = "admin", Role = Role.Admin },
                    new Turn("test", "c1"),
                    ToolRig.Cancellation
                )
        );

    private async Task WaitForSuccessAsync(ToolRig rig, string auditId, TimeSpan step)
    {
        var clock = rig.Cluster.Server.Time;
        var startedAt = clock.GetUtcNow();
        ToolOutcome? outcome;
        do
        {
            outcome = await clock.RunUntilAsync(GetKernel(rig).Invoker.EndOfAsync(auditId, ToolRig.Cancellation), step);
        } while (outcome is ToolOutcome.Running);

        Assert.True(outcome is ToolOutcome.Completed, outcome?.ToString());
        output.WriteLine($"Ran for {clock.GetUtcNow() - startedAt}");
    }

    /// <summary>Returns the audit id of the run.</summary>
    private async Task<string> ApproveOnceAsync(ToolRig rig, string tool, object args, int guests)
    {
        var clock = rig.Cluster.Server.Time;
        var requestedAt = clock.GetUtcNow();
        var request = await InvokeAsModelAsync(rig, tool, args);
        Assert.True(request is ToolOutcome.Waiting, request.ToString());
        var approval = ((ToolOutcome.Waiting)request).Approval;
        Assert.Equal(guests, approval.Plan.Targets.Count);
        output.WriteLine($"Planned {tool} for {guests} guests in {clock.GetUtcNow() - requestedAt}");

        var (status, answer) = await rig.SendAsync(
            """{"decision":"approve"}""",
            path: $"/api/approvals/{approval.Id}/decide",
            respondAsync: true
        );

        Assert.True(status is HttpStatusCode.OK, $"{status} {answer}");
        return answer.GetText("auditId")!;
    }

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

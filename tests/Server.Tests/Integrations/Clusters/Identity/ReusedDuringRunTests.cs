using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.GuestChanges.GuestChangeSupport;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>A guest is deleted, replaced or migrated while a run holds its VMID.</summary>
public sealed class ReusedDuringRunTests
{
    private const int Ci = 104;
    private const string Path = "/nodes/pve3/qemu/104";
    private const string Replaced = "ci (104) was deleted, and another guest has its ID.";

    [Theory]
    [InlineData(GuestChangeStage.Prepare)]
    [InlineData(GuestChangeStage.Apply)]
    [InlineData(GuestChangeStage.Check)]
    public async Task A_change_ends_and_sends_nothing_to_the_new_guest(GuestChangeStage stage)
    {
        await using var rig = await StartAsync();
        var run = await StartChangeAsync(rig, stage);

        Replace(rig);
        var commands = await CountCommandsAsync(rig);
        var outcome = await rig.WaitForRunAsync(run, ClockStep);

        AssertFailed(outcome, Replaced);
        Assert.Equal(commands, await CountCommandsAsync(rig));
        Assert.DoesNotContain(UndoTool, $"{outcome}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_change_ends_when_its_guest_is_deleted()
    {
        await using var rig = await StartAsync();
        var run = await StartChangeAsync(rig, GuestChangeStage.Check);

        await rig.RunInProxmoxAsync($"{Path}/status/stop");
        await rig.SendToProxmoxAsync(HttpMethod.Delete, Path);

        AssertFailed(await rig.WaitForRunAsync(run, ClockStep), "ci (104) was deleted.");
    }

    [Fact]
    public async Task After_a_restart_the_new_guest_is_not_asked_for_the_result()
    {
        await using var rig = await StartAsync();
        var run = await StartChangeAsync(rig, GuestChangeStage.Check);
        var commands = "";

        await rig.RestartAsync(async () =>
        {
            Replace(rig);
            commands = await CountCommandsAsync(rig);
        });

        await AdvanceUntilAsync(rig, "/api/audit", audit =>
            audit.GetRawText().Contains("its guest has been deleted since", StringComparison.Ordinal)
        );
        Assert.Equal(commands, await CountCommandsAsync(rig));
        Assert.Contains(
            $"{run.GetProperty("auditId")}",
            $"{await rig.GetAsync("/api/audit")}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_update_is_neither_verified_nor_rolled_back_in_the_new_guest()
    {
        await using var rig = await StartAsync();
        var run = await rig.ApproveAsync(Tool, new { guest = Ci });
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Verify);

        Replace(rig);

        AssertFailed(await rig.WaitForRunAsync(run, ClockStep), Replaced);
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    public async Task A_wait_is_not_satisfied_by_the_new_guest()
    {
        await using var rig = await StartAsync(Ci);
        var fault = await rig.FaultAsync("guest-service-down", $"{Ci}");
        var job = JobTestSupport.Job(("wait_for_service_checks", new { guest = Ci }), ("stop_vm", new { guest = 102 }));
        var run = await rig.ApproveAsync(JobTestSupport.Tool, job);
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(20), ClockStep);

        Replace(rig);
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);

        AssertFailed(await rig.WaitForRunAsync(run, ClockStep), Replaced);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_backup_of_the_earlier_guest_neither_expires_nor_counts_for_the_new_guest()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(Ci, guest => guest.Config["scsi0"] = "nfs:104/vm-104-disk-0.raw,size=1G");
        var backup = (await UpdateAsync(rig, new { guest = Ci })).Backup!;
        var cluster = rig.Cluster.Clusters.Only!;
        var resolver = rig.Cluster.Server.Services.GetRequiredService<TargetResolver>();
        var handle = resolver.CreateHandle(cluster, cluster.Current.Guest(Ci)!);
        Assert.NotNull(await rig.WithClockAsync(RestorePointBackups.FindAsync(handle, backup, ToolRig.Cancellation)));

        Replace(rig);
        await Assert.ThrowsAsync<GuestGoneException>(() =>
            rig.WithClockAsync(handle.LocateAsync(ToolRig.Cancellation))
        );

        Assert.Null(await rig.WithClockAsync(RestorePointBackups.FindAsync(handle, backup, ToolRig.Cancellation)));
        Assert.True(await rig.WithClockAsync(RestorePointBackups.IsLastAsync(handle, "nfs:new", ToolRig.Cancellation)));
    }

    [Fact]
    public async Task A_handle_follows_its_guest_through_an_edit_and_a_migration()
    {
        await using var rig = await StartAsync();
        var services = rig.Cluster.Server.Services;
        var cluster = rig.Cluster.Clusters.Only!;
        var handle = services.GetRequiredService<TargetResolver>().CreateHandle(cluster, cluster.Current.Guest(Ci)!);
        Assert.Equal("ci\n", await ReadHostNameAsync());
        await rig.WithClockAsync(handle.LocateAsync(ToolRig.Cancellation));

        await rig.PutToProxmoxAsync($"{Path}/config", ("name", "builder"));
        await rig.RunInProxmoxAsync($"{Path}/migrate", ("target", "pve2"), ("online", "1"), ("with-local-disks", "1"));

        Assert.Equal("builder\n", await ReadHostNameAsync());

        async Task<string> ReadHostNameAsync()
        {
            var commands = services.GetRequiredService<GuestCommandRunner>();
            var running = commands.RunAsync(handle, ["hostname"], TimeSpan.FromMinutes(1), ToolRig.Cancellation);
            return (await rig.WithClockAsync(running)).Output;
        }
    }

    private static async Task<JsonElement> StartChangeAsync(ToolRig rig, GuestChangeStage stage)
    {
        var files = new[] { new { path = "/etc/app.conf", content = "limit = 1\n" } };
        var checks = new[] { Check("command", "false") };
        var run = await rig.ApproveAsync(
            ChangeTool,
            new
            {
                guest = Ci,
                title = "Raise",
                files,
                checks,
                check_timeout_s = 300,
            }
        );
        await AdvanceUntilAsync(rig, GetHistoryPath(Ci), list =>
            ParseChanges(list).Exists(change => change.Stage == stage)
        );
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        return run;
    }

    /// <summary>Takes no time, so that no poll can notice it before the run's next command.</summary>
    private static void Replace(ToolRig rig) =>
        rig
            .Cluster.Simulators[0]
            .Cluster.Read(cluster =>
            {
                var guest = cluster.Guests[Ci];
                guest.Config["meta"] = $"ctime={cluster.UnixTime}";
                guest.Config["net0"] = null;
                guest.SetUuids(1);
                return guest;
            });

    private static async Task<string> CountCommandsAsync(ToolRig rig)
    {
        using var http = new HttpClient(MemoryNetwork.CreateHandler())
        {
            BaseAddress = rig.Cluster.Simulators[0].Admin,
        };
        var counts = await http.GetStringAsync(new Uri("/requests", UriKind.Relative), ToolRig.Cancellation);
        return Assert.Single(counts.Split(','), entry => entry.Contains("agent/exec\"", StringComparison.Ordinal));
    }

    private static void AssertFailed(JsonElement outcome, string reason) =>
        Assert.True(
            outcome.GetProperty("outcome").ValueEquals("failed")
                && $"{outcome}".Contains(reason, StringComparison.Ordinal),
            $"{outcome}"
        );
}

using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Backups;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Deletes and restores spare (105).</summary>
internal static class DeletionSteps
{
    private const int Vmid = 105;
    private const string Schedules = "/api/schedules";

    public static async Task<string?> DeleteOrRestoreAsync(ConsistencyWorld world)
    {
        if (world.Rig.Snapshot.Node("pve3")!.Status is not NodeStatus.Online)
        {
            return null;
        }

        // Another step can make it a template, which cannot have a service check.
        if (world.Rig.Snapshot.Guest(Vmid) is { Template: true })
        {
            return null;
        }

        if (world.Rig.Snapshot.Guest(Vmid) is not null)
        {
            await DeleteAsync(world);
            return "a user deletes spare (105), which has schedules and a service check";
        }

        var id = (await world.ListAsync("/api/backups/deleted-guests"))[0].GetText("id");
        Assert.True(await world.TryRunAsync("restore_deleted_guest", new { id }));
        return "a user restores spare (105)";
    }

    private static async Task DeleteAsync(ConsistencyWorld world)
    {
        await world.SetPassphraseAsync();
        var own = await ScheduleAsync(world, "start_vm", new { guest = Vmid }, "0 3 * * *");
        var selector = new { names = (string[])["spare", "dns"] };
        var shared = await ScheduleAsync(
            world,
            "create_snapshot",
            new
            {
                selector,
                keep = 1,
                name = $"d{world.Random.Next(1_000_000)}",
            },
            "*/5 * * * *"
        );
        var settings = new
        {
            name = "Agent",
            kind = "systemd",
            target = "ssh.service",
        };
        await world.SendAsync(
            HttpMethod.Post,
            "/api/service-checks",
            new
            {
                cluster = world.Rig.Lab,
                vmid = Vmid,
                settings,
            }
        );
        await world.SendAsync(HttpMethod.Patch, $"{Schedules}/{shared}", new { paused = true });

        var call = new { tool = "delete_guest", args = new { guest = Vmid, confirm_name = "spare" } };
        var approval = (await world.SendAsync(HttpMethod.Post, "/api/tools/execute", call)).GetProperty("approval");
        var rows = approval
            .GetProperty("plan")
            .GetProperty("changes")
            .EnumerateArray()
            .Select(row => row.GetText("what")!)
            .ToList();
        Assert.Equal(2, rows.Count(row => row.StartsWith("Schedule", StringComparison.Ordinal)));
        Assert.Contains("Service check “Agent”", rows);
        var tools = world.Rig.Tools;
        var bearer = await world.GetTokenAsync("admin");
        await tools.WaitForSuccessAsync(
            await tools.FinishAsync(await tools.ApproveAsync(approval, bearer), bearer),
            bearer
        );

        var schedules = await world.ListAsync(Schedules);
        Assert.DoesNotContain(schedules, schedule => schedule.GetText("id") == own);
        Assert.Equal("dns (101)", schedules.Single(schedule => schedule.GetText("id") == shared).GetText("targets"));
        Assert.DoesNotContain(await world.ListAsync("/api/service-checks"), check =>
            check.GetProperty("vmid").GetInt32() == Vmid
        );
        await RequireCleanRunAsync(world, shared);
    }

    /// <summary>The schedule that also covers another guest must run without a refusal or a warning.</summary>
    private static async Task RequireCleanRunAsync(ConsistencyWorld world, string id)
    {
        await world.SendAsync(HttpMethod.Patch, $"{Schedules}/{id}", new { paused = false });
        JsonElement run;
        do
        {
            await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(30), 5);
            run = (await world.ListAsync($"{Schedules}/runs")).Find(row => row.GetText("scheduleId") == id);
        } while (run.ValueKind is JsonValueKind.Undefined || run.GetText("finishedAt") is null);

        Assert.Equal(("succeeded", null), (run.GetText("status"), run.GetText("warning")));
        await world.SendAsync(HttpMethod.Delete, $"{Schedules}/{id}");
    }

    private static async Task<string> ScheduleAsync(ConsistencyWorld world, string tool, object args, string schedule)
    {
        var call = new
        {
            tool = "create_schedule",
            args = new
            {
                tool,
                args,
                schedule,
            },
            confirmed = true,
        };
        return (await world.SendAsync(HttpMethod.Post, "/api/tools/execute", call))
            .GetProperty("result")
            .GetText("id")!;
    }
}

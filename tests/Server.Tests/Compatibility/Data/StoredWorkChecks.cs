using System.Text.Json.Nodes;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Checks that stored schedules, jobs and standing requests still work. A fixture has them from format 4.</summary>
internal sealed class StoredWorkChecks(JsonNode expected, SimulatorHost proxmox, TestClock time)
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    private bool IsFormat4 => (int)expected["format"]! == 4;

    /// <summary>Gives the VM of the scheduled job its creation time, which is part of its identity. Later formats list it.</summary>
    public void PrepareCluster()
    {
        if (IsFormat4)
        {
            proxmox.Cluster.Read(cluster =>
                cluster.Guests[104].Config["meta"] = "creation-qemu=10.1.2,ctime=1763078106"
            );
        }
    }

    /// <summary>Needs the kill switch to be off.</summary>
    public async Task VerifyAsync(JsonClient admin, JsonClient secondPerson)
    {
        if (IsFormat4)
        {
            await VerifyUndoAsync(admin);
        }

        await VerifyStandingRequestAsync(admin);
        foreach (var id in expected["pausedSchedules"]!.AsArray())
        {
            await VerifyScheduleAsync(admin, $"{id}");
            if (IsFormat4)
            {
                await VerifySnapshotLimitAsync(admin, secondPerson, $"{id}");
                await VerifyScheduleAsync(admin, $"{id}");
            }
        }
    }

    /// <summary>The release did not store the state that a job left, so its undo could overwrite a later change.</summary>
    private async Task VerifyUndoAsync(JsonClient admin)
    {
        var report = (await admin.GetAsync($"/api/jobs/{expected["undoableJob"]!["id"]}"))["report"]!;
        Assert.Equal("completed", $"{report["status"]}");
        Assert.Null(report["undo"]);
        Assert.Contains("did not record the state that it left", $"{report["noUndoReason"]}", StringComparison.Ordinal);
    }

    private async Task VerifyStandingRequestAsync(JsonClient admin)
    {
        var request = expected["standingRequest"]!;
        var conversation = $"/api/chat/sessions/{request["conversationId"]}";
        var storedLines = (await admin.GetAsync(conversation))["lines"]!.AsArray().Count;

        proxmox.Cluster.Read(cluster => cluster.Power.Start(cluster.Guests[(int)request["vmid"]!], "root@pam"));
        await time.RunUntilAsync(
            async () => (await admin.GetAsync(conversation))["lines"]!.AsArray().Count > storedLines,
            Step,
            () => "The stored standing request did not report in its conversation."
        );

        var report = (await admin.GetAsync(conversation))["lines"]!.AsArray()[^1]!;
        Assert.Contains($"({request["vmid"]}) is running", $"{report["text"]}", StringComparison.Ordinal);
    }

    /// <summary>The stored schedules keep all of their snapshots until the recommended fix is approved.</summary>
    private static async Task VerifySnapshotLimitAsync(JsonClient admin, JsonClient secondPerson, string id)
    {
        const string Limit = "\"keep\":7";
        Assert.DoesNotContain(Limit, await ReadArgumentsAsync(), StringComparison.Ordinal);

        var requested = await admin.CallToolAsync("limit_schedule_snapshots", new { id });
        var approval = requested["approval"];
        Assert.True(approval is not null, requested.ToJsonString());
        var decision = new { decision = "approve", seen = approval["seen"] };
        var decided = await secondPerson.PostAsync($"/api/approvals/{approval["id"]}/decide", decision);
        Assert.True($"{decided["outcome"]}" is "completed", decided.ToJsonString());

        Assert.Contains(Limit, await ReadArgumentsAsync(), StringComparison.Ordinal);

        async Task<string> ReadArgumentsAsync()
        {
            var schedules = (await admin.GetAsync("/api/schedules"))["items"]!.AsArray();
            return schedules.Single(schedule => $"{schedule!["id"]}" == id)!["args"]!.ToJsonString();
        }
    }

    /// <summary>A schedule runs only with its stored approval.</summary>
    private async Task VerifyScheduleAsync(JsonClient admin, string id)
    {
        var resumedAt = time.GetUtcNow();
        JsonNode? run = null;
        await SetPausedAsync(false);
        await time.RunUntilAsync(
            async () =>
            {
                var runs = (await admin.GetAsync("/api/schedules/runs"))["items"]!.AsArray();
                run = runs.FirstOrDefault(item =>
                    $"{item!["scheduleId"]}" == id && (DateTimeOffset?)item["finishedAt"] > resumedAt
                );
                return run is not null;
            },
            Step,
            () => $"The stored schedule {id} did not run."
        );
        await SetPausedAsync(true);

        Assert.True($"{run!["status"]}" == "succeeded", run.ToJsonString());

        async Task SetPausedAsync(bool paused) =>
            await JsonClient.ReadTextAsync(
                await admin.SendAsync(HttpMethod.Patch, $"/api/schedules/{id}", new { paused })
            );
    }
}

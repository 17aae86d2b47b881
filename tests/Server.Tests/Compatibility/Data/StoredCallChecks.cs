using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Checks the stored calls of a release, some of whose tools and arguments no longer exist.</summary>
internal sealed class StoredCallChecks(JsonNode expected, TestServer server, TestClock time)
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(10);

    /// <summary>A request is never run with other arguments than its requester gave.</summary>
    public async Task VerifyApprovalsAsync()
    {
        var admin = await SignInAsync();
        foreach (var stored in expected["approvals"]!.AsArray())
        {
            var path = $"/api/approvals/{stored!["id"]}";
            var approval = await admin.GetAsync(path);
            Assert.Equal($"{stored["tool"]}", $"{approval["tool"]}");

            var decision = new
            {
                decision = "approve",
                keyword = $"{expected["keyword"]}",
                seen = approval["seen"],
            };
            using var response = await admin.SendAsync(HttpMethod.Post, $"{path}/decide", decision);
            Assert.InRange((int)response.StatusCode, 400, 499);
            Assert.Empty((await admin.GetAsync("/api/tools/runs")).AsArray());
        }
    }

    public async Task VerifySchedulesAsync()
    {
        List<string> results = [];
        var current = (await (await SignInAsync()).GetAsync("/api/schedules"))["items"]!.AsArray();
        foreach (var stored in expected["schedules"]!.AsArray())
        {
            var schedule = current.SingleOrDefault(item => $"{item!["id"]}" == $"{stored!["id"]}");
            if (schedule is null)
            {
                results.Add($"{stored!["tool"]}: removed");
                continue;
            }

            foreach (var field in (string[])["schedule", "timeZone", "nextRunAt", "paused", "createdBy", "approvedBy"])
            {
                Assert.Equal($"{stored![field]}", $"{schedule[field]}");
            }

            var run = await RunAsync(schedule);
            if ($"{run["status"]}" is not "succeeded")
            {
                // The packages of a container or a node need SSH, which the fixture does not have.
                Assert.Contains("SSH is not set up", $"{run["message"]}", StringComparison.Ordinal);
            }

            results.Add($"{stored!["tool"]}: {run["tool"]} {run["status"]}");
        }

        string[] right =
        [
            "upgrade_container: safe_update_guest refused",
            "safe_update_guest: safe_update_guest succeeded",
            "safe_update_guest: safe_update_guest succeeded",
            "run_job: run_job succeeded",
            // Restore points expire without a schedule.
            "expire_safety_snapshots: removed",
            "backup_guest: backup_guest succeeded",
            "bulk_guests: bulk_guests succeeded",
            "migrate_guest: migrate_guest succeeded",
            "rolling_update: rolling_update refused",
        ];
        Assert.Equal(right, results);
    }

    private async Task<JsonNode> RunAsync(JsonNode schedule)
    {
        await time.StepAsync((DateTimeOffset)schedule["nextRunAt"]! - time.GetUtcNow() - (2 * Step));
        // In steps that are shorter than the time limit of a plan.
        await time.RunForAsync(4 * Step, TimeSpan.FromSeconds(1));
        var admin = await SignInAsync();
        JsonNode? run = null;
        await time.RunUntilAsync(
            async () =>
            {
                var runs = (await admin.GetAsync("/api/schedules/runs"))["items"]!.AsArray();
                run = runs.FirstOrDefault(item => $"{item!["scheduleId"]}" == $"{schedule["id"]}");
                return run?["finishedAt"] is not null;
            },
            Step,
            () => $"The stored schedule did not run: {schedule.ToJsonString()}"
        );
        return run!;
    }

    private Task<JsonClient> SignInAsync() =>
        new JsonClient(server.Http).SignInAsync("admin", $"{expected["password"]}");
}

using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Assistant)]
public sealed class HealthScanTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_health_check_reports_recommendations_and_remembers_dismissals()
    {
        await using var rig = await ClusterRig.StartAsync([1], [], workers: WorkerGroups.Monitor);
        Assert.Empty(await GetRecommendationsAsync(rig));
        var recommendations = await RunScanAsync(rig);
        var backup = recommendations.First(f => f.GetProperty("kind").GetString() == "no-backup");
        Assert.Equal("backup_guest", backup.GetProperty("proposal").GetProperty("tool").GetString());
        Assert.All(recommendations, f => Assert.Equal("new", f.GetProperty("state").GetString()));

        var id = backup.GetProperty("id").GetString();
        using (
            var refused = await rig.RequestAsync(
                HttpMethod.Post,
                $"/api/findings/{id}/decide",
                new { state = "dismissed" }
            )
        )
        {
            await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "RECOMMENDATION_REASON", refused);
        }

        using (
            var accepted = await rig.RequestAsync(
                HttpMethod.Post,
                $"/api/findings/{id}/decide",
                new { state = "dismissed", reason = "Rebuilt from code." }
            )
        )
        {
            Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
        }

        var secondScan = await RunScanAsync(rig);
        Assert.Equal(recommendations.Count, secondScan.Count);
        Assert.Equal(
            ("dismissed", "Rebuilt from code.", "admin"),
            secondScan
                .Where(f => f.GetProperty("id").GetString() == id)
                .Select(f =>
                    (
                        f.GetProperty("state").GetString(),
                        f.GetProperty("reason").GetString(),
                        f.GetProperty("by").GetString()
                    )
                )
                .Single()
        );
        Assert.All(await GetReportsAsync(rig), r => Assert.Equal(JsonValueKind.Null, r.GetProperty("model").ValueKind));

        await rig.RestartAsync();
        var report = Assert.Single(await GetReportsAsync(rig));
        Assert.Equal(
            (recommendations.Count - 1, true),
            (
                report.GetProperty("recommendations").GetInt32(),
                report.GetProperty("summary").GetString()!.Contains("has no backup", StringComparison.Ordinal)
            )
        );
        Assert.Equal(
            report.GetProperty("at").GetDateTimeOffset(),
            (await rig.RequestAsync("/api/findings")).GetProperty("lastCheckAt").GetDateTimeOffset()
        );
    }

    [Fact]
    [CoversTools("get_recommendations")]
    public async Task The_chat_lists_the_recommendations_that_are_not_ignored()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Contains("No health check has finished yet.", await AskAsync(), StringComparison.Ordinal);
        var recommendations = await RunScanAsync(rig.Cluster);
        var groups = recommendations.GroupBy(f => f.GetProperty("group").GetString()).ToList();
        Assert.Equal(groups.Count, (await rig.ReadAsync("get_recommendations")).GetProperty("items").GetArrayLength());

        foreach (var recommendation in groups[0])
        {
            using var response = await rig.Cluster.RequestAsync(
                HttpMethod.Post,
                $"/api/findings/{recommendation.GetProperty("id").GetString()}/decide",
                new { state = "dismissed", reason = "Intended." }
            );
            response.EnsureSuccessStatusCode();
        }

        Assert.Contains($"{groups.Count - 1} recommendations are open.", await AskAsync(), StringComparison.Ordinal);

        async Task<string?> AskAsync() =>
            (await ChatTests.AskAsync(rig, "show the recommendations")).GetProperty("text").GetString();
    }

    [Fact]
    public async Task Old_snapshots_and_orphaned_disks_are_found_with_their_fixes()
    {
        await using var rig = await RemediationRig.StartAsync(level: 0);
        await rig.AddHomeLabAsync("home", level: 0);
        await rig.SendAsync(HttpMethod.Post, "/api/findings/round", expected: HttpStatusCode.Accepted);
        JsonElement page = default;
        await rig.WaitUntilAsync(
            () =>
                (page = rig.SendAsync(HttpMethod.Get, "/api/findings?cluster=home").GetAwaiter().GetResult())
                    .GetProperty("reports")
                    .GetArrayLength() > 0,
            "a report for the home lab",
            step: 5
        );
        var recommendations = page.GetProperty("items")
            .EnumerateArray()
            .ToLookup(f => f.GetProperty("kind").GetString());

        var snapshot = Assert.Single(recommendations["old-snapshot"]);
        Assert.Equal(
            ("guest/100", "delete_snapshot", """{"guest":100,"name":"before-2026-10"}"""),
            (
                snapshot.GetProperty("target").GetString(),
                snapshot.GetProperty("proposal").GetProperty("tool").GetString(),
                snapshot.GetProperty("proposal").GetProperty("arguments").GetString()
            )
        );
        var disk = Assert.Single(recommendations["lone-disks"]);
        Assert.Equal(
            ("storage/atlas/tank", "tank:vm-119-disk-0 belongs to no guest of this cluster."),
            (disk.GetProperty("target").GetString(), disk.GetProperty("summary").GetString())
        );
        Assert.Equal("200 GiB", disk.GetProperty("evidence")[0].GetProperty("value").GetString());
        Assert.Equal(JsonValueKind.Null, disk.GetProperty("proposal").ValueKind);
        Assert.Empty(recommendations["crashes"]);
    }

    [Fact]
    public async Task A_model_summarizes_the_recommendations_and_is_not_called_again_while_they_are_unchanged()
    {
        await using var llm = await FakeLlm.StartAsync();
        llm.Fallback = _ => new LlmReply(new LlmBlock.Output("See to the backups first."));
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.File("key"), FakeLlm.Key, Cancellation);
        await using var rig = await ClusterRig.StartAsync(
            [1],
            [
                ("Agent:Claude:BaseUrl", $"{llm.Address}"),
                ("Agent:Claude:KeyFile", folder.File("key")),
                ("Agent:Claude:AllowBackground", "true"),
            ],
            workers: WorkerGroups.Monitor
        );

        await RunScanAsync(rig);
        await RunScanAsync(rig);

        var report = Assert.Single(await GetReportsAsync(rig));
        Assert.Equal(
            ("See to the backups first.", "Claude"),
            (report.GetProperty("summary").GetString(), report.GetProperty("model").GetString())
        );
        Assert.Contains("has no backup", Assert.Single(llm.Requests).PromptText, StringComparison.Ordinal);
        var spent = Assert.Single((await rig.RequestAsync("/api/spend")).GetProperty("lines").EnumerateArray());
        Assert.Equal(
            ("round lab1", 1),
            (spent.GetProperty("session").GetString(), spent.GetProperty("calls").GetInt32())
        );
        Assert.True(spent.GetProperty("micros").GetInt64() > 0);
    }

    [Fact]
    public async Task A_key_for_the_chat_does_not_send_the_recommendations_to_a_hosted_model()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await ClusterRig.StartAsync(
            [1],
            [("Agent:Claude:BaseUrl", $"{llm.Address}"), ("Agent:Claude:KeyFile", await llm.WriteKeyFileAsync())],
            workers: WorkerGroups.Monitor
        );

        Assert.NotEmpty(await RunScanAsync(rig));

        Assert.Single(await GetReportsAsync(rig));
        Assert.Empty(llm.Requests);
    }

    internal static async Task<List<JsonElement>> RunScanAsync(ClusterRig rig)
    {
        var before = await GetLastScanTimeAsync(rig);
        // A health check is recognized by its end time, so two must not end at the same instant.
        rig.Server.Time.Advance(TimeSpan.FromSeconds(1));
        using (var response = await rig.RequestAsync(HttpMethod.Post, "/api/findings/round"))
        {
            Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        }

        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (await GetLastScanTimeAsync(rig) == before)
        {
            Assert.False(timeout.IsCancellationRequested, "The health check did not finish.");
            await rig.Server.Time.StepAsync(TimeSpan.FromSeconds(2));
        }

        return await GetRecommendationsAsync(rig);
    }

    private static async Task<string?> GetLastScanTimeAsync(ClusterRig rig) =>
        (await rig.RequestAsync("/api/findings")).TryGetProperty("lastCheckAt", out var at) ? at.ToString() : null;

    private static async Task<List<JsonElement>> GetReportsAsync(ClusterRig rig) =>
        [.. (await rig.RequestAsync("/api/findings")).GetProperty("reports").EnumerateArray()];

    private static async Task<List<JsonElement>> GetRecommendationsAsync(ClusterRig rig) =>
        [.. (await rig.RequestAsync("/api/findings")).GetProperty("items").EnumerateArray()];
}

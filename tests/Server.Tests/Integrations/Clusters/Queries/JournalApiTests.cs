using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class JournalApiTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Fact]
    public async Task Search_unit_and_priority_select_lines()
    {
        var rig = await shared.GetToolRigAsync();
        await WriteAsync(rig, "pve1", "corosync", "alpha: connection failed");
        await WriteAsync(rig, "pve1", "corosync", "alpha: warning, token is late");
        await WriteAsync(rig, "pve1", "kernel", "alpha: link is up");

        Assert.Equal(3, GetLines(await ReadAsync(rig, "pve1", "search=ALPHA")).Count);
        Assert.Single(GetLines(await ReadAsync(rig, "pve1", "search=late+alpha")));
        Assert.Equal(2, GetLines(await ReadAsync(rig, "pve1", "search=alpha&unit=corosync")).Count);
        Assert.Single(GetLines(await ReadAsync(rig, "pve1", "search=alpha&unit=kernel")));
        Assert.Equal(2, GetLines(await ReadAsync(rig, "pve1", "search=alpha&priority=warning")).Count);
        var errors = await ReadAsync(rig, "pve1", "search=alpha&priority=error");
        Assert.EndsWith("connection failed", Assert.Single(GetLines(errors)), StringComparison.Ordinal);
        Assert.True(errors.GetProperty("priorityEstimated").GetBoolean());
        var excerpt = await rig.ReadAsync(
            "get_journal",
            new
            {
                node = "pve1",
                search = "alpha",
                priority = "error",
            }
        );
        Assert.Equal(GetLines(errors), excerpt.GetProperty("lines").EnumerateArray().Select(line => line.GetString()));
    }

    [Fact]
    public async Task The_cursor_returns_each_new_line_once()
    {
        var rig = await shared.GetToolRigAsync();
        Task<JsonElement> FollowAsync(JsonElement page) =>
            ReadAsync(
                rig,
                "pve2",
                $"search=beta&after={Uri.EscapeDataString(page.GetProperty("cursor").GetString()!)}"
            );
        await WriteAsync(rig, "pve2", "cron", "beta");
        var first = await ReadAsync(rig, "pve2", "search=beta");
        await WriteAsync(rig, "pve2", "cron", "beta");

        var second = await FollowAsync(first);

        Assert.Single(GetLines(first));
        Assert.Single(GetLines(second));
        Assert.Empty(GetLines(await FollowAsync(second)));
    }

    [Fact]
    public async Task Secrets_are_redacted_and_cannot_be_searched()
    {
        var rig = await shared.GetToolRigAsync();
        await WriteAsync(rig, "pve3", "gamma", "mount \u001b[31mpassword=hunter2secret");
        await WriteAsync(rig, "pve3", "gamma", "-----BEGIN OPENSSH PRIVATE KEY-----");
        await WriteAsync(rig, "pve3", "gamma", "b3BlbnNzaC1rZXktdjEAAAAABG5vbmU");
        await WriteAsync(rig, "pve3", "gamma", "-----END OPENSSH PRIVATE KEY-----");

        var lines = GetLines(await ReadAsync(rig, "pve3", "search=gamma"));

        Assert.EndsWith("mount password=[redacted]", lines[0], StringComparison.Ordinal);
        Assert.Empty(GetLines(await ReadAsync(rig, "pve3", "search=hunter2")));
        Assert.Empty(GetLines(await ReadAsync(rig, "pve3", "search=b3Blbn")));
    }

    [Fact]
    public async Task A_recent_node_filters_by_the_real_priority()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "three-nodes", Version = "9.2.4" });
        await WriteAsync(rig, "pve1", "corosync", "delta sounds harmless");

        var page = await ReadAsync(rig, "pve1", "unit=corosync&priority=error");

        Assert.EndsWith("delta sounds harmless", GetLines(page)[^1], StringComparison.Ordinal);
        Assert.False(page.GetProperty("priorityEstimated").GetBoolean());
    }

    [Theory]
    [InlineData("pve1", "unit=a%20b", HttpStatusCode.BadRequest)]
    [InlineData("pve1", "priority=3", HttpStatusCode.BadRequest)]
    [InlineData("pve1", "depth=50001", HttpStatusCode.BadRequest)]
    [InlineData("pve1", "after=yesterday", HttpStatusCode.BadRequest)]
    [InlineData("pve9", "", HttpStatusCode.NotFound)]
    public async Task Invalid_requests_are_refused(string node, string query, HttpStatusCode status)
    {
        var rig = await shared.GetToolRigAsync();

        using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, GetPath(rig, node, query));

        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public void Long_lines_are_cut() =>
        Assert.Equal(
            JournalText.MaxLineLength + 1,
            JournalText.Show(string.Concat(Enumerable.Repeat("word ", 5_000))).Length
        );

    [Fact]
    public void Each_user_has_a_limit_per_minute()
    {
        var time = new FakeTimeProvider();
        var limiter = new JournalRateLimiter(time);

        Assert.Equal(
            JournalRateLimiter.MaxRequestsPerMinute,
            Enumerable.Range(0, 200).Count(_ => limiter.TryAcquire("a"))
        );
        Assert.True(limiter.TryAcquire("b"));
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(limiter.TryAcquire("a"));
    }

    private static string GetPath(ToolRig rig, string node, string query) =>
        $"/api/clusters/{rig.Cluster.Clusters.Only!.Key}/nodes/{node}/journal?{query}";

    private static Task<JsonElement> ReadAsync(ToolRig rig, string node, string query) =>
        rig.Cluster.RequestAsync(GetPath(rig, node, query));

    private static List<string?> GetLines(JsonElement page) =>
        [.. page.GetProperty("lines").EnumerateArray().Select(line => line.GetProperty("text").GetString())];

    private static Task<string> WriteAsync(ToolRig rig, string node, string program, string text) =>
        rig.FaultAsync("journal-line", node, ("program", program), ("text", text));
}

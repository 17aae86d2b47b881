using System.Net;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class AuditTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Fact]
    public async Task Rows_can_be_filtered_by_actor_tool_verdict_time_and_text_and_paged()
    {
        await using var rig = await ToolRig.StartAsync();
        var operatorToken = await ToolsApiTests.SignInAsync(rig, AccountRole.Operator);
        await rig.CallAsync("stop_vm", new { guest = 104 });
        await rig.CallAsync("get_guest_status", new { guest = 102 }, bearer: operatorToken);
        rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(30));
        var later = rig
            .Cluster.Server.Time.GetUtcNow()
            .ToString("O", System.Globalization.CultureInfo.InvariantCulture)
            .Replace("+", "%2B", StringComparison.Ordinal);
        rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(1));
        await rig.CallAsync("vm_nuke", new { }, bearer: operatorToken);

        Assert.Equal(
            ["vm_nuke", "get_guest_status", "get_guest_status", "stop_vm"],
            await QueryToolNamesAsync(rig, "")
        );
        Assert.Equal(
            ["vm_nuke", "get_guest_status", "get_guest_status"],
            await QueryToolNamesAsync(rig, "?actor=OPERATOR")
        );
        Assert.Equal(["stop_vm"], await QueryToolNamesAsync(rig, "?tool=stop_vm"));
        Assert.Equal(["vm_nuke"], await QueryToolNamesAsync(rig, "?verdict=DENY_BLACK"));
        Assert.Equal(["vm_nuke"], await QueryToolNamesAsync(rig, $"?from={later}"));
        Assert.Equal(
            ["get_guest_status", "get_guest_status", "stop_vm"],
            await QueryToolNamesAsync(rig, $"?until={later}")
        );
        Assert.Equal(["stop_vm"], await QueryToolNamesAsync(rig, "?text=%22GUEST%22%3A104"));
        Assert.Empty(await QueryToolNamesAsync(rig, "?text=%25"));
        Assert.Empty(await QueryToolNamesAsync(rig, "?tool=stop_vm&verdict=DENY_BLACK"));

        List<string?> paged = [];
        for (long? next = long.MaxValue; next is { } before; )
        {
            var page = await rig.Cluster.RequestAsync($"/api/audit?limit=2&before={before}");
            paged.AddRange(page.GetProperty("items").EnumerateArray().Select(r => r.GetProperty("tool").GetString()));
            next =
                page.GetProperty("next").ValueKind is JsonValueKind.Null ? null : page.GetProperty("next").GetInt64();
        }

        Assert.Equal(["vm_nuke", "get_guest_status", "get_guest_status", "stop_vm"], paged);
    }

    [Theory]
    [InlineData("?from=yesterday")]
    [InlineData("?from=2026-06-02T00:00:00Z&until=2026-06-01T00:00:00Z")]
    [InlineData("?before=x")]
    public async Task Invalid_filter_is_refused(string query)
    {
        var server = await shared.GetServerAsync();
        var admin = (await server.SignInAsync()).Access;
        foreach (var path in new[] { "/api/audit", "/api/audit/export", "/api/audit/actions" })
        {
            using var response = await server.SendAsync(HttpMethod.Get, path + query, admin);
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        }
    }

    [Fact]
    public async Task Export_has_one_line_for_each_matching_row()
    {
        await using var rig = await ToolRig.StartAsync();
        for (var i = 0; i < 3; i++)
        {
            await rig.CallAsync("vm_nuke", new { });
        }

        await rig.CallAsync("stop_vm", new { guest = 104 });

        using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, "/api/audit/export?tool=vm_nuke");

        Assert.Equal("application/x-ndjson", response.Content.Headers.ContentType?.MediaType);
        Assert.StartsWith(
            "jarvis-audit-",
            response.Content.Headers.ContentDisposition?.FileName,
            StringComparison.Ordinal
        );
        var lines = (await response.Content.ReadAsStringAsync(ToolRig.Cancellation))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(l => JsonElement.Parse(l))
            .ToList();
        Assert.Equal(["vm_nuke", "vm_nuke", "vm_nuke"], lines.Select(l => l.GetProperty("tool").GetString()));
        Assert.Equal(3, lines.Select(l => l.GetProperty("seq").GetInt64()).Distinct().Count());
        Assert.All(lines, l => Assert.Equal("DENY_BLACK", l.GetProperty("verdict").GetString()));
    }

    private static async Task<IReadOnlyList<string?>> QueryToolNamesAsync(ToolRig rig, string query) =>
        [
            .. (await rig.Cluster.RequestAsync($"/api/audit{query}"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(r => r.GetProperty("tool").GetString()),
        ];
}

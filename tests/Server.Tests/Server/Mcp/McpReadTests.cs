using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Server.Mcp.McpTestClient;

namespace Jarvis.Server.Tests.Server.Mcp;

/// <summary>An MCP client can tell reads from changes, and a read-only command in a guest counts as a read.</summary>
public sealed class McpReadTests
{
    private static readonly object Inspection = new { guest = 102, command = "hostname" };

    [Fact]
    public async Task A_command_in_a_guest_needs_no_approval_after_untrusted_text_but_keeps_its_other_limits()
    {
        await using var rig = await ToolRig.StartAsync();
        var yellow = await CreateAsync(rig);
        var green = await CreateAsync(rig, ceiling: "green");
        var viewer = await CreateAsync(rig, "viewer", "green");
        Assert.Equal("true", GetField(await yellow.CallAsync("get_guest_config", new { guest = 102 }), "untrusted"));

        JsonNode[] results = [await yellow.CallAsync("inspect_guest", Inspection), await ReadAsync(yellow)];

        Assert.All(results, result => Assert.Equal("db\n", $"{result["structuredContent"]!["result"]?["output"]}"));
        Assert.Equal("waiting", GetField(await yellow.CallAsync("start_vm", new { guest = 105 }), "outcome"));
        Assert.Equal("waiting", GetField(await ReadAsync(green), "outcome"));
        Assert.StartsWith("DENY_ROLE", GetText(await ReadAsync(viewer)), StringComparison.Ordinal);
        await rig.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);
        Assert.StartsWith("DENY_KILL", GetText(await ReadAsync(yellow)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reads_are_marked_and_found_and_the_read_tool_refuses_everything_else()
    {
        await using var rig = await ToolRig.StartAsync();
        var client = await CreateAsync(rig);
        var kernel = rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>();

        Assert.Equal(
            ["describe_tool", "read_tool", "search_tools", "wait_for_outcome"],
            await ListReadsAsync(client, Facade)
        );
        var reads = await ListReadsAsync(client, AllTools);
        Assert.Superset(
            new HashSet<string> { "get_guest_config", "inspect_guest", "wait_for_outcome" },
            reads.ToHashSet()
        );
        Assert.All(reads.Except(["wait_for_outcome"]), name =>
            Assert.True(kernel.Invoker.Catalogue.Find(name)!.OnlyReads)
        );

        var before = await rig.GetGuestStatesAsync();
        foreach (var tool in (string[])["start_vm", "stop_vm", "execute_in_guest"])
        {
            var refused = await client.CallAsync("read_tool", new { tool, arguments = new { guest = 105 } }, Facade);
            Assert.Equal($"DENY_ARGS: {tool} is not read-only. Use call_tool.", GetText(refused));
            Assert.Equal(tool, Assert.Single(kernel.Audit.Of(GetField(refused, "auditId"))).Tool);
        }

        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Empty(kernel.Approvals.List());

        var found = await client.CallAsync("search_tools", new { query = "start_vm" }, Facade);
        Assert.Equal("call_tool", $"{found["structuredContent"]!["tools"]![0]!["callWith"]}");
        Assert.Contains("wait_for_outcome", GetField(found, "note"), StringComparison.Ordinal);
        Assert.Equal(
            "read_tool",
            GetField(await client.CallAsync("describe_tool", new { tool = "inspect_guest" }, Facade), "callWith")
        );
        var handshake = new
        {
            protocolVersion = "2025-06-18",
            capabilities = new { },
            clientInfo = new { name = "test", version = "1" },
        };
        Assert.Matches(
            "wait_for_outcome.*read_tool",
            $"{(await client.SendAsync("initialize", handshake, Facade))["instructions"]}"
        );
        Assert.DoesNotContain(
            "read_tool",
            $"{(await client.SendAsync("initialize", handshake, AllTools))["instructions"]}",
            StringComparison.Ordinal
        );
    }

    private static Task<JsonNode> ReadAsync(McpTestClient client) =>
        client.CallAsync("read_tool", new { tool = "inspect_guest", arguments = Inspection }, Facade);

    private static async Task<List<string>> ListReadsAsync(McpTestClient client, string path) =>
        [
            .. (await client.SendAsync("tools/list", new { }, path))["tools"]!
                .AsArray()
                .Where(tool => (bool)tool!["annotations"]!["readOnlyHint"]!)
                .Select(tool => $"{tool!["name"]}"),
        ];
}

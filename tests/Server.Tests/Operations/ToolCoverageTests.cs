using System.Reflection;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations;

public sealed class ToolCoverageTests
{
    [Fact]
    public async Task Every_tool_is_covered_by_an_end_to_end_test()
    {
        await using var server = await TestServer.StartAsync();
        var covered = typeof(ToolCoverageTests)
            .Assembly.GetTypes()
            .SelectMany(t => t.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
            .Where(m => m.GetCustomAttributes().Any(a => a is FactAttribute))
            .SelectMany(m => m.GetCustomAttributes<CoversToolsAttribute>())
            .SelectMany(d => d.Tools)
            .ToHashSet(StringComparer.Ordinal);

        Assert.Equal(
            server.Services.GetRequiredService<ToolCatalogue>().Tools.Select(t => t.Name),
            covered.Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Tool_list_shows_the_schema_and_tier_of_each_tool()
    {
        await using var rig = await ToolRig.StartAsync();
        var tools = (await rig.Cluster.RequestAsync("/api/tools"))
            .EnumerateArray()
            .ToDictionary(t => t.GetProperty("name").GetString()!);

        Assert.Equal("red", tools["stop_vm"].GetProperty("tier").GetString());
        Assert.Equal("green", tools["get_cluster_status"].GetProperty("tier").GetString());
        Assert.Equal(
            ["guest"],
            tools["stop_vm"].GetProperty("schema").GetProperty("required").EnumerateArray().Select(r => r.GetString())
        );
        Assert.False(tools["stop_vm"].GetProperty("schema").GetProperty("additionalProperties").GetBoolean());
    }
}

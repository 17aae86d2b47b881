using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>The server constructs these services on first use, so its start does not reveal a missing dependency or a cycle.</summary>
public sealed class ToolConstructionTests
{
    [Fact]
    public async Task Every_tool_class_and_every_owner_of_cluster_data_can_be_constructed()
    {
        await using var server = await TestServer.StartAsync();

        Assert.All(ToolDiscovery.ToolClasses, type => Assert.IsType(type, server.Services.GetRequiredService(type)));
        Assert.NotEmpty(server.Services.GetServices<IClusterData>());
    }
}

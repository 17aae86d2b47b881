using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class UnreachableNodeErrorTests
{
    [Theory]
    [InlineData(
        595,
        "/nodes/pve2/qemu/102/config",
        "Node pve2 is unreachable (No route to host). Check that it is running and connected to the network."
    )]
    [InlineData(595, "/cluster/status", null)]
    [InlineData(500, "/nodes/pve2/status", null)]
    public void Only_a_request_that_could_not_be_forwarded_names_the_node(int status, string path, string? expected)
    {
        var failure = new ProxmoxException(ProxmoxFailure.Unreachable, "failed")
        {
            Status = status,
            Path = path,
            Reason = "No route to host",
        };

        Assert.Equal(expected, UnreachableNodeError.Describe(failure));
    }
}

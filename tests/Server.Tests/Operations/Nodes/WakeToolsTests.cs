using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.Nodes;

public sealed class WakeToolsTests
{
    private const string MacAddress = "02:AB:CD:EF:00:07";

    [Fact]
    [CoversTools("wake_node")]
    public async Task Offline_node_is_woken_by_the_packet()
    {
        using var listener = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([1], GetWakeSettings(listener)) };
        var mac = (await rig.GetFromProxmoxAsync("/nodes/pve2/config")).GetProperty("wakeonlan").GetString()!;
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"wake_node","args":{"node":"pve2"}}"""
        );
        await PowerOffNodeAsync(rig, rig.Cluster.Clusters.Only!);

        var result = (await rig.RunAsync("wake_node", new { node = "pve2" })).GetProperty("result");

        Assert.Equal(
            (mac, "another node and this server", true),
            (
                result.GetProperty("mac").GetString(),
                result.GetProperty("sentBy").GetString(),
                result.GetProperty("isOnline").GetBoolean()
            )
        );
        Assert.Equal(
            "online",
            Assert
                .Single((await rig.GetFromProxmoxAsync("/nodes")).EnumerateArray(), n =>
                    n.GetProperty("node").GetString() == "pve2"
                )
                .GetProperty("status")
                .GetString()
        );
        Assert.Equal(BuildPacket(mac), (await listener.ReceiveAsync(ToolRig.Cancellation)).Buffer);
    }

    [Fact]
    public async Task With_a_read_only_token_only_this_server_sends_the_packet()
    {
        using var listener = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        await using var rig = await StartWithReadOnlyTokenAsync([
            .. GetWakeSettings(listener),
            ("Wake:Nodes:0:Mac", MacAddress),
        ]);

        var (_, answer) = await rig.CallAsync("wake_node", new { node = "pve2" }, respondAsync: true);
        Assert.Equal(
            BuildPacket(MacAddress),
            (await rig.WithClockAsync(listener.ReceiveAsync(ToolRig.Cancellation).AsTask())).Buffer
        );
        Assert.Equal("running", answer.GetProperty("outcome").GetString());
        // Simulates the node's reaction to the packet.
        await rig.PostToProxmoxAsync("/nodes/pve2/wakeonlan");

        Assert.Equal(
            "this server",
            (await rig.WaitForSuccessAsync(answer)).GetProperty("result").GetProperty("sentBy").GetString()
        );
    }

    [Fact]
    public async Task Wake_fails_if_the_node_does_not_come_online()
    {
        using var listener = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        await using var rig = await StartWithReadOnlyTokenAsync([
            .. GetWakeSettings(listener),
            ("Wake:Nodes:0:Mac", MacAddress),
        ]);

        var sent = (await rig.RunAsync("wake_node", new { node = "pve2", wait_s = 0 })).GetProperty("result");
        Assert.False(sent.GetProperty("isOnline").GetBoolean());
        var ended = await rig.WaitForRunAsync(
            (await rig.CallAsync("wake_node", new { node = "pve2", wait_s = 30 }, respondAsync: true)).Answer,
            TimeSpan.FromSeconds(5)
        );

        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.StartsWith(
            $"Sent the Wake-on-LAN packet for pve2 ({MacAddress}) from this server, but the node is not online after 30 s.",
            ended.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Without_a_MAC_address_nothing_is_sent_and_the_error_says_so()
    {
        await using var rig = await StartWithReadOnlyTokenAsync([]);

        var reason = await rig.GetErrorAsync("wake_node", new { node = "pve2" });

        Assert.StartsWith(
            "Could not send a Wake-on-LAN packet to pve2. "
                + "The API token root@pam!watch lacks Sys.PowerMgmt on /nodes/pve2.",
            reason,
            StringComparison.Ordinal
        );
        Assert.Contains("Wake:Nodes:0:Mac", reason, StringComparison.Ordinal);
    }

    private static async Task<ToolRig> StartWithReadOnlyTokenAsync((string, string)[] settings)
    {
        var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], settings) };
        var host = await rig.Cluster.SimulateAsync(1);
        await PowerOffNodeAsync(
            rig,
            await rig.Cluster.AddAsync("lab", host, await ToolPrivilegeTests.CreateTokenAsync(host, "PVEAuditor"))
        );
        return rig;
    }

    private static async Task PowerOffNodeAsync(ToolRig rig, LiveCluster cluster)
    {
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve2", new Dictionary<string, string>(), ToolRig.Cancellation);
        await rig.Cluster.WaitForViewAsync(cluster, v =>
            v.Nodes.Any(n => n is { Name: "pve2", Status: NodeStatus.Offline })
        );
    }

    private static (string, string)[] GetWakeSettings(UdpClient listener) =>
        [
            ("Wake:Nodes:0:Address", "127.0.0.1"),
            (
                "Wake:Nodes:0:Port",
                ((IPEndPoint)listener.Client.LocalEndPoint!).Port.ToString(CultureInfo.InvariantCulture)
            ),
        ];

    /// <summary>Builds the magic packet independently of the production code.</summary>
    private static byte[] BuildPacket(string mac)
    {
        var address = Convert.FromHexString(mac.Replace(":", "", StringComparison.Ordinal));
        var packet = new byte[102];
        packet.AsSpan(0, 6).Fill(0xFF);
        for (var i = 0; i < 16; i++)
        {
            address.CopyTo(packet, 6 + (6 * i));
        }

        return packet;
    }
}

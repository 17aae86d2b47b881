using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class GuestDetailTests
{
    private const string Api = "/api/clusters/lab1";

    [Fact]
    public void The_LAN_address_comes_first()
    {
        GuestInterface[] interfaces =
        [
            new() { Name = "lo", Inet = "127.0.0.1/8" },
            new() { Name = "docker0", Inet = "172.17.0.1/16" },
            new()
            {
                Name = "eth1",
                Inet = "169.254.3.4/16",
                Inet6 = "fd00::5/64",
            },
            new()
            {
                Name = "eth0",
                Inet = "10.0.0.5/24",
                Inet6 = "fe80::1/64",
            },
        ];

        Assert.Equal(
            ["10.0.0.5", "fd00::5", "172.17.0.1"],
            GuestAddressParser.ParseReachable(interfaces).Select(row => row.Address.ToString())
        );
    }

    [Fact]
    public void Pending_changes_are_marked_and_passwords_are_masked()
    {
        var config = GuestDetailApi.ToPendingConfig([
            new()
            {
                Key = "memory",
                Value = JsonElement.Parse("2048"),
                Pending = JsonElement.Parse("\"4096\""),
            },
            new()
            {
                Key = "net1",
                Value = JsonElement.Parse("\"virtio\""),
                Delete = 1,
            },
            new() { Key = "cipassword", Pending = JsonElement.Parse("\"hunter2\"") },
            new() { Key = "description", Value = JsonElement.Parse("\"The web server\\n\"") },
            new() { Key = "digest", Value = JsonElement.Parse("\"abc\"") },
        ]);

        Assert.Equal("The web server", config.Notes);
        Assert.Equal(
            [
                new PendingConfigEntry("cipassword", null, "********", false),
                new PendingConfigEntry("memory", "2048", "4096", false),
                new PendingConfigEntry("net1", "virtio", null, true),
            ],
            config.Entries
        );
    }

    [Fact]
    public async Task The_pages_read_their_details_from_the_cluster()
    {
        await using var rig = await ToolRig.StartAsync();
        var client = rig
            .Cluster.Server.Services.GetRequiredService<ClusterClients>()
            .Find(rig.Cluster.Clusters.Only!)!
            .Client;
        var callsBefore = CountAddressCalls();

        // The second request is answered from the cache, and the stopped guest is never queried.
        await rig.Cluster.RequestAsync($"{Api}/guest-addresses?vmids=100,101,105");
        var addresses = await rig.Cluster.RequestAsync($"{Api}/guest-addresses?vmids=100,101,105");
        Assert.Equal(
            ["10.0.0.100", "10.0.0.101"],
            addresses.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("addresses")[0].GetString())
        );
        Assert.Equal(0, addresses.GetProperty("pending").GetInt32());
        Assert.Equal(callsBefore + 2, CountAddressCalls());
        using var invalid = await rig.Cluster.RequestAsync(HttpMethod.Get, $"{Api}/guest-addresses?vmids=web");
        await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "VMIDS_INVALID", invalid);

        var running = await rig.Cluster.RequestAsync($"{Api}/guests/100/system");
        Assert.Equal("10.0.0.100", running.GetProperty("addresses")[0].GetProperty("address").GetString());
        Assert.Contains(running.GetProperty("fileSystems").EnumerateArray(), f =>
            f.GetProperty("mountPoint").GetString() == "/"
        );
        var stopped = await rig.Cluster.RequestAsync($"{Api}/guests/105/system");
        Assert.Equal("The guest is not running.", stopped.GetProperty("addressesReason").GetString());

        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/100/config", ("cores", "7"), ("description", "The web server"));
        var config = await rig.Cluster.RequestAsync($"{Api}/guests/100/pending");
        Assert.Equal("The web server", config.GetProperty("notes").GetString());
        Assert.Contains(config.GetProperty("entries").EnumerateArray(), entry =>
            entry.GetProperty("key").GetString() == "cores" && entry.GetProperty("pending").GetString() == "7"
        );

        var link = await rig.Cluster.RequestAsync($"{Api}/proxmox-link?target=guest/101");
        Assert.Contains(rig.Cluster.Simulators[0].Endpoints, endpoint =>
            link.GetProperty("url").GetString() == $"https://{endpoint.Authority}/#v1:=server:=lxc%2F101"
        );

        foreach (
            var (query, fragment) in new[]
            {
                ("target=guest/100&tab=firewall", "=qemu%2F100:=tasks:::::=firewall"),
                ("target=guest/101&tab=firewall", "=lxc%2F101:=tasks::::::=firewall"),
                ("target=node/pve1&tab=network", "=node%2Fpve1:=tasks:=network"),
                ("tab=storage", "=root:=tasks:::::::=storage"),
            }
        )
        {
            var tabLink = await rig.Cluster.RequestAsync($"{Api}/proxmox-link?{query}");
            Assert.EndsWith(
                $"/#v1:=server:{fragment}",
                tabLink.GetProperty("url").GetString(),
                StringComparison.Ordinal
            );
        }

        using var unknownTab = await rig.Cluster.RequestAsync(HttpMethod.Get, $"{Api}/proxmox-link?tab=other");
        Assert.Equal(HttpStatusCode.BadRequest, unknownTab.StatusCode);

        var storages = await rig.Cluster.RequestAsync($"{Api}/storages");
        var nfs = storages.GetProperty("items").EnumerateArray().Single(s => s.GetProperty("id").GetString() == "nfs");
        Assert.Equal(("unknown", 3), (nfs.GetProperty("trend").GetString(), nfs.GetProperty("nodes").GetArrayLength()));

        long CountAddressCalls() =>
            client
                .Statistics.Paths.Where(p => p.Path.EndsWith("interfaces", StringComparison.Ordinal))
                .Sum(p => p.Calls);
    }
}

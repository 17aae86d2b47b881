using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class SelfProtectionTests
{
    private const string UnusedMac = "02:00:00:00:00:01";

    [Theory]
    [InlineData(GuestType.Vm, "/nodes/pve3/qemu/104/config", "net0", 104)]
    [InlineData(GuestType.Vm, "/nodes/pve3/qemu/104/config", "smbios1", 104)]
    [InlineData(GuestType.Container, "/nodes/pve2/lxc/103/config", "net0", 103)]
    public async Task H25_the_guest_that_the_server_runs_in_is_found_and_protected(
        GuestType guestType,
        string config,
        string key,
        int vmid
    )
    {
        // Simulated clusters with the same seed have identical guests.
        await using var reference = await ToolRig.StartAsync();
        var setting = (await reference.GetFromProxmoxAsync(config)).GetProperty(key).GetString()!;
        var value = setting.Split(',').Select(p => p.Split('=')).First(p => p[0] is "uuid" or "virtio" or "hwaddr")[1];
        var machine =
            key == "smbios1"
                ? new LocalMachine([], [UnusedMac], value.ToUpperInvariant(), guestType)
                : new LocalMachine([], [UnusedMac, value], null, guestType);

        await using var rig = await StartAsync(machine);
        var rule = await WaitForRuleAsync(rig);
        Assert.Equal(
            ("lab1", "guest", $"{vmid}"),
            (
                rule.GetProperty("cluster").GetString(),
                rule.GetProperty("kind").GetString(),
                rule.GetProperty("id").GetString()
            )
        );
        var (status, refused) = await rig.CallAsync(
            guestType is GuestType.Vm ? "stop_vm" : "stop_container",
            new { guest = vmid },
            confirmed: true
        );
        Assert.Equal((HttpStatusCode.Forbidden, "DENY_PROTECTED"), (status, refused.GetProperty("code").GetString()));
        Assert.Contains("Jarvis runs on it", refused.GetProperty("detail").GetString(), StringComparison.Ordinal);
        (status, refused) = await rig.CallAsync(
            "delete_guest",
            new { guest = vmid, confirm_name = vmid == 104 ? "ci" : "cache" }
        );
        Assert.Equal((HttpStatusCode.Forbidden, "DENY_PROTECTED"), (status, refused.GetProperty("code").GetString()));
        // The event is stored asynchronously.
        JsonElement events;
        while (
            (
                events = (await rig.Cluster.RequestAsync("/api/events?type=safety.own-place")).GetProperty("items")
            ).GetArrayLength() == 0
        )
        {
            await TickAsync(rig);
        }

        Assert.Equal(
            $"Jarvis runs on {(vmid == 104 ? "ci" : "cache")} ({vmid}), which is now protected.",
            Assert.Single(events.EnumerateArray()).GetProperty("summary").GetString()
        );
    }

    [Fact]
    public async Task The_node_that_the_server_runs_on_is_found_by_its_address()
    {
        await using var reference = await ToolRig.StartAsync();
        var address = (await reference.GetFromProxmoxAsync("/cluster/status"))
            .EnumerateArray()
            .Single(r => r.GetProperty("name").GetString() == "pve2")
            .GetProperty("ip")
            .GetString()!;

        await using var rig = await StartAsync(new([address], [UnusedMac], null, null));
        var rule = await WaitForRuleAsync(rig);
        Assert.Equal(("node", "pve2"), (rule.GetProperty("kind").GetString(), rule.GetProperty("id").GetString()));
        var (status, refused) = await rig.CallAsync("evacuate_node", new { node = "pve2" }, confirmed: true);
        Assert.Equal((HttpStatusCode.Forbidden, "DENY_PROTECTED"), (status, refused.GetProperty("code").GetString()));
    }

    [Fact]
    public async Task Nothing_is_protected_if_the_server_runs_outside_the_cluster()
    {
        await using var rig = await StartAsync(
            new(["192.0.2.7"], [UnusedMac], "00000000-0000-4000-8000-000000000000", GuestType.Vm)
        );
        for (var i = 0; i < 50; i++)
        {
            await TickAsync(rig);
        }

        Assert.Empty((await rig.Cluster.RequestAsync("/api/policy")).GetProperty("selfProtected").EnumerateArray());
        Assert.Equal(HttpStatusCode.Accepted, (await rig.CallAsync("stop_vm", new { guest = 104 })).Status);
    }

    [Fact]
    public void Identity_of_the_local_machine_can_be_read()
    {
        var machine = LocalMachine.Read();
        Assert.All(machine.MacAddresses, mac => Assert.Matches("^([0-9A-F]{2}:){5}[0-9A-F]{2}$", mac));
        Assert.DoesNotContain("127.0.0.1", machine.Addresses);
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    public async Task The_location_is_unknown_in_docker_and_while_guests_cannot_be_read(
        bool isInDocker,
        bool hasUnreadGuest,
        bool expected
    )
    {
        var machine = new LocalMachine([], [UnusedMac], null, GuestType.Vm) { IsInAppContainer = isInDocker };
        await using var rig = await StartAsync(machine);
        var cluster = rig.Cluster.Clusters.Only!;
        var locator = new SelfLocator(machine, rig.Cluster.Server.Services.GetRequiredService<ClusterReaders>());
        if (hasUnreadGuest)
        {
            // A read that is still under way would succeed.
            await rig.Cluster.Server.Time.WaitUntilIdleAsync();
            await rig.FaultAsync("node-off", "pve3");
            await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(6));
            foreach (var guest in cluster.Current.View.Guests)
            {
                cluster.Configs.Invalidate(guest.Vmid);
            }
        }

        await rig.WithClockAsync(locator.FindAsync(cluster, ToolRig.Cancellation));

        Assert.Equal(expected, locator.MayRunUnnoticed(cluster));
    }

    private static async Task<ToolRig> StartAsync(LocalMachine machine) =>
        new() { Cluster = await ClusterRig.StartAsync([1], [], builder => builder.Services.AddSingleton(machine)) };

    private static async Task<JsonElement> WaitForRuleAsync(ToolRig rig)
    {
        while (true)
        {
            if (
                (await rig.Cluster.RequestAsync("/api/policy")).GetProperty("selfProtected").EnumerateArray().ToList()
                is [var single]
            )
            {
                return single;
            }

            await TickAsync(rig);
        }
    }

    private static Task TickAsync(ToolRig rig) => rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(1));
}

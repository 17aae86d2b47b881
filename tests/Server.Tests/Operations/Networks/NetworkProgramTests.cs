using Jarvis.Operations.Networks;
using static Jarvis.Server.Tests.Operations.Networks.NetworkNode;

namespace Jarvis.Server.Tests.Operations.Networks;

/// <summary>The root program with the real ifupdown2.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class NetworkProgramTests
{
    private const string CutOff = "s/bridge-ports eth0/bridge-ports eth1/";
    private const string AddBridge = @"$a\\nauto vmbr1\niface vmbr1\n address 198.51.100.2/24\n bridge-ports eth1";
    private const string Sdn = $"{Config}.d/sdn";
    private static readonly string Id = TimerRequest.GetId("first");

    [Fact]
    public async Task A_confirmed_change_is_kept_after_its_timer_and_a_boot()
    {
        using var node = await StartAsync();
        await node.ArmAsync(Id, 600);
        var digest = await node.StageAsync(AddBridge);
        Assert.Equal(digest, (await node.GetStatusAsync(Id)).Staged);
        Assert.Equal(
            "changed",
            (await node.SendAsync<TimerStatus>(new TimerRequest("confirm", Id, digest))).Error?.Code
        );
        await node.ApplyAsync();

        var confirmed = (await node.SendAsync<TimerStatus>(new TimerRequest("confirm", Id, digest))).Value!;

        Assert.Equal(TimerState.Confirmed, confirmed.State);
        Assert.Contains("198.51.100.2/24", confirmed.Links.Single(link => link.Name == "vmbr1").Addresses);
        Assert.Equal("vmbr1", confirmed.Links.Single(link => link.Name == "eth1").Master);
        Assert.Equal(
            TimerState.Confirmed,
            (await node.SendAsync<TimerStatus>(new TimerRequest("revert", Id))).Value?.State
        );
        await node.RunAsync("jarvis-network watch");
        await node.RebootAsync();
        Assert.Equal(digest, (await node.InspectAsync()).Value?.Digest);
        Assert.True(await node.IsReachableAsync());
    }

    [Fact]
    public async Task A_guest_that_has_lost_its_bridge_is_reported_and_one_that_has_stopped_is_not()
    {
        using var node = await StartAsync();
        await node.RunAsync(
            """
            for id in 100 101 102 103; do ip link add veth${id}i0 type veth peer name inner$id; done
            for id in 100 101 102; do ip link set veth${id}i0 master vmbr0; done
            """
        );
        await node.ArmAsync(Id, 600);
        Assert.Empty((await node.GetStatusAsync(Id)).DetachedGuests);

        await node.RunAsync("ip link set veth100i0 nomaster; ip link delete veth101i0");

        Assert.Equal([100], (await node.GetStatusAsync(Id)).DetachedGuests);
    }

    [Theory]
    [InlineData(CutOff)]
    [InlineData("s/192.0.2/198.51.100/")]
    [InlineData("/^auto vmbr0/,$d")]
    public async Task The_node_alone_reverts_a_change_that_cuts_it_off_after_its_caller_was_killed(string edit)
    {
        using var node = await StartAsync();
        var before = (await node.InspectAsync()).Value!.Digest;
        await node.ArmAsync(Id, 600);
        var digest = await node.StageAsync(edit);
        await node.ApplyAsync();
        await node.RunAsync($"echo '#generated' > {Sdn}");
        Assert.False(await node.IsReachableAsync());

        // Moves the deadline, because a short timer could fire before a slow machine has applied the change.
        await node.RunAsync("echo 1 > /run/jarvis-network.deadline");

        var status = await WaitForRevertAsync(node);
        Assert.True(await node.IsReachableAsync());
        Assert.Equal(["192.0.2.1"], status.Links.Single(link => link.Name == "vmbr0").Gateways);
        Assert.Equal(before, (await node.InspectAsync()).Value?.Digest);
        await node.RunAsync($"test ! -e {Sdn}");
        Assert.Equal("late", (await node.SendAsync<TimerStatus>(new TimerRequest("confirm", Id, digest))).Error?.Code);
    }

    [Fact]
    public async Task The_timer_fires_by_itself_and_discards_a_change_that_was_only_staged()
    {
        using var node = await StartAsync();
        var digest = (await node.InspectAsync()).Value!.Digest;

        // One script, so that the change is staged as soon as the timer runs.
        await node.RunAsync(
            $"echo \"$1\" | jarvis-network; flock /var/lib/jarvis-network sh -c 'test ! -e /run/jarvis-network.deadline || : > {Config}.new'",
            $$"""{"action":"arm","id":"{{Id}}","digest":"{{digest}}","seconds":2}"""
        );

        Assert.Null((await WaitForRevertAsync(node)).Staged);
        Assert.Equal("used", (await node.SendAsync<TimerStatus>(new TimerRequest("arm", Id, digest, 60))).Error?.Code);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_boot_before_the_confirmation_restores_the_copy(bool isApplied)
    {
        using var node = await StartAsync();
        var before = (await node.InspectAsync()).Value!.Digest;
        await node.ArmAsync(Id, 600);
        var digest = await node.StageAsync(CutOff);
        if (isApplied)
        {
            await node.ApplyAsync();
        }

        await node.RebootAsync();

        Assert.Equal(before, (await node.InspectAsync()).Value?.Digest);
        Assert.True(await node.IsReachableAsync());
        Assert.Equal("late", (await node.SendAsync<TimerStatus>(new TimerRequest("confirm", Id, digest))).Error?.Code);
    }

    [Fact]
    public async Task A_timer_belongs_to_one_change()
    {
        using var node = await StartAsync();
        var digest = (await node.InspectAsync()).Value!.Digest;
        var other = TimerRequest.GetId("second");
        await node.ArmAsync(Id, 600);

        Assert.Equal(
            "open",
            (await node.SendAsync<TimerStatus>(new TimerRequest("arm", other, digest, 60))).Error?.Code
        );
        Assert.Equal(
            "late",
            (await node.SendAsync<TimerStatus>(new TimerRequest("confirm", other, digest))).Error?.Code
        );
        Assert.Equal(
            TimerState.None,
            (await node.SendAsync<TimerStatus>(new TimerRequest("revert", other))).Value?.State
        );
        Assert.Equal(TimerState.Armed, (await node.GetStatusAsync(Id)).State);

        await node.SendAsync<TimerStatus>(new TimerRequest("revert", Id));
        await WaitForRevertAsync(node);
    }

    [Fact]
    public async Task Hostile_requests_are_refused_and_leave_nothing_behind()
    {
        using var node = await StartAsync();
        var digest = (await node.InspectAsync()).Value!.Digest;
        object[] requests =
        [
            "",
            "[]",
            "null",
            """{"action":["inspect"]}""",
            """{"action":"status","id":7}""",
            """{"action":"inspect","path":"/etc/hostname"}""",
            $$"""{"action":"inspect"}{{new string(' ', 2000)}}""",
            $$"""{"action":"arm","id":"{{Id}}","digest":"{{digest}}","seconds":true}""",
            new TimerRequest("boot", Id),
            new TimerRequest("status", "../../../etc"),
            new TimerRequest("revert", $"{Id}\n"),
            new TimerRequest("arm", "$(touch /mnt/ran)", digest, 60),
            new TimerRequest("arm", Id, digest),
            new TimerRequest("arm", Id, digest, 0),
            new TimerRequest("arm", Id, digest, 601),
            new TimerRequest("confirm", Id, "/etc/hostname"),
        ];

        foreach (var request in requests)
        {
            Assert.Equal((request, "invalid"), (request, (await node.SendAsync<TimerStatus>(request)).Error?.Code));
        }

        await node.RunAsync("if jarvis-network watch extra; then false; fi; test ! -e /var/lib/jarvis-network");
    }

    [Theory]
    [InlineData($"mv {Config} /mnt/real; ln -s /mnt/real {Config}", "untrusted")]
    [InlineData($"ln -s /etc/hostname {Sdn}", "untrusted")]
    [InlineData("mkdir /mnt/other; ln -s /mnt/other /var/lib/jarvis-network", "untrusted")]
    [InlineData("install -d -o nobody /var/lib/jarvis-network", "untrusted")]
    [InlineData($"cp {Config} {Config}.new", "staged")]
    [InlineData($"echo >> {Config}", "changed")]
    [InlineData("mkdir /run/watchdog-mux.active /etc/corosync; touch /etc/corosync/corosync.conf", "watchdog")]
    public async Task No_timer_starts_on_a_node_that_is_not_ready(string preparation, string code)
    {
        using var node = await StartAsync();
        var digest = (await node.InspectAsync()).Value!.Digest;
        await node.RunAsync(preparation);

        Assert.Equal(code, (await node.SendAsync<TimerStatus>(new TimerRequest("arm", Id, digest, 60))).Error?.Code);
        Assert.Equal(TimerState.None, (await node.GetStatusAsync(Id)).State);
    }

    [Fact]
    public async Task The_lines_that_Proxmox_would_lose_are_reported()
    {
        using var node = await StartAsync();
        await node.RunAsync(
            $"printf '%s\\n' ' address 192.0.2.11/24' '#kept' '' '#lost' 'allow-hotplug eth1' 'source {Config}.d/*' >> {Config}"
        );

        var rewrite = (await node.InspectAsync()).Value!.Rewrite;

        Assert.Equal([10, 19], rewrite.Lines);
        Assert.Equal([18], rewrite.Comments);
        Assert.Equal(["192.0.2.10"], rewrite.Addresses);
    }

    [Fact]
    public async Task An_address_that_is_written_twice_is_not_reported_as_lost()
    {
        using var node = await StartAsync();
        await node.RunAsync(
            $"printf '%s\\n' 'iface vmbr9' ' address fd00:75::11/64' 'iface vmbr9 inet6 static' ' address FD00:75:0::11/64' >> {Config}"
        );

        var rewrite = (await node.InspectAsync()).Value!.Rewrite;

        Assert.Empty(rewrite.Lines);
        Assert.Empty(rewrite.Addresses);
    }

    private static async Task<TimerStatus> WaitForRevertAsync(NetworkNode node)
    {
        await Polling.UntilAsync("the revert", async () =>
            (await node.GetStatusAsync(Id)).State is not (TimerState.Armed or TimerState.Reverting)
        );
        var status = await node.GetStatusAsync(Id);
        Assert.True(status.State is TimerState.Reverted, await node.RunAsync("cat /mnt/timer.log"));
        return status;
    }
}

using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Maintenance.Backups;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Networks;

[WithWorkers(WorkerGroups.Automation)]
public sealed class AddressOwnerTests
{
    private const string SetInterface = "set_network_interface";

    private static readonly NetworkInterface[] Interfaces =
    [
        new()
        {
            Iface = "vmbr0",
            Type = "bridge",
            BridgePorts = "eno1",
        },
        new()
        {
            Iface = "vmbr1",
            Type = "bridge",
            BridgePorts = "eno2",
        },
        new() { Iface = "vmbr9", Type = "bridge" },
        new()
        {
            Iface = "vmbr20",
            Type = "bridge",
            BridgePorts = "eno1.20",
        },
        new()
        {
            Iface = "storage",
            Type = "vlan",
            VlanRawDevice = "vmbr0",
            VlanId = 20,
        },
    ];

    [Theory]
    [InlineData("vmbr0", null, "pve2", "vmbr0", "Same")]
    [InlineData("vmbr0", 1, "pve1", "vmbr0", "Same")]
    [InlineData("vmbr0", 20, "pve1", "vmbr0", "Separate")]
    [InlineData("vmbr0", 20, "pve2", "vmbr0.20", "Same")]
    [InlineData("vmbr0", 20, "pve2", "storage", "Same")]
    [InlineData("vmbr0", 20, "pve1", "vmbr20", "Possible")]
    [InlineData("vmbr0", null, "pve1", "vmbr20", "Separate")]
    [InlineData("vmbr0", null, "pve1", "vmbr1", "Possible")]
    [InlineData("vmbr0", null, "pve1", "vmbr9", "Separate")]
    [InlineData("vmbr9", null, "pve1", "vmbr9", "Same")]
    [InlineData("vmbr9", null, "pve2", "vmbr9", "Separate")]
    public void Bridges_and_VLANs_decide_whether_two_interfaces_share_a_network(
        string bridge,
        int? tag,
        string otherNode,
        string otherLink,
        string expected
    )
    {
        var segment = NetworkSegment.Resolve("lab", "pve1", Interfaces, bridge, tag);
        var other = NetworkSegment.Resolve("lab", otherNode, Interfaces, otherLink, null);

        Assert.Equal((expected, expected), ($"{segment.Compare(other)}", $"{other.Compare(segment)}"));
    }

    [Fact]
    public async Task An_interface_cannot_come_online_with_the_address_of_a_node_or_running_guest()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetInProxmoxAsync(rig, "pve1/lxc/101", "hwaddr=BC:24:11:00:00:53,ip=10.0.0.53/24,ip6=fd00::53/64");
        await rig.PutToProxmoxAsync(
            "/nodes/pve2/lxc/103/config",
            ("net1", "name=eth1,bridge=vmbr0,ip6=FD00:0::53/64,link_down=1")
        );
        (string Arguments, string Reason)[] refused =
        [
            ("'guest':103,'device':'net0','ip_address':'10.0.0.12/24'", "10.0.0.12 belongs to the node pve2"),
            ("'guest':106,'device':'net0','ip_address':'10.0.0.11/24'", "10.0.0.11 belongs to the node pve1"),
            ("'guest':103,'device':'net0','ip_address':'10.0.0.53/16'", "10.0.0.53 belongs to dns (101)"),
            ("'guest':103,'bridge':'vmbr0','ip_address':'10.0.0.100/24'", "10.0.0.100 belongs to web (100)"),
            ("'guest':103,'device':'net1','connected':true", "fd00::53 belongs to dns (101)"),
            ("'guest':103,'device':'net0','mac_address':'bc:24:11:00:00:53'", "BC:24:11:00:00:53 belongs to dns (101)"),
        ];

        foreach (var (arguments, reason) in refused)
        {
            await rig.AssertRefusedAsync(SetInterface, Parse(arguments), reason);
        }
    }

    [Fact]
    public async Task An_address_that_is_not_in_use_in_that_network_is_accepted()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetInProxmoxAsync(rig, "pve3/lxc/106", "ip=10.0.0.60/24");
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/900/config", ("ipconfig0", "ip=10.0.0.90/24"));
        await rig.SendToProxmoxAsync(HttpMethod.Post, "/nodes/pve2/network", ("iface", "vmbr9"), ("type", "bridge"));
        await rig.RunInProxmoxAsync(HttpMethod.Put, "/nodes/pve2/network");
        string[] free =
        [
            "'ip_address':'10.0.0.103/24'",
            "'ip_address':'10.0.0.90/24'",
            "'ip_address':'10.0.0.100/24','vlan':20",
            "'ip_address':'10.0.0.12/24','bridge':'vmbr9'",
        ];

        foreach (var arguments in free)
        {
            var plan = await rig.PlanTextAsync(SetInterface, Parse($"'guest':103,'device':'net0',{arguments}"));
            Assert.DoesNotContain("belongs to", plan, StringComparison.Ordinal);
        }

        await AssertFirstWarningAsync(
            rig,
            SetInterface,
            Parse("'guest':103,'device':'net0','ip_address':'10.0.0.60/24'"),
            "The IP address 10.0.0.60 belongs to files (106), which is stopped."
        );
    }

    [Theory]
    [InlineData("create_container", $"'node':'pve2','template':'{JobTestSupport.Template}'")]
    [InlineData("create_vm_from_template", "'template':900")]
    public async Task A_new_guest_names_the_owner_of_its_address_and_cannot_start_beside_it(string tool, string source)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/900/config", ("ide2", "local-lvm:cloudinit"));
        var arguments = $"{source},'name':'new','ip_address':'10.0.0.101/24'";

        await AssertFirstWarningAsync(rig, tool, Parse(arguments), "The IP address 10.0.0.101 belongs to dns (101).");
        await rig.AssertRefusedAsync(tool, Parse($"{arguments},'start':true"), "10.0.0.101 belongs to dns (101)");
    }

    [Fact]
    public async Task An_undo_is_refused_and_a_start_warns_if_the_address_has_a_new_owner()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetInProxmoxAsync(rig, "pve1/lxc/101", "ip=10.0.0.53/24");
        await SetInProxmoxAsync(rig, "pve3/lxc/106", "ip=10.0.0.53/24");
        var change = Parse("'guest':101,'device':'net0','ip_address':'10.0.0.54/24'");
        var undo = (await rig.RunAsync(SetInterface, change, confirmed: true))
            .GetProperty("result")
            .GetProperty("undo");
        await SetInProxmoxAsync(rig, "pve2/lxc/103", "ip=10.0.0.53/24");

        await rig.AssertRefusedAsync(SetInterface, undo.GetProperty("args"), "belongs to cache (103)");
        await AssertFirstWarningAsync(
            rig,
            "start_container",
            new { guest = 106 },
            "The IP address 10.0.0.53 belongs to cache (103)."
        );
    }

    [Theory]
    [InlineData("start_container", "'guest':106", false)]
    [InlineData("bulk_guests", "'action':'start','selector':{'names':['dns','files']}", true)]
    public async Task A_schedule_does_not_start_a_guest_whose_address_is_in_use_but_a_user_can(
        string tool,
        string arguments,
        bool startsOwnerFirst
    )
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        await SetInProxmoxAsync(rig, "pve1/lxc/101", "ip=10.0.0.53/24");
        await SetInProxmoxAsync(rig, "pve3/lxc/106", "ip=10.0.0.53/24");
        if (startsOwnerFirst)
        {
            await rig.RunAsync("shutdown_container", new { guest = 101 }, confirmed: true);
        }

        await rig.ScheduleAsync(tool, Parse(arguments), rig.InSeconds(90));
        var runs = await rig.FinishRunsAsync(1);

        Assert.Contains(
            "The IP address 10.0.0.53 belongs to dns (101).",
            ScheduleTestSupport.Describe(runs),
            StringComparison.Ordinal
        );
        var states = await rig.GetGuestStatesAsync();
        Assert.StartsWith("pve1 running", states[101], StringComparison.Ordinal);
        Assert.StartsWith("pve3 stopped", states[106], StringComparison.Ordinal);
        await rig.RunAsync("start_container", new { guest = 106 }, confirmed: true);
    }

    [Fact]
    public async Task A_rollback_cannot_bring_back_an_address_that_has_a_new_owner()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetInProxmoxAsync(rig, "pve1/lxc/101", "ip=10.0.0.53/24");
        await rig.RunInProxmoxAsync("/nodes/pve1/lxc/101/snapshot", ("snapname", "old"));
        await SetInProxmoxAsync(rig, "pve1/lxc/101", "ip=10.0.0.54/24");
        await SetInProxmoxAsync(rig, "pve2/lxc/103", "ip=10.0.0.53/24");

        await rig.AssertRefusedAsync("rollback_snapshot", new { guest = 101, name = "old" }, "belongs to cache (103)");
    }

    [Fact]
    public async Task A_job_hands_an_address_over_only_if_an_earlier_step_frees_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetInProxmoxAsync(rig, "pve1/lxc/101", "ip=10.0.0.53/24");
        var takeOver = (SetInterface, Parse("'guest':103,'device':'net0','ip_address':'10.0.0.53/24'"));

        await rig.AssertRefusedAsync(
            JobTestSupport.Tool,
            JobTestSupport.Job(("start_container", new { guest = 106 }), takeOver),
            "Step 2: The IP address 10.0.0.53 belongs to dns (101)"
        );
        await rig.CompleteJobAsync(JobTestSupport.Job(("shutdown_container", new { guest = 101 }), takeOver));

        var config = await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/103/config");
        Assert.Contains("ip=10.0.0.53/24", config.GetProperty("net0").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_owner_outside_the_scope_is_found_but_not_named()
    {
        await using var rig = await ToolRig.StartAsync();
        var owners = rig.Cluster.Server.Services.GetRequiredService<AddressOwnerFinder>();
        var cluster = rig.Cluster.Clusters.Only!;
        var networks = GuestNic.From(new Dictionary<string, string> { ["net0"] = "bridge=vmbr0,ip=10.0.0.103/24" });

        var conflicts = await rig.WithClockAsync(FindInScopeAsync());

        Assert.Equal(
            "The IP address 10.0.0.103 belongs to a guest outside your scope",
            Assert.Single(conflicts.Items).Ownership
        );

        async Task<AddressConflicts> FindInScopeAsync()
        {
            using var scope = AmbientScope.Enter(new() { Tags = ["prod"] });
            return await owners.FindForNewGuestAsync(cluster, "pve1", networks, ToolRig.Cancellation);
        }
    }

    private static JsonElement Parse(string arguments) => JsonElement.Parse($"{{{arguments}}}".Replace('\'', '"'));

    private static Task SetInProxmoxAsync(ToolRig rig, string container, string options) =>
        rig.PutToProxmoxAsync($"/nodes/{container}/config", ("net0", $"name=eth0,bridge=vmbr0,{options}"));

    private static async Task AssertFirstWarningAsync(ToolRig rig, string tool, object arguments, string expected) =>
        Assert.StartsWith(
            expected,
            (await rig.PlanTextAsync(tool, arguments)).Split('\n')[1],
            StringComparison.Ordinal
        );
}

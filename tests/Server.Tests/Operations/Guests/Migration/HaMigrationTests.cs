using System.Text.Json;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class HaMigrationTests
{
    [Theory]
    [InlineData("a:2,b:1", false, true, "a b c", "the group prefers a and failback is on")]
    [InlineData("a:2,b:1", false, true, "b c", null)]
    [InlineData("a:2,b:1", true, false, "a b c", null)]
    [InlineData("a,b", true, true, "a b c", null)]
    [InlineData("a,c", false, true, "a b c", "the group prefers a, c and failback is on")]
    [InlineData("a", false, true, "b c", null)]
    [InlineData("a", false, false, "a b c", null)]
    [InlineData("a:1,c", true, false, "a b c", "the group allows only a, c")]
    public void A_conflict_depends_on_priorities_failback_and_available_nodes(
        string nodes,
        bool strict,
        bool failback,
        string available,
        string? expected
    ) =>
        Assert.Equal(
            expected,
            new HaPlacement("the group", nodes, strict, failback).DescribeConflict("b", available.Split(' '))
        );

    [Fact]
    public void A_rule_applies_through_positive_affinity_unless_it_is_disabled_or_invalid()
    {
        HaResource[] resources = [new() { Sid = "vm:1", Failback = false }, new() { Sid = "vm:2" }];
        var pin = new HaRule
        {
            Rule = "pin",
            Type = "node-affinity",
            Resources = "vm:2",
            Nodes = "a",
        };
        var pair = new HaRule
        {
            Rule = "pair",
            Type = "resource-affinity",
            Affinity = "positive",
            Resources = "vm:1,vm:2",
        };

        Assert.Equal(
            new HaPlacement("the HA rule pin", "a", IsStrict: false, Failback: true),
            HaPlacement.FromRules("vm:1", [pin, pair], resources)
        );
        Assert.Null(HaPlacement.FromRules("vm:1", [pin], resources));
        Assert.Null(HaPlacement.FromRules("vm:2", [pin with { Disable = true }], resources));
        Assert.Null(HaPlacement.FromRules("vm:2", [pin with { Errors = JsonElement.Parse("{}") }], resources));
    }

    [Fact]
    public async Task On_version_7_plans_follow_groups_devices_and_shared_storages()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "three-nodes", Version = "7" });
        await rig.PostToProxmoxAsync("/cluster/ha/groups", ("group", "main"), ("nodes", "pve1:2,pve2:1"));
        await rig.PostToProxmoxAsync(
            "/cluster/ha/groups",
            ("group", "pair"),
            ("nodes", "pve1:2,pve3"),
            ("restricted", "1"),
            ("nofailback", "1")
        );
        await rig.PutToProxmoxAsync("/cluster/ha/resources/vm:100", ("group", "main"));
        var toPve2 = new { guest = 100, target_node = "pve2" };

        await rig.AssertRefusedAsync("migrate_guest", toPve2, "the HA group main prefers pve1 and failback is on");
        Assert.Contains(
            "(100) will stay on pve1. Cannot migrate web (100)",
            await rig.PlanTextAsync("evacuate_node", new { node = "pve1" }),
            StringComparison.Ordinal
        );

        await rig.PutToProxmoxAsync("/cluster/ha/resources/vm:100", ("group", "pair"));
        rig.ConfigureAsRoot(105, ("hostpci0", "0000:01:00"));
        await rig.FaultAsync("storage-offline", "nfs", ("node", "pve2"));
        await rig.AdvanceOneMinuteAsync();

        await rig.AssertRefusedAsync("migrate_guest", toPve2, "storage nfs is not available on pve2");
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 105, target_node = "pve1" },
            "devices of its node (hostpci0)"
        );
        await rig.RunAsync("evacuate_node", new { node = "pve1" }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal("pve3", rig.Cluster.Clusters.Only!.Current.Guest(100)!.Node);
    }

    [Fact]
    public async Task On_version_9_plans_follow_node_and_resource_affinity_rules()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PostToProxmoxAsync("/cluster/ha/resources", ("sid", "ct:101"));
        await rig.PostToProxmoxAsync("/cluster/ha/resources", ("sid", "ct:103"));
        await rig.PostToProxmoxAsync("/cluster/ha/resources", ("sid", "vm:105"), ("state", "stopped"));
        await AddRuleAsync("pair", "resource-affinity", "vm:100,ct:101", ("affinity", "positive"));
        await AddRuleAsync("apart", "resource-affinity", "vm:100,ct:103", ("affinity", "negative"));
        await AddRuleAsync("pin", "node-affinity", "ct:103", ("nodes", "pve2"), ("strict", "1"));
        await AddRuleAsync("home", "node-affinity", "vm:105", ("nodes", "pve3"));
        await rig.AdvanceOneMinuteAsync();

        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 103, target_node = "pve3" },
            "the HA rule pin allows only pve2"
        );
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 101, target_node = "pve2" },
            "an HA rule forbids it (resource-affinity of ct:103)"
        );
        Assert.Contains(
            "HA will move spare (105) off pve1 when it is started",
            await rig.PlanTextAsync("migrate_guest", new { guest = 105, target_node = "pve1" }),
            StringComparison.Ordinal
        );
        var toPve3 = new { guest = 100, target_node = "pve3" };
        Assert.Contains(
            "will also migrate dns (101)",
            await rig.PlanTextAsync("migrate_guest", toPve3),
            StringComparison.Ordinal
        );

        rig.ConfigureAsRoot(101, ("mp0", "/srv/zones,mp=/zones"));
        await rig.AssertRefusedAsync("migrate_guest", toPve3, "keeps it with dns (101). Cannot migrate dns (101)");

        Task AddRuleAsync(string id, string type, string resources, params (string, string)[] more) =>
            rig.PostToProxmoxAsync(
                "/cluster/ha/rules",
                [("rule", id), ("type", type), ("resources", resources), .. more]
            );
    }
}

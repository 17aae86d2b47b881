using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Operations.Networks;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Networks;

public sealed class NetworkEditorTests
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters = { new JsonStringEnumConverter() },
    };

    private static readonly NetworkConfig Node = NetworkConfig.Parse(
        Parse(
            """
            [
              {'iface':'eno1','type':'eth','method':'manual','active':1},
              {'iface':'eno2','type':'eth'}, {'iface':'eno3','type':'eth'}, {'iface':'eno4','type':'eth'},
              {'iface':'wan0','type':'eth','method':'dhcp'},
              {'iface':'ovs0','type':'OVSBridge'},
              {'iface':'vmbr0','type':'bridge','autostart':1,'method':'static','cidr':'192.0.2.10/24','address':'192.0.2.10',
               'gateway':'192.0.2.1','bridge_ports':'eno1','bridge_stp':'off','bridge_fd':'0','comments':'LAN\n'},
              {'iface':'vmbr1','type':'bridge','bridge_ports':'eno2','bridge_vlan_aware':1,'bridge_vids':'10 20-29'},
              {'iface':'vmbr1.10','type':'vlan','autostart':1,'vlan-id':'10','vlan-raw-device':'vmbr1','cidr6':'fd00::2/64'}
            ]
            """
        )
    );

    [Fact]
    public void The_plan_has_the_labels_of_Proxmox_with_before_and_after()
    {
        var change = Edit(Node, "{'name':'vmbr0','vlan_aware':true,'comment':''}");

        Assert.Equal("Change the bridge vmbr0 on pve1", $"{change.Verb.Proposed} {change.Subject}");
        Assert.Equal(
            ["vmbr0: VLAN aware: no → yes", "vmbr0: VLAN IDs: 2-4094", "vmbr0: Comment: LAN → none"],
            change.ListRows().Select(row => row.Describe())
        );
    }

    [Fact]
    public void An_edit_repeats_the_address_and_deletes_a_flag_that_it_turns_off()
    {
        Assert.Equal(
            ["cidr=192.0.2.10/24", "comments=new", "type=bridge"],
            ListParameters("{'name':'vmbr0','comment':'new'}")
        );
        Assert.Equal(
            ["delete=bridge_vlan_aware,bridge_vids", "type=bridge"],
            ListParameters("{'name':'vmbr1','vlan_aware':false}")
        );
    }

    [Theory]
    [InlineData("{'name':'vmbr0','vlan_aware':true,'vlan_ids':'5,7-9'}")]
    [InlineData(
        "{'name':'vmbr0','ports':'bond0'},{'name':'bond0','create':'bond','ports':'eno3 eno1','bond_mode':'802.3ad','hash_policy':'layer3+4'}"
    )]
    [InlineData("{'name':'vmbr0','ports':'eno2'},{'name':'vmbr1','ports':'eno1'}")]
    [InlineData("{'name':'vmbr0','mtu':9000},{'name':'eno1','mtu':9000}")]
    [InlineData("{'name':'vmbr1','remove':true},{'name':'vmbr1.10','remove':true}")]
    [InlineData(
        "{'name':'vmbr0','address':'','gateway':''},{'name':'vlan7','create':'vlan','vlan_device':'vmbr0','address':'192.0.2.10/24','gateway':'192.0.2.1'}"
    )]
    [InlineData("{'name':'eno3','address':'198.51.100.2/30','address6':'FD00:0::3/64','autostart':true}")]
    [InlineData("{'name':'vmbr2','create':'bridge','ports':'eno3.40','comment':'two\\nlines'}")]
    public void Every_write_is_valid_for_Proxmox_and_the_undo_restores_the_configuration(string request)
    {
        var change = Edit(Node, request);
        var undo = Edit(change.After, change.BuildUndo().ToJsonString()[1..^1]);

        Assert.Empty(undo.After.ListDifferences(Node));
        Assert.All([change, undo], step =>
        {
            var config = step.Before;
            foreach (var write in NetworkWrite.Order(step))
            {
                config = config.With(write.Name, write.To);
                Assert.Empty(config.ListErrors());
            }

            Assert.Empty(config.ListDifferences(step.After));
        });
    }

    [Theory]
    [InlineData("{'name':'../lo'}", "An interface name")]
    [InlineData("{'name':'vmbr9','mtu':1400}", "pve1 has no interface vmbr9. It has: eno1")]
    [InlineData("{'name':'vmbr0','create':'bridge'}", "already has vmbr0")]
    [InlineData("{'name':'vmbr0','mtu':1400},{'name':'vmbr0','mtu':1300}", "listed twice")]
    [InlineData("{'name':'vmbr1','vlan_aware':true}", "already has these settings")]
    [InlineData("{'name':'eno3','remove':true}", "only the name of a bridge, bond or VLAN")]
    [InlineData("{'name':'vmbr1','remove':true}", "vmbr1.10 needs vmbr1")]
    [InlineData("{'name':'wan0','mtu':1400}", "gets its address automatically")]
    [InlineData("{'name':'ovs0','mtu':1400}", "is not a network device")]
    [InlineData("{'name':'eno3','vlan_aware':true}", "has no setting vlan_aware")]
    [InlineData("{'name':'eno3','mtu':100}", "1280 to 65520")]
    [InlineData("{'name':'eno3','address':'10.1/8'}", "a host address")]
    [InlineData("{'name':'eno3','address':'fd00::1/64'}", "a host address")]
    [InlineData("{'name':'eno3','address':'192.0.2.10/24'}", "Two interfaces")]
    [InlineData("{'name':'eno3','address':'198.51.100.2/24','gateway':'198.51.100.1'}", "Only one of eno3 and vmbr0")]
    [InlineData("{'name':'eno1','address':'198.51.100.2/24'}", "while it belongs to vmbr0")]
    [InlineData("{'name':'vmbr0','address':''}", "a gateway without an address")]
    [InlineData("{'name':'vmbr0','mtu':9000}", "larger than that of eno1")]
    [InlineData("{'name':'vmbr0','ports':'eno1 eno2'}", "both vmbr0 and vmbr1")]
    [InlineData("{'name':'vmbr0','ports':'vmbr1'}", "cannot use the bridge vmbr1")]
    [InlineData("{'name':'vmbr0','ports':'eno1\\n\\tpost-up id'}", "must be interface names")]
    [InlineData("{'name':'vmbr0','vlan_ids':'10'}", "needs vlan_aware")]
    [InlineData("{'name':'vmbr1','vlan_ids':'30-20'}", "IDs or ranges")]
    [InlineData("{'name':'vmbr0','comment':'${1}'}", "must be text without")]
    [InlineData("{'name':'vmbr0','comment':'a\\\\ b'}", "must be text without")]
    [InlineData("{'name':'vmbr0','comment':'a\\rb'}", "must be text without")]
    [InlineData("{'name':'trunk','create':'bond','ports':'eno3'}", "the form bond0")]
    [InlineData("{'name':'bond0','create':'bond'}", "needs its slaves")]
    [InlineData("{'name':'bond0','create':'bond','ports':'eno3','bond_mode':'lacp'}", "one of balance-rr")]
    [InlineData(
        "{'name':'bond0','create':'bond','ports':'eno3','bond_mode':'active-backup','bond_primary':'eno4'}",
        "one of its slaves"
    )]
    [InlineData("{'name':'eno3.4095','create':'vlan'}", "from 1 to 4094")]
    [InlineData("{'name':'eno3.5','create':'vlan','vlan_tag':6}", "contradicts its name")]
    [InlineData("{'name':'storage','create':'vlan','vlan_device':'eno3'}", "needs vlan_tag")]
    public void An_invalid_request_is_refused_with_its_cause(string request, string cause) =>
        Assert.Contains(
            cause,
            Assert.Throws<WrongStateException>(() => Edit(Node, request)).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("{'name':'vmbr0','address':'192.0.2.11/24'}", false)]
    [InlineData("{'name':'vmbr0','autostart':false}", false)]
    [InlineData("{'name':'vmbr0','address':'','gateway':''},{'name':'eno3','address':'192.0.2.10/24'}", false)]
    [InlineData(
        "{'name':'vmbr0','address':'','gateway':''},{'name':'eno3','address':'192.0.2.10/24','autostart':true}",
        true
    )]
    [InlineData("{'name':'vmbr0','address':'192.0.2.10/23'}", true)]
    public void An_address_is_kept_only_on_an_interface_that_starts(string request, bool isKept) =>
        Assert.Equal(isKept, Edit(Node, request).KeptAddresses.Contains(IPAddress.Parse("192.0.2.10")));

    [Fact]
    public void A_change_of_a_port_affects_its_bridge_but_a_comment_does_not()
    {
        Assert.True(Edit(Node, "{'name':'eno1','mtu':9000}").Affects("vmbr0"));
        Assert.False(Edit(Node, "{'name':'eno1','mtu':9000}").Affects("vmbr1"));
        Assert.False(Edit(Node, "{'name':'vmbr0','comment':'new'}").Affects("vmbr0"));
    }

    [Fact]
    public void A_setting_that_the_kernel_does_not_show_is_missing()
    {
        var change = Edit(Node, "{'name':'vmbr0','vlan_aware':true}");
        NodeLink port = new("eno1", true) { Master = "vmbr0" };
        NodeLink bridge = new("vmbr0", true)
        {
            IsVlanAware = true,
            Addresses = ["192.0.2.10/24"],
            Gateways = ["192.0.2.1"],
        };

        Assert.Null(change.FindMissing([port, bridge]));
        Assert.Equal("vmbr0 is not up", change.FindMissing([port]));
        Assert.Equal("vmbr0 is not VLAN aware", change.FindMissing([port, bridge with { IsVlanAware = false }]));
        Assert.Equal("vmbr0 lacks the gateway 192.0.2.1", change.FindMissing([port, bridge with { Gateways = [] }]));
        Assert.Equal("eno1 is not attached to vmbr0", change.FindMissing([port with { Master = null }, bridge]));
    }

    [Fact]
    public void A_bridge_with_a_device_that_no_configuration_names_cannot_be_removed()
    {
        var change = Edit(Node, "{'name':'vmbr1','remove':true},{'name':'vmbr1.10','remove':true}");
        NodeLink bridge = new("vmbr1", true) { Users = ["eno2", "vmbr1.10"] };
        NetworkImpact.RequireUnused(change, [bridge]);

        var refusal = Assert.Throws<WrongStateException>(() =>
            NetworkImpact.RequireUnused(change, [bridge with { Users = ["eno2", "vmbr1.300"] }])
        );
        Assert.EndsWith("through vmbr1.300.", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'vlan_ids':'10 20-29 30'", "tag=20", null)]
    [InlineData("'vlan_ids':'10 30'", "tag=10", null)]
    [InlineData("'vlan_ids':'10 30'", "tag=40", null)]
    [InlineData("'vlan_ids':'10 30'", "tag=20", "will lose VLAN 20, because vmbr1 will carry only the VLANs 10, 30.")]
    [InlineData("'vlan_ids':'10 20'", "trunks=10;20-22;25", "will lose the VLANs 21-22, 25, because")]
    [InlineData("'vlan_ids':'10 20'", "firewall=1", "can use VLANs from inside, and will lose the VLANs 21-29")]
    [InlineData("'vlan_aware':false", "trunks=10", "will lose the trunk with VLAN 10")]
    [InlineData("'vlan_aware':false", "tag=10", null)]
    [InlineData("'ports':''", "tag=10", "will reach nothing outside pve1 on vmbr1")]
    [InlineData("'mtu':1400", "mtu=1500", "will lose large packets and not start again, because the MTU 1500 is above")]
    [InlineData("'mtu':1400", "mtu=1400", null)]
    [InlineData("'mtu':1400", "mtu=1", "will lose packets above 1400 bytes")]
    public void A_change_names_what_a_guest_loses(string settings, string options, string? expected)
    {
        var change = Edit(Node, $"{{'name':'vmbr1',{settings}}}");
        var port = new GuestPort("web (100)", IsVm: true, PropertyString.Parse($"virtio,{options}", "model"));

        var losses = NetworkLosses.ListForGuests(change, "vmbr1", [port]);

        Assert.Equal(expected is null ? 0 : 1, losses.Count);
        Assert.All(losses, loss =>
            Assert.StartsWith($"web (100) {expected}", loss.Warning.Text, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("{'name':'vmbr1','vlan_ids':'10'}", "")]
    [InlineData("{'name':'vmbr1','vlan_ids':'30'}", "pve1 will lose VLAN 10 on vmbr1.10 (fd00::2/64)")]
    [InlineData("{'name':'vmbr1.40','create':'vlan'}", "pve1 will not reach VLAN 40 on vmbr1.40")]
    public void A_change_names_the_VLAN_that_the_node_loses(string request, string expected) =>
        Assert.Equal(
            expected,
            string.Concat(NetworkLosses.ListForNode(Edit(Node, request)).Select(w => w.Text.Split(',')[0]))
        );

    private static JsonElement Parse(string text) => JsonElement.Parse(text.Replace('\'', '"'));

    private static NetworkChange Edit(NetworkConfig config, string requests) =>
        NetworkEditor.Edit("pve1", config, Parse($"[{requests}]").Deserialize<InterfaceChange[]>(Json)!);

    private static IEnumerable<string> ListParameters(string request) =>
        Assert
            .Single(NetworkWrite.Order(Edit(Node, request)))
            .ListParameters()
            .Select(parameter => $"{parameter.Key}={parameter.Value}")
            .Order(StringComparer.Ordinal);
}

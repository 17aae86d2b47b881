using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class GuestRequirementsTests
{
    private const string CloudInit = "ide2: local:vm-100-cloudinit,media=cdrom\n";

    private static readonly ClusterView View = new()
    {
        Key = "lab",
        Header = new()
        {
            Name = "lab",
            ObservedAt = DateTimeOffset.UnixEpoch,
            UnreachableSince = null,
            Error = null,
            Quorate = true,
            Version = "9.1.6",
            Access = null,
            Observer = null,
            CadenceSeconds = 10,
        },
        Nodes =
        [
            new()
            {
                Name = "pve2",
                Status = NodeStatus.Online,
                MaxCpu = 8,
                ObservedAt = DateTimeOffset.UnixEpoch,
            },
        ],
        Guests = [],
        Storages = [CreateStorage("pve2", "local"), CreateStorage("pve1", "tank")],
        Tasks = [],
    };

    private static readonly NodeCapabilities Node = new(View, "pve2")
    {
        Cpu = new() { Flags = "vmx pni popcnt sse4_1 sse4_2 ssse3 aes" },
        Qemu = new(9, 2),
        Bridges =
        [
            CreateBridge("vmbr0") with
            {
                BridgePorts = "eth0",
                Mtu = 1500,
            },
            CreateBridge("aware") with
            {
                BridgeVlanAware = true,
            },
            CreateBridge("inner"),
            CreateBridge("staged") with
            {
                Active = null,
            },
            CreateBridge("ovs") with
            {
                Type = "OVSBridge",
            },
            CreateBridge("vnet") with
            {
                Type = "vnet",
                VnetVlanAware = false,
            },
        ],
        Mappings = new Dictionary<string, IReadOnlyList<DeviceMapping>?>
        {
            ["pci"] = [new() { Id = "gpu", Map = ["node=pve1"] }, new() { Id = "hba", Map = ["node=pve2"] }],
        },
        Files = new Dictionary<(string, string), IReadOnlyList<StorageVolume>?>
        {
            [("local", "iso")] = [new() { VolId = "local:iso/a.iso" }],
            [("local", "snippets")] = [],
        },
    };

    [Theory]
    [InlineData("net0: virtio=A,bridge=vmbr0,tag=20,mtu=1")]
    [InlineData("net0: e1000=A,bridge=vmbr0,mtu=9000")]
    [InlineData("net0: virtio=A,bridge=aware,trunks=2;3\nnet1: virtio=A,bridge=ovs,trunks=2\nnet2: virtio=A")]
    [InlineData("cores: 4\nsockets: 2\ncpu: x86-64-v2-AES\nmachine: pc-q35-9.2+pve1\naffinity: 6-11")]
    [InlineData("cpu: x86-64-v4\nkvm: 0")]
    [InlineData("ide0: local:iso/a.iso,media=cdrom\nide1: none,media=cdrom\nhostpci0: mapping=hba\nusb0: spice")]
    [InlineData("cicustom: user=local:snippets/a.yaml")]
    public void A_node_that_has_everything_gives_no_finding(string config) =>
        Assert.Empty(GuestRequirements.Check(Parse(config), Node));

    [Theory]
    [InlineData("net0: virtio=A,bridge=vmbr1", "pve2 has no bridge vmbr1")]
    [InlineData("net0: virtio=A,bridge=vmbr0,trunks=2;3", "vmbr0 on pve2 is not VLAN aware")]
    [InlineData("net0: virtio=A,bridge=inner,tag=2", "inner on pve2 is not VLAN aware")]
    [InlineData("net0: virtio=A,bridge=vnet,tag=2", "vnet on pve2 is not VLAN aware")]
    [InlineData("net0: virtio=A,bridge=vmbr0,mtu=9000", "has only 1500")]
    [InlineData("scsi0: tank:vm-100-disk-0", "the storage tank is not available on pve2")]
    [InlineData("hookscript: tank:snippets/a.sh", "the storage tank is not available on pve2")]
    [InlineData("hookscript: local:snippets/a.sh", "pve2 lacks the hook script local:snippets/a.sh")]
    [InlineData(CloudInit + "cicustom: vendor=local:snippets/a.yaml", "pve2 lacks the cloud-init file")]
    [InlineData("ide0: local:iso/b.iso,media=cdrom", "pve2 lacks the ISO image local:iso/b.iso")]
    [InlineData("hostpci0: mapping=gpu", "pve2 has no device for the mapping gpu")]
    [InlineData("cores: 5\nsockets: 2\nvcpus: 2", "more vCPUs than the 8 CPUs")]
    [InlineData("affinity: 8-11", "CPU affinity")]
    [InlineData("cpu: cputype=x86-64-v3", "lacks features of the type x86-64-v3 (abm, avx,")]
    [InlineData("machine: pc-i440fx-10.0", "supports at most 9.2")]
    public void What_the_node_lacks_is_certain(string config, string reason) =>
        AssertUnmet(GuestRequirements.Check(Parse(config), Node), isCertain: true, reason);

    [Theory]
    [InlineData("net0: virtio=A,bridge=staged", "not active")]
    [InlineData("net0: virtio=A,bridge=aware,mtu=9000", "an MTU of at least 9000")]
    [InlineData("scsi0: hidden:vm-100-disk-0", "not visible")]
    [InlineData("usb0: mapping=dongle", "could not be read")]
    [InlineData("cpu: Skylake-Server", "all features of the type Skylake-Server")]
    [InlineData("hugepages: 2", "huge pages")]
    [InlineData("mp0: /srv,mp=/srv", "host path")]
    [InlineData("dev0: /dev/dri/card0", "/dev/dri/card0")]
    [InlineData(
        """lxc: [["lxc.mount.entry","/a a none bind,optional"],["lxc.mount.entry","/b b none bind"]]""",
        "path /b"
    )]
    public void What_the_API_does_not_report_is_unknown(string config, string reason) =>
        AssertUnmet(GuestRequirements.Check(Parse(config), Node), isCertain: false, reason);

    [Theory]
    [InlineData("net0: virtio=A,bridge=vmbr1")]
    [InlineData("hookscript: local:snippets/a.sh")]
    [InlineData("hostpci0: mapping=other")]
    public void What_is_unread_or_hidden_from_the_token_is_unknown(string config)
    {
        var hidden = Node with { Permissions = new Dictionary<string, IReadOnlyDictionary<string, bool>>() };
        var unread = new NodeCapabilities(View, "pve2") { Cpu = Node.Cpu };

        AssertUnmet(GuestRequirements.Check(Parse(config), hidden), isCertain: false, "pve2");
        AssertUnmet(GuestRequirements.Check(Parse(config), unread), isCertain: false, "pve2");
    }

    [Fact]
    public void A_bridge_that_the_guests_own_node_does_not_list_either_is_unknown()
    {
        var guest = Parse("net0: virtio=A,bridge=lab");
        var home = Node with { Name = "pve1" };
        var withVnet = home with { Bridges = [CreateBridge("lab") with { Type = "vnet" }] };

        AssertUnmet(GuestRequirements.Check(guest, Node, home), isCertain: false, "the same applies to pve1");
        AssertUnmet(GuestRequirements.Check(guest, Node, withVnet), isCertain: true, "pve2 has no SDN vnet lab");
    }

    [Fact]
    public void An_inactive_bridge_is_missing_if_it_is_active_on_the_guests_own_node()
    {
        var guest = Parse("net0: virtio=A,bridge=staged");
        var home = Node with { Name = "pve1", Bridges = [CreateBridge("staged")] };

        AssertUnmet(GuestRequirements.Check(guest, Node, home), isCertain: true, "not active on pve2");
    }

    [Fact]
    public void The_guests_own_node_excuses_only_the_settings_of_the_original()
    {
        var tagged = Parse("net0: virtio=A,bridge=vnet,tag=2") with { Original = Parse("net0: virtio=A,bridge=vnet") };
        var unlisted = Parse("net0: virtio=A,bridge=lab,tag=2") with { Original = Parse("net0: virtio=A,bridge=lab") };

        AssertUnmet(GuestRequirements.Check(tagged, Node, Node), isCertain: true, "not VLAN aware");
        AssertUnmet(GuestRequirements.Check(unlisted, Node, Node), isCertain: false, "no bridge lab");
    }

    [Fact]
    public void Only_a_VM_needs_KVM_and_enough_CPUs()
    {
        var node = Node with { Cpu = new() { Flags = "fpu" } };

        AssertUnmet(GuestRequirements.Check(Parse("cores: 1"), node), isCertain: true, "KVM");
        Assert.Empty(GuestRequirements.Check(Parse("cores: 64") with { IsVm = false }, node));
    }

    internal static GuestNeeds Parse(string config) =>
        new(
            true,
            config.Split('\n').Select(line => line.Split(": ", 2)).ToDictionary(pair => pair[0], pair => pair[1])
        );

    private static void AssertUnmet(IReadOnlyList<UnmetRequirement> found, bool isCertain, string reason)
    {
        var unmet = Assert.Single(found);
        Assert.Contains(reason, unmet.Reason, StringComparison.Ordinal);
        Assert.Equal(isCertain, unmet.IsCertain);
    }

    private static NetworkInterface CreateBridge(string name) =>
        new()
        {
            Iface = name,
            Type = "bridge",
            Active = true,
        };

    private static StorageView CreateStorage(string node, string name) =>
        new()
        {
            Id = $"{node}/{name}",
            Name = name,
            Node = node,
            Shared = false,
            Type = "dir",
            Content = ["iso", "snippets"],
            Status = StorageStatus.Available,
        };
}

using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>The node runs Proxmox VE 9. A source is written as a line of a .list file, with commas for a stanza's lists.</summary>
public sealed class NodeRepositoriesTests
{
    private const string Public = "http://download.proxmox.com/debian";
    private const string Paid = "https://enterprise.proxmox.com/debian";
    private const string Mirror = "https://mirror.example.org/proxmox";
    private const string Free = $"deb {Public}/pve trixie pve-no-subscription";
    private const string Enterprise = $"deb {Paid}/pve trixie pve-enterprise";
    private const string Previous = $"deb {Public}/pve bookworm pve-no-subscription";

    private static readonly string[] Channels = ["enterprise", "no-subscription", "test"];

    [Theory]
    [InlineData(Free)]
    [InlineData($"deb {Public} trixie pve-no-subscription")]
    [InlineData($"deb {Public}/pve/ trixie pve-test")]
    [InlineData($"deb {Mirror} trixie pve-no-subscription")]
    [InlineData($"deb {Mirror}/pve production pve-no-subscription")]
    [InlineData("deb file:///srv/offline trixie pve-enterprise")]
    [InlineData($"deb,deb-src {Mirror}/pve,{Public}/pve bookworm,trixie pve-no-subscription,pve-test")]
    [InlineData($"{Enterprise};{Previous};{Free}")]
    public void One_repository_that_the_node_can_use_is_enough(string sources) =>
        Assert.Null(Create(sources).FindProblem());

    [Theory]
    [InlineData($"#{Free}", "No Proxmox VE repository is enabled")]
    [InlineData($"deb-src {Public}/pve trixie pve-no-subscription", "No Proxmox VE repository is enabled")]
    [InlineData($"deb {Public}/pve trixie pve-no-subscripton", "No Proxmox VE repository is enabled")]
    [InlineData($"deb {Public}/ceph-squid trixie no-subscription", "No Proxmox VE repository is enabled")]
    [InlineData(Previous, "is for bookworm, but the node runs trixie")]
    [InlineData($"deb {Mirror}/pve bookworm pve-no-subscription", "is for bookworm, but the node runs trixie")]
    [InlineData($"deb {Public}/pve stable pve-no-subscription", "is for another release")]
    [InlineData($"deb {Public}/pve trixie pve-enterprise", "is not available on download.proxmox.com")]
    [InlineData($"deb {Paid}/pve trixie pve-no-subscription", "is not available on enterprise.proxmox.com")]
    [InlineData(Enterprise, "needs a subscription")]
    public void A_node_that_gets_no_updates_has_a_problem(string sources, string expected) =>
        Assert.Contains(expected, Create(sources).FindProblem(), StringComparison.Ordinal);

    [Theory]
    [InlineData("active", false)]
    [InlineData("expired", true)]
    public void The_enterprise_repository_needs_an_active_subscription(string status, bool lacksUpdates) =>
        Assert.Equal(lacksUpdates, Create(Enterprise, subscription: status).LacksPveUpdates);

    [Theory]
    [InlineData($"deb {Mirror}/ceph-squid trixie no-subscription", false)]
    [InlineData($"deb {Public}/ceph-squid trixie main", false)]
    [InlineData($"deb {Public}/ceph-tentacle trixie no-subscription", false)]
    [InlineData("deb file:///mnt/mirror/ceph_squid_trixie/2026-01-05T10:00:00Z trixie enterprise", false)]
    [InlineData("deb file:///mnt/mirror/ceph-reef/2026-01-05T10:00:00Z trixie enterprise", true)]
    [InlineData("deb https://download.ceph.com/debian-squid trixie main", false)]
    [InlineData($"deb {Mirror}/ceph-mirror trixie no-subscription", false)]
    [InlineData($"deb {Mirror}/storage trixie enterprise", false)]
    [InlineData($"deb {Mirror}/storage bookworm enterprise", true)]
    [InlineData($"deb {Mirror}/debian trixie main", true)]
    [InlineData($"deb {Public}/ceph-reef trixie no-subscription", true)]
    [InlineData($"deb {Public}/ceph-squid bookworm no-subscription", true)]
    [InlineData($"deb {Paid}/ceph-squid trixie enterprise", true)]
    public void Ceph_needs_a_repository_of_its_release_only_if_it_is_installed(string source, bool lacksUpdates)
    {
        Assert.Equal(lacksUpdates, Create($"{Free};{source}", hasCeph: true).FindProblem() is not null);
        Assert.Null(Create($"{Free};{source}").FindProblem());
    }

    [Theory]
    [InlineData(Previous, false, "no-subscription", "no-subscription-bookworm")]
    [InlineData($"{Enterprise};deb {Mirror}/storage bookworm enterprise", false, "no-subscription", "enterprise")]
    [InlineData($"{Enterprise};deb {Mirror}/pve trixie pve-no-subscription", false, "", "enterprise")]
    [InlineData($"deb {Paid}/pve trixie pve-no-subscription", false, "no-subscription", "no-subscription-wrong-host")]
    [InlineData($"{Free};deb {Paid}/ceph-reef trixie enterprise", false, "", "ceph-reef-enterprise")]
    [InlineData(
        $"{Free};deb {Paid}/ceph-reef trixie enterprise",
        true,
        "ceph-squid-no-subscription",
        "ceph-reef-enterprise"
    )]
    public void The_switch_leaves_a_node_that_gets_updates(string sources, bool hasCeph, string enable, string disable)
    {
        var change = RepositoryChange.Create("pve1", Create(sources, hasCeph), null, null);

        Assert.Equal((enable, disable), (string.Join(' ', change.Enable), string.Join(' ', change.Disable)));
        Assert.Null(change.After.FindProblem());
    }

    [Fact]
    public void The_switch_leaves_an_enterprise_mirror_enabled()
    {
        var repositories = Create($"{Enterprise};deb {Mirror}/pve trixie pve-enterprise");

        var change = RepositoryChange.Create("pve1", repositories, null, null);

        Assert.Equal(["enterprise"], change.Disable);
        Assert.Equal(["enterprise-mirror", "no-subscription"], change.After.EnabledHandles);
    }

    [Fact]
    public void The_undo_of_a_switch_enables_the_entry_of_the_other_release_again()
    {
        var switched = Create($"#{Previous};{Free}");

        var undo = RepositoryChange.Create("pve1", switched, ["no-subscription-bookworm"], ["no-subscription"]);

        Assert.Equal(["no-subscription-bookworm"], undo.After.EnabledHandles);
        Assert.Equal(0, switched.FindEntryToEnable("no-subscription-bookworm")?.Index);
    }

    [Theory]
    [InlineData($"deb {Public}/pve forky pve-no-subscription", "Finish the major upgrade")]
    [InlineData($"deb {Paid}/pve trixie pve-enterprise,pve-no-subscription", "also lists other repositories")]
    [InlineData($"deb {Mirror}/pve trixie pve-no-subscription", "already uses these repositories")]
    public void A_switch_that_would_do_harm_or_nothing_is_refused(string sources, string expected)
    {
        var refusal = Assert.Throws<WrongStateException>(() =>
            RepositoryChange.Create("pve1", Create(sources), null, null)
        );

        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
    }

    private static NodeRepositories Create(string sources, bool hasCeph = false, string subscription = "notfound")
    {
        var handles = Channels.Concat(Channels.Select(channel => $"ceph-squid-{channel}"));
        var response = new AptRepositories
        {
            Digest = "1",
            Files = [new() { Path = "/etc/apt/sources.list", Repositories = [.. sources.Split(';').Select(Parse)] }],
            StandardRepositories = [.. handles.Select(handle => new AptStandardRepository { Handle = handle })],
        };
        AptPackage[] packages =
        [
            new() { Package = "pve-manager", OldVersion = "9.1.1" },
            new() { Package = "ceph", OldVersion = hasCeph ? "19.2.3-pve2" : null },
        ];
        return new(response, packages, subscription);
    }

    private static AptSourceEntry Parse(string line)
    {
        var fields = line.TrimStart('#').Split(' ').Select(field => field.Split(',')).ToList();
        return new()
        {
            Types = fields[0],
            Uris = fields[1],
            Suites = fields[2],
            Components = fields[3],
            Enabled = !line.StartsWith('#'),
        };
    }
}

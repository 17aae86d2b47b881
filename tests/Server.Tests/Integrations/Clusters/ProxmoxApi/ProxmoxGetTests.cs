using System.Text.Json;
using CsCheck;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Access;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ProxmoxGetTests(ScopeFixture fixture) : IClassFixture<ScopeFixture>
{
    private const string Tool = "proxmox_get";
    private static readonly string[] Hostname = ["hostname"];

    private ToolRig Rig => fixture.Rig;

    [Fact]
    [CoversTools(Tool)]
    public async Task A_wildcard_reads_the_chosen_fields_of_every_guest()
    {
        var result = await Rig.ReadAsync(Tool, new { path = "/nodes/*/lxc/*/config", fields = Hostname });

        var containers = Rig.Cluster.Clusters.Only!.Current.View.Guests.Where(g => g.Type is not GuestType.Vm);
        Assert.Equal(
            containers.OrderBy(g => g.Vmid).Select(g => $$"""{{g.Vmid}} {{g.Node}} {"hostname":"{{g.Name}}"}"""),
            Items(result).Select(i => $"{i.GetProperty("vmid")} {i.GetProperty("node")} {i.GetProperty("data")}")
        );
        Assert.Empty(result.GetProperty("warnings").EnumerateArray());
    }

    [Fact]
    public async Task Parameters_reach_Proxmox_and_secrets_do_not_return()
    {
        await Rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("description", "The root password is hush"));

        var nodes = await Rig.ReadAsync(Tool, new { path = "/cluster/resources", @params = new { type = "node" } });
        var config = await Rig.ReadAsync(Tool, new { path = "/nodes/*/qemu/105/config" });

        Assert.Equal(3, Assert.Single(Items(nodes)).GetProperty("data").GetArrayLength());
        Assert.Equal(
            "The root password is [redacted]",
            Assert.Single(Items(config)).GetProperty("data").GetProperty("description").GetString()!.Trim()
        );
    }

    [Theory]
    [InlineData("/nodes/example.org/dns", "{}", "There is no node “example.org”. Available: pve1, pve2, pve3.")]
    [InlineData("/cluster/mapping/pci", """{"check-node":"example.org"}""", "There is no node “example.org”.")]
    [InlineData("/nodes/pve1/lxc/104/config", "{}", "begin with /nodes/pve3/qemu/104.")]
    [InlineData("/nodes/*/qemu/999/config", "{}", "There is no guest 999.")]
    [InlineData("/nodes/*/qemu/100/config", """{"vmid":104}""", "Its parameters: current, snapshot.")]
    public async Task A_wrong_target_is_named(string path, string query, string expected) =>
        Assert.Contains(
            expected,
            await Rig.GetErrorAsync(Tool, new { path, @params = JsonElement.Parse(query) }),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("/nodes/pve3/qemu/104/config", "There is no")]
    [InlineData("/nodes/*/lxc/104/config", "There is no guest 104.")]
    [InlineData("/nodes/*/qemu/100/migrate", "limited to some guests")]
    [InlineData("/nodes/pve1/qemu", "limited to some guests")]
    [InlineData("/cluster/resources", "limited to some guests")]
    public async Task A_caller_with_a_scope_reads_only_the_paths_of_its_guests(string path, string expected)
    {
        var (_, refusal) = await Rig.CallAsync(Tool, new { path }, bearer: fixture.Key);
        var own = await Rig.ReadAsync(Tool, new { path = "/nodes/*/qemu/*/config" }, fixture.Key);

        Assert.Contains(expected, refusal.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Contains(100, Items(own).Select(item => item.GetProperty("vmid").GetInt32()));
        Assert.DoesNotContain("hidden-", $"{refusal} {own}", StringComparison.Ordinal);
    }

    [Fact]
    public void No_spelling_of_a_path_targets_a_guest_outside_the_scope()
    {
        var cluster = Rig.Cluster.Clusters.Only!;
        var paths = Gen.Select(
            Gen.OneOf("*", "pve1", "pve3", "localhost"),
            Gen.OneOf("qemu", "lxc"),
            Gen.OneOf("*", "100", "101", "104", "0104", "104.0"),
            Gen.OneOf("config", "pending", "snapshot/a/config", "firewall/ipset/a/10.0.0.0/8"),
            (node, type, vmid, rest) => $"/nodes/{node}/{type}/{vmid}/{rest}"
        );
        var accepted = 0;

        ApiReadTableTests
            .Mutate(paths)
            .Sample(
                path =>
                {
                    using var scope = AmbientScope.Enter(new() { Pools = ["prod"] });
                    try
                    {
                        var request = ApiReadRequest.Create(path, [], Role.Operator, cluster.CanSeeAll());
                        var targets = ApiReadTargets.Find(request, [cluster]);
                        Assert.All(targets, target => Assert.Equal("prod", target.Guest?.Pool));
                        Interlocked.Add(ref accepted, targets.Count);
                    }
                    catch (WrongStateException refusal)
                    {
                        Assert.DoesNotContain("hidden-", refusal.Message, StringComparison.Ordinal);
                    }
                },
                iter: 2000
            );

        Assert.True(accepted > 0);
    }

    [Fact]
    public async Task What_cannot_be_read_is_listed_and_a_missing_privilege_is_named()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Simulators[0].AddFaultAsync("node-off", "pve3", null, ToolRig.Cancellation);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Nodes.Any(node => node.Status is NodeStatus.Offline)
        );

        var guests = await rig.ReadAsync(Tool, new { path = "/nodes/*/qemu/*/config" });
        var host = await rig.Cluster.SimulateAsync(2);
        var token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);
        using var http = ClusterConnectionTesterTests.CreateAdminClient(host);
        using var form = new FormUrlEncodedContent([
            new("path", "/nodes"),
            new("roles", "PVEAuditor"),
            new("tokens", "root@pam!bare"),
        ]);
        using var granted = await http.PutAsync(
            new Uri("/api2/json/access/acl", UriKind.Relative),
            form,
            ToolRig.Cancellation
        );
        await rig.Cluster.AddAsync("bare", host, token);
        var storages = await rig.ReadAsync(Tool, new { path = "/storage", cluster = "bare" });

        Assert.NotEmpty(Items(guests));
        Assert.Contains(guests.GetProperty("unread").EnumerateArray(), source =>
            $"{source}".Contains("(104)", StringComparison.Ordinal)
            && $"{source}".Contains("offline", StringComparison.Ordinal)
        );
        Assert.Empty(Assert.Single(Items(storages)).GetProperty("data").EnumerateArray());
        Assert.Contains(
            "lacks Datastore.Audit on /storage",
            $"{storages.GetProperty("warnings")[0]}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    [CoversTools("search_proxmox_api")]
    public async Task The_search_uses_the_schema_of_the_node()
    {
        var result = await Rig.ReadAsync("search_proxmox_api", new { query = "/nodes/pve1/qemu/100/config" });

        var read = Assert.Single(Items(result), item => item.GetProperty("method").GetString() is "GET");
        Assert.Equal(Tool, read.GetProperty("tool").GetString());
        Assert.Contains(Items(result), item => item.GetProperty("method").GetString() is "PUT");
        Assert.Empty(result.GetProperty("warnings").EnumerateArray());
    }

    [Fact]
    public async Task The_schema_is_downloaded_once_and_dropped_when_it_is_idle()
    {
        await using var rig = await ToolRig.StartAsync();
        var source = rig.Cluster.Server.Services.GetRequiredService<ApiSchemaSource>();
        var cluster = rig.Cluster.Clusters.Only!;

        var first = await source.GetAsync(cluster, ToolRig.Cancellation);
        Assert.Same(first, await source.GetAsync(cluster, ToolRig.Cancellation));
        await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromMinutes(31));

        Assert.NotSame(first, await source.GetAsync(cluster, ToolRig.Cancellation));
    }

    private static List<JsonElement> Items(JsonElement result) => [.. result.GetProperty("items").EnumerateArray()];
}

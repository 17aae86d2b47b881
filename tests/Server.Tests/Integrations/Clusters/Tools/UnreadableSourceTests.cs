using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>
/// One cluster with an offline node and an offline storage, and a second cluster with a read-only token.
/// </summary>
public sealed class UnreadableSourceRig : IAsyncLifetime
{
    private ToolRig? _tools;

    internal ToolRig Tools => _tools ?? throw new InvalidOperationException("The fixture has not been initialized.");

    public async ValueTask InitializeAsync()
    {
        var token = CancellationToken.None;
        _tools = await ToolRig.StartAsync(WorkerGroups.AllButMonitor);
        var rig = Tools.Cluster;
        await Tools.Cluster.Simulators[0].AddFaultAsync("node-off", "pve3", null, token);
        await Tools.Cluster.Simulators[0].AddFaultAsync("storage-offline", "nfs", null, token);
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Nodes.Any(n => n.Status is NodeStatus.Offline)
            && v.Storages.Any(s => s is { Id: "nfs", Status: not StorageStatus.Available })
        );

        var host = await rig.SimulateAsync(2);
        var apiToken = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);
        using var http = ClusterConnectionTesterTests.CreateAdminClient(host);
        using var granted = await http.PutAsync(
            new Uri("/api2/json/access/acl", UriKind.Relative),
            new FormUrlEncodedContent([new("path", "/"), new("roles", "PVEAuditor"), new("tokens", "root@pam!bare")]),
            token
        );
        Assert.Equal(HttpStatusCode.OK, granted.StatusCode);
        await rig.AddAsync("onlooker", host, apiToken);
    }

    public ValueTask DisposeAsync() => Tools.DisposeAsync();
}

public sealed class UnreadableSourceTests(UnreadableSourceRig unreadable) : IClassFixture<UnreadableSourceRig>
{
    [Theory]
    [InlineData("get_node_status", """{"node":"pve9"}""", "There is no node pve9. Available: pve1, pve2, pve3")]
    [InlineData(
        "get_vms",
        """{"node":"pve9","cluster":"lab1"}""",
        "There is no node pve9. Available: pve1, pve2, pve3"
    )]
    [InlineData("get_containers", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_storage", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData(
        "get_vms",
        """{"node":"pve1"}""",
        "Several clusters have a node pve1: lab1, onlooker. Specify the cluster"
    )]
    [InlineData(
        "get_disks",
        """{"node":"pve9","cluster":"lab1"}""",
        "There is no node pve9. Available: pve1, pve2, pve3"
    )]
    [InlineData("get_zfs_pools", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_network", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_certificates", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_updates", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_services", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_journal", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_ceph_status", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_ha_status", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_replication", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_recent_tasks", """{"node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData("get_storage_content", """{"storage":"local","node":"pve9","cluster":"lab1"}""", "no node pve9")]
    [InlineData(
        "get_task_log",
        """{"upid":"UPID:pve9:00000D07:0000DAB9:5FBE5E87:qmstart:100:root@pam:","cluster":"lab1"}""",
        "no node pve9"
    )]
    [InlineData(
        "get_disks",
        """{"node":"pve1"}""",
        "Several clusters have a node pve1: lab1, onlooker. Specify the cluster"
    )]
    [InlineData("get_metrics_history", """{"target":"node/pve1","metric":"cpu"}""", "Several clusters have node/pve1")]
    [InlineData("get_storage_content", """{"storage":"tank"}""", "Several clusters have a storage tank")]
    public Task Unknown_or_ambiguous_target_is_reported_with_the_valid_choices(
        string tool,
        string args,
        string expected
    ) => AssertFailsAsync(tool, args, expected);

    [Theory]
    [InlineData("get_disks", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_zfs_pools", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_network", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_certificates", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_updates", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_services", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_journal", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_replication", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData("get_recent_tasks", """{"node":"pve3","cluster":"lab1"}""")]
    [InlineData(
        "get_task_log",
        """{"upid":"UPID:pve3:00000D07:0000DAB9:5FBE5E87:qmstart:100:root@pam:","cluster":"lab1"}"""
    )]
    public Task Offline_node_is_not_reported_as_empty(string tool, string args) =>
        AssertFailsAsync(tool, args, "Node pve3 is offline");

    [Theory]
    [InlineData("get_storage_content", """{"storage":"nfs","cluster":"lab1"}""", "storage nfs: it is not available")]
    [InlineData("get_backups", """{"storage":"nfs","cluster":"lab1"}""", "no backup storage is readable")]
    [InlineData("get_backups", """{"storage":"nowhere","cluster":"lab1"}""", "lab1 has no storage nowhere")]
    [InlineData(
        "get_storage_content",
        """{"storage":"nowhere","cluster":"lab1"}""",
        "Available: local, local-lvm, nfs, tank"
    )]
    public Task Unavailable_storage_is_not_reported_as_empty(string tool, string args, string expected) =>
        AssertFailsAsync(tool, args, expected);

    [Theory]
    [InlineData("get_journal", """{"node":"pve1","cluster":"onlooker"}""", "Sys.Syslog")]
    [InlineData("get_updates", """{"node":"pve1","cluster":"onlooker"}""", "Sys.Modify")]
    [InlineData("get_backups", """{"cluster":"onlooker"}""", "VM.Backup")]
    [InlineData("get_storage_content", """{"storage":"nfs","content":"backup","cluster":"onlooker"}""", "VM.Backup")]
    public Task Permission_error_names_the_missing_privilege(string tool, string args, string expected) =>
        AssertFailsAsync(tool, args, expected);

    [Fact]
    public async Task Guests_of_an_offline_node_are_listed_as_last_seen()
    {
        var result = await unreadable.Tools.ReadAsync("get_vms", new { node = "pve3", cluster = "lab1" });
        Assert.All(result.GetProperty("items").EnumerateArray(), g =>
            Assert.Equal("unknown", g.GetProperty("status").GetString())
        );
        Assert.Equal(
            "lab1/pve3",
            Assert.Single(result.GetProperty("unread").EnumerateArray()).GetProperty("source").GetString()
        );
        Assert.Empty(
            (await unreadable.Tools.ReadAsync("get_vms", new { node = "pve1", cluster = "lab1" }))
                .GetProperty("unread")
                .EnumerateArray()
        );
    }

    [Fact]
    public async Task Unread_sources_are_listed_beside_the_results_of_the_others()
    {
        var backups = await unreadable.Tools.ReadAsync("get_backups");
        Assert.Contains(
            "onlooker",
            backups.GetProperty("unread").EnumerateArray().Select(u => u.GetProperty("source").GetString())
        );
        Assert.Contains(
            "lab1/nfs",
            backups.GetProperty("unread").EnumerateArray().Select(u => u.GetProperty("source").GetString())
        );
        var images = await unreadable.Tools.ReadAsync(
            "get_storage_content",
            new
            {
                storage = "nfs",
                content = "images",
                cluster = "onlooker",
            }
        );
        Assert.NotNull(images.GetProperty("partial").GetString());
    }

    private async Task AssertFailsAsync(string tool, string args, string expected)
    {
        var (_, answer) = await unreadable.Tools.SendAsync($$"""{"tool":"{{tool}}","args":{{args}}}""");
        Assert.True(
            answer.TryGetProperty("outcome", out var outcome) && outcome.GetString() == "failed",
            answer.ToString()
        );
        Assert.Contains(expected, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
    }
}

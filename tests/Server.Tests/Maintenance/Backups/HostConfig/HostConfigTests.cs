using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Dapper;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Monitor | WorkerGroups.Notifications | WorkerGroups.Backups)]
public sealed class HostConfigTests
{
    private const string NodeUrl = "/api/host-config/nodes/lab/pve1";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Versions_are_encrypted_and_limited_per_node()
    {
        await using var server = await TestServer.StartAsync();
        var store = server.Services.GetRequiredService<HostConfigStore>();
        await store.SaveAsync("other", "pve1", CreateSnapshot("other"), null, Cancellation);
        for (var number = 0; number <= HostConfigStore.MaxVersionsPerNode; number++)
        {
            await store.SaveAsync("lab", "pve1", CreateSnapshot($"version {number}"), null, Cancellation);
        }

        var versions = await store.ListAsync(Cancellation);
        Assert.Equal(HostConfigStore.MaxVersionsPerNode + 1, versions.Count);
        var oldest = await store.FindAsync(versions.Last(version => version.Cluster == "lab").Id, Cancellation);
        Assert.Equal("version 1", Encoding.UTF8.GetString(HostConfigArchive.Read(oldest!.Archive)[0].Content.Span));
        var payloads = await server
            .Services.GetRequiredService<AppDb>()
            .ReadAsync(
                connection => connection.Query<string>("SELECT payload FROM host_config_versions").ToList(),
                Cancellation
            );
        Assert.All(payloads, payload => Assert.StartsWith("jarvis-secret:", payload, StringComparison.Ordinal));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_is_backed_up_compared_downloaded_and_checked_daily()
    {
        using var root = TestFolder.CreateForNode();
        await using var rig = await SshRig.StartAcceptedAsync();
        // The node's tar archives the test folder instead of this machine's files.
        rig.Host.AddStub(
            "tar",
            $"""for a; do shift; [ "$a" != / ] || a='{root.Path}'; set -- "$@" "$a"; done; exec /usr/bin/tar "$@" """
        );
        rig.Host.AddStub("sudo", "shift 2; exec \"$@\"");
        await WriteAsync(root, "etc/pve/storage.cfg", "dir: local\n");
        await WriteAsync(root, "etc/pve/priv/token.cfg", "secret");
        await WriteAsync(root, "etc/pve/nodes/pve1/pve-ssl.key", "secret");
        await WriteAsync(root, "etc/network/interfaces", "auto vmbr0\n");
        var first = await SendAsync(rig, HttpMethod.Post, NodeUrl);

        await WriteAsync(root, "etc/pve/nodes/pve1/lrm_status", "changes every few seconds");
        Assert.False((await SendAsync(rig, HttpMethod.Post, NodeUrl)).GetProperty("changed").GetBoolean());

        await WriteAsync(root, "etc/network/interfaces", "auto vmbr1\n");
        var second = await SendAsync(rig, HttpMethod.Post, NodeUrl);
        var versionUrl = $"/api/host-config/versions/{GetId(second)}";
        var changes = await SendAsync(rig, HttpMethod.Get, $"{versionUrl}/changes?against={GetId(first)}");
        var change = Assert.Single(changes.GetProperty("files").EnumerateArray());
        Assert.Equal("/etc/network/interfaces", change.GetProperty("path").GetString());
        Assert.Equal(
            ["removed auto vmbr0", "added auto vmbr1"],
            change
                .GetProperty("diff")
                .GetProperty("hunks")[0]
                .GetProperty("lines")
                .EnumerateArray()
                .Select(line => $"{line.GetProperty("kind")} {line.GetProperty("text")}")
        );

        using var download = await rig.Server.SendAsync(HttpMethod.Get, $"{versionUrl}/archive", rig.Bearer);
        Assert.Equal(
            ["/etc/network/interfaces", "/etc/pve/storage.cfg"],
            HostConfigArchive.Read(await download.Content.ReadAsByteArrayAsync(Cancellation)).Select(file => file.Path)
        );
        Assert.Contains(
            "admin downloaded the configuration backup of pve1",
            (await SendAsync(rig, HttpMethod.Get, "/api/events?type=host-config.download")).ToString(),
            StringComparison.Ordinal
        );

        using var withoutSsh = await rig.Server.SendAsync(
            HttpMethod.Post,
            "/api/host-config/nodes/lab/pve2",
            rig.Bearer
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "HOST_CONFIG_FAILED", withoutSsh);

        var backups = rig.Server.Services.GetRequiredService<HostConfigService>();
        await WriteAsync(root, "etc/fstab", "/dev/sda1 / ext4\n");
        await backups.BackUpDueNodesAsync(Cancellation);
        Assert.Equal(2, (await backups.ListAsync("lab", Cancellation))[0].Versions.Count);
        rig.Server.Time.Advance(TimeSpan.FromDays(1));
        await backups.BackUpDueNodesAsync(Cancellation);
        Assert.Equal(
            [null, "admin", "admin"],
            (await backups.ListAsync("lab", Cancellation))[0].Versions.Select(version => version.CreatedBy)
        );
    }

    [Theory]
    [InlineData(null, "/c/lab/backups/hosts")]
    [InlineData("admin", null)]
    public void Only_a_failed_daily_backup_is_notified(string? user, string? path)
    {
        var failure = HostConfigEvents.Create("host-config.failed", "lab", "pve1", user, "Cannot back up pve1.");

        Assert.Equal(path, NotificationFactory.FromEvent(new(1, DateTimeOffset.UnixEpoch, failure))?.Path);
    }

    [Theory]
    [InlineData("", new[] { "added", "lab1" })]
    [InlineData("?alsoDelete=host-config-backups", new[] { "lab1" })]
    public async Task Removing_a_cluster_deletes_its_versions_only_on_request(string query, string[] remaining)
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.AddAsync("added", await rig.SimulateAsync(2));
        var store = rig.Server.Services.GetRequiredService<HostConfigStore>();
        await store.SaveAsync("lab1", "pve1", CreateSnapshot("other"), null, Cancellation);
        await store.SaveAsync("added", "pve1", CreateSnapshot("own"), null, Cancellation);

        using var removed = await rig.RequestAsync(HttpMethod.Delete, $"/api/clusters/added{query}");

        Assert.True(removed.IsSuccessStatusCode);
        var nodes = (await rig.RequestAsync("/api/host-config/nodes")).EnumerateArray();
        Assert.Equal(
            remaining,
            nodes
                .Where(node => node.GetProperty("versions").GetArrayLength() > 0)
                .Select(node => node.GetProperty("cluster").GetString())
        );
    }

    private static HostConfigSnapshot CreateSnapshot(string text) =>
        new([new("/etc/pve/storage.cfg", Encoding.UTF8.GetBytes(text))], []);

    private static long GetId(JsonElement result) => result.GetProperty("version").GetProperty("id").GetInt64();

    private static Task WriteAsync(TestFolder root, string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(root.File(path))!);
        return File.WriteAllTextAsync(root.File(path), text, Cancellation);
    }

    private static async Task<JsonElement> SendAsync(SshRig rig, HttpMethod method, string url)
    {
        using var response = await rig.Server.SendAsync(method, url, rig.Bearer);
        var body = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.True(response.IsSuccessStatusCode, body.ToString());
        return body;
    }
}

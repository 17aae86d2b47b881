using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Cli;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Simulator;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class ReportRoundTripTests : IDisposable
{
    private const string Secret = "0b9f6c1e-7a52-4c1d-9e3b-5d2f8a6c4e10";
    private const string Token = "annika@pve!watcher=" + Secret;
    private readonly TestFolder _folder = new();
    private readonly TestClock _clock = new(new DateTimeOffset(2026, 1, 31, 12, 0, 0, TimeSpan.Zero));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string ReportPath => _folder.File("report.json");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_replayed_report_has_the_same_state_and_no_secrets()
    {
        await using var original = await StartAsync(new() { Scenario = "three-nodes" });
        using var source = Connect(original);
        await source.ChangeGuestAsync(
            "pve1",
            ApiGuestType.Qemu,
            100,
            new()
            {
                Name = "planted-name",
                Tags = "planted-tag;prod",
                Description = "planted: password hunter2, ssh-ed25519 AAAAC3Nz, ann@example.org",
            },
            Cancellation
        );
        await original.AddFaultAsync(
            "backup-fail",
            "102",
            new Dictionary<string, string> { ["error"] = "planted-error" },
            Cancellation
        );
        await source.BackUpAsync("pve2", 102, new() { Storage = "nfs" }, Cancellation);
        _clock.Advance(TimeSpan.FromHours(1));
        await original.AddFaultAsync(
            "errors",
            "*",
            new Dictionary<string, string> { ["path"] = "/nodes/pve1/services", ["status"] = "503" },
            Cancellation
        );
        var before = await ReadViewAsync(source);
        Assert.Equal("planted-name", before.Guests.Single(guest => guest.Vmid == 100).Name);

        var (exitCode, errors) = await RunCommandAsync(original.Endpoints[0], ClusterRig.GetFingerprint(original));

        Assert.True(exitCode == 0, errors);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(ReportPath));
        var text = await File.ReadAllTextAsync(ReportPath, Cancellation);
        string[] secrets =
        [
            Secret,
            .. "planted annika watcher hunter2 ssh-ed25519 example.org lab.test tank local-lvm guestnet before-upgrade".Split(
                ' '
            ),
            .. "PostgreSQL nightly lights /srv/proxmox debian-template \"db\" \"prod\" \"lab\" nfs:".Split(' '),
        ];
        Assert.All(secrets, secret => Assert.DoesNotContain(secret, text, StringComparison.Ordinal));
        // Package versions such as 1.2-pve1 contain what looks like a node's name.
        Assert.DoesNotMatch(@"(?<![-+.~\d])pve[123]", text);
        Assert.DoesNotMatch(
            @"\b(10|127)\.\d+\.\d+\.\d+|(?<![0-9A-Fa-f]{2}:)(?!02:00:00:00:)([0-9A-Fa-f]{2}:){5}",
            text
        );
        // The built-in account is the only one that keeps its name.
        Assert.DoesNotMatch("root@(?!pam)", text);

        await using var replay = await StartAsync(new() { ReplayFile = ReportPath });
        using var client = Connect(replay);
        var after = await ReadViewAsync(client);
        Assert.Equal(8, after.Guests.Count);
        Assert.Contains(after.Tasks, task => task.State is TaskState.Failed);
        Assert.Equal(DescribeWithoutNames(before), DescribeWithoutNames(after));

        var web = after.Guests.Single(guest => guest.Vmid == 100);
        var config = await client.GetGuestConfigAsync(web.Node, ApiGuestType.Qemu, 100, Cancellation);
        Assert.Equal((web.Name, (int?)4096), (config.Name, config.MemoryMib));
        var nfs = after.Storages.Single(storage => storage.Shared);
        var originalBackups = await source.GetStorageContentAsync("pve1", "nfs", "backup", 100, Cancellation);
        var backups = await client.GetStorageContentAsync(nfs.QueryNode!, nfs.Name, "backup", 100, Cancellation);
        Assert.NotEmpty(backups);
        Assert.Equal(
            originalBackups.Select(b => b.VolId.Replace("nfs:", $"{nfs.Name}:", StringComparison.Ordinal)),
            backups.Select(b => b.VolId)
        );
        var failed = after.Tasks.Where(task => task.State is TaskState.Failed).MaxBy(task => task.StartedAt)!;
        Assert.Contains(await client.GetTaskLogAsync(Upid.Parse(failed.Upid), 0, 5000, Cancellation), line =>
            line.T == "ERROR: Backup of VM 102 failed - [redacted]"
        );

        var recorded = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.GetServicesAsync(web.Node, Cancellation)
        );
        Assert.Equal(503, recorded.Status);
        var unknown = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.GetJsonAsync("/access/roles", [], [], Cancellation)
        );
        Assert.Equal("the report has no response for GET /access/roles", unknown.Reason);
        var write = await Assert.ThrowsAsync<ProxmoxException>(() => client.RebootNodeAsync(web.Node, Cancellation));
        Assert.Equal((ProxmoxFailure.Forbidden, "a replayed report is read-only"), (write.Kind, write.Reason));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Responses_beyond_the_size_limit_are_omitted_and_counted()
    {
        await using var original = await StartAsync(new() { Scenario = "three-nodes" });
        await File.WriteAllTextAsync(_folder.File("token"), Token, Cancellation);
        var options = new ClusterOptions
        {
            Endpoints = [original.Endpoints[0]],
            TokenFile = _folder.File("token"),
            Fingerprints = [ClusterRig.GetFingerprint(original)],
            TimeoutSeconds = TestTimeout.Hang.TotalSeconds,
        };

        var report = await ReportCollector.CollectAsync(options, 30_000, _clock, Cancellation);

        Assert.InRange(report.Responses.Sum(response => response.Length), 1, 30_000);
        Assert.Equal("/cluster/resources", (string?)JsonNode.Parse(report.Responses[0])!["path"]);
        Assert.Contains("size limit", Assert.Single(report.Omissions), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_cluster_that_cannot_be_read_is_recorded_without_its_address()
    {
        await using var original = await StartAsync(new() { Scenario = "three-nodes" });

        var (exitCode, errors) = await RunCommandAsync(original.Endpoints[0], new string('0', 64));

        Assert.Equal(1, exitCode);
        Assert.StartsWith("Cannot read cluster lab:", errors, StringComparison.Ordinal);
        var text = await File.ReadAllTextAsync(ReportPath, Cancellation);
        Assert.Contains("\"failure\":\"Tls\"", text, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"127\.0\.0|([0-9A-F]{2}:){5}", text);
    }

    [Fact]
    public async Task An_existing_file_is_not_overwritten()
    {
        await File.WriteAllTextAsync(ReportPath, "keep", Cancellation);

        var (exitCode, errors) = await RunCommandAsync(new("https://127.0.0.1:0"), new string('0', 64));

        Assert.Equal(1, exitCode);
        Assert.Contains("already exists", errors, StringComparison.Ordinal);
        Assert.Equal("keep", await File.ReadAllTextAsync(ReportPath, Cancellation));
    }

    /// <summary>Rows refer to nodes, so a node is identified by its CPU usage, which differs between the nodes.</summary>
    private static List<string> DescribeWithoutNames(ClusterView view)
    {
        var nodes = view.Nodes.ToDictionary(node => node.Name, node => JsonSerializer.Serialize(node.Cpu));
        IEnumerable<object> rows =
        [
            .. view.Nodes.Select(n => n with { Name = "" }),
            .. view.Guests.Select(g =>
                g with
                {
                    Name = "",
                    Node = nodes[g.Node],
                    Pool = g.Pool is null ? null : "",
                    Tags = [.. g.Tags.Select(_ => "")],
                }
            ),
            .. view.Storages.Select(s => s with { Id = "", Name = "", Node = s.Node is null ? null : nodes[s.Node] }),
            .. view.Tasks.Select(t => t with { Upid = "", Node = nodes[t.Node], User = "", ExitStatus = null }),
        ];
        return [.. rows.Select(row => JsonSerializer.Serialize(row)).Order(StringComparer.Ordinal)];
    }

    private async Task<ClusterView> ReadViewAsync(ProxmoxClient client)
    {
        var details = new Dictionary<string, LiveNodeStatus>();
        foreach (var node in await client.GetNodesAsync(Cancellation))
        {
            details[node.Node] = await client.GetNodeStatusAsync(node.Node, Cancellation);
        }

        var reading = new ClusterReading(
            _clock.GetUtcNow(),
            await client.GetResourcesAsync(Cancellation),
            await client.GetClusterStatusAsync(Cancellation),
            await client.GetClusterTasksAsync(Cancellation),
            details
        );
        var empty = new LiveCluster(new("lab", "lab", false, ClusterOrigin.Configuration), 10).Current.View;
        return new SnapshotBuilder().Build(empty, reading);
    }

    private Task<SimulatorHost> StartAsync(SimulatorOptions options) =>
        SimulatorHost.StartAsync(
            options with
            {
                Listen = new(IPAddress.Loopback, 0),
                Token = Token,
            },
            _clock,
            Cancellation
        );

    private ProxmoxClient Connect(SimulatorHost host) =>
        new(
            new()
            {
                Endpoints = [host.Endpoints[0]],
                Credential = ProxmoxCredential.FromToken(Token),
                Fingerprints = [ClusterRig.GetFingerprint(host)],
                Timeout = TestTimeout.Hang,
                ConnectTimeout = TestTimeout.Hang,
            },
            _clock
        );

    private async Task<(int ExitCode, string Errors)> RunCommandAsync(Uri endpoint, string fingerprint)
    {
        await File.WriteAllTextAsync(_folder.File("token"), Token, Cancellation);
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Data:Folder"] = _folder.File("data"),
                    ["Clusters:0:Key"] = "lab",
                    ["Clusters:0:TimeoutSeconds"] = $"{TestTimeout.Hang.TotalSeconds}",
                    ["Clusters:0:Endpoints:0"] = endpoint.AbsoluteUri,
                    ["Clusters:0:TokenFile"] = _folder.File("token"),
                    ["Clusters:0:Fingerprints:0"] = fingerprint,
                }
            )
            .Build();
        using var errors = new StringWriter();
        var exitCode = await DoctorReportCommand.RunAsync(
            configuration,
            ReportPath,
            TextWriter.Null,
            errors,
            Cancellation
        );
        return (exitCode, errors.ToString());
    }
}

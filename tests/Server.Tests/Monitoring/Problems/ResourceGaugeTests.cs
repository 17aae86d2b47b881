using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.All)]
public sealed partial class ResourceGaugeTests
{
    private const string WebLabels = "cluster=\"lab\",vmid=\"100\",name=\"web\"";
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    private static readonly GuestView Web = new()
    {
        Vmid = 100,
        Name = "web",
        Node = "pve1",
        Type = GuestType.Container,
        Status = GuestStatus.Running,
        Cpu = 0.25,
        MaxCpu = 2,
        Memory = 1024,
        MaxMemory = 4096,
        Disk = 10,
        MaxDisk = 20,
        NetIn = 1,
        NetOut = 2,
        DiskRead = 3,
        DiskWrite = 4,
        StartedAt = Now.AddSeconds(-60),
    };

    private static readonly StorageView Nas = new()
    {
        Id = "nas",
        Name = "nas",
        Node = null,
        Shared = true,
        Type = "nfs",
        Status = StorageStatus.Available,
        Used = 30,
        Total = 8_000_000_000_000,
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_series_has_its_published_name_labels_and_value()
    {
        const string node = "cluster=\"lab\",node=\"pve1\"";
        const string storage = "cluster=\"lab\",node=\"\",storage=\"nas\"";
        const string expected = $$"""
            jarvis_cluster_up{cluster="lab"} 1
            jarvis_cluster_alerts{cluster="lab",severity="warning"} 1
            jarvis_cluster_alerts{cluster="lab",severity="critical"} 0
            jarvis_node_status{{{node}},status="online"} 1
            jarvis_node_up{{{node}}} 1
            jarvis_node_cpu_usage_ratio{{{node}}} 0.5
            jarvis_node_cpus{{{node}}} 8
            jarvis_node_io_wait_ratio{{{node}}} 0.125
            jarvis_node_load1{{{node}}} 1.5
            jarvis_node_memory_used_bytes{{{node}}} 11
            jarvis_node_memory_size_bytes{{{node}}} 12
            jarvis_node_swap_used_bytes{{{node}}} 13
            jarvis_node_swap_size_bytes{{{node}}} 14
            jarvis_node_rootfs_used_bytes{{{node}}} 15
            jarvis_node_rootfs_size_bytes{{{node}}} 16
            jarvis_node_start_time_seconds{{{node}}} 1799999000
            jarvis_node_alerts{{{node}},severity="warning"} 0
            jarvis_node_alerts{{{node}},severity="critical"} 0
            jarvis_guest_info{{{WebLabels}},node="pve1",type="lxc",pool="",template="0"} 1
            jarvis_guest_status{{{WebLabels}},status="running"} 1
            jarvis_guest_up{{{WebLabels}}} 1
            jarvis_guest_cpu_usage_ratio{{{WebLabels}}} 0.25
            jarvis_guest_cpus{{{WebLabels}}} 2
            jarvis_guest_memory_used_bytes{{{WebLabels}}} 1024
            jarvis_guest_memory_size_bytes{{{WebLabels}}} 4096
            jarvis_guest_disk_used_bytes{{{WebLabels}}} 10
            jarvis_guest_disk_size_bytes{{{WebLabels}}} 20
            jarvis_guest_disk_read_bytes_per_second{{{WebLabels}}} 3
            jarvis_guest_disk_write_bytes_per_second{{{WebLabels}}} 4
            jarvis_guest_network_receive_bytes_per_second{{{WebLabels}}} 1
            jarvis_guest_network_transmit_bytes_per_second{{{WebLabels}}} 2
            jarvis_guest_start_time_seconds{{{WebLabels}}} 1799999940
            jarvis_guest_alerts{{{WebLabels}},severity="warning"} 1
            jarvis_guest_alerts{{{WebLabels}},severity="critical"} 0
            jarvis_storage_info{{{storage}},type="nfs",shared="1"} 1
            jarvis_storage_status{{{storage}},status="available"} 1
            jarvis_storage_up{{{storage}}} 1
            jarvis_storage_used_bytes{{{storage}}} 30
            jarvis_storage_size_bytes{{{storage}}} 8000000000000
            jarvis_storage_alerts{{{storage}},severity="warning"} 0
            jarvis_storage_alerts{{{storage}},severity="critical"} 0
            jarvis_alert_active{cluster="lab",kind="backup-old",target="guest/100",severity="warning"} 1
            jarvis_metrics_omitted_resources{cluster="lab",type="node"} 0
            jarvis_metrics_omitted_resources{cluster="lab",type="guest"} 0
            jarvis_metrics_omitted_resources{cluster="lab",type="storage"} 0
            jarvis_metrics_omitted_resources{cluster="lab",type="alert"} 0
            jarvis_guest_backups{{{WebLabels}}} 1
            jarvis_guest_last_backup_timestamp_seconds{{{WebLabels}}} 1799996400
            jarvis_guest_backup_age_seconds{{{WebLabels}}} 3600
            """;

        Assert.Equal(expected.Split('\n'), await ScrapeAsync(CreateInputs(Web)));
    }

    [Fact]
    public async Task An_unreachable_cluster_has_no_healthy_values()
    {
        var inputs = CreateInputs(Web);
        var view = inputs.View with { Header = inputs.View.Header with { UnreachableSince = Now } };

        var lines = await ScrapeAsync(inputs with { View = view });

        Assert.Contains("jarvis_cluster_up{cluster=\"lab\"} 0", lines);
        Assert.Contains("jarvis_guest_status{" + WebLabels + ",status=\"unknown\"} 1", lines);
        Assert.All(lines, line =>
            Assert.Matches(
                @"^jarvis_(cluster_up|metrics_|\w+_info)|status=""unknown""\} 1$|severity=""warning""\} 1$",
                line
            )
        );
    }

    [Fact]
    public async Task Unread_backups_and_unfinished_checks_are_not_reported_as_zero()
    {
        var unknown = await ScrapeAsync(
            CreateInputs(Web) with
            {
                Alerts = [],
                AlertsAreComplete = false,
                Backups = new([], [Nas]),
            }
        );
        var none = await ScrapeAsync(CreateInputs(Web) with { Backups = new([], []) });

        Assert.All(unknown, line => Assert.DoesNotMatch("backup|_alerts", line));
        Assert.Contains("jarvis_guest_backups{" + WebLabels + "} 0", none);
        Assert.All(none, line => Assert.DoesNotMatch("backup_age|last_backup", line));
    }

    [Fact]
    public async Task A_guest_that_is_no_longer_listed_has_no_series() =>
        Assert.All(await ScrapeAsync(CreateInputs(Web with { Missing = true })), line =>
            Assert.DoesNotMatch("^jarvis_guest_", line)
        );

    [Fact]
    public async Task Label_values_are_escaped() =>
        Assert.Contains(
            """jarvis_guest_up{cluster="lab",vmid="100",name="a\"} 1\n\\"} 1""",
            await ScrapeAsync(CreateInputs(Web with { Name = "a\"} 1\n\\" }))
        );

    [Fact]
    public async Task Guests_beyond_the_limit_are_omitted_and_counted()
    {
        var inputs = CreateInputs([.. Enumerable.Range(100, 2_503).Select(vmid => Web with { Vmid = vmid })]);

        var lines = await ScrapeAsync(inputs, 2_500);

        Assert.Equal(2_500, lines.Count(line => line.StartsWith("jarvis_guest_up{", StringComparison.Ordinal)));
        Assert.Contains("jarvis_metrics_omitted_resources{cluster=\"lab\",type=\"guest\"} 3", lines);
        Assert.Equal(
            "lab",
            Assert.Single(
                new ResourceGauges([new(inputs.View, inputs.Alerts, inputs.AlertsAreComplete)], 2_500).TruncatedClusters
            )
        );
    }

    [Fact]
    public async Task The_Grafana_dashboard_queries_only_metrics_and_labels_that_exist()
    {
        var lines = await ScrapeAsync(CreateInputs(Web));
        var dashboard = JsonNode.Parse(await File.ReadAllTextAsync(GetDashboardPath(), Cancellation))!;
        var selectors = Selector.Matches(
            string.Join(
                ' ',
                dashboard["panels"]!
                    .AsArray()
                    .Select(panel => panel!["targets"])
                    .OfType<JsonArray>()
                    .SelectMany(targets => targets)
                    .Select(target => (string?)target!["expr"])
                    .Concat(dashboard["templating"]!["list"]!.AsArray().Select(variable => (string?)variable!["query"]))
            )
        );

        Assert.InRange(selectors.Count, 20, int.MaxValue);
        foreach (Match selector in selectors)
        {
            var name = selector.Groups["name"].Value;
            var series = Array.Find(lines, line => line.StartsWith(name + "{", StringComparison.Ordinal));
            Assert.True(series is not null, $"{name} does not exist");
            foreach (Capture label in selector.Groups["label"].Captures)
            {
                Assert.Matches("[{,]" + label.Value + "=", series);
            }
        }
    }

    [Fact]
    public async Task The_endpoint_serves_the_series_as_compressed_OpenMetrics()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.WaitForViewAsync(rig.Clusters.All[0], view => view.Guests.Count > 0);
        using var request = new HttpRequestMessage(HttpMethod.Get, "/metrics");
        request.Headers.Add("Accept", "application/openmetrics-text; version=1.0.0");
        request.Headers.Add("Accept-Encoding", "gzip");

        using var response = await rig.Server.Http.SendAsync(request, Cancellation);

        Assert.Equal("application/openmetrics-text", response.Content.Headers.ContentType?.MediaType);
        Assert.Equal("gzip", Assert.Single(response.Content.Headers.ContentEncoding));
        using var reader = new StreamReader(
            new GZipStream(await response.Content.ReadAsStreamAsync(Cancellation), CompressionMode.Decompress)
        );
        var page = await reader.ReadToEndAsync(Cancellation);
        Assert.Matches(
            @"\njarvis_guest_memory_size_bytes\{cluster=""[^""]+"",vmid=""100"",name=""web""\} 4294967296\n",
            page
        );
        Assert.Contains("\ndotnet_gc_collections_total", page, StringComparison.Ordinal);
        Assert.EndsWith("\n# EOF\n", page, StringComparison.Ordinal);
    }

    private static string GetDashboardPath([CallerFilePath] string file = "") =>
        Path.Combine(Path.GetDirectoryName(file)!, "../../../../contrib/grafana/jarvis.json");

    private static async Task<string[]> ScrapeAsync(GaugeInputs inputs, int maxResources = 10)
    {
        using var page = new StringWriter();
        await PrometheusText.WriteAsync(
            [
                .. new ResourceGauges(
                    [new(inputs.View, inputs.Alerts, inputs.AlertsAreComplete)],
                    maxResources
                ).GetFamilies(),
                .. BackupGaugeSource.GetFamilies([(inputs.View, inputs.Backups)], maxResources, Now),
            ],
            page,
            Cancellation
        );
        return [.. page.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#')];
    }

    private static GaugeInputs CreateInputs(params GuestView[] guests)
    {
        var empty = new LiveCluster(new("lab", "lab", false, ClusterOrigin.Configuration), 10).Current.View;
        var node = new NodeView
        {
            Name = "pve1",
            Status = NodeStatus.Online,
            ObservedAt = Now,
            Cpu = 0.5,
            MaxCpu = 8,
            IoWait = 0.125,
            Load = [1.5, 2, 3],
            Memory = 11,
            MaxMemory = 12,
            Swap = 13,
            MaxSwap = 14,
            RootUsed = 15,
            RootTotal = 16,
            StartedAt = Now.AddSeconds(-1000),
        };
        var alert = new Alert
        {
            Id = "1",
            Kind = "backup-old",
            Cluster = "lab",
            Target = "guest/100",
            Name = "web (100)",
            Severity = AlertSeverity.Warning,
            Summary = "The backup is old.",
            RaisedAt = Now,
        };
        BackupFile good = new(
            "nas",
            new()
            {
                VolId = "nas:a",
                VmId = 100,
                CTime = 1_799_996_400,
            }
        );
        BackupFile damaged = new(
            "nas",
            new()
            {
                VolId = "nas:b",
                VmId = 100,
                CTime = 1_799_999_000,
                Verification = new() { State = "failed" },
            }
        );
        var view = empty with
        {
            Header = empty.Header with { ObservedAt = Now },
            Nodes = [node],
            Guests = guests,
            Storages = [Nas],
        };
        return new(view, [alert], true, new([good, damaged], []));
    }

    [GeneratedRegex(@"(?<name>jarvis_\w+)(\{((?<label>\w+)[=!~]+""[^""]*"",?)*\})?")]
    private static partial Regex Selector { get; }

    private sealed record GaugeInputs(
        ClusterView View,
        IReadOnlyList<Alert> Alerts,
        bool AlertsAreComplete,
        BackupInventory? Backups
    );
}

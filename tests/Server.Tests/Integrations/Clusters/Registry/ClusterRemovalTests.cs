using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Automation | WorkerGroups.Backups)]
public sealed class ClusterRemovalTests
{
    /// <summary>The tables whose rows outlive their cluster. The removal dialog must say so.</summary>
    private static readonly Dictionary<string, string> KeptTables = new()
    {
        ["monitor_entries"] = "Alerts, incidents and recommendations are projections of events, and expire with them.",
        ["cluster_snapshots"] = "They only speed up the replay of events, and have their own retention.",
        ["host_config_versions"] = "They are needed to rebuild a failed cluster, so they are deleted only on request.",
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_table_with_a_cluster_column_is_cleaned_up_or_listed_as_kept()
    {
        await using var rig = await ClusterRig.StartAsync();
        await rig.AddAsync("lab", await rig.SimulateAsync(1));
        var db = rig.Server.Services.GetRequiredService<AppDb>();
        // DocumentKindTests covers the documents.
        const string sql = """
            SELECT t.name FROM sqlite_master AS t, pragma_table_info(t.name) AS c
            WHERE t.type = 'table' AND c.name = 'cluster' AND t.name <> 'documents'
            """;
        var tables = await db.ReadAsync(connection => SqliteStructure.Query(connection, sql), Cancellation);
        var file = rig.Server.Services.GetRequiredService<DataFolder>().File(AppDb.Name);
        using (var writer = DatabaseInspector.Open(file, SqliteOpenMode.ReadWrite))
        {
            // The samples refer to nothing.
            writer.Run("PRAGMA foreign_keys = OFF");
            tables.ForEach(table => InsertSamples(writer, table));
        }

        using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab");

        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Equal(KeptTables.Keys.Order(StringComparer.Ordinal), await FindTablesWithRowsAsync("lab"));
        Assert.Equal(tables, await FindTablesWithRowsAsync("other"));

        Task<List<string>> FindTablesWithRowsAsync(string cluster) =>
            db.ReadAsync(connection => tables.FindAll(table => HasRows(connection, table, cluster)), Cancellation);
    }

    [Fact]
    public async Task A_cluster_that_reuses_a_key_inherits_no_autonomy_window_threshold_or_check()
    {
        await using var rig = await ClusterRig.StartAsync();
        var simulator = await rig.SimulateAsync(1);
        await rig.AddAsync("lab", simulator);
        var services = rig.Server.Services;
        var rules = services.GetRequiredService<RemediationRuleStore>();
        var settings = services.GetRequiredService<MonitorSettingsStore>();
        var checks = services.GetRequiredService<ServiceCheckRegistry>();
        var threshold = new Dictionary<string, AlertThreshold> { ["guest-memory"] = new() { Warning = 50 } };
        await SendAsync(rig, HttpMethod.Put, "/api/monitor/autonomy", new { level = 4, cluster = "lab" });
        await SendAsync(
            rig,
            HttpMethod.Post,
            "/api/monitor/windows",
            new { cluster = "lab", until = rig.Server.Time.GetUtcNow().AddHours(1) }
        );
        await SendAsync(
            rig,
            HttpMethod.Post,
            "/api/service-checks",
            new
            {
                cluster = "lab",
                vmid = 100,
                settings = new
                {
                    name = "web",
                    kind = "tcp",
                    target = "127.0.0.1",
                    port = 9,
                    enabled = false,
                },
            }
        );
        await settings.SaveAsync(
            new()
            {
                Targets = new Dictionary<string, IReadOnlyDictionary<string, AlertThreshold>>
                {
                    ["lab guest/100"] = threshold,
                    ["lab2 guest/100"] = threshold,
                },
            },
            "admin",
            Cancellation
        );

        await SendAsync(rig, HttpMethod.Delete, "/api/clusters/lab");
        await rig.AddAsync("lab", simulator);

        var autonomy = (await rig.RequestAsync("/api/monitor/status")).GetProperty("clusters")[0];
        Assert.Equal(2, autonomy.GetProperty("level").GetInt32());
        Assert.False(autonomy.GetProperty("chosen").GetBoolean());
        Assert.Empty(await rules.GetWindowsAsync(Cancellation));
        Assert.Empty(await checks.GetAllAsync(Cancellation));
        Assert.Equal(["lab2 guest/100"], (await settings.ReadAsync(Cancellation)).Targets.Keys);
    }

    [Fact]
    public async Task The_removal_is_described_and_an_unknown_option_removes_nothing()
    {
        await using var rig = await ClusterRig.StartAsync();
        await rig.AddAsync("lab", await rig.SimulateAsync(1));

        var removal = await rig.RequestAsync("/api/clusters/lab/removal");
        using var refused = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab?alsoDelete=everything");

        Assert.Superset(
            new HashSet<string?> { "Stored API token", "Metric history", "Schedules and their runs", "Investigations" },
            removal.GetProperty("deleted").EnumerateArray().Select(item => item.GetString()).ToHashSet()
        );
        Assert.Equal(
            "host-config-backups",
            Assert.Single(removal.GetProperty("optional").EnumerateArray()).GetProperty("id").GetString()
        );
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.NotNull(rig.Clusters.Find("lab"));
    }

    [Fact]
    public async Task The_removal_withdraws_the_approval_requests_of_that_cluster_only()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.WaitForViewAsync(await rig.AddAsync("lab", await rig.SimulateAsync(2)), view =>
            view.Guests.Count > 0
        );
        await rig.WaitForViewAsync(rig.Clusters.Find("lab1")!, view => view.Guests.Count > 0);
        var approvals = rig.Server.Services.GetRequiredService<SafetyKernel>().Approvals;
        foreach (var cluster in new[] { "lab", "lab1" })
        {
            using var asked = await rig.RequestAsync(
                HttpMethod.Post,
                "/api/tools/execute",
                new { tool = "stop_vm", args = new { cluster, guest = 104 } }
            );
        }

        var requests = approvals.List();
        Assert.Equal(2, requests.Count);

        await SendAsync(rig, HttpMethod.Delete, "/api/clusters/lab");

        var open = Assert.Single(approvals.List());
        Assert.EndsWith(" in lab1", open.Plan.Targets[0].Text, StringComparison.Ordinal);
        var closed = approvals.Find(requests.Single(request => request.Id != open.Id).Id)!;
        Assert.Equal((ApprovalState.Denied, "the cluster was removed"), (closed.State, closed.Reason));
    }

    [Fact]
    public async Task Deleting_optional_data_needs_a_recent_sign_in()
    {
        await using var rig = await ClusterRig.StartAsync();
        await rig.AddAsync("lab", await rig.SimulateAsync(1));
        rig.Server.Time.Advance(TimeSpan.FromMinutes(RecentAuthenticationFilter.MaxAgeMinutes + 1));

        using var refused = await rig.RequestAsync(
            HttpMethod.Delete,
            "/api/clusters/lab?alsoDelete=host-config-backups"
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_NEEDED", refused);
        await SendAsync(rig, HttpMethod.Delete, "/api/clusters/lab");
    }

    private static async Task SendAsync(ClusterRig rig, HttpMethod method, string path, object? body = null)
    {
        using var response = await rig.RequestAsync(method, path, body);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {await response.Content.ReadAsStringAsync(Cancellation)}");
    }

    private static void InsertSamples(SqliteConnection connection, string table)
    {
        var columns = SqliteStructure.Query(
            connection,
            $"SELECT name FROM pragma_table_info('{table}') WHERE ((\"notnull\" OR pk) AND dflt_value IS NULL) OR name = 'cluster'"
        );
        foreach (var (cluster, number) in new[] { ("lab", 900_001), ("other", 900_002) })
        {
            var names = string.Join(", ", columns.Select(column => $"[{column}]"));
            var values = string.Join(", ", columns.Select(column => column == "cluster" ? "$0" : "$1"));
            connection.Run($"INSERT INTO {table} ({names}) VALUES ({values})", cluster, number);
        }
    }

    private static bool HasRows(SqliteConnection connection, string table, string cluster) =>
        SqliteStructure.Query(connection, $"SELECT cluster FROM {table} WHERE cluster = '{cluster}'").Count > 0;
}

using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.All)]
public sealed class LookupTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Guest_config_masks_secrets_and_snapshots_are_cached()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await PostAsync(rig, "/api2/json/nodes/pve1/qemu/100/config", ("cipassword", "hunter2hunter2"));
        await PostAsync(
            rig,
            "/api2/json/nodes/pve1/qemu/100/snapshot",
            ("snapname", "before"),
            ("description", "before the upgrade")
        );
        var cluster = rig.Clusters.Only!;
        await rig.WaitForViewAsync(cluster, v => v.Tasks.Any(t => t.Type == "qmsnapshot" && t.State is TaskState.Ok));

        var config = await rig.RequestAsync("/api/clusters/lab1/guests/100/config");
        var entries = config
            .GetProperty("entries")
            .EnumerateArray()
            .ToDictionary(e => e.GetProperty("key").GetString()!, e => e.GetProperty("value").GetString());
        Assert.Equal("web", entries["name"]);
        Assert.Equal("********", entries["cipassword"]);
        Assert.DoesNotContain("hunter2", config.GetRawText(), StringComparison.Ordinal);

        var snapshots = (await rig.RequestAsync("/api/clusters/lab1/guests/100/snapshots")).EnumerateArray().ToList();
        await rig.RequestAsync("/api/clusters/lab1/guests/100/snapshots");
        var client = rig.Server.Services.GetRequiredService<ClusterClients>().Find(cluster)!.Client;
        Assert.Equal(
            1,
            client.Statistics.Paths.Where(p => p.Path.EndsWith("/snapshot", StringComparison.Ordinal)).Sum(p => p.Calls)
        );
        Assert.Equal(["before", "current"], snapshots.Select(s => s.GetProperty("name").GetString()));
        Assert.Equal("before the upgrade", snapshots[0].GetProperty("description").GetString());
        Assert.Equal(JsonValueKind.String, snapshots[0].GetProperty("at").ValueKind);
        Assert.Equal(
            ("before", true),
            (snapshots[1].GetProperty("parent").GetString(), snapshots[1].GetProperty("current").GetBoolean())
        );
    }

    [Fact]
    public async Task Backups_and_storage_content_are_listed_newest_first()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var storage = rig.Clusters.Only!.Current.View.Storages.First(s =>
            s.Content.Contains("backup") && s.Status is StorageStatus.Available
        );
        await PostAsync(
            rig,
            "/api2/json/nodes/pve1/vzdump",
            ("vmid", "101"),
            ("storage", storage.Name),
            ("mode", "snapshot"),
            ("notes-template", "by hand")
        );
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Tasks.Any(t => t.Type == "vzdump" && t.Target is "101" && t.State is TaskState.Ok)
        );

        var backups = (await rig.RequestAsync("/api/clusters/lab1/guests/101/backups"))
            .GetProperty("items")
            .EnumerateArray()
            .ToList();
        Assert.NotEmpty(backups);
        Assert.Equal(
            backups.Select(b => b.GetProperty("at").GetDateTimeOffset()).OrderDescending(),
            backups.Select(b => b.GetProperty("at").GetDateTimeOffset())
        );
        Assert.Equal("by hand", backups[0].GetProperty("notes").GetString());

        var page = await rig.RequestAsync($"/api/clusters/lab1/storages/{storage.Name}/content?node=pve1");
        Assert.False(page.GetProperty("more").GetBoolean());
        var volume = page.GetProperty("items")
            .EnumerateArray()
            .First(v => v.GetProperty("volume").GetString() == backups[0].GetProperty("volume").GetString());
        Assert.Equal(("backup", 101), (volume.GetProperty("kind").GetString(), volume.GetProperty("vmid").GetInt32()));
    }

    [Fact]
    public async Task An_offline_backup_storage_is_never_treated_as_empty()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        await rig.Simulators[0].AddFaultAsync("storage-offline", "nfs", null, Cancellation);
        await rig.WaitForViewAsync(cluster, v =>
            v.Storages.Single(s => s.Id == "nfs").Status is not StorageStatus.Available
        );

        var partial = await rig.RequestAsync("/api/clusters/lab1/guests/101/backups");
        Assert.Equal(
            ["nfs"],
            partial.GetProperty("unread").EnumerateArray().Select(u => u.GetProperty("storage").GetString())
        );
        Assert.NotEqual("", partial.GetProperty("unread")[0].GetProperty("reason").GetString());

        await rig.Simulators[0].AddFaultAsync("storage-offline", "local", null, Cancellation);
        await rig.WaitForViewAsync(cluster, v =>
            v.Storages.Where(s => s.Content.Contains("backup")).All(s => s.Status is not StorageStatus.Available)
        );
        using var failed = await rig.RequestAsync(HttpMethod.Get, "/api/clusters/lab1/guests/101/backups");
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.BadGateway, "STORAGE_UNREADABLE", failed);
        Assert.Contains("nfs", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_storage_does_not_hide_the_backups_on_the_others()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.Simulators[0]
            .AddFaultAsync(
                "errors",
                "*",
                new Dictionary<string, string> { ["path"] = "/nodes/pve3/storage" },
                Cancellation
            );

        var list = await rig.RequestAsync("/api/clusters/lab1/guests/101/backups");

        Assert.Equal(
            ["pve3/local"],
            list.GetProperty("unread").EnumerateArray().Select(u => u.GetProperty("storage").GetString())
        );
    }

    [Fact]
    public async Task A_shared_storage_is_queried_on_a_node_where_it_is_available()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await PostAsync(rig, "/api2/json/nodes/pve1/vzdump", ("vmid", "101"), ("storage", "nfs"), ("mode", "snapshot"));
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Tasks.Any(t => t.Type == "vzdump" && t.Target is "101" && t.State is TaskState.Ok)
        );
        await rig.Simulators[0]
            .AddFaultAsync(
                "storage-offline",
                "nfs",
                new Dictionary<string, string> { ["node"] = "pve1" },
                Cancellation
            );
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Storages.Single(s => s.Id == "nfs") is { QueryNode: not "pve1", Status: StorageStatus.Available }
        );

        var backups = await rig.RequestAsync("/api/clusters/lab1/guests/101/backups");
        var content = await rig.RequestAsync("/api/clusters/lab1/storages/nfs/content?node=pve1");

        Assert.Empty(backups.GetProperty("unread").EnumerateArray());
        Assert.Contains(
            "nfs",
            backups.GetProperty("items").EnumerateArray().Select(b => b.GetProperty("storage").GetString())
        );
        Assert.NotEmpty(content.GetProperty("items").EnumerateArray());
    }

    [Fact]
    public async Task A_task_log_is_paged()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await PostAsync(rig, "/api2/json/nodes/pve1/qemu/100/snapshot", ("snapname", "one"));
        var snapshot = await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Tasks.Any(t => t.Type == "qmsnapshot" && t.State is TaskState.Ok)
        );
        var upid = snapshot.View.Tasks.Single(t => t.Type == "qmsnapshot").Upid;

        var fullLog = await rig.RequestAsync($"/api/clusters/lab1/tasks/{Uri.EscapeDataString(upid)}/log");
        Assert.Equal(
            (upid, "stopped", "OK", JsonValueKind.Null),
            (
                fullLog.GetProperty("upid").GetString(),
                fullLog.GetProperty("status").GetString(),
                fullLog.GetProperty("exit").GetString(),
                fullLog.GetProperty("next").ValueKind
            )
        );
        Assert.Equal("TASK OK", fullLog.GetProperty("lines").EnumerateArray().Last().GetString());

        var first = await rig.RequestAsync($"/api/clusters/lab1/tasks/{Uri.EscapeDataString(upid)}/log?limit=1");
        Assert.Equal((1, 1), (first.GetProperty("lines").GetArrayLength(), first.GetProperty("next").GetInt32()));
    }

    [Theory]
    [InlineData("guests/9999/config", 404, "GUEST_UNKNOWN")]
    [InlineData("storages/nowhere/content", 404, "STORAGE_UNKNOWN")]
    [InlineData("storages/local/content", 400, "NODE_REQUIRED")]
    [InlineData("storages/local/content?node=mars", 404, "STORAGE_UNKNOWN")]
    [InlineData("tasks/abc/log", 400, "TASK_FORM")]
    [InlineData("tasks/UPID:mars:00000001:00000001:65000000:vzdump:100:root@pam:/log", 404, "TASK_UNKNOWN")]
    [InlineData("tasks/UPID:pve1:00000001:00000001:65000000:vzdump:100:root@pam:/log?limit=0", 400, "LOG_RANGE")]
    public async Task Unknown_resources_and_invalid_parameters_return_error_codes(string path, int status, string code)
    {
        var rig = await shared.GetAsync(() => ClusterRig.StartAsync(1));

        using var response = await rig.RequestAsync(HttpMethod.Get, $"/api/clusters/lab1/{path}");

        await ProblemResponse.AssertAsync((HttpStatusCode)status, code, response);
    }

    [Fact]
    public async Task A_missing_privilege_returns_403_with_the_command_that_grants_it()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host);
        using (
            var changed = await rig.RequestAsync(
                HttpMethod.Patch,
                "/api/clusters/lab",
                new { token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host) }
            )
        )
        {
            changed.EnsureSuccessStatusCode();
        }

        using var response = await rig.RequestAsync(
            HttpMethod.Get,
            $"/api/clusters/lab/guests/{cluster.Current.View.Guests[0].Vmid}/config"
        );

        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PROXMOX_FORBIDDEN", response);
        Assert.Contains(
            "pveum acl modify / --roles PVEAuditor --users root@pam --tokens 'root@pam!bare'",
            problem.GetProperty("fixCommands").EnumerateArray().Select(c => c.GetString())
        );
    }

    [Fact]
    public async Task Backups_hidden_from_the_token_are_not_reported_as_an_empty_list()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);
        using var http = ClusterConnectionTesterTests.CreateAdminClient(host);
        await GrantAsync(http, "PVEAuditor");
        await rig.AddAsync("lab", host, token);

        using var hidden = await rig.RequestAsync(HttpMethod.Get, "/api/clusters/lab/guests/101/backups");
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PROXMOX_FORBIDDEN", hidden);
        var role = problem.GetProperty("fixCommands")[0].GetString()!.Split('\'')[1];
        using (
            var created = await http.PostAsync(
                new Uri("/api2/json/access/roles", UriKind.Relative),
                new FormUrlEncodedContent([new("roleid", "BackupReader"), new("privs", role)]),
                Cancellation
            )
        )
        {
            created.EnsureSuccessStatusCode();
        }

        await GrantAsync(http, "BackupReader");
        rig.Server.Time.Advance(TimeSpan.FromSeconds(11));

        await rig.RequestAsync("/api/clusters/lab/guests/101/backups");
    }

    [Fact]
    public async Task A_Proxmox_error_is_returned_as_a_bad_gateway()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.Simulators[0]
            .AddFaultAsync("errors", "*", new Dictionary<string, string> { ["path"] = "/nodes" }, Cancellation);

        using var response = await rig.RequestAsync(HttpMethod.Get, "/api/clusters/lab1/guests/100/config");

        await ProblemResponse.AssertAsync(HttpStatusCode.BadGateway, "PROXMOX_FAILED", response);
    }

    [Fact]
    public async Task User_requests_are_never_refused_by_the_call_budget()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        List<HttpStatusCode> statuses = [];
        foreach (var guest in rig.Clusters.Only!.Current.View.Guests)
        {
            foreach (var resource in (string[])["config", "snapshots", "backups"])
            {
                using var response = await rig.RequestAsync(
                    HttpMethod.Get,
                    $"/api/clusters/lab1/guests/{guest.Vmid}/{resource}"
                );
                statuses.Add(response.StatusCode);
            }
        }

        Assert.Equal(Enumerable.Repeat(HttpStatusCode.OK, 24), statuses);
    }

    [Fact]
    public async Task Background_checks_never_block_user_requests()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var checks = RunHealthChecksAsync(rig.Server.Services.GetRequiredService<HealthDataReader>(), cluster);
        var started = rig.Server.Time.GetUtcNow();
        // The checks wait for the call budget, and none is skipped.
        for (var attempt = 0; !checks.IsCompleted; attempt++)
        {
            var from = cluster.Current.View.Header.ObservedAt!.Value;
            await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt >= from.AddSeconds(20));
            foreach (var guest in cluster.Current.View.Guests.Take(3))
            {
                foreach (var resource in (string[])["config", "snapshots"])
                {
                    using var response = await rig.RequestAsync(
                        HttpMethod.Get,
                        $"/api/clusters/lab1/guests/{guest.Vmid}/{resource}"
                    );
                    Assert.Equal((attempt, HttpStatusCode.OK), (attempt, response.StatusCode));
                }
            }
        }

        await checks;
        Assert.True(
            rig.Server.Time.GetUtcNow() - started >= TimeSpan.FromSeconds(50),
            "The checks did not wait for the budget."
        );
    }

    /// <summary>Makes more calls than the budget allows in one minute.</summary>
    private static async Task RunHealthChecksAsync(HealthDataReader healthData, LiveCluster cluster)
    {
        foreach (var node in cluster.Current.View.Nodes)
        {
            Assert.NotNull(await healthData.GetServicesAsync(cluster, node.Name, Cancellation));
            Assert.NotNull(await healthData.GetZfsPoolsAsync(cluster, node.Name, Cancellation));
            Assert.NotNull(await healthData.GetCertificatesAsync(cluster, node.Name, Cancellation));
            Assert.NotNull(await healthData.GetFailingReplicationsAsync(cluster, node.Name, Cancellation));
            Assert.NotNull(await healthData.GetUpdatesAsync(cluster, node.Name, Cancellation));
            Assert.NotNull(await healthData.GetClockDriftAsync(cluster, node.Name, Cancellation));
        }
    }

    private static async Task GrantAsync(HttpClient http, string role)
    {
        using var granted = await http.PutAsync(
            new Uri("/api2/json/access/acl", UriKind.Relative),
            new FormUrlEncodedContent([new("path", "/"), new("roles", role), new("tokens", "root@pam!bare")]),
            Cancellation
        );
        granted.EnsureSuccessStatusCode();
    }

    private static async Task PostAsync(ClusterRig rig, string path, params (string Name, string Value)[] form)
    {
        using var http = ClusterConnectionTesterTests.CreateAdminClient(rig.Simulators[0]);
        using var response = await http.PostAsync(
            new Uri(path, UriKind.Relative),
            new FormUrlEncodedContent(form.Select(f => KeyValuePair.Create(f.Name, f.Value))),
            Cancellation
        );
        Assert.True(
            response.IsSuccessStatusCode,
            $"{path}: {response.ReasonPhrase} {await response.Content.ReadAsStringAsync(Cancellation)}"
        );
    }
}

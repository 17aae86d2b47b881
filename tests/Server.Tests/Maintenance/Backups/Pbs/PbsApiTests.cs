using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Pbs;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Backups)]
public sealed class PbsApiTests
{
    [Fact]
    [CoversTools("get_pbs_status", "run_pbs_job")]
    public async Task Jobs_run_through_the_gate_and_a_failed_verification_raises_an_alert()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var pbs = await StartPbsAsync(rig);
        await AddAsync(rig, pbs);
        for (var minutes = 1; minutes <= 30; minutes++)
        {
            pbs.AddSnapshot("main", "", "vm", "100", rig.Cluster.Server.Time.GetUtcNow().AddMinutes(-minutes));
        }

        var prune = new { type = "prune", job = "prune-main" };
        var (_, pending) = await rig.CallAsync("run_pbs_job", prune);
        Assert.Equal("red", pending.GetProperty("approval").GetProperty("tier").GetString());
        Assert.Equal(30, pbs.CountSnapshots("main"));
        await rig.RunAsync("run_pbs_job", prune, confirmed: true);
        // keep-last=10, and one more if the snapshots span midnight.
        Assert.InRange(pbs.CountSnapshots("main"), 10, 11);

        pbs.Corrupt("main", "", "vm", "100");
        var (_, started) = await rig.CallAsync(
            "run_pbs_job",
            new { type = "verify", job = "verify-main" },
            respondAsync: true
        );
        var finished = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));
        Assert.Equal("failed", finished.GetProperty("outcome").GetString());
        var server = (await rig.ReadAsync("get_pbs_status")).GetProperty("items")[0];
        var root = server.GetProperty("datastores")[0].GetProperty("namespaces")[0];
        Assert.Equal(1, root.GetProperty("failedVerification").GetInt32());
        Assert.Equal("failed", server.GetProperty("jobs")[0].GetProperty("status").GetString());

        var services = rig.Cluster.Server.Services;
        var alerts = services.GetRequiredService<AlertStore>();
        while (alerts.Active.Count < 2)
        {
            await rig.TickAsync();
        }

        await ActivatorUtilities.GetServiceOrCreateInstance<MonitorCleanup>(services).RunAsync(ToolRig.Cancellation);
        var alert = Assert.Single(alerts.Active, a => a.Cause is not null);
        Assert.Equal(PbsAlertConditions.SnapshotsDamagedKind, alerts.Active.Single(a => a.Id == alert.Cause).Kind);
        Assert.Equal((PbsAlertConditions.JobFailedKind, "pbs/vault/verify/verify-main"), (alert.Kind, alert.Target));

        using var removed = await rig.Cluster.RequestAsync(HttpMethod.Delete, "/api/pbs/vault");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        while (alerts.Active.Count > 0)
        {
            await rig.TickAsync();
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_connection_is_tested_before_it_is_stored_and_survives_a_restart()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var pbs = await StartPbsAsync(rig);
        var (address, fingerprint, token) = (pbs.Address.Authority, pbs.Fingerprint, pbs.Token);
        await AssertRefusedAsync(
            "TOKEN_FORMAT",
            new
            {
                address,
                fingerprint,
                token = "secret",
            }
        );
        await AssertRefusedAsync(
            "FINGERPRINT_DIFFERS",
            new
            {
                address,
                fingerprint = new string('A', 64),
                token,
            }
        );
        Assert.Equal(0, pbs.RequestCount);
        await AssertRefusedAsync(
            "TOKEN_REFUSED",
            new
            {
                address,
                fingerprint,
                token = $"a@pbs!b:{Guid.NewGuid()}",
            }
        );
        pbs.SetPrivileges("/");
        // The server lists an unmounted datastore for every token.
        pbs.SetMounted("offsite", false);
        await AssertRefusedAsync(
            "TOKEN_PRIVILEGES",
            new
            {
                address,
                fingerprint,
                token,
            }
        );

        pbs.SetPrivileges("/", "Datastore.Audit");
        await AddAsync(rig, pbs);
        await rig.Cluster.RestartAsync();

        var server = Assert.Single((await rig.Cluster.RequestAsync("/api/pbs")).GetProperty("items").EnumerateArray());
        Assert.Equal(JsonValueKind.Null, server.GetProperty("error").ValueKind);
        var settings = await rig.Cluster.RequestAsync("/api/pbs/vault/settings");
        Assert.DoesNotContain(token.Split(':')[1], settings.ToString(), StringComparison.Ordinal);
        Assert.Contains(
            "proxmox-backup-manager acl update /datastore DatastoreReader --auth-id 'jarvis@pbs!jarvis'",
            settings.GetProperty("grantCommands").EnumerateArray().Select(command => command.GetString())
        );
        var (_, refused) = await rig.CallAsync("run_pbs_job", new { type = "gc", job = "main" });
        Assert.Contains("lacks Datastore.Modify on /datastore/main", refused.ToString(), StringComparison.Ordinal);

        await using var other = await StartPbsAsync(rig);
        using var moved = await rig.Cluster.RequestAsync(
            HttpMethod.Put,
            "/api/pbs/vault",
            new { address = other.Address.Authority, fingerprint = other.Fingerprint }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "TOKEN_FORMAT", moved);
        Assert.Equal(0, other.RequestCount);

        async Task AssertRefusedAsync(string code, object body)
        {
            using var response = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/pbs", body);
            await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, code, response);
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_homelab_demo_has_a_backup_server_until_it_is_removed()
    {
        await using var rig = await ToolRig.StartAsync();
        using var added = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/demo", new { scenario = "homelab" });
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);

        var page = await rig.Cluster.RequestAsync("/api/pbs/demo/snapshots?datastore=main&limit=5");
        Assert.Equal(5, page.GetProperty("items").GetArrayLength());
        Assert.True(page.GetProperty("total").GetInt32() > 5);

        using var removed = await rig.Cluster.RequestAsync(HttpMethod.Delete, "/api/clusters/demo");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Equal(0, (await rig.Cluster.RequestAsync("/api/pbs")).GetProperty("items").GetArrayLength());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_job_that_the_server_would_refuse_is_not_offered()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var pbs = await StartPbsAsync(rig);
        pbs.AddPushJob("push", "main", "office");
        pbs.SetMaintenance("offsite", "read-only", "new disk");
        await AddAsync(rig, pbs);
        var push = new { type = "sync", job = "push" };

        await rig.AssertRefusedAsync(
            "run_pbs_job",
            new { type = "gc", job = "offsite" },
            "read-only maintenance mode (new disk)"
        );
        await rig.AssertRefusedAsync(
            "run_pbs_job",
            push,
            "lacks Remote.DatastoreBackup on /remote/office/main and Remote.DatastorePrune"
        );
        var commands = (await rig.Cluster.RequestAsync("/api/pbs/vault/settings"))
            .GetProperty("grantCommands")
            .ToString();
        Assert.Contains("acl update /remote RemoteSyncPushOperator", commands, StringComparison.Ordinal);
        Assert.Contains("acl update /remote RemoteDatastorePowerUser", commands, StringComparison.Ordinal);

        pbs.SetPrivileges("/remote", "Remote.Audit", "Remote.DatastoreBackup", "Remote.DatastorePrune");
        await rig.RunAsync("run_pbs_job", push, confirmed: true);
    }

    private static Task<PbsHost> StartPbsAsync(ToolRig rig) =>
        PbsHost.StartAsync(new() { Jobs = true }, rig.Cluster.Server.Time, ToolRig.Cancellation);

    private static async Task AddAsync(ToolRig rig, PbsHost pbs)
    {
        // A scheduled run, such as at midnight, would change the snapshots.
        pbs.StopScheduler();
        using var response = await rig.Cluster.RequestAsync(
            HttpMethod.Post,
            "/api/pbs",
            new
            {
                name = "Vault",
                address = pbs.Address.Authority,
                fingerprint = pbs.Fingerprint,
                token = $"PBSAPIToken={pbs.Token}",
            }
        );
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
    }
}

using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Monitoring)]
public sealed class AuditPrivilegeTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_auditor_of_the_whole_cluster_can_read_everything() =>
        Assert.Empty((await ReadAsAuditorAsync("/")).Unread);

    [Fact]
    public async Task A_response_that_Proxmox_filters_silently_does_not_pass_a_check()
    {
        var facts = await ReadAsAuditorAsync("/vms", "/nodes");

        Assert.Contains(new("datacenter options", 1, "The API token lacks Sys.Audit on /."), facts.Unread);
        Assert.DoesNotContain(AuditEvaluator.Evaluate(facts).Checked, key =>
            key.Kind is "migration-insecure" or "root-no-tfa" or "storage-glusterfs"
        );
    }

    private static async Task<AuditFacts> ReadAsAuditorAsync(params string[] paths)
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);
        using var http = ClusterConnectionTesterTests.CreateAdminClient(host);
        foreach (var path in paths)
        {
            using var form = new FormUrlEncodedContent([
                new("path", path),
                new("roles", "PVEAuditor"),
                new("tokens", "root@pam!bare"),
            ]);
            using var response = await http.PutAsync(
                new Uri("/api2/json/access/acl", UriKind.Relative),
                form,
                Cancellation
            );
            response.EnsureSuccessStatusCode();
        }

        var cluster = await rig.AddAsync("lab", host, token);
        var reader = rig.Server.Services.GetRequiredService<HealthDataReader>();
        rig.Server.Services.GetRequiredService<CheckPacing>().BeginBurst(cluster);
        return await reader.GetAuditFactsAsync(cluster, Cancellation);
    }
}

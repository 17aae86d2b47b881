using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Simulator.Pbs;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Backups)]
public sealed class PbsProblemTests
{
    [Theory]
    [InlineData(120)]
    [InlineData(120, 121)]
    public async Task Damaged_snapshots_are_one_problem_that_their_guests_show(params int[] vmids)
    {
        await using var rig = await RemediationRig.StartAsync(settings: [("Auth:AccessMinutes", "60")]);
        await using var pbs = await PbsHost.StartAsync(new(), rig.Cluster.Server.Time, RemediationRig.Cancellation);
        pbs.Attach(await rig.AddHomeLabAsync("home"));
        await ConnectAsync(rig, pbs);

        foreach (var vmid in vmids)
        {
            pbs.Corrupt("main", "", "vm", $"{vmid}");
        }

        await rig.WaitUntilAsync(
            () =>
                vmids.All(vmid =>
                    rig.Alerts.Active.Any(a => a.Kind is "backup-verification" && a.Target == $"guest/{vmid}")
                ),
            "the guests' alerts",
            step: 10
        );
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6), 10);

        var problem = Assert.Single(await ListAsync(rig, ""), p =>
            p.GetText("kind") is "backup-verification" or "pbs-snapshots-damaged"
        );
        Assert.Equal("pbs-snapshots-damaged", problem.GetText("kind"));
        Assert.Contains(await ListAsync(rig, "cluster=home&target=guest/120"), p =>
            p.GetText("id") == problem.GetText("id")
        );
        Assert.Empty(await ListAsync(rig, $"cluster={rig.Lab}&target=guest/120"));
    }

    private static Task<JsonElement> ConnectAsync(RemediationRig rig, PbsHost pbs) =>
        rig.SendAsync(
            HttpMethod.Post,
            "/api/pbs",
            new
            {
                name = "vault",
                address = pbs.Address.Authority,
                fingerprint = pbs.Fingerprint,
                token = pbs.Token,
            },
            HttpStatusCode.Created
        );

    private static async Task<List<JsonElement>> ListAsync(RemediationRig rig, string query) =>
        [.. (await rig.SendAsync(HttpMethod.Get, $"/api/problems?{query}")).GetProperty("items").EnumerateArray()];
}

using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>A plan reads each fact once, and never takes one from an earlier plan.</summary>
public sealed class PlanCallCountTests
{
    private const string Config = "GET /nodes/{node}/qemu/{vmid}/config";
    private const string Status = "GET /nodes/{node}/qemu/{vmid}/status/current";
    private const string Permissions = "GET /access/permissions";

    [Fact]
    public async Task Each_plan_of_a_job_reads_its_guest_and_the_permissions_once()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = Job([
            .. Enumerable.Range(1, 20).Select(i => ("create_snapshot", (object)new { guest = 100, name = $"snap{i}" })),
        ]);
        await rig.PlanJobAsync(job);

        var calls = await CountCallsAsync(rig, () => rig.PlanJobAsync(job));

        Assert.Equal((1, 1, 1), (calls[Config], calls[Status], calls[Permissions]));
    }

    [Fact]
    public async Task The_check_of_migration_targets_reads_the_guest_once_for_all_nodes()
    {
        await using var rig = await ToolRig.StartAsync();
        var path = $"/api/clusters/{rig.Cluster.Clusters.Only!.Key}/guests/100/migration-targets";

        var calls = await CountCallsAsync(rig, () => rig.Cluster.RequestAsync(path));

        Assert.Equal((1, 1), (calls[Config], calls[Status]));
    }

    [Fact]
    public async Task A_job_with_several_invalid_steps_names_the_first()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = Job(
            ("create_snapshot", new { guest = 100, name = "first" }),
            ("create_snapshot", new { guest = "nowhere", name = "second" }),
            ("create_snapshot", new { guest = 100 }),
            ("no_such_tool", new { })
        );

        var (status, answer) = await rig.PreviewAsync(Tool, job);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.StartsWith("Step 2: There is no guest nowhere", answer.GetProperty("detail").GetString());
    }

    private static async Task<Dictionary<string, int>> CountCallsAsync(ToolRig rig, Func<Task> action)
    {
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        using var admin = new HttpClient(MemoryNetwork.CreateHandler())
        {
            BaseAddress = rig.Cluster.Simulators[0].Admin,
        };
        var requests = new Uri("/requests", UriKind.Relative);
        using var reset = await admin.DeleteAsync(requests, ToolRig.Cancellation);
        await action();
        var counts = await admin.GetFromJsonAsync<JsonElement>(requests, ToolRig.Cancellation);
        return counts.GetProperty("byPath").Deserialize<Dictionary<string, int>>()!;
    }
}

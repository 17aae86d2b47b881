using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

[WithWorkers(WorkerGroups.Other)]
public sealed class AuditRetentionTests
{
    [Theory]
    [InlineData("7", true)]
    [InlineData(null, false)]
    public async Task Only_old_reads_lose_their_text_and_only_if_a_retention_is_set(string? days, bool isDeleted)
    {
        await using var cluster = await ClusterRig.StartAsync(
            [1],
            days is null ? [] : [("Safety:AuditReadTextDays", days)]
        );
        var audit = cluster.Server.Services.GetRequiredService<SafetyKernel>().Audit;
        await CallAsync(cluster, "get_cluster_status");
        await CallAsync(cluster, "remember", new { text = "The NAS is in the basement." });
        await CallAsync(cluster, "no_such_tool");
        cluster.Server.Time.Advance(TimeSpan.FromDays(6));
        await CallAsync(cluster, "get_vms");

        for (var hour = 0; hour < 60; hour += 12)
        {
            await cluster.Server.Time.StepAsync(TimeSpan.FromHours(12));
        }

        while (isDeleted && audit.Read().All(row => row.Text is not null))
        {
            await cluster.Server.Time.StepAsync(TimeSpan.FromMinutes(10));
        }

        string[] expected = isDeleted ? ["get_cluster_status"] : [];
        Assert.Equal(expected, audit.Read().Where(row => row.Text is null).Select(row => row.Tool).Distinct());
        Assert.Equal(
            ["get_cluster_status", "get_vms", "no_such_tool", "remember"],
            audit.Read().Select(row => row.Tool).Distinct().Order()
        );
        Assert.True(audit.Verify(TestContext.Current.CancellationToken).Whole);
    }

    private static async Task CallAsync(ClusterRig cluster, string tool, object? args = null)
    {
        var bearer = (await cluster.Server.SignInAsync()).Access;
        using var response = await cluster.RequestAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new { tool, args = args ?? new { } },
            bearer
        );
    }
}

using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Maintenance.Power;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Power readiness, the shutdown plan and the shutdown with more guests than a preview reads each time.</summary>
[WithWorkers(WorkerGroups.Automation)]
public sealed class LargeShutdownTests
{
    private const int Guests = 120;

    /// <summary>A running VM with a high VMID, which is read last.</summary>
    private const int Database = 218;

    [Fact]
    public async Task Once_the_guests_are_read_readiness_and_the_plan_make_no_call_per_guest()
    {
        await using var rig = await StartAsync();
        var first = await GetReadinessAsync(rig);
        Assert.Equal(Guests, await CountGuestCallsAsync(rig, "/config"));
        var calls = await CountGuestCallsAsync(rig, "");

        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(6), TimeSpan.FromSeconds(10));
        var second = await GetReadinessAsync(rig);
        var (status, plan) = await rig.PreviewAsync("shutdown_cluster", new { });

        Assert.Equal(calls, await CountGuestCallsAsync(rig, ""));
        Assert.Equal(first.GetRawText(), second.GetRawText());
        Assert.False(second.GetProperty("isPending").GetBoolean());
        Assert.Equal(2, GetStage(second, Database));
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains($"({Database})", plan.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_a_guest_with_a_sign_of_a_change_is_read_again()
    {
        await using var rig = await StartAsync();
        await GetReadinessAsync(rig);
        rig.ConfigureAsRoot(101, ("startup", "order=1"), ("tags", "edited"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v => v.Guests.Any(g => g.Tags is ["edited"]));

        var readiness = await GetReadinessAsync(rig);

        Assert.Equal(Guests + 1, await CountGuestCallsAsync(rig, "/config"));
        Assert.Equal(3, GetStage(readiness, 101));
    }

    [Fact]
    public async Task A_cold_preview_says_that_it_is_incomplete_and_the_next_ones_finish_it()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("slow", "*", ("seconds", "0.3"));

        var (status, plan) = await rig.PreviewAsync("shutdown_cluster", new { });
        var readiness = await GetReadinessAsync(rig);

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains("The order is incomplete", plan.GetRawText(), StringComparison.Ordinal);
        Assert.True(readiness.GetProperty("isPending").GetBoolean());
        Assert.Contains("The order is incomplete", readiness.GetRawText(), StringComparison.Ordinal);
        for (var request = 0; request < 20 && readiness.GetProperty("isPending").GetBoolean(); request++)
        {
            readiness = await GetReadinessAsync(rig);
        }

        Assert.DoesNotContain("The order is incomplete", readiness.GetRawText(), StringComparison.Ordinal);
        Assert.Equal(2, GetStage(readiness, Database));
    }

    [Fact]
    public async Task Guests_that_keep_timing_out_are_named_and_no_longer_pending()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("slow", "*", ("seconds", "2"));

        Assert.True((await GetReadinessAsync(rig)).GetProperty("isPending").GetBoolean());
        var second = await GetReadinessAsync(rig);

        Assert.False(second.GetProperty("isPending").GetBoolean());
        Assert.Contains("so the shutdown order may be wrong", second.GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_shutdown_reads_every_guest_again_whatever_the_cache_has(bool isWarm)
    {
        await using var rig = await StartAsync();
        if (isWarm)
        {
            await GetReadinessAsync(rig);
        }

        // The poll shows no sign of this edit.
        rig.ConfigureAsRoot(217, ("startup", "order=1"), ("onboot", "0"));
        await rig.FaultAsync("slow", "*", ("seconds", "0.3"));
        await rig.SetKeywordAsync();
        var store = rig.Cluster.Server.Services.GetRequiredService<PowerSequenceStore>();

        await rig.ApproveAsync("shutdown_cluster", new { });
        PowerSequence? sequence = null;
        for (var second = 0; second < 60 && sequence is not { Guests.Count: > 0 }; second++)
        {
            await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(0.1));
            sequence = (await store.ListAsync(PowerRig.Key, ToolRig.Cancellation)).FirstOrDefault();
        }

        Assert.Empty(sequence!.ShutdownProblems);
        Assert.Equal(Guests, sequence.Guests.Count(guest => guest.Identity is not null));
        Assert.Equal([(Database, 2), (217, 3)], sequence.Guests.Where(g => g.Stage > 1).Select(g => (g.Vmid, g.Stage)));
        Assert.False(sequence.Guests.Single(guest => guest.Vmid == 217).StartAtBoot);
    }

    [Fact]
    public async Task A_small_cluster_shows_an_edit_in_Proxmox_at_once()
    {
        await using var rig = await StartAsync(guests: 30);
        await GetReadinessAsync(rig);
        rig.ConfigureAsRoot(101, ("startup", "order=1"));

        Assert.Equal(2, GetStage(await GetReadinessAsync(rig), 101));
        Assert.Equal(0, await CountGuestCallsAsync(rig, "/status/current"));
    }

    private static async Task<ToolRig> StartAsync(int guests = Guests)
    {
        var cluster = await ClusterRig.StartAsync(
            [1],
            [("Auth:AccessMinutes", "60")],
            scenario: new()
            {
                Scenario = "fleet",
                Nodes = 3,
                Guests = guests,
            }
        );
        var rig = new ToolRig { Cluster = cluster };
        if (guests == Guests)
        {
            rig.ConfigureAsRoot(Database, ("startup", "order=2"));
        }

        return rig;
    }

    private static Task<JsonElement> GetReadinessAsync(ToolRig rig) =>
        rig.WithClockAsync(rig.Cluster.RequestAsync("/api/power/readiness"));

    private static int GetStage(JsonElement readiness, int vmid) =>
        readiness
            .GetProperty("guests")
            .EnumerateArray()
            .Single(guest => guest.GetProperty("vmid").GetInt32() == vmid)
            .GetProperty("stage")
            .GetInt32();

    private static async Task<int> CountGuestCallsAsync(ToolRig rig, string suffix)
    {
        using var http = new HttpClient(MemoryNetwork.CreateHandler())
        {
            BaseAddress = rig.Cluster.Simulators[0].Admin,
        };
        var counts = await http.GetFromJsonAsync<JsonElement>("/requests", ToolRig.Cancellation);
        return counts
            .GetProperty("byPath")
            .EnumerateObject()
            .Where(path => path.Name.Contains("{vmid}", StringComparison.Ordinal))
            .Where(path => path.Name.EndsWith(suffix, StringComparison.Ordinal))
            .Sum(path => path.Value.GetInt32());
    }
}

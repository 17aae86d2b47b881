using System.Text.Json.Nodes;
using Jarvis.Simulator;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>
/// Lets time pass, and checks that monitoring and schedules continue from the stored state. A fixture has that state
/// from format 2.
/// </summary>
internal sealed class RestartChecks(JsonNode expected, SimulatorHost proxmox, TestClock time)
{
    private const int CrashedGuest = 102;
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    /// <summary>Longer than a service check needs for a verdict, and than a guest needs to count as recovered.</summary>
    private static readonly TimeSpan ObservationTime = TimeSpan.FromMinutes(2);

    private readonly JsonNode _snapshot = expected["schedule"]!["snapshot"]!;

    /// <summary>The time at which the clock must start for <see cref="PrepareClusterAsync"/>.</summary>
    public static DateTimeOffset GetStartTime(JsonNode expected) =>
        DateTimeOffset.FromUnixTimeSeconds(expected["schedule"]!["snapshot"]!["time"]!.GetValue<long>());

    /// <summary>
    /// Gives the new simulator the schedule's snapshot and the crashed guest. It gets no failed backup tasks, so those
    /// failures are known only from the stored alerts.
    /// </summary>
    public async Task PrepareClusterAsync()
    {
        proxmox.Cluster.Read(cluster =>
            cluster.Snapshots.Create(GetScheduledGuest(cluster), $"{_snapshot["name"]}", "root@pam")
        );
        await proxmox.AddFaultAsync("guest-crash", $"{CrashedGuest}", null, TestContext.Current.CancellationToken);
    }

    /// <summary>Needs the kill switch to be off.</summary>
    public async Task VerifyAsync(JsonClient admin)
    {
        var scheduleId = $"{expected["schedule"]!["id"]}";
        await SetPausedAsync(admin, scheduleId, paused: false);
        var observeUntil = time.GetUtcNow() + ObservationTime;
        await AdvanceUntilAsync("a monitoring pass", async () =>
            time.GetUtcNow() >= observeUntil && await HasFinishedFirstChecksAsync(admin)
        );
        await SetPausedAsync(admin, scheduleId, paused: true);

        await VerifyAlertsAsync(admin);
        await VerifyProposalsAsync(admin);

        // A schedule runs only with its stored approval, and deletes only a snapshot that matches a stored record.
        var snapshots = proxmox.Cluster.Read(c => GetScheduledGuest(c).Snapshots.ConvertAll(s => s.Name));
        Assert.NotEmpty(snapshots);
        Assert.DoesNotContain($"{_snapshot["name"]}", snapshots);
    }

    private static async Task SetPausedAsync(JsonClient admin, string scheduleId, bool paused) =>
        await JsonClient.ReadTextAsync(
            await admin.SendAsync(HttpMethod.Patch, $"/api/schedules/{scheduleId}", new { paused })
        );

    private static async Task<bool> HasFinishedFirstChecksAsync(JsonClient admin)
    {
        var states = (await admin.GetAsync("/api/monitor/health"))["items"]!.AsArray().Select(item => item!["state"]!);
        return states.Single(state => $"{state["cluster"]}" == "lab")["firstChecksFinished"]!.GetValue<bool>();
    }

    /// <summary>A false recovery leaves a target without its alert, or with an alert that has a new ID.</summary>
    private async Task VerifyAlertsAsync(JsonClient admin)
    {
        var open = (await admin.GetAsync("/api/alerts?active=true"))["items"]!.AsArray();
        foreach (var stored in expected["openAlerts"]!.AsArray())
        {
            var sameProblem = open.Where(alert => Describe(alert) == Describe(stored)).ToList();
            Assert.True(sameProblem.Count == 1, $"{Describe(stored)} has {sameProblem.Count} open alerts.");
            Assert.Empty(JsonSubset.FindMissing(Describe(stored), stored, sameProblem[0]));
        }

        static string Describe(JsonNode? alert) => $"{alert!["kind"]} of {alert["cluster"]} {alert["target"]}";
    }

    /// <summary>The fix for a failed backup must name the storage that the backup used.</summary>
    private async Task VerifyProposalsAsync(JsonClient admin)
    {
        foreach (var stored in expected["proposals"]!.AsArray())
        {
            var incident = (await admin.GetAsync($"/api/incidents/{stored!["id"]}"))["incident"];
            Assert.Empty(JsonSubset.FindMissing("incident", stored, incident));
        }
    }

    private VirtualGuest GetScheduledGuest(VirtualCluster cluster) =>
        cluster.Guests[_snapshot["vmid"]!.GetValue<int>()];

    private Task AdvanceUntilAsync(string description, Func<Task<bool>> condition) =>
        Polling.UntilAsync(description, async () =>
        {
            await time.WaitUntilIdleAsync();
            if (await condition())
            {
                return true;
            }

            time.Advance(Step);
            return false;
        });
}

using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.All)]
public sealed class MassCrashTests : IAsyncLifetime
{
    private FakeWebhookServer? _webhook;

    private List<string> Messages =>
        [
            .. _webhook!
                .Requests.Select(request => request.Body!)
                .Where(body => $"{body["title"]}".Contains("stopped unexpectedly", StringComparison.Ordinal))
                .Select(body => $"{(body["over"]!.GetValue<bool>() ? "over" : "open")} {body["title"]}"),
        ];

    public async ValueTask InitializeAsync() => _webhook = await FakeWebhookServer.StartAsync();

    public ValueTask DisposeAsync() => _webhook!.DisposeAsync();

    [Fact]
    public async Task A_start_and_a_hundred_crashes_stay_within_the_budget_and_send_one_message()
    {
        const int Nodes = 10;
        const int Minutes = 4;
        const int CallsPerMinute = 72;
        await using var rig = await StartAsync(level: 2, Nodes, guests: 500);

        await rig.AdvanceAsync(TimeSpan.FromMinutes(Minutes), 5);
        var atStart = await TakeCallsAsync(rig);
        const int Allowance = CallBudget.StartCalls + (Nodes * CallBudget.StartCallsPerNode);
        Assert.InRange(atStart.Values.Sum(), Allowance + CallsPerMinute, Allowance + ((Minutes + 1) * CallsPerMinute));
        // The first health check waits for the budget, and does not count as done.
        var scans = rig.Cluster.Server.Services.GetRequiredService<HealthScanWorker>();
        Assert.Null(scans.LastCompletedAt);

        await CrashAsync(rig, 100);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(90), 2);

        var calls = await TakeCallsAsync(rig);
        Assert.InRange(calls.Values.Sum(), 1, 200);
        Assert.InRange(calls.Single(c => c.Key.EndsWith("/journal", StringComparison.Ordinal)).Value, Nodes, 3 * Nodes);
        var problem = Assert.Single(await ListCrashesAsync(rig));
        Assert.Equal(("100 guests stopped unexpectedly", 101), (problem.Title, problem.AffectedCount));
        Assert.Equal("Start 100 guests", Assert.Single(problem.Fix.Offers).Description);
        Assert.Equal([$"open {problem.Summary}"], Messages);

        // A user's request replaces the first health check, and does not wait.
        await rig.SendAsync(HttpMethod.Post, "/api/findings/round", expected: HttpStatusCode.Accepted);
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        Assert.NotNull(scans.LastCompletedAt);
    }

    [Theory]
    [InlineData(6, 30)]
    public async Task One_approval_starts_all_guests_and_one_message_reports_the_recovery(int crashes, int guests)
    {
        await using var rig = await StartAsync(level: 2, nodes: 3, guests);
        await CrashAsync(rig, crashes);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40), 2);
        var problem = Assert.Single(await ListCrashesAsync(rig));

        var offer = Assert.Single(problem.Fix.Offers);
        var (status, answer) = await rig.Tools.CallAsync(offer.Tool, JsonNode.Parse(offer.Arguments)!);
        Assert.True(status is HttpStatusCode.Accepted, answer.ToString());
        await rig.DecideAsync(answer.GetProperty("approval").GetText("id")!);
        await rig.WaitUntilAsync(() => Messages.Count > 1, "the recovery", step: 3);

        Assert.Empty(await ListCrashesAsync(rig));
        Assert.Equal([$"open {problem.Summary}", $"over {problem.Summary}"], Messages);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(105, 150)]
    public Task One_approval_also_starts_more_than_a_hundred_guests(int crashes, int guests) =>
        One_approval_starts_all_guests_and_one_message_reports_the_recovery(crashes, guests);

    [Fact]
    public async Task Automatic_fixes_restart_the_guests_without_further_messages()
    {
        await using var rig = await StartAsync(level: 3, nodes: 3, guests: 30);
        var running = rig.RunningGuests(rig.Lab);

        await CrashAsync(rig, 6);
        await rig.WaitUntilAsync(() => Messages.Count > 1, "the recovery", step: 2);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 3);

        Assert.Equal(running, rig.RunningGuests(rig.Lab));
        Assert.Equal(["open 6 guests", "over 6 guests"], Messages.Select(Shorten));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_problem_follows_recoveries_a_restart_and_later_crashes()
    {
        await using var rig = await StartAsync(level: 2, nodes: 3, guests: 30);
        var first = await CrashAsync(rig, 6);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40), 2);
        var id = Assert.Single(await ListCrashesAsync(rig)).Id;

        var type = first[0].Type is GuestType.Vm ? "qemu" : "lxc";
        await rig.Tools.SendToProxmoxAsync(
            HttpMethod.Post,
            $"/nodes/{first[0].Node}/{type}/{first[0].Vmid}/status/start"
        );
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 3);
        await rig.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6), 5);
        var problem = Assert.Single(await ListCrashesAsync(rig));
        Assert.Equal((id, "6 guests stopped unexpectedly"), (problem.Id, problem.Title));
        Assert.Equal("Start 5 guests", Assert.Single(problem.Fix.Offers).Description);

        var alone = (await CrashAsync(rig, 1, skip: 1))[0];
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 5);
        Assert.Equal(["cluster", $"guest/{alone.Vmid}"], (await ListCrashesAsync(rig)).Select(p => p.Target));

        await CrashAsync(rig, 5, skip: 1);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 3);
        Assert.Equal(2, (await ListCrashesAsync(rig)).Count);
        Assert.Equal(["open 6 guests", $"open {alone.DisplayName}", "open 11 guests"], Messages.Select(Shorten));
    }

    [Fact]
    public async Task A_route_by_tag_still_gets_the_crash_of_its_guest()
    {
        await using var rig = await StartAsync(level: 2, nodes: 3, guests: 30);
        var guests = ListRunning(rig).Take(6).ToList();
        var type = guests[0].Type is GuestType.Vm ? "qemu" : "lxc";
        await rig.Tools.SendToProxmoxAsync(
            HttpMethod.Put,
            $"/nodes/{guests[0].Node}/{type}/{guests[0].Vmid}/config",
            ("tags", "mine")
        );
        var route = new { name = "Mine", tags = (string[])["mine"] };
        await rig.SendAsync(HttpMethod.Put, "/api/notifications/settings", new { routes = new[] { route } });
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20), 5);

        await CrashAsync(rig, 6);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 3);

        Assert.Equal([$"open {guests[0].DisplayName}"], Messages.Select(Shorten));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Fixes_that_cannot_be_planned_do_not_repeat_their_failed_reads()
    {
        const int Nodes = 10;
        await using var rig = await StartAsync(level: 2, Nodes, guests: 30);
        await rig.FaultAsync("errors", "*", ("path", "/access/permissions"));
        foreach (var node in rig.Snapshot.View.Nodes)
        {
            await rig.FaultAsync("errors", "*", ("path", $"/nodes/{node.Name}/services"));
            await rig.FaultAsync("pvestatd-stalled", node.Name);
        }

        await rig.AdvanceAsync(TimeSpan.FromMinutes(9), 5);

        Assert.Equal(Nodes, rig.Incidents.Open.Count(incident => incident.Blocked is not null));
        var calls = await TakeCallsAsync(rig);
        Assert.InRange(
            calls.Single(c => c.Key.EndsWith("/services", StringComparison.Ordinal)).Value,
            Nodes,
            9 * Nodes
        );
        Assert.InRange(calls.Single(c => c.Key.EndsWith("/permissions", StringComparison.Ordinal)).Value, 1, 30);
    }

    [Theory]
    [InlineData(0, 2, 1)]
    [InlineData(2, 0, 0)]
    public async Task The_level_of_the_guests_decides_about_the_message(int clusterLevel, int tagLevel, int messages)
    {
        await using var rig = await StartAsync(clusterLevel, nodes: 3, guests: 30);
        await TagAsync(rig, ListRunning(rig).Take(5), tagLevel);

        await CrashAsync(rig, 5);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 3);

        Assert.Single(await ListCrashesAsync(rig));
        Assert.Equal(Enumerable.Repeat("open 5 guests", messages), Messages.Select(Shorten));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_that_is_not_only_recorded_ends_the_silence_of_the_others()
    {
        await using var rig = await StartAsync(level: 2, nodes: 3, guests: 30);
        await TagAsync(rig, ListRunning(rig).Take(5), level: 0);
        await CrashAsync(rig, 5);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40), 2);
        Assert.Empty(Messages);

        await CrashAsync(rig, 1);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40), 2);

        Assert.Equal(["open 6 guests"], Messages.Select(Shorten));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_route_by_tag_gets_only_the_guest_whose_quiet_fix_is_blocked()
    {
        await using var rig = await StartAsync(level: 4, nodes: 3, guests: 30);
        var guests = ListRunning(rig).Take(2).ToList();
        await TagAsync(rig, guests, level: 4);
        var route = new { name = "Mine", tags = (string[])["mine"] };
        await rig.SendAsync(HttpMethod.Put, "/api/notifications/settings", new { routes = new[] { route } });
        await rig.FaultAsync("errors", "*", ("path", $"{GetPath(guests[0])}/status/current"));

        await CrashAsync(rig, 6);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(14), 5);
        Assert.Empty(Messages);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2), 5);

        Assert.Equal([$"open {guests[0].DisplayName}"], Messages.Select(Shorten));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(1)]
    [InlineData(6)]
    public async Task A_proven_crash_does_not_wait_behind_other_urgent_reads(int crashes)
    {
        await using var rig = await StartAsync(level: 2, nodes: 3, guests: 30);
        using var cancellation = new CancellationTokenSource();
        UseUpReserve(rig, cancellation.Token);

        await CrashAsync(rig, crashes);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40), 2);

        Assert.Equal(crashes, rig.Alerts.Active.Count(alert => alert.Kind is AlertKinds.GuestCrashed));
        await cancellation.CancelAsync();
    }

    [Fact]
    public async Task A_live_read_does_not_wait_for_task_histories_when_the_reserve_is_used_up()
    {
        await using var rig = await StartAsync(level: 2, nodes: 3, guests: 30);
        var services = rig.Cluster.Server.Services;
        var cluster = rig.Cluster.Clusters.Find(rig.Lab)!;
        var guest = ListRunning(rig).First();
        var client = services.GetRequiredService<ClusterClients>().Find(cluster)!.Client;
        var config = await cluster.Configs.GetAsync(client, guest, TimeSpan.Zero, RemediationRig.Cancellation);
        using var cancellation = new CancellationTokenSource();
        UseUpReserve(rig, cancellation.Token);

        // After a gap between two polls, the histories are read again.
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6), step: 360);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20), 2);
        var read = services
            .GetRequiredService<GuestTracker>()
            .IdentifyAsync(cluster, guest.Vmid, config, cancellation.Token);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(4), 2);

        Assert.True(read.IsCompletedSuccessfully);
        await cancellation.CancelAsync();
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_recheck_and_a_request_do_not_wait_for_a_paced_health_check()
    {
        await using var rig = await StartAsync(level: 2, nodes: 10, guests: 500);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(4), 5);
        var scans = rig.Cluster.Server.Services.GetRequiredService<HealthScanWorker>();
        Assert.Null(scans.LastCompletedAt);

        var recheck = scans.RecheckAsync(rig.Cluster.Clusters.Find(rig.Lab)!, RemediationRig.Cancellation);
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        Assert.True(recheck.IsCompletedSuccessfully);

        Assert.True(scans.TryRequestScan());
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        Assert.NotNull(scans.LastCompletedAt);
    }

    [Theory]
    [InlineData(IncidentState.Open, false, 1, true)]
    [InlineData(IncidentState.Open, true, 1, false)]
    [InlineData(IncidentState.Diagnosing, false, 11, false)]
    [InlineData(IncidentState.Verifying, false, 9, true)]
    [InlineData(IncidentState.Verifying, false, 11, false)]
    [InlineData(IncidentState.Proposed, false, 1, false)]
    public void Only_an_incident_that_advances_delays_the_restarts(
        IncidentState state,
        bool isNotChecked,
        int minutes,
        bool delays
    )
    {
        var openedAt = DateTimeOffset.UnixEpoch;
        var incident = new Incident
        {
            Id = "1",
            State = state,
            Kind = AlertKinds.Disk,
            Cluster = "lab",
            Target = "node/pve1",
            Name = "pve1",
            Severity = AlertSeverity.Critical,
            Summary = "The disk is full.",
            Alerts = ["2"],
            OpenedAt = openedAt,
            Attempts = [new(openedAt, "fix", null, null)],
        };

        Assert.Equal(delays, IncidentReconciler.DelaysRestarts(incident, isNotChecked, openedAt.AddMinutes(minutes)));
    }

    [Theory]
    [InlineData(5, "5 guests did not restart after the boot of pve1.", null)]
    [InlineData(3, "5 guests stopped unexpectedly on pve1.", "2 guests")]
    public void Guests_that_a_boot_left_stopped_are_not_called_unproven(int afterBoot, string summary, string? unproven)
    {
        var conditions = Enumerable
            .Range(0, 5)
            .Select(i => new AlertCondition(
                AlertKinds.GuestCrashed,
                $"guest/{100 + i}",
                "pve1",
                $"vm{i}",
                AlertSeverity.Critical,
                "",
                []
            )
            {
                Facts = AlertFacts.Write(new GuestStopFacts(null, true, i < afterBoot ? "the boot of pve1" : null)),
            })
            .ToList();

        new MassCrashTracker([]).Group(
            conditions,
            new HashSet<(string, string)>(),
            0,
            "lab",
            new(TimeSpan.Zero, DateTimeOffset.UnixEpoch)
        );

        var parent = conditions.Single(condition => condition.Kind is AlertKinds.MassCrash);
        Assert.Equal(summary, parent.Summary);
        var facts = parent.Evidence.Select(item => item.Value).ToList();
        Assert.Contains($"{afterBoot} guests, after the boot of pve1", facts);
        Assert.Equal(unproven, facts.Find(value => value.EndsWith(" guests", StringComparison.Ordinal)));
    }

    private static string GetPath(GuestView guest) =>
        $"/nodes/{guest.Node}/{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{guest.Vmid}";

    private static async Task TagAsync(RemediationRig rig, IEnumerable<GuestView> guests, int level)
    {
        foreach (var guest in guests)
        {
            await rig.Tools.SendToProxmoxAsync(HttpMethod.Put, $"{GetPath(guest)}/config", ("tags", "mine"));
        }

        await rig.SendAsync(
            HttpMethod.Put,
            "/api/monitor/autonomy",
            new
            {
                level,
                cluster = rig.Lab,
                tag = "mine",
            }
        );
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20), 5);
    }

    /// <summary>Keeps 200 urgent reads waiting, as after that many shutdowns.</summary>
    private static void UseUpReserve(RemediationRig rig, CancellationToken cancellationToken)
    {
        var clients = rig.Cluster.Server.Services.GetRequiredService<ClusterClients>();
        var budget = clients.Find(rig.Cluster.Clusters.Find(rig.Lab)!)!.Budget;
        for (var caller = 0; caller < 200; caller++)
        {
            _ = CallAsync();
        }

        async Task CallAsync()
        {
            BackgroundWork.Enter();
            budget.MarkAsUrgent();
            while (true)
            {
                await budget.AdmitAsync(cancellationToken);
            }
        }
    }

    private static string Shorten(string message) => message[..message.IndexOf(" stopped", StringComparison.Ordinal)];

    private static IEnumerable<GuestView> ListRunning(RemediationRig rig) =>
        rig.Snapshot.View.Guests.Where(guest => guest is { Status: GuestStatus.Running, HaState: null or "" });

    private static async Task<List<GuestView>> CrashAsync(RemediationRig rig, int count, int skip = 0)
    {
        var guests = ListRunning(rig).Skip(skip).Take(count).ToList();
        Assert.Equal(count, guests.Count);
        foreach (var guest in guests)
        {
            await rig.FaultAsync("guest-crash", $"{guest.Vmid}");
        }

        return guests;
    }

    private static async Task<List<Problem>> ListCrashesAsync(RemediationRig rig)
    {
        var problems = rig.Cluster.Server.Services.GetRequiredService<ProblemService>();
        var open = await problems.ListOpenAsync(null, RemediationRig.Cancellation);
        return [.. open.Where(problem => problem.Kind is AlertKinds.MassCrash or AlertKinds.GuestCrashed)];
    }

    /// <summary>Returns the simulator's calls by path since the last time.</summary>
    private static async Task<Dictionary<string, int>> TakeCallsAsync(RemediationRig rig)
    {
        using var http = new HttpClient(MemoryNetwork.CreateHandler()) { BaseAddress = rig.Simulator.Admin };
        var path = new Uri("/requests", UriKind.Relative);
        var counts = await http.GetFromJsonAsync<JsonElement>(path, RemediationRig.Cancellation);
        using var reset = await http.DeleteAsync(path, RemediationRig.Cancellation);
        TestContext.Current.TestOutputHelper?.WriteLine(counts.ToString());
        return counts.GetProperty("byPath").Deserialize<Dictionary<string, int>>()!;
    }

    private async Task<RemediationRig> StartAsync(int level, int nodes, int guests)
    {
        var rig = await RemediationRig.StartAsync(
            level,
            settings: [("Auth:AccessMinutes", "60")],
            workers: WorkerGroups.AutomaticHealthChecks,
            simulator: new()
            {
                Scenario = "fleet",
                Nodes = nodes,
                Guests = guests,
            }
        );
        var channel = new
        {
            kind = "webhook",
            name = "Hook",
            values = new { url = _webhook!.Address },
        };
        await rig.SendAsync(HttpMethod.Post, "/api/notifications/channels", channel);
        return rig;
    }
}

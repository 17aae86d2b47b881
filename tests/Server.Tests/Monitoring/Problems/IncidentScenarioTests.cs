using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// End-to-end scenarios from a fault to its notification. Most also run next to a second cluster with the same names.
/// </summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class IncidentScenarioTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The numbers of clusters to test. Two clusters cover most of what one would, so a single cluster runs only in
    /// long mode.
    /// </summary>
    public static TheoryData<int> ClusterCounts => Bench.Long ? [1, 2] : [2];

    [Fact]
    public async Task An_acknowledgement_and_a_silence_are_stored_once_whichever_ID_names_the_problem()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Blocked is not null);
        var byAlert = $"/api/problems/{incident.Alerts[0]}";

        await rig.SendAsync(HttpMethod.Post, $"{byAlert}/acknowledge");
        Assert.Equal("admin", Assert.Single(rig.Alerts.Active).AcknowledgedBy);
        await rig.SendAsync(HttpMethod.Post, $"/api/problems/{incident.Id}/silence", new { minutes = 30 });
        Assert.True(Assert.Single(rig.Alerts.Active).SilencedUntil > rig.Now);
        await rig.SendAsync(HttpMethod.Post, $"{byAlert}/silence", new { minutes = (int?)null });
        Assert.Null(Assert.Single(rig.Alerts.Active).SilencedUntil);

        var byUser = await rig.SendAsync(HttpMethod.Get, "/api/events?source=user&target=guest/102");
        Assert.Equal(
            ["alert.changed", "alert.changed", "alert.changed"],
            byUser.GetProperty("items").EnumerateArray().Select(e => e.GetProperty("type").GetString())
        );
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_guest_stopped_in_Proxmox_opens_no_incident(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/stop");
        await rig.AdvanceAsync(Minute * 4, 2);
        Assert.Empty(rig.ListIncidents());
        Assert.Equal(GuestStatus.Stopped, rig.Snapshot.Guest(102)!.Status);
    }

    /// <summary>Covers a stop-mode backup, a pause, a reboot, a migration and a crash that HA handles.</summary>
    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task Temporary_guest_interruptions_open_no_incident(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        var running = rig.RunningGuests(rig.Lab);
        await RunTaskAsync("/nodes/pve2/vzdump", ("vmid", "102"), ("storage", "nfs"), ("mode", "stop"));
        await RunTaskAsync("/nodes/pve2/qemu/102/status/suspend");
        await RunTaskAsync("/nodes/pve2/qemu/102/status/resume");
        await RunTaskAsync("/nodes/pve2/lxc/103/status/reboot");
        await RunTaskAsync(
            "/nodes/pve3/qemu/104/migrate",
            ("target", "pve1"),
            ("online", "1"),
            ("with-local-disks", "1")
        );
        await rig.FaultAsync("guest-crash", "100");
        await rig.AdvanceAsync(Minute * 5, 2);

        Assert.Empty(rig.ListIncidents());
        Assert.Equal((running, "pve1"), (rig.RunningGuests(rig.Lab), rig.Snapshot.Guest(104)!.Node));

        async Task RunTaskAsync(string path, params (string Name, string Value)[] form)
        {
            await rig.Tools.PostToProxmoxAsync(path, form);
            await rig.AdvanceAsync(Minute, 2);
            await rig.WaitUntilAsync(
                () => rig.Snapshot.View.Tasks.All(t => t.State is not TaskState.Running),
                $"the task of {path} to finish",
                2
            );
            await rig.AdvanceAsync(Minute, 2);
        }
    }

    [Fact]
    public async Task A_VM_halted_by_a_full_storage_is_escalated()
    {
        await using var rig = await RemediationRig.StartAsync();
        var diskFault = await rig.FaultAsync("disk-fill", "local-lvm", ("gib-per-hour", "50000"), ("node", "pve2"));
        var incident = await rig.WaitForIncidentAsync("guest/102", i =>
            i is { Kind: AlertKinds.GuestDiskError, State: IncidentState.Escalated }
        );
        Assert.Equal(AlertSeverity.Critical, incident.Severity);
        Assert.Empty(await rig.GetToolCallersAsync());
        Assert.Equal(
            (GuestStatus.Paused, "io-error"),
            (rig.Snapshot.Guest(102)!.Status, rig.Snapshot.Guest(102)!.Halt)
        );

        await rig.RestartAsync();
        await rig.AdvanceAsync(Minute * 4, 2);
        Assert.True(
            rig.LatestIncident("guest/102")!.Id == incident.Id && rig.LatestIncident("guest/102")!.ResolvedAt is null,
            rig.DescribeState()
        );

        await rig.RemoveFaultAsync(diskFault);
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/resume");
        await rig.WaitForIncidentAsync("guest/102", i => i.Id == incident.Id && i.State is IncidentState.Resolved);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_VM_paused_by_a_user_opens_no_incident_even_after_a_server_restart()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/suspend");
        await rig.WaitUntilAsync(() => rig.Snapshot.Guest(102)!.Status is GuestStatus.Paused, "guest 102 to be paused");
        // A later task on the VM does not resume it.
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/snapshot", ("snapname", "still"));
        await rig.AdvanceAsync(Minute * 4, 2);
        await rig.RestartAsync();
        await rig.WaitUntilAsync(
            () => rig.Snapshot.Guest(102)!.Status is GuestStatus.Paused,
            "guest 102 to be seen as paused after the restart"
        );
        await rig.AdvanceAsync(Minute * 4, 2);
        Assert.Empty(rig.ListIncidents());
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_guest_that_shuts_itself_down_stays_off_until_its_start_is_approved(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(level: 4, clusterCount: clusterCount);
        await rig.Tools.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("tags", "jarvis-keep-running"));
        await rig.FaultAsync("guest-poweroff", "102");
        await rig.FaultAsync("guest-poweroff", "104");
        await rig.AdvanceAsync(Minute * 4, 2);

        // Only 102 starts at boot.
        var incident = Assert.Single(rig.ListIncidents());
        Assert.Equal(
            ("guest/102", AlertSeverity.Warning, IncidentState.Proposed, null),
            (
                incident.Target,
                incident.Severity,
                incident.State,
                incident.GetSilenceEnd(rig.Alerts.FindActive(incident.Alerts[0])!)
            )
        );
        Assert.Empty(await rig.GetToolCallersAsync());

        await rig.ApproveAsync(incident.Id);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Equal(GuestStatus.Stopped, rig.Snapshot.Guest(104)!.Status);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(ClusterCounts))]
    public async Task Without_a_journal_a_stopped_guest_is_started_only_with_approval(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        foreach (var node in (string[])["pve2", "pve3"])
        {
            await rig.FaultAsync("errors", "*", ("path", $"/nodes/{node}/journal"), ("status", "403"));
        }

        await rig.FaultAsync("guest-poweroff", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
        Assert.Contains("Approve only if it should be running", incident.Blocked, StringComparison.Ordinal);

        // This guest is not set to start at boot, so it may be off intentionally.
        await rig.FaultAsync("guest-poweroff", "104");
        Assert.Contains(
            "Approve only if it should be running",
            (await rig.WaitForIncidentAsync("guest/104", i => i.State is IncidentState.Proposed)).Blocked,
            StringComparison.Ordinal
        );
        await rig.AdvanceAsync(Minute * 3, 2);
        Assert.Empty(await rig.GetToolCallersAsync());

        await rig.SendAsync(
            HttpMethod.Post,
            "/api/monitor/windows",
            new
            {
                cluster = rig.Lab,
                target = "guest/102",
                reason = "intentionally off",
            },
            HttpStatusCode.Created
        );
        await rig.WaitForIncidentAsync("guest/102", i => i.Id == incident.Id && i.State is IncidentState.Resolved);
        Assert.Equal(GuestStatus.Stopped, rig.Snapshot.Guest(102)!.Status);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_node_that_a_user_shuts_down_is_not_woken(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await rig.Tools.PostToProxmoxAsync("/nodes/pve3/status", ("command", "shutdown"));
        await rig.WaitUntilAsync(
            () => rig.Snapshot.Node("pve3") is { Status: NodeStatus.Offline },
            "pve3 to go offline"
        );
        // Long enough for dependent jobs, such as replication, to fail.
        await rig.AdvanceAsync(Minute * 60, 10);
        Assert.Empty(rig.ListIncidents());
        Assert.Equal(NodeStatus.Offline, rig.Snapshot.Node("pve3")!.Status);
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_crashed_guest_is_restarted_and_reported_in_one_email(int clusterCount)
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "email",
                name = "Mail",
                values = new
                {
                    host = "127.0.0.1",
                    port = $"{smtp.Port}",
                    security = "none",
                    user = "jarvis",
                    password = "secret",
                    from = "jarvis@example.com",
                    to = "you@example.com",
                },
            }
        );

        await rig.FaultAsync("guest-crash", "102");
        // An email is delayed by a minute to include the outcome, so the clock must not outrun the fix.
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved, step: 0.25);
        await rig.WaitUntilAsync(() => smtp.Received.Count > 0, "an email");
        await rig.AdvanceAsync(Minute * 5, 5);

        Assert.Equal([$"runbook:restart-crashed-vm:{incident.Id}"], await rig.GetToolCallersAsync());
        Assert.Equal(
            "[Jarvis] Resolved: db (102) stopped unexpectedly.",
            Assert.Single(smtp.Received).GetProperty("subject").GetString()
        );
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_VM_with_a_guest_agent_is_resolved_only_when_the_agent_responds_again(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await WaitForGuestAgentAsync(rig);
        await rig.FaultAsync("guest-crash", "102");
        // The guest's operating system takes a while to boot.
        var hangFault = await rig.FaultAsync("guest-hang", "102");
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Verifying);
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count == 0, "guest 102 to run");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(IncidentState.Verifying, rig.LatestIncident("guest/102")!.State);

        // The agent responds in real time, so advance slowly to stay within its three-minute timeout.
        await rig.RemoveFaultAsync(hangFault);
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved, step: 0.2);
        Assert.Equal(
            ["opened", "diagnosed", "acting", "changed", "verifying", "resolved"],
            await rig.GetEventTypesAsync(incident.Id)
        );
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_restarted_VM_whose_agent_does_not_respond_is_escalated_until_it_does(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await WaitForGuestAgentAsync(rig);
        await rig.FaultAsync("guest-crash", "102");
        var hangFault = await rig.FaultAsync("guest-hang", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Escalated);
        Assert.Contains("guest agent no longer responds", incident.Blocked, StringComparison.Ordinal);
        Assert.Equal((GuestStatus.Running, 0), (rig.Snapshot.Guest(102)!.Status, rig.Alerts.Active.Count));
        await rig.AdvanceAsync(Minute * 15, 5);
        Assert.Equal([(incident.Id, IncidentState.Escalated)], rig.ListIncidents().Select(i => (i.Id, i.State)));

        await rig.RemoveFaultAsync(hangFault);
        await rig.WaitForIncidentAsync("guest/102", i => i.Id == incident.Id && i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_VM_that_crashes_again_before_its_agent_responds_is_restarted_again()
    {
        await using var rig = await RemediationRig.StartAsync();
        await WaitForGuestAgentAsync(rig);
        await rig.FaultAsync("guest-crash", "102");
        var hangFault = await rig.FaultAsync("guest-hang", "102");
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Verifying);
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count == 0, "guest 102 to run");
        await rig.FaultAsync("guest-crash", "102");
        await rig.RemoveFaultAsync(hangFault);

        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Equal((2, 2), (incident.Alerts.Count, incident.Attempts.Count));
        Assert.Equal([incident.Id], rig.ListIncidents().Select(i => i.Id));
        Assert.Equal(GuestStatus.Running, rig.Snapshot.Guest(102)!.Status);
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_guest_in_a_crash_loop_is_escalated(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await rig.FaultAsync("guest-oom-loop", "102", ("seconds", "60"));
        var incident = await rig.WaitForIncidentAsync("guest/102", i =>
            i is { State: IncidentState.Escalated, Kind: AlertKinds.GuestFlapping }
        );
        var attempts = await rig.GetToolCallersAsync();
        Assert.InRange(attempts.Count, 2, 3);
        var incidentCount = rig.ListIncidents().Count;
        await rig.AdvanceAsync(Minute * 30, 10);
        Assert.Equal(attempts.Count, (await rig.GetToolCallersAsync()).Count);
        Assert.Equal("db (102) crashed 3 times in 10 minutes. Restarts are paused.", incident.Blocked);
        Assert.Equal((incident.Id, incidentCount), (rig.ListIncidents()[0].Id, rig.ListIncidents().Count));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(ClusterCounts))]
    public async Task A_guest_that_cannot_start_gets_three_attempts_with_backoff_and_is_then_escalated(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        // The guest cannot start without its disk.
        await rig.FaultAsync("storage-offline", "local-lvm", ("node", "pve2"));
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Escalated);
        Assert.Contains("failed repeatedly", incident.Blocked, StringComparison.Ordinal);
        Assert.Equal(3, incident.Attempts.Count);
        Assert.True(incident.Attempts[1].At - incident.Attempts[0].At >= Minute, rig.DescribeState());
        Assert.True(incident.Attempts[2].At - incident.Attempts[1].At >= Minute * 2, rig.DescribeState());

        // No further attempt follows, even after the one-hour rate limit window.
        await rig.AdvanceAsync(Minute * 70, 10);
        Assert.Equal(3, (await rig.GetToolCallersAsync()).Count);
        Assert.Equal(
            (incident.Id, IncidentState.Escalated),
            (rig.LatestIncident("guest/102")!.Id, rig.LatestIncident("guest/102")!.State)
        );
    }

    [Fact]
    public async Task A_power_loss_of_a_node_with_many_guests_is_one_incident_and_the_guests_return()
    {
        await using var rig = await RemediationRig.StartAsync();
        var lab = await rig.AddHomeLabAsync("home");
        await rig.AddHomeLabAsync("twin", seed: 8);
        // Guest 131 is not set to start at boot.
        var running = rig.RunningGuests("home").Replace(" 131", "", StringComparison.Ordinal);
        await rig.AdvanceAsync(Minute);
        var twin = rig.RunningGuests("twin");
        await lab.AddFaultAsync("node-off", "hermes", null, RemediationRig.Cancellation);

        var incident = await rig.WaitForIncidentAsync("node/hermes", i => i.State is IncidentState.Resolved, "home");
        await rig.AdvanceAsync(Minute * 6, 2);

        // The home lab scenario has minor problems of its own.
        Assert.Equal(
            [incident.Id],
            rig.ListIncidents("home")
                .Where(i => i.OpenedAt <= incident.ResolvedAt && IsPowerRelated(i))
                .Select(i => i.Id)
        );
        Assert.True(incident.Alerts.Count > 6, $"{incident.Alerts.Count} alerts");
        Assert.Equal(running, rig.RunningGuests("home"));
        Assert.Empty(await rig.GetToolCallersAsync());
        Assert.Empty(rig.ListIncidents());
        // The other cluster has a node and guests with the same names.
        Assert.Equal(NodeStatus.Online, rig.Cluster.Clusters.Find("twin")!.Current.Node("hermes")!.Status);
        Assert.Equal(twin, rig.RunningGuests("twin"));
        Assert.DoesNotContain(rig.ListIncidents("twin"), IsPowerRelated);

        static bool IsPowerRelated(Incident incident) =>
            incident.Kind
                is AlertKinds.NodeOffline
                    or AlertKinds.GuestCrashed
                    or AlertKinds.GuestFlapping
                    or AlertKinds.GuestUnreachable
                    or AlertKinds.GuestMissing;
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task With_identical_names_in_two_clusters_only_the_affected_node_is_woken()
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: 2);
        var running = rig.RunningGuests(rig.Lab).Replace(" 104", "", StringComparison.Ordinal);
        await rig.FaultAsync("node-off", "pve3");
        var incident = await rig.WaitForIncidentAsync("node/pve3", i => i.State is IncidentState.Resolved);
        await rig.AdvanceAsync(Minute * 6, 2);
        Assert.Equal([incident.Id], rig.ListIncidents().Select(i => i.Id));
        Assert.Equal(running, rig.RunningGuests(rig.Lab).Replace(" 104", "", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task Without_quorum_no_fix_runs_and_the_incident_says_why(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        var fault = await rig.FaultAsync("quorum-lost", "cluster");
        var lost = await rig.WaitForIncidentAsync("cluster", i => i.State is IncidentState.Escalated);
        Assert.Equal(AlertSeverity.Critical, lost.Severity);
        await rig.FaultAsync("guest-crash", "102");
        var crashed = await rig.WaitForIncidentAsync("guest/102", i => i.Blocked is not null);
        Assert.Contains("quorum", crashed.Blocked, StringComparison.Ordinal);
        await rig.AdvanceAsync(Minute * 2);
        Assert.Empty(await rig.GetToolCallersAsync());

        await rig.RemoveFaultAsync(fault);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        await rig.WaitForIncidentAsync("cluster", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync());
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    public async Task An_unreachable_cluster_is_one_incident_and_no_fix_runs_until_it_is_reachable(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        var fault = await rig.FaultAsync("errors", "*", ("status", "503"));
        await rig.WaitForIncidentAsync("cluster", i => i.State is IncidentState.Escalated);
        await rig.FaultAsync("guest-crash", "102");
        await rig.AdvanceAsync(Minute * 5, 2);
        Assert.Single(rig.ListIncidents());
        Assert.Empty(await rig.GetToolCallersAsync());

        await rig.RemoveFaultAsync(fault);
        await rig.WaitForIncidentAsync("cluster", i => i.State is IncidentState.Resolved);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync());
    }

    [Theory]
    [MemberData(nameof(ClusterCounts))]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_proposal_that_is_opened_hours_later_is_replanned(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(level: 2, clusterCount: clusterCount);
        await rig.FaultAsync("guest-crash", "102");
        var night = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
        await rig.FastForwardAsync(TimeSpan.FromHours(5));
        Assert.Empty(await rig.GetToolCallersAsync());

        // The approval applies to the guest's current configuration, not to the one at the time of the proposal.
        await rig.Tools.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("description", "changed in the night"));
        await rig.ApproveAsync(night.Id);
        var morning = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);

        Assert.Equal(night.Id, morning.Id);
        Assert.Equal([$"runbook:restart-crashed-vm:{night.Id}"], await rig.GetToolCallersAsync());
        Assert.Contains("acting", await rig.GetEventTypesAsync(night.Id));
    }

    /// <summary>Waits for the periodic guest agent check to reach guest 102.</summary>
    private static Task WaitForGuestAgentAsync(RemediationRig rig) =>
        rig.WaitUntilAsync(
            () =>
                rig.Cluster.Server.Services.GetRequiredService<GuestAgentTracker>().GetLastResponseTime(rig.Lab, 102)
                    is not null,
            "the agent of 102",
            5
        );

    [Fact]
    public async Task The_API_shows_acknowledges_and_silences_incidents_and_a_higher_autonomy_level_unblocks_the_fix()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Blocked is not null);
        Assert.Contains("Automatic fixes are set to Notify", incident.Blocked, StringComparison.Ordinal);

        var listed = (await rig.SendAsync(HttpMethod.Get, $"/api/incidents/{incident.Id}")).GetProperty("incident");
        Assert.Equal(
            ("diagnosing", "guest-crashed", "guest/102", "critical"),
            (
                listed.GetProperty("state").GetString(),
                listed.GetProperty("kind").GetString(),
                listed.GetProperty("target").GetString(),
                listed.GetProperty("severity").GetString()
            )
        );
        Assert.Equal(
            "admin",
            (await rig.SendAsync(HttpMethod.Post, $"/api/problems/{incident.Id}/acknowledge"))
                .GetProperty("acknowledgedBy")
                .GetString()
        );
        Assert.True(
            (
                await rig.SendAsync(HttpMethod.Post, $"/api/problems/{incident.Id}/silence", new { minutes = 30 })
            ).TryGetProperty("silencedUntil", out _)
        );
        await rig.SendAsync(HttpMethod.Get, "/api/problems?state=odd", expected: HttpStatusCode.BadRequest);
        Assert.Equal(
            1,
            (await rig.SendAsync(HttpMethod.Get, "/api/monitor/status"))
                .GetProperty("clusters")[0]
                .GetProperty("level")
                .GetInt32()
        );

        // Raising the autonomy level lets the fix run.
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 3, runbook = "restart-crashed-vm" });
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
    }
}

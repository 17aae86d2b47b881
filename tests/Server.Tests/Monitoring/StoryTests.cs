using System.Net;
using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>Whole stories, from what goes wrong in the cluster to what is told of it; each also where another cluster has the same names.</summary>
public sealed class StoryTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>How many clusters there are. What is true beside another one mostly is so alone, too.</summary>
    public static TheoryData<int> Labs => Bench.Long ? [1, 2] : [2];

    [Fact]
    public async Task What_people_say_of_an_alert_holds_for_the_incident_that_is_told_of_in_its_place()
    {
        await using var rig = await CureRig.StartAsync(level: 1);
        await rig.FaultAsync("guest-crash", "102");
        var alert = $"/api/alerts/{(await rig.SeesAsync("guest/102", i => i.Blocked is not null)).Alerts[0]}";

        await rig.SendAsync(HttpMethod.Post, $"{alert}/acknowledge");
        Assert.Equal("admin", rig.Latest("guest/102")!.AcknowledgedBy);
        Assert.Equal("admin", Assert.Single(rig.Alerts.Active).AcknowledgedBy);
        await rig.SendAsync(HttpMethod.Post, $"{alert}/silence", new { minutes = 30 });
        Assert.True(rig.Latest("guest/102")!.SilencedUntil > rig.Now);
        await rig.SendAsync(HttpMethod.Post, $"{alert}/silence", new { minutes = (int?)null });
        Assert.Null(rig.Latest("guest/102")!.SilencedUntil);
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task What_an_operator_stops_in_Proxmox_is_no_incident(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await rig.Tools.PostAsync("/nodes/pve2/qemu/102/status/stop");
        await rig.PassAsync(Minute * 4, 2);
        Assert.Empty(rig.All());
        Assert.Equal(GuestStatus.Stopped, rig.Seen.Guest(102)!.Status);
    }

    /// <summary>A backup that stops its guest, a pause, a restart, a move, and a crash that high availability sees to.</summary>
    [Theory]
    [MemberData(nameof(Labs))]
    public async Task What_holds_a_guest_for_a_while_is_no_incident(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        var running = rig.Running(rig.Lab);
        await DoAsync("/nodes/pve2/vzdump", ("vmid", "102"), ("storage", "nfs"), ("mode", "stop"));
        await DoAsync("/nodes/pve2/qemu/102/status/suspend");
        await DoAsync("/nodes/pve2/qemu/102/status/resume");
        await DoAsync("/nodes/pve2/lxc/103/status/reboot");
        await DoAsync("/nodes/pve3/qemu/104/migrate", ("target", "pve1"), ("online", "1"), ("with-local-disks", "1"));
        await rig.FaultAsync("guest-crash", "100");
        await rig.PassAsync(Minute * 5, 2);

        Assert.Empty(rig.All());
        Assert.Equal((running, "pve1"), (rig.Running(rig.Lab), rig.Seen.Guest(104)!.Node));

        async Task DoAsync(string path, params (string Name, string Value)[] form)
        {
            await rig.Tools.PostAsync(path, form);
            await rig.PassAsync(Minute, 2);
            await rig.UntilAsync(
                () => rig.Seen.View.Tasks.All(t => t.State is not TaskState.Running),
                $"an end of {path}",
                2
            );
            await rig.PassAsync(Minute, 2);
        }
    }

    [Fact]
    public async Task A_machine_whose_storage_is_full_stands_still_and_that_is_told()
    {
        await using var rig = await CureRig.StartAsync();
        var full = await rig.FaultAsync("disk-fill", "local-lvm", ("gib-per-hour", "50000"), ("node", "pve2"));
        var incident = await rig.SeesAsync("guest/102", i =>
            i is { Kind: Kinds.GuestDiskError, State: IncidentState.Escalated }
        );
        Assert.Equal(AlertSeverity.Critical, incident.Severity);
        Assert.Empty(await rig.DeedsAsync());
        Assert.Equal((GuestStatus.Paused, "io-error"), (rig.Seen.Guest(102)!.Status, rig.Seen.Guest(102)!.Halt));

        await rig.RestartAsync();
        await rig.PassAsync(Minute * 4, 2);
        Assert.True(
            rig.Latest("guest/102")!.Id == incident.Id && rig.Latest("guest/102")!.ResolvedAt is null,
            rig.Told()
        );

        await rig.EndAsync(full);
        await rig.Tools.PostAsync("/nodes/pve2/qemu/102/status/resume");
        await rig.SeesAsync("guest/102", i => i.Id == incident.Id && i.State is IncidentState.Resolved);
    }

    [Fact]
    public async Task A_machine_that_somebody_paused_is_no_incident_nor_is_it_one_to_a_server_that_did_not_see_that()
    {
        await using var rig = await CureRig.StartAsync();
        await rig.Tools.PostAsync("/nodes/pve2/qemu/102/status/suspend");
        await rig.UntilAsync(() => rig.Seen.Guest(102)!.Status is GuestStatus.Paused, "102 paused");
        // What is done to it later does not make it run.
        await rig.Tools.PostAsync("/nodes/pve2/qemu/102/snapshot", ("snapname", "still"));
        await rig.PassAsync(Minute * 4, 2);
        await rig.RestartAsync();
        await rig.UntilAsync(() => rig.Seen.Guest(102)!.Status is GuestStatus.Paused, "102 paused still");
        await rig.PassAsync(Minute * 4, 2);
        Assert.Empty(rig.All());
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_guest_that_shuts_itself_down_stays_off(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await rig.FaultAsync("guest-poweroff", "102");
        await rig.PassAsync(Minute * 4, 2);
        Assert.Empty(rig.All());
        Assert.Equal(GuestStatus.Stopped, rig.Seen.Guest(102)!.Status);
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task Where_no_journal_tells_why_a_guest_went_off_it_is_started_once_at_most_and_then_a_person_is_asked(
        int labs
    )
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        foreach (var node in (string[])["pve2", "pve3"])
        {
            await rig.FaultAsync("errors", "*", ("path", $"/nodes/{node}/journal"), ("status", "403"));
        }

        await rig.FaultAsync("guest-poweroff", "102");
        Assert.Single((await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved)).Attempts);
        await rig.FaultAsync("guest-poweroff", "102");
        var again = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Proposed);
        Assert.Contains("leave it off", again.Blocked, StringComparison.Ordinal);

        // This one does not start with its node: who knows whether it is meant to run?
        await rig.FaultAsync("guest-poweroff", "104");
        Assert.Contains(
            "leave it off",
            (await rig.SeesAsync("guest/104", i => i.State is IncidentState.Proposed)).Blocked,
            StringComparison.Ordinal
        );
        await rig.PassAsync(Minute * 3, 2);
        Assert.Single(await rig.DeedsAsync());

        await rig.SendAsync(
            HttpMethod.Post,
            "/api/monitor/windows",
            new
            {
                cluster = rig.Lab,
                target = "guest/102",
                reason = "off on purpose",
            },
            HttpStatusCode.Created
        );
        await rig.SeesAsync("guest/102", i => i.Id == again.Id && i.State is IncidentState.Resolved);
        Assert.Equal(GuestStatus.Stopped, rig.Seen.Guest(102)!.Status);
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_node_that_a_person_shuts_down_is_not_woken(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await rig.Tools.PostAsync("/nodes/pve3/status", ("command", "shutdown"));
        await rig.UntilAsync(() => rig.Seen.Node("pve3") is { Status: NodeStatus.Offline }, "pve3 off");
        // Long enough for what leans on it, as a replication, to be missed.
        await rig.PassAsync(Minute * 60, 10);
        Assert.Empty(rig.All());
        Assert.Equal(NodeStatus.Offline, rig.Seen.Node("pve3")!.Status);
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_guest_that_crashes_is_started_and_one_mail_tells_of_it(int labs)
    {
        await using var smtp = await Receiver.StartAsync("smtp");
        await using var rig = await CureRig.StartAsync(labs: labs);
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
        // A mail waits a minute for what is being looked into: the clock must not outrun that.
        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved, step: 0.25);
        await rig.UntilAsync(() => smtp.Came.Count > 0, "a mail");
        await rig.PassAsync(Minute * 5, 5);

        Assert.Equal([$"runbook:restart-crashed-vm:{incident.Id}"], await rig.DeedsAsync());
        Assert.Equal(
            "[Jarvis] Over: db (102) stopped, and nobody asked for it.",
            Assert.Single(smtp.Came).GetProperty("subject").GetString()
        );
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_machine_whose_agent_answered_before_is_well_again_when_that_answers_again(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await AgentAnswersAsync(rig);
        await rig.FaultAsync("guest-crash", "102");
        // Its system takes a while to start.
        var starts = await rig.FaultAsync("guest-hang", "102");
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Verifying);
        await rig.UntilAsync(() => rig.Alerts.Active.Count == 0, "102 to run");
        await rig.PassAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(IncidentState.Verifying, rig.Latest("guest/102")!.State);

        // Its answer takes the time that it takes: the three minutes that it has must not pass meanwhile.
        await rig.EndAsync(starts);
        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved, step: 0.2);
        Assert.Equal(
            ["opened", "diagnosed", "acting", "changed", "verifying", "resolved"],
            await rig.StoryAsync(incident.Id)
        );
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_machine_that_runs_again_without_its_agent_is_left_to_people_until_that_answers(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await AgentAnswersAsync(rig);
        await rig.FaultAsync("guest-crash", "102");
        var hung = await rig.FaultAsync("guest-hang", "102");
        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Escalated);
        Assert.Contains("guest agent does not answer", incident.Blocked, StringComparison.Ordinal);
        Assert.Equal((GuestStatus.Running, 0), (rig.Seen.Guest(102)!.Status, rig.Alerts.Active.Count));
        await rig.PassAsync(Minute * 15, 5);
        Assert.Equal([(incident.Id, IncidentState.Escalated)], rig.All().Select(i => (i.Id, i.State)));

        await rig.EndAsync(hung);
        await rig.SeesAsync("guest/102", i => i.Id == incident.Id && i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync());
    }

    [Fact]
    public async Task A_machine_that_crashes_once_more_before_its_agent_answers_is_started_once_more()
    {
        await using var rig = await CureRig.StartAsync();
        await AgentAnswersAsync(rig);
        await rig.FaultAsync("guest-crash", "102");
        var hung = await rig.FaultAsync("guest-hang", "102");
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Verifying);
        await rig.UntilAsync(() => rig.Alerts.Active.Count == 0, "102 to run");
        await rig.FaultAsync("guest-crash", "102");
        await rig.EndAsync(hung);

        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Equal((2, 2), (incident.Alerts.Count, incident.Attempts.Count));
        Assert.Equal([incident.Id], rig.All().Select(i => i.Id));
        Assert.Equal(GuestStatus.Running, rig.Seen.Guest(102)!.Status);
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_guest_that_crashes_again_and_again_is_left_to_people(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await rig.FaultAsync("guest-oom-loop", "102", ("seconds", "60"));
        var incident = await rig.SeesAsync("guest/102", i =>
            i is { State: IncidentState.Escalated, Kind: Kinds.GuestFlapping }
        );
        var tries = await rig.DeedsAsync();
        Assert.InRange(tries.Count, 2, 3);
        var all = rig.All().Count;
        await rig.PassAsync(Minute * 30, 10);
        Assert.Equal(tries.Count, (await rig.DeedsAsync()).Count);
        Assert.Contains("again and again", incident.Blocked, StringComparison.Ordinal);
        Assert.Equal((incident.Id, all), (rig.All()[0].Id, rig.All().Count));
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_guest_that_no_start_brings_back_is_tried_three_times_with_longer_pauses_and_then_left_to_people(
        int labs
    )
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        // Without its disk it cannot start.
        await rig.FaultAsync("storage-offline", "local-lvm", ("node", "pve2"));
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Escalated);
        Assert.Contains("again and again", incident.Blocked, StringComparison.Ordinal);
        Assert.Equal(3, incident.Attempts.Count);
        Assert.True(incident.Attempts[1].At - incident.Attempts[0].At >= Minute, rig.Told());
        Assert.True(incident.Attempts[2].At - incident.Attempts[1].At >= Minute * 2, rig.Told());

        // Also when the hour is over for which its tries are counted.
        await rig.PassAsync(Minute * 70, 10);
        Assert.Equal(3, (await rig.DeedsAsync()).Count);
        Assert.Equal(
            (incident.Id, IncidentState.Escalated),
            (rig.Latest("guest/102")!.Id, rig.Latest("guest/102")!.State)
        );
    }

    [Fact]
    public async Task A_node_that_loses_its_power_with_many_guests_is_one_incident_and_its_guests_come_back()
    {
        await using var rig = await CureRig.StartAsync();
        var lab = await rig.AddHomeLabAsync("home");
        await rig.AddHomeLabAsync("twin", seed: 8);
        // One of them does not start with its node.
        var running = rig.Running("home").Replace(" 131", "", StringComparison.Ordinal);
        await rig.PassAsync(Minute);
        var twin = rig.Running("twin");
        await lab.AddFaultAsync("node-off", "hermes", null, CureRig.Stop);

        var incident = await rig.SeesAsync("node/hermes", i => i.State is IncidentState.Resolved, "home");
        await rig.PassAsync(Minute * 6, 2);

        // A home lab has small troubles of its own.
        Assert.Equal(
            [incident.Id],
            rig.All("home").Where(i => i.OpenedAt <= incident.ResolvedAt && IsOfPower(i)).Select(i => i.Id)
        );
        Assert.True(incident.Alerts.Count > 6, $"{incident.Alerts.Count} alerts");
        Assert.Equal(running, rig.Running("home"));
        Assert.Empty(await rig.DeedsAsync());
        Assert.Empty(rig.All());
        // The other lab has a node and guests of the same names.
        Assert.Equal(NodeStatus.Online, rig.Cluster.Clusters.Find("twin")!.Current.Node("hermes")!.Status);
        Assert.Equal(twin, rig.Running("twin"));
        Assert.DoesNotContain(rig.All("twin"), IsOfPower);

        static bool IsOfPower(Incident incident) =>
            incident.Kind
                is Kinds.NodeOffline
                    or Kinds.GuestCrashed
                    or Kinds.GuestFlapping
                    or Kinds.GuestUnreachable
                    or Kinds.GuestMissing;
    }

    [Fact]
    public async Task Where_two_clusters_have_the_same_names_the_node_without_power_is_woken_and_the_other_is_left_alone()
    {
        await using var rig = await CureRig.StartAsync(labs: 2);
        var running = rig.Running(rig.Lab).Replace(" 104", "", StringComparison.Ordinal);
        await rig.FaultAsync("node-off", "pve3");
        var incident = await rig.SeesAsync("node/pve3", i => i.State is IncidentState.Resolved);
        await rig.PassAsync(Minute * 6, 2);
        Assert.Equal([incident.Id], rig.All().Select(i => i.Id));
        Assert.Equal(running, rig.Running(rig.Lab).Replace(" 104", "", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task Without_quorum_nothing_is_done_and_that_is_said(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        var fault = await rig.FaultAsync("quorum-lost", "cluster");
        var lost = await rig.SeesAsync("cluster", i => i.State is IncidentState.Escalated);
        Assert.Equal(AlertSeverity.Critical, lost.Severity);
        await rig.FaultAsync("guest-crash", "102");
        var crashed = await rig.SeesAsync("guest/102", i => i.Blocked is not null);
        Assert.Contains("quorum", crashed.Blocked, StringComparison.Ordinal);
        await rig.PassAsync(Minute * 2);
        Assert.Empty(await rig.DeedsAsync());

        await rig.EndAsync(fault);
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        await rig.SeesAsync("cluster", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync());
    }

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_cluster_that_cannot_be_seen_for_minutes_is_one_incident_and_nothing_is_done_blindly(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        var fault = await rig.FaultAsync("errors", "*", ("status", "503"));
        await rig.SeesAsync("cluster", i => i.State is IncidentState.Escalated);
        await rig.FaultAsync("guest-crash", "102");
        await rig.PassAsync(Minute * 5, 2);
        Assert.Single(rig.All());
        Assert.Empty(await rig.DeedsAsync());

        await rig.EndAsync(fault);
        await rig.SeesAsync("cluster", i => i.State is IncidentState.Resolved);
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync());
    }

    [Theory]
    [MemberData(nameof(Labs))]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_proposal_of_the_night_is_opened_in_the_morning_and_planned_afresh(int labs)
    {
        await using var rig = await CureRig.StartAsync(level: 2, labs: labs);
        await rig.FaultAsync("guest-crash", "102");
        var night = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Proposed);
        await rig.RestAsync(TimeSpan.FromHours(5));
        Assert.Empty(await rig.DeedsAsync());

        // What is approved is the guest as it is by then, not as it was.
        await rig.Tools.ChangeAsync("/nodes/pve2/qemu/102/config", ("description", "changed in the night"));
        await rig.ApproveAsync(night.Id);
        var morning = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);

        Assert.Equal(night.Id, morning.Id);
        Assert.Equal([$"runbook:restart-crashed-vm:{night.Id}"], await rig.DeedsAsync());
        Assert.Contains("acting", await rig.StoryAsync(night.Id));
    }

    /// <summary>Agents are asked now and then while all is well.</summary>
    private static Task AgentAnswersAsync(CureRig rig) =>
        rig.UntilAsync(
            () => rig.Cluster.Server.Services.GetRequiredService<GuestAgents>().AnsweredAt(rig.Lab, 102) is not null,
            "the agent of 102",
            5
        );

    [Fact]
    public async Task People_see_look_after_and_silence_incidents_by_their_roles()
    {
        await using var rig = await CureRig.StartAsync(level: 1);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.SeesAsync("guest/102", i => i.Blocked is not null);
        Assert.Contains("autonomy is 1", incident.Blocked, StringComparison.Ordinal);

        var listed = Assert.Single(
            (await rig.SendAsync(HttpMethod.Get, "/api/incidents?state=open")).GetProperty("items").EnumerateArray()
        );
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
            (await rig.SendAsync(HttpMethod.Post, $"/api/incidents/{incident.Id}/acknowledge"))
                .GetProperty("acknowledgedBy")
                .GetString()
        );
        Assert.True(
            (
                await rig.SendAsync(HttpMethod.Post, $"/api/incidents/{incident.Id}/silence", new { minutes = 30 })
            ).TryGetProperty("silencedUntil", out _)
        );
        await rig.SendAsync(HttpMethod.Get, "/api/incidents?state=odd", expected: HttpStatusCode.BadRequest);
        Assert.Equal(
            1,
            (await rig.SendAsync(HttpMethod.Get, "/api/monitor/status"))
                .GetProperty("clusters")[0]
                .GetProperty("level")
                .GetInt32()
        );

        // More is let happen, and it happens.
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 3, runbook = "restart-crashed-vm" });
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
    }
}

using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;
using ClusterResource = Jarvis.Proxmox.Wire.ClusterResource;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ChangeEventFactoryTests
{
    [Fact]
    public void The_first_poll_creates_a_single_event()
    {
        var newEvent = Assert.Single(EventsOfLastReading(Reading(0, Node("pve1"), Guest(100), Guest(101))));

        Assert.Equal(("cluster.observed", "lab"), (newEvent.Type, newEvent.Cluster));
        Assert.Contains("2 guests", newEvent.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stopped_guest_creates_an_event_with_its_target()
    {
        var newEvent = Assert.Single(
            EventsOfLastReading(
                Reading(0, Node("pve1"), Guest(100)),
                Reading(10, Node("pve1"), Guest(100, status: "stopped", uptime: 0))
            )
        );

        Assert.Equal(
            ("guest.stopped", "guest/100", "pve1", "lab"),
            (newEvent.Type, newEvent.Target, newEvent.Node, newEvent.Cluster)
        );
    }

    [Fact]
    public void An_offline_node_is_critical_and_its_unknown_guests_are_informational()
    {
        var events = EventsOfLastReading(
            Reading(0, Node("pve1"), Guest(100)).WithStatus(("pve1", true)),
            Reading(10, Node("pve1"), Guest(100)).WithStatus(("pve1", false))
        );

        Assert.Equal(["node.offline", "guest.unknown"], events.Select(t => t.Type));
        Assert.Equal([Severity.Critical, Severity.Info], events.Select(t => t.Severity));
    }

    [Fact]
    public void The_event_of_an_outage_says_when_it_began()
    {
        var cluster = new LiveCluster(new("lab", "Lab", false, ClusterOrigin.Configuration), 10);
        var view = Build(Reading(0, Node("pve1")));
        view = view with { Header = view.Header with { ObservedAt = Start } };
        cluster.Publish(view);

        var unreachable = cluster.Publish(view with { Header = view.Header with { UnreachableSince = Start } })!;
        var offline = EventsOfLastReading(
            Reading(0, Node("pve1")).WithStatus(("pve1", true)),
            Reading(120, Node("pve1")).WithStatus(("pve1", false))
        );

        Assert.Equal(Start, StateChangeData.Read(ChangeEventFactory.Create(unreachable).Single().Data)?.DownSince);
        Assert.Equal(Start, StateChangeData.Read(offline[0].Data)?.DownSince);
    }

    [Fact]
    public void A_migration_creates_one_event() =>
        Assert.Equal(
            ["guest.migrated"],
            EventsOfLastReading(
                    Reading(0, Node("pve1"), Node("pve2"), Guest(100)),
                    Reading(10, Node("pve1"), Node("pve2"), Guest(100, "pve2"))
                )
                .Select(t => t.Type)
        );

    [Theory]
    [InlineData("qemu", "guest.migrated")]
    [InlineData("lxc", "guest.restarted guest.migrated")]
    public void Only_a_container_restarts_when_it_migrates(string type, string expected) =>
        Assert.Equal(
            expected.Split(' '),
            EventsOfLastReading(
                    Reading(0, Node("pve1"), Node("pve2"), Guest(100) with { Type = type }),
                    Reading(10, Node("pve1"), Node("pve2"), Guest(100, "pve2", uptime: 3) with { Type = type })
                )
                .Select(t => t.Type)
        );

    [Theory]
    [InlineData(20, 15, false)]
    [InlineData(600, 5, true)]
    public void A_new_uptime_is_a_restart_only_if_it_began_after_the_migration(int seconds, int uptime, bool restarted)
    {
        var migrated = Reading(10, Node("pve2"), Guest(100, "pve2")).WithTask("qmigrate", 100, "OK");
        var later = Reading(seconds, Node("pve2"), Guest(100, "pve2", uptime: uptime)) with { Tasks = migrated.Tasks };

        Assert.Equal(restarted, EventsOfLastReading(migrated, later).Exists(e => e.Type == "guest.restarted"));
    }

    [Fact]
    public void A_new_container_is_not_reported_as_renamed_or_stopped()
    {
        var container = Guest(109, status: "stopped", uptime: 0) with { Type = "lxc" };
        var unreported = container with { Status = "unknown", Name = null, MaxCpu = null, MaxMem = null, Tags = null };
        var (before, listed) = (Reading(0, Node("pve1")), Reading(10, Node("pve1"), unreported));

        Assert.Equal("Container 109 appeared on pve1.", Assert.Single(EventsOfLastReading(before, listed)).Summary);
        var reported = Assert.Single(EventsOfLastReading(before, listed, Reading(20, Node("pve1"), container)));
        Assert.Equal(
            (Severity.Info, "guest-109 (109) is on pve1 and is not running."),
            (reported.Severity, reported.Summary)
        );
    }

    [Theory]
    [InlineData("create", "guest.lock")]
    [InlineData(null, "guest.renamed")]
    public void A_new_name_is_a_rename_unless_the_guest_was_being_created(string? lockName, string expected)
    {
        var guest = Guest(109, status: "stopped", uptime: 0);
        var events = EventsOfLastReading(
            Reading(0, Node("pve1"), guest with { Name = "CT109", Lock = lockName }),
            Reading(10, Node("pve1"), guest)
        );

        Assert.Equal(expected, Assert.Single(events).Type);
    }

    [Fact]
    public void A_stalled_pvestatd_is_stale_and_never_a_reboot_and_guests_that_are_off_log_nothing()
    {
        var stopped = Guest(101, status: "stopped", uptime: 0);
        var template = Guest(900, status: "stopped", uptime: 0) with { Template = true };
        ClusterResource[] frozen = [Node("pve1"), Guest(100), stopped, template];
        ClusterResource[] expired =
        [
            .. frozen.Select(row => new ClusterResource
            {
                Id = row.Id,
                Type = row.Type,
                Node = row.Node,
                VmId = row.VmId,
                Status = "unknown",
            }),
        ];
        ClusterReading[] readings =
        [
            .. Enumerable.Range(0, 40).Select(poll => Reading(poll * 10, poll <= 30 ? frozen : expired)),
            Reading(400, Node("pve1") with { Uptime = 100_400 }, Guest(100, uptime: 1400), stopped, template),
        ];

        var events = Enumerable
            .Range(2, readings.Length - 1)
            .SelectMany(count =>
                EventsOfLastReading(readings[..count]).Select(e => $"{(count - 1) * 10} s: {e.Summary}")
            );

        Assert.Equal(
            [
                "40 s: The statistics of node pve1 are stale.",
                "40 s: The state of guest-100 (100) is unknown.",
                "400 s: Node pve1 is online.",
                "400 s: guest-100 (100) is running.",
            ],
            events
        );
    }

    [Theory]
    [InlineData(20, "node.rebooted guest.restarted")]
    [InlineData(100_000, "")]
    [InlineData(100_010, "")]
    public void Only_a_falling_uptime_is_a_reboot(long uptime, string expected) =>
        Assert.Equal(
            expected.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            EventsOfLastReading(
                    Reading(0, Node("pve1"), Guest(100, uptime: 100_000)),
                    Reading(3600, Node("pve1") with { Uptime = uptime }, Guest(100, uptime: uptime))
                )
                .Select(e => e.Type)
        );

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public void A_node_that_rejoins_with_its_old_statistics_is_offline_until_they_advance(int unseenSeconds)
    {
        ClusterReading[] rejoined =
        [
            Reading(0, Node("pve1") with { Uptime = 1000 }),
            Reading(12, Node("pve1", "offline")),
            Reading(90, Node("pve1", "offline")),
            Reading(100, Node("pve1") with { Uptime = 1000 + unseenSeconds }),
        ];

        Assert.Empty(EventsOfLastReading(rejoined));
        Assert.Equal(
            "node.online",
            Assert.Single(EventsOfLastReading([.. rejoined, Reading(110, Node("pve1") with { Uptime = 30 })])).Type
        );
    }

    [Theory]
    [InlineData("running 973, stopped 1024, running 973", 0)]
    [InlineData("running 973, running 974", 0)]
    [InlineData("stopped 1024, running 973, running 1946, stopped 2048", 1)]
    [InlineData("running 973, stopped 1024, stopped 2048, running 1946", 1)]
    [InlineData("stopped 1024, running 973, stopped 2048", 1)]
    public void Only_a_resize_changes_the_disk_of_a_container(string statusesAndMiB, int changes)
    {
        var readings = statusesAndMiB
            .Split(", ")
            .Select(step => step.Split(' '))
            .Select(
                (step, poll) =>
                    Reading(
                        poll,
                        Node("pve1"),
                        Guest(200, status: step[0]) with
                        {
                            Type = "lxc",
                            MaxDisk = long.Parse(step[1], CultureInfo.InvariantCulture) << 20,
                        }
                    )
            )
            .ToArray();

        Assert.Equal(
            changes,
            Enumerable
                .Range(2, readings.Length - 1)
                .SelectMany(count => EventsOfLastReading(readings[..count]))
                .Count(e => e.Type == "guest.changed")
        );
    }

    [Fact]
    public void Metric_changes_create_no_events() =>
        Assert.Empty(
            EventsOfLastReading(
                Reading(0, Node("pve1"), Guest(100)),
                Reading(10, Node("pve1", cpu: 0.9), Guest(100, uptime: 1010, netIn: 99_999))
            )
        );

    [Theory]
    [InlineData(null, "task.started", Severity.Info)]
    [InlineData("OK", "task.finished", Severity.Info)]
    [InlineData("WARNINGS: 2", "task.finished", Severity.Warning)]
    [InlineData("VM is locked (backup)", "task.failed", Severity.Error)]
    [InlineData("unexpected status", "task.failed", Severity.Error)]
    public void A_task_event_reflects_the_task_status(string? status, string type, Severity severity)
    {
        var newEvent = Assert.Single(
            EventsOfLastReading(
                Reading(0, Node("pve1"), Guest(100)),
                Reading(10, Node("pve1"), Guest(100, uptime: 1010)).WithTask("qmstart", 100, status)
            )
        );

        Assert.Equal((type, severity, "root@pam"), (newEvent.Type, newEvent.Severity, newEvent.Actor));
    }

    [Fact]
    public void Losing_and_regaining_quorum_create_events()
    {
        var cluster = new LiveCluster(new("lab", "Lab", false, ClusterOrigin.Configuration), 10);
        var view = Build(Reading(0, Node("pve1")));
        cluster.Publish(WithQuorum(view, true));

        Assert.Equal(
            ["quorum.lost"],
            ChangeEventFactory.Create(cluster.Publish(WithQuorum(view, false))!).Select(t => t.Type)
        );
        Assert.Equal(
            ["quorum.regained"],
            ChangeEventFactory.Create(cluster.Publish(WithQuorum(view, true))!).Select(t => t.Type)
        );
    }

    [Theory]
    [InlineData("VM 100 already running", Severity.Info)]
    [InlineData("start failed", Severity.Error)]
    public void The_data_of_a_task_event_decides_and_not_its_summary(string exitStatus, Severity expected)
    {
        const string upid = "UPID:pve1:00000001:00000001:69A20000:qmstart:100:root@pam:";
        var cluster = new LiveCluster(new("lab", "Lab", false, ClusterOrigin.Configuration), 10);
        var view = Build(Reading(0, Node("pve1"), Guest(100)));
        view = view with { Header = view.Header with { ObservedAt = Start } };
        TaskView task = new(upid, "pve1", "qmstart", "100", "root@pam", Start, Start, TaskState.Failed, exitStatus);
        cluster.Publish(view);

        var failed = Assert.Single(ChangeEventFactory.Create(cluster.Publish(view with { Tasks = [task] })!));
        var reworded = failed with { Summary = "Reworded." };

        OpenShutdown shutdown = new("", new HashSet<string> { "pve1" });
        var observed = new ObservedTask("lab", Upid.Parse(upid), [new(1, Start, reworded)], isRunning: false);
        Assert.Equal(expected, ShutdownEvents.Explain(reworded, shutdown, "Lab").Severity);
        Assert.Equal("guest-100 (100)", observed.GuestName);
    }

    private static ClusterView WithQuorum(ClusterView view, bool quorate) =>
        view with
        {
            Header = view.Header with { Quorate = quorate },
        };

    /// <summary>Returns the events that the last reading caused.</summary>
    private static List<NewEvent> EventsOfLastReading(params ClusterReading[] readings)
    {
        var cluster = new LiveCluster(new("lab", "Lab", false, ClusterOrigin.Configuration), 10);
        var builder = new SnapshotBuilder();
        List<NewEvent> events = [];
        foreach (var reading in readings)
        {
            var next = builder.Build(cluster.Current.View, reading);
            var change = cluster.Publish(next with { Header = next.Header with { ObservedAt = reading.At } });
            events = change is null ? [] : [.. ChangeEventFactory.Create(change)];
        }

        return events;
    }
}

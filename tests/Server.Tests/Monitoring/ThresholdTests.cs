using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;

namespace Jarvis.Server.Tests.Monitoring;

public sealed class ThresholdTests
{
    private const double Pause = 32;
    private readonly Views _views = new();
    private Thresholds _thresholds = new("lab", []);
    private MonitorSettings _settings = new();
    private TimeSpan _at;
    private string? _window;

    public ThresholdTests() =>
        _views.Now = _views.Now with
        {
            Header = _views.Now.Header with { ObservedAt = Cluster.Readings.Start },
            Guests =
            [
                Views.Guest(101, type: GuestType.Container) with
                {
                    MaxDisk = 100,
                },
                Views.Guest(102, type: GuestType.Container),
            ],
            Storages =
            [
                new()
                {
                    Id = "pve1/local",
                    Name = "local",
                    Node = "pve1",
                    Shared = false,
                    Type = "dir",
                    Status = StorageStatus.Available,
                    Used = 10,
                    Total = 100,
                },
            ],
        };

    [Theory]
    [InlineData("processor node/pve1", 80, 95, 90, 75)]
    [InlineData("load node/pve1", 200, 400, 360, 180)]
    [InlineData("memory node/pve1", 85, 95, 90, 80)]
    [InlineData("memory guest/101", 85, 95, 90, 80)]
    [InlineData("disk node/pve1", 90, 95, 92, 87)]
    [InlineData("disk guest/101", 90, 95, 92, 87)]
    [InlineData("storage-full storage/pve1/local", 85, 95, 92, 82)]
    [InlineData("temperature node/pve1", 75, 85, 80, 70)]
    public void A_limit_is_passed_after_two_looks_and_left_below_its_end(
        string alert,
        int warning,
        int critical,
        int criticalEnds,
        int warningEnds
    )
    {
        void At(int value, string? expected) =>
            Assert.Equal(expected is null ? [] : [$"{alert} {expected}"], Steady(alert, value));
        At(warning - 1, null);
        At(warning, "Warning");
        At(warningEnds, "Warning");
        At(critical, "Critical");
        At(criticalEnds, "Critical");
        At(criticalEnds - 1, "Warning");
        At(warningEnds - 1, null);
        At(critical, "Critical");
        At(warningEnds - 1, null);
    }

    /// <summary>What is looked at every few hours at most is told of at once.</summary>
    [Theory]
    [InlineData("backup-age", 1.9, 2, 6.9, 7, 1.9)]
    [InlineData("certificate", 31, 30, 8, 7, 31)]
    [InlineData("storage-days-left", 15, 14, 4, 3, 19)]
    [InlineData("task-hours", 11, 12, 47, 48, 11)]
    public void What_is_looked_at_rarely_is_told_of_at_the_first_look(
        string measure,
        double well,
        double warning,
        double worse,
        double critical,
        double wellAgain
    )
    {
        var (of, gauge) = (Measure.All[measure], Gauge.At(null));
        AlertSeverity? At(double value) => (gauge = gauge.Next(of, of.Usual, value, TimeSpan.Zero, false)).Now;
        Assert.Null(At(well));
        Assert.Equal(AlertSeverity.Warning, At(warning));
        Assert.Equal(AlertSeverity.Warning, At(worse));
        Assert.Equal(AlertSeverity.Critical, At(critical));
        Assert.Null(At(wellAgain));
    }

    [Fact]
    public void A_backup_is_old_by_the_rhythm_of_its_guest_until_there_is_a_newer_one()
    {
        var (guest, now) = (Views.Guest(101), Cluster.Readings.Start);
        AlertSeverity? With(params double[] daysAgo) =>
            Checks.OfBackups(guest, [.. daysAgo.Select(d => now.AddDays(-d))], now, Measure.BackupAge.Usual)?.Severity;
        Assert.Null(With());
        Assert.Null(With(1, 2, 3));
        Assert.Equal(AlertSeverity.Warning, With(2, 3, 4));
        Assert.Equal(AlertSeverity.Critical, With(7, 8, 9));
        Assert.Null(With(0, 7, 8, 9));
        Assert.Null(With(10, 17, 24));
        Assert.Equal(AlertSeverity.Warning, With(15, 22, 29));
    }

    [Fact]
    public void A_backup_that_was_made_once_by_hand_is_for_the_rounds_and_no_alert()
    {
        var now = Cluster.Readings.Start;
        foreach (
            var days in (double[][])
                [
                    [400],
                    [400, 400.01],
                ]
        )
        {
            DateTimeOffset[] backups = [.. days.Select(d => now.AddDays(-d))];
            Assert.Null(Checks.OfBackups(Views.Guest(101), backups, now, Measure.BackupAge.Usual));
            Assert.Equal(
                $"web was backed up on {backups[0]:yyyy-MM-dd}, and not since.",
                Round.OfBackups("web", backups, now)
            );
        }

        Assert.Equal("web has no backup.", Round.OfBackups("web", [], now));
        Assert.Null(Round.OfBackups("web", [now.AddDays(-6)], now));
        Assert.Null(Round.OfBackups("web", [now.AddDays(-15), now.AddDays(-16)], now));
    }

    [Fact]
    public void One_look_alone_is_no_alert_and_the_numbers_say_why()
    {
        Set("memory node/pve1", 97);
        Assert.Empty(Next());
        Set("memory node/pve1", 10);
        Assert.Empty(Next());
        Set("memory node/pve1", 97);
        Assert.Empty(Next());
        var wrong = Assert.Single(Conditions());
        Assert.Equal("The memory of pve1 is 97 % full.", wrong.Summary);
        Assert.Contains(new Evidence("memory used", "97 %", "95 %"), wrong.Why);
    }

    [Fact]
    public void A_load_that_is_not_known_just_now_is_as_it_was()
    {
        Assert.Equal(["load node/pve1 Critical"], Steady("load node/pve1", 500));
        Node(n => n with { Load = null });
        Assert.Equal(["load node/pve1 Critical"], Next());
        Assert.Empty(Steady("load node/pve1", 10));
    }

    [Fact]
    public void A_load_that_is_not_known_for_long_or_was_before_the_node_went_down_is_forgotten()
    {
        Steady("load node/pve1", 500);
        Node(n => n with { Load = null });
        var looks = 0;
        while (Next().Count > 0)
        {
            looks++;
        }

        Assert.InRange(looks * Pause / 60, 9, 11);

        Steady("load node/pve1", 500);
        Node(n => n with { Status = NodeStatus.Offline, Load = null });
        Next();
        Node(n => n with { Status = NodeStatus.Online });
        Assert.Empty(Next());
    }

    [Fact]
    public void A_limit_of_its_own_counts_for_its_target_alone()
    {
        _settings = new()
        {
            Targets = new Dictionary<string, IReadOnlyDictionary<string, Limit>>
            {
                ["lab guest/101"] = new Dictionary<string, Limit>
                {
                    ["guest-memory"] = new()
                    {
                        Warning = 99,
                        Critical = 100,
                        ForMinutes = 0,
                    },
                },
            },
        };
        Set("memory guest/101", 97);
        Set("memory guest/102", 97);
        Next();
        Assert.Equal(["memory guest/102 Critical"], Next());
        Set("memory guest/101", 99);
        Assert.Contains("memory guest/101 Warning", Next());
    }

    [Fact]
    public void Of_the_memory_of_a_VM_which_counts_its_cache_only_a_limit_of_its_own_tells()
    {
        _views.Set(101, g => g with { Type = GuestType.Vm });
        _settings = new() { Limits = new Dictionary<string, Limit> { ["guest-memory"] = new() { Warning = 90 } } };
        Assert.Empty(Steady("memory guest/101", 101));
        _settings = _settings with
        {
            Targets = new Dictionary<string, IReadOnlyDictionary<string, Limit>>
            {
                ["lab guest/101"] = new Dictionary<string, Limit> { ["guest-memory"] = new() { Critical = 99 } },
            },
        };
        Assert.Equal(["memory guest/101 Critical"], Steady("memory guest/101", 101));
    }

    [Fact]
    public void A_limit_with_a_duration_waits_for_it()
    {
        _settings = new() { Limits = new Dictionary<string, Limit> { ["node-memory"] = new() { ForMinutes = 10 } } };
        Set("memory node/pve1", 97);
        for (var i = 0; i < 19; i++)
        {
            Assert.Empty(Next());
        }

        Assert.Single(Next());
    }

    [Fact]
    public void A_backup_explains_a_busy_node_until_it_ends_or_takes_too_long()
    {
        var task = _views.Begin("vzdump", "");
        Set("memory node/pve1", 97);
        for (var i = 0; i < 20; i++)
        {
            Assert.Empty(Next());
        }

        _views.End(task);
        Assert.Single(Next());

        Set("memory node/pve1", 10);
        Next();
        _views.Begin("qmigrate", "101");
        Set("memory node/pve1", 97);
        var looks = 0;
        while (Next().Count == 0)
        {
            looks++;
        }

        Assert.InRange(looks * Pause / 3600, 1.9, 2.1);
    }

    [Fact]
    public void What_was_wrong_before_a_restart_ends_below_the_same_line()
    {
        var thresholds = new Thresholds(
            "lab",
            [
                new Alert
                {
                    Id = "1",
                    Kind = Kinds.Memory,
                    Cluster = "lab",
                    Target = "node/pve1",
                    Name = "pve1",
                    Severity = AlertSeverity.Warning,
                    Summary = "",
                    RaisedAt = default,
                },
            ]
        );
        Set("memory node/pve1", 82);
        Assert.Single(thresholds.Next(_views.Now, _settings, Look.Plain(default, default))!);
        Set("memory node/pve1", 79);
        Assert.Empty(thresholds.Next(_views.Now, _settings, Look.Plain(default, default))!);
    }

    [Fact]
    public void What_takes_minutes_to_be_known_is_not_over_because_the_server_was_restarted()
    {
        Set("processor node/pve1", 97);
        Set("temperature node/pve1", 90);
        _views.Set(101, g => g with { Lock = "backup" });
        for (var i = 0; i < 20; i++)
        {
            Next();
        }

        _thresholds = new(
            "lab",
            [
                .. Conditions()
                    .Select(c => new Alert
                    {
                        Id = c.Kind,
                        Kind = c.Kind,
                        Cluster = "lab",
                        Target = c.Target,
                        Name = c.Name,
                        Severity = c.Severity,
                        Summary = c.Summary,
                        RaisedAt = default,
                    }),
            ]
        );
        Node(n => n with { Temperature = null });

        for (var i = 0; i < 19; i++)
        {
            Assert.Equal(
                ["processor node/pve1 Critical", "temperature node/pve1 Critical", "stale-lock guest/101 Warning"],
                Next()
            );
        }

        Assert.Equal(["processor node/pve1 Critical", "stale-lock guest/101 Warning"], Next());
    }

    [Fact]
    public void A_storage_that_is_away_is_told_of_at_the_second_look()
    {
        Storage(s => s with { Status = StorageStatus.Unavailable, Used = null });
        Assert.Empty(Next());
        Assert.Equal(["storage-offline storage/pve1/local Critical"], Next());
        Storage(s => s with { Status = StorageStatus.Available });
        Assert.Empty(Next());
    }

    [Fact]
    public void A_storage_that_is_no_longer_listed_is_a_warning_until_somebody_says_that_it_is_meant_so()
    {
        Storage(s => s with { Missing = true, Status = StorageStatus.Unknown, Used = null, Total = null });
        Assert.Empty(Next());
        Assert.Equal(["storage-offline storage/pve1/local Warning"], Next());
        _window = "removed";
        Assert.Empty(Next());
        _window = null;
        for (var i = 0; i < 10; i++)
        {
            Assert.Empty(Next());
        }

        Storage(s => s with { Missing = false, Status = StorageStatus.Available });
        Assert.Empty(Next());
        Storage(s => s with { Status = StorageStatus.Unavailable });
        Next();
        Assert.Equal(["storage-offline storage/pve1/local Critical"], Next());
    }

    [Fact]
    public void The_storages_of_a_node_that_was_removed_are_no_trouble_of_their_own()
    {
        Storage(s => s with { Missing = true, Status = StorageStatus.Unknown, Used = null, Total = null });
        Node(n => n with { Missing = true, Status = NodeStatus.Unknown });
        for (var i = 0; i < 10; i++)
        {
            Assert.Empty(Next());
        }
    }

    [Fact]
    public void A_lock_without_a_task_is_stale_after_ten_minutes()
    {
        var task = _views.Begin("vzdump", "101");
        _views.Set(101, g => g with { Lock = "backup" });
        for (var i = 0; i < 40; i++)
        {
            Assert.Empty(Next());
        }

        _views.End(task);
        for (var i = 0; i < 18; i++)
        {
            Assert.Empty(Next());
        }

        Assert.Equal(["stale-lock guest/101 Warning"], Next());
        _views.Set(101, g => g with { Lock = null });
        Assert.Empty(Next());
    }

    [Fact]
    public void A_guest_that_high_availability_gave_up_and_a_task_without_an_end_are_told_of()
    {
        _views.Set(101, g => g with { HaState = "error" });
        Assert.Equal(["ha guest/101 Critical"], Next());
        _views.Set(101, g => g with { HaState = null });
        var task = _views.Begin("qmclone", "102");
        Assert.Empty(Next());
        _at += TimeSpan.FromHours(12);
        Assert.Equal(["stuck-task guest/102 Warning"], Next());
        _at += TimeSpan.FromHours(36);
        Assert.Equal(["stuck-task guest/102 Critical"], Next());
        _views.End(task);
        Assert.Empty(Next());
    }

    [Fact]
    public void While_people_work_on_it_nothing_is_said_of_a_storage_that_is_away_or_of_memory()
    {
        _window = "maintenance";
        Storage(s => s with { Status = StorageStatus.Unavailable, Used = null });
        Set("memory node/pve1", 97);
        for (var i = 0; i < 300; i++)
        {
            Assert.Empty(Next());
        }

        _window = null;
        Next();
        Assert.Equal(
            ["memory node/pve1 Critical", "storage-offline storage/pve1/local Critical"],
            Next().Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void While_the_cluster_cannot_be_seen_nothing_is_said_of_its_numbers()
    {
        _views.Now = _views.Now with { Header = _views.Now.Header with { BlindSince = Cluster.Readings.Start } };
        Assert.Null(_thresholds.Next(_views.Now, _settings, Look.Plain(default, default)));
    }

    [Theory]
    [InlineData("memory", 90.0, null, "no measure")]
    [InlineData("node-memory", 120.0, null, "0 to 100")]
    [InlineData("node-memory", 97.0, 95.0, "must be worse")]
    public void A_limit_that_cannot_be_is_refused_with_what_can(
        string measure,
        double? warning,
        double? critical,
        string why
    ) =>
        Assert.Contains(
            why,
            new MonitorSettings
            {
                Limits = new Dictionary<string, Limit>
                {
                    [measure] = new() { Warning = warning, Critical = critical },
                },
            }.Mistake(),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_usual_limits_can_be()
    {
        Assert.All(Measure.All.Values, m => Assert.Null(m.Usual.Mistake(m)));
        Assert.Null(
            new MonitorSettings
            {
                Limits = new Dictionary<string, Limit> { ["certificate"] = new() { Warning = 40 } },
            }.Mistake()
        );
    }

    /// <summary>What is said after the value has stood for some minutes.</summary>
    private IReadOnlyList<string> Steady(string alert, int value)
    {
        Set(alert, value);
        for (var i = 0; i < 12; i++)
        {
            Next();
        }

        return Next();
    }

    private IReadOnlyList<string> Next() => [.. Conditions().Select(c => $"{c.Kind} {c.Target} {c.Severity}")];

    private IReadOnlyList<Condition> Conditions()
    {
        _at += TimeSpan.FromSeconds(Pause);
        return _thresholds.Next(_views.Now, _settings, new(_at, Cluster.Readings.Start + _at, (_, _) => _window))!;
    }

    private void Set(string alert, int value)
    {
        switch (alert.Split(' '))
        {
            case ["processor", _]:
                Node(n => n with { Cpu = value / 100.0 });
                break;
            case ["load", _]:
                Node(n => n with { Load = [0, value / 100.0 * 8, 0] });
                break;
            case ["memory", "node/pve1"]:
                Node(n => n with { Memory = value, MaxMemory = 100 });
                break;
            case ["memory", var guest]:
                _views.Set(int.Parse(guest.Split('/')[1], null), g => g with { Memory = value, MaxMemory = 100 });
                break;
            case ["disk", "node/pve1"]:
                Node(n => n with { RootUsed = value, RootTotal = 100 });
                break;
            case ["disk", _]:
                _views.Set(101, g => g with { Disk = value, MaxDisk = 100 });
                break;
            case ["storage-full", _]:
                Storage(s => s with { Used = value });
                break;
            case ["temperature", _]:
                Node(n => n with { Temperature = value });
                break;
            default:
                throw new ArgumentException(alert, nameof(alert));
        }
    }

    private void Node(Func<NodeView, NodeView> change) =>
        _views.Now = _views.Now with { Nodes = [.. _views.Now.Nodes.Select(n => n.Name == "pve1" ? change(n) : n)] };

    private void Storage(Func<StorageView, StorageView> change) =>
        _views.Now = _views.Now with { Storages = [.. _views.Now.Storages.Select(change)] };
}

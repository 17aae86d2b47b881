using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class ThresholdEvaluatorTests
{
    private const double IntervalSeconds = 32;
    private readonly TrackerHarness _harness = new();
    private ThresholdEvaluator _evaluator = new("lab", []);
    private MonitorSettings _settings = new();
    private TimeSpan _at;
    private string? _window;

    public ThresholdEvaluatorTests() =>
        _harness.View = _harness.View with
        {
            Header = _harness.View.Header with { ObservedAt = Readings.Start },
            Guests =
            [
                TrackerHarness.CreateGuest(101, type: GuestType.Container) with
                {
                    MaxDisk = 100,
                },
                TrackerHarness.CreateGuest(102, type: GuestType.Container),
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
    public void An_alert_is_raised_at_its_threshold_and_cleared_below_its_recovery_value(
        string alert,
        int warning,
        int critical,
        int criticalEnds,
        int warningEnds
    )
    {
        void At(int value, string? expected) =>
            Assert.Equal(expected is null ? [] : [$"{alert} {expected}"], EvaluateSteady(alert, value));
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

    /// <summary>Measures that change slowly need no second evaluation.</summary>
    [Theory]
    [InlineData("backup-age", 1.9, 2, 6.9, 7, 1.9)]
    [InlineData("certificate", 31, 30, 8, 7, 31)]
    [InlineData("storage-days-left", 15, 14, 4, 3, 19)]
    [InlineData("task-hours", 11, 12, 47, 48, 11)]
    public void Slow_measures_are_alerted_at_the_first_evaluation(
        string measure,
        double healthy,
        double warning,
        double nearCritical,
        double critical,
        double recovered
    )
    {
        var (definition, state) = (Measure.All[measure], ThresholdState.FromSeverity(null));
        AlertSeverity? At(double value) =>
            (state = state.Next(definition, definition.DefaultThreshold, value, TimeSpan.Zero, false)).Severity;
        Assert.Null(At(healthy));
        Assert.Equal(AlertSeverity.Warning, At(warning));
        Assert.Equal(AlertSeverity.Warning, At(nearCritical));
        Assert.Equal(AlertSeverity.Critical, At(critical));
        Assert.Null(At(recovered));
    }

    [Fact]
    public void Backup_age_is_relative_to_the_usual_interval_and_a_new_backup_clears_it()
    {
        var (guest, now) = (TrackerHarness.CreateGuest(101), Readings.Start);
        AlertSeverity? SeverityFor(params double[] daysAgo) =>
            BackupAgeCheck
                .CheckByUsualInterval(
                    guest,
                    [.. daysAgo.Select(d => now.AddDays(-d))],
                    now,
                    Measure.BackupAge.DefaultThreshold
                )
                ?.Severity;
        Assert.Null(SeverityFor());
        Assert.Null(SeverityFor(1, 2, 3));
        Assert.Equal(AlertSeverity.Warning, SeverityFor(2, 3, 4));
        Assert.Equal(AlertSeverity.Critical, SeverityFor(7, 8, 9));
        Assert.Null(SeverityFor(0, 7, 8, 9));
        Assert.Null(SeverityFor(10, 17, 24));
        Assert.Equal(AlertSeverity.Warning, SeverityFor(15, 22, 29));
    }

    [Fact]
    public void A_single_manual_backup_is_a_recommendation_and_not_an_alert()
    {
        var now = Readings.Start;
        foreach (
            var days in (double[][])
                [
                    [400],
                    [400, 400.01],
                ]
        )
        {
            DateTimeOffset[] backups = [.. days.Select(d => now.AddDays(-d))];
            Assert.Null(
                BackupAgeCheck.CheckByUsualInterval(
                    TrackerHarness.CreateGuest(101),
                    backups,
                    now,
                    Measure.BackupAge.DefaultThreshold
                )
            );
            Assert.Equal(
                $"web has not been backed up since {backups[0]:yyyy-MM-dd HH:mm}\u00a0UTC.",
                BackupAgeCheck.DescribeMissingBackups("web", backups, now)
            );
        }

        Assert.Equal("web has no backup.", BackupAgeCheck.DescribeMissingBackups("web", [], now));
        Assert.Null(BackupAgeCheck.DescribeMissingBackups("web", [now.AddDays(-6)], now));
        Assert.Null(BackupAgeCheck.DescribeMissingBackups("web", [now.AddDays(-15), now.AddDays(-16)], now));
    }

    [Fact]
    public void A_single_breach_raises_no_alert_and_an_alert_includes_the_values()
    {
        SetValue("memory node/pve1", 97);
        Assert.Empty(Evaluate());
        SetValue("memory node/pve1", 10);
        Assert.Empty(Evaluate());
        SetValue("memory node/pve1", 97);
        Assert.Empty(Evaluate());
        var condition = Assert.Single(EvaluateConditions());
        Assert.Equal("Memory usage on pve1 is 97%.", condition.Summary);
        Assert.Contains(new Evidence("memory used", "97%", "95%"), condition.Evidence);
    }

    [Fact]
    public void A_briefly_unknown_load_keeps_its_alert()
    {
        Assert.Equal(["load node/pve1 Critical"], EvaluateSteady("load node/pve1", 500));
        UpdateNode(n => n with { Load = null });
        Assert.Equal(["load node/pve1 Critical"], Evaluate());
        Assert.Empty(EvaluateSteady("load node/pve1", 10));
    }

    [Fact]
    public void A_load_alert_stays_while_the_load_is_unknown_and_ends_with_a_new_value()
    {
        EvaluateSteady("load node/pve1", 500);
        UpdateNode(n => n with { Load = null });
        var measurements = Enumerable
            .Range(0, 100)
            .Select(_ => Assert.Single(EvaluateConditions()).Measurement)
            .ToList();

        Assert.InRange(measurements.IndexOf(MeasuredItem.Missing) * IntervalSeconds / 60, 9, 11);

        EvaluateSteady("load node/pve1", 500);
        UpdateNode(n => n with { Status = NodeStatus.Offline, Load = null });
        Assert.Equal(MeasuredItem.Missing, Assert.Single(EvaluateConditions()).Measurement);
        UpdateNode(n => n with { Status = NodeStatus.Online });
        Assert.Equal(MeasuredItem.Pending, Assert.Single(EvaluateConditions()).Measurement);
        SetValue("load node/pve1", 10);
        Assert.Empty(Evaluate());
    }

    [Fact]
    public void A_threshold_override_applies_only_to_its_target()
    {
        _settings = new()
        {
            Targets = new Dictionary<string, IReadOnlyDictionary<string, AlertThreshold>>
            {
                ["lab guest/101"] = new Dictionary<string, AlertThreshold>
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
        SetValue("memory guest/101", 97);
        SetValue("memory guest/102", 97);
        Evaluate();
        Assert.Equal(["memory guest/102 Critical"], Evaluate());
        SetValue("memory guest/101", 99);
        Assert.Contains("memory guest/101 Warning", Evaluate());
    }

    [Fact]
    public void VM_memory_is_alerted_only_with_a_threshold_override()
    {
        _harness.Set(101, g => g with { Type = GuestType.Vm });
        _settings = new()
        {
            Limits = new Dictionary<string, AlertThreshold> { ["guest-memory"] = new() { Warning = 90 } },
        };
        Assert.Empty(EvaluateSteady("memory guest/101", 101));
        _settings = _settings with
        {
            Targets = new Dictionary<string, IReadOnlyDictionary<string, AlertThreshold>>
            {
                ["lab guest/101"] = new Dictionary<string, AlertThreshold>
                {
                    ["guest-memory"] = new() { Critical = 99 },
                },
            },
        };
        Assert.Equal(["memory guest/101 Critical"], EvaluateSteady("memory guest/101", 101));
    }

    [Fact]
    public void A_threshold_with_a_duration_delays_the_alert()
    {
        _settings = new()
        {
            Limits = new Dictionary<string, AlertThreshold> { ["node-memory"] = new() { ForMinutes = 10 } },
        };
        SetValue("memory node/pve1", 97);
        for (var i = 0; i < 19; i++)
        {
            Assert.Empty(Evaluate());
        }

        Assert.Single(Evaluate());
    }

    [Fact]
    public void A_heavy_task_delays_a_node_alert_until_it_ends_or_for_two_hours()
    {
        var task = _harness.BeginTask("vzdump", "");
        SetValue("memory node/pve1", 97);
        for (var i = 0; i < 20; i++)
        {
            Assert.Empty(Evaluate());
        }

        _harness.EndTask(task);
        Assert.Single(Evaluate());

        SetValue("memory node/pve1", 10);
        Evaluate();
        _harness.BeginTask("qmigrate", "101");
        SetValue("memory node/pve1", 97);
        var evaluations = 0;
        while (Evaluate().Count == 0)
        {
            evaluations++;
        }

        Assert.InRange(evaluations * IntervalSeconds / 3600, 1.9, 2.1);
    }

    [Fact]
    public void An_alert_from_before_a_restart_clears_at_the_same_recovery_value()
    {
        var evaluator = new ThresholdEvaluator(
            "lab",
            [
                new Alert
                {
                    Id = "1",
                    Kind = AlertKinds.Memory,
                    Cluster = "lab",
                    Target = "node/pve1",
                    Name = "pve1",
                    Severity = AlertSeverity.Warning,
                    Summary = "",
                    RaisedAt = default,
                },
            ]
        );
        SetValue("memory node/pve1", 82);
        Assert.Single(evaluator.Evaluate(_harness.View, _settings, new EvaluationContext(default, default))!);
        SetValue("memory node/pve1", 79);
        Assert.Empty(evaluator.Evaluate(_harness.View, _settings, new EvaluationContext(default, default))!);
    }

    [Fact]
    public void Alerts_that_need_minutes_of_samples_survive_a_restart()
    {
        SetValue("processor node/pve1", 97);
        SetValue("temperature node/pve1", 90);
        _harness.Set(101, g => g with { Lock = "backup" });
        for (var i = 0; i < 20; i++)
        {
            Evaluate();
        }

        _evaluator = new(
            "lab",
            [
                .. EvaluateConditions()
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
        UpdateNode(n => n with { Temperature = null });

        for (var i = 0; i < 19; i++)
        {
            Assert.Equal(
                ["processor node/pve1 Critical", "stale-lock guest/101 Warning", "temperature node/pve1 Critical"],
                Evaluate().Order(StringComparer.Ordinal)
            );
        }

        Assert.Equal(["processor node/pve1 Critical", "stale-lock guest/101 Warning"], Evaluate());
    }

    [Fact]
    public void An_unavailable_storage_is_alerted_at_the_second_evaluation()
    {
        UpdateStorage(s => s with { Status = StorageStatus.Unavailable, Used = null });
        Assert.Empty(Evaluate());
        Assert.Equal(["storage-offline storage/pve1/local Critical"], Evaluate());
        UpdateStorage(s => s with { Status = StorageStatus.Available });
        Assert.Empty(Evaluate());
    }

    [Fact]
    public void An_unlisted_storage_that_is_still_configured_is_a_warning_outside_a_maintenance_window()
    {
        UpdateStorage(s => s with { Missing = true, Status = StorageStatus.Unknown, Used = null, Total = null });
        Assert.Empty(Evaluate());
        Assert.Equal(["storage-offline storage/pve1/local Warning"], Evaluate());
        _window = "repair";
        Assert.Empty(Evaluate());
        _window = null;
        Assert.Equal(["storage-offline storage/pve1/local Warning"], Evaluate());

        UpdateStorage(s => s with { Missing = false, Status = StorageStatus.Available });
        Assert.Empty(Evaluate());
        UpdateStorage(s => s with { Status = StorageStatus.Unavailable });
        Evaluate();
        Assert.Equal(["storage-offline storage/pve1/local Critical"], Evaluate());
    }

    [Fact]
    public void The_storages_of_a_removed_node_raise_no_alerts()
    {
        UpdateStorage(s => s with { Missing = true, Status = StorageStatus.Unknown, Used = null, Total = null });
        UpdateNode(n => n with { Missing = true, Status = NodeStatus.Unknown });
        for (var i = 0; i < 10; i++)
        {
            Assert.Empty(Evaluate());
        }
    }

    [Fact]
    public void A_lock_without_a_task_is_stale_after_ten_minutes()
    {
        var task = _harness.BeginTask("vzdump", "101");
        _harness.Set(101, g => g with { Lock = "backup" });
        for (var i = 0; i < 40; i++)
        {
            Assert.Empty(Evaluate());
        }

        _harness.EndTask(task);
        for (var i = 0; i < 18; i++)
        {
            Assert.Empty(Evaluate());
        }

        Assert.Equal(["stale-lock guest/101 Warning"], Evaluate());
        _harness.Set(101, g => g with { Lock = null });
        Assert.Empty(Evaluate());
    }

    [Fact]
    public void Each_stuck_task_of_a_guest_has_its_own_alert()
    {
        var clone = _harness.BeginTask("qmclone", "102");
        _harness.BeginTask("qmsnapshot", "102");
        Assert.Empty(Evaluate());
        _at += TimeSpan.FromHours(12);
        Assert.Equal(["stuck-task guest/102 Warning", "stuck-task guest/102 Warning"], Evaluate());
        _harness.EndTask(clone);
        Assert.Equal(["stuck-task guest/102 Warning"], Evaluate());
    }

    [Fact]
    public void An_HA_error_and_a_stuck_task_are_alerted()
    {
        _harness.Set(101, g => g with { HaState = "error" });
        Assert.Equal(["ha guest/101 Critical"], Evaluate());
        _harness.Set(101, g => g with { HaState = null });
        var task = _harness.BeginTask("qmclone", "102");
        Assert.Empty(Evaluate());
        _at += TimeSpan.FromHours(12);
        Assert.Equal(["stuck-task guest/102 Warning"], Evaluate());
        _at += TimeSpan.FromHours(36);
        Assert.Equal(["stuck-task guest/102 Critical"], Evaluate());
        _harness.EndTask(task);
        Assert.Empty(Evaluate());
    }

    [Fact]
    public void A_maintenance_window_suppresses_storage_and_memory_alerts()
    {
        _window = "maintenance";
        UpdateStorage(s => s with { Status = StorageStatus.Unavailable, Used = null });
        SetValue("memory node/pve1", 97);
        for (var i = 0; i < 300; i++)
        {
            Assert.Empty(Evaluate());
        }

        _window = null;
        Evaluate();
        Assert.Equal(
            ["memory node/pve1 Critical", "storage-offline storage/pve1/local Critical"],
            Evaluate().Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void Thresholds_are_not_evaluated_while_the_cluster_is_unreachable()
    {
        _harness.View = _harness.View with { Header = _harness.View.Header with { UnreachableSince = Readings.Start } };
        Assert.Null(_evaluator.Evaluate(_harness.View, _settings, new EvaluationContext(default, default)));
    }

    [Theory]
    [InlineData("memory", 90.0, null, "Unknown measure")]
    [InlineData("node-memory", 120.0, null, "between 0 and 100")]
    [InlineData("node-memory", 97.0, 95.0, "must be at least as severe")]
    public void An_invalid_threshold_is_rejected_with_the_valid_values(
        string measure,
        double? warning,
        double? critical,
        string expectedError
    ) =>
        Assert.Contains(
            expectedError,
            new MonitorSettings
            {
                Limits = new Dictionary<string, AlertThreshold>
                {
                    [measure] = new() { Warning = warning, Critical = critical },
                },
            }.Validate(),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_default_thresholds_are_valid()
    {
        Assert.All(Measure.All.Values, m => Assert.Null(m.DefaultThreshold.Validate(m)));
        Assert.Null(
            new MonitorSettings
            {
                Limits = new Dictionary<string, AlertThreshold> { ["certificate"] = new() { Warning = 40 } },
            }.Validate()
        );
    }

    /// <summary>Returns the alerts after the value has been constant for several minutes.</summary>
    private IReadOnlyList<string> EvaluateSteady(string alert, int value)
    {
        SetValue(alert, value);
        for (var i = 0; i < 12; i++)
        {
            Evaluate();
        }

        return Evaluate();
    }

    private IReadOnlyList<string> Evaluate() =>
        [.. EvaluateConditions().Select(c => $"{c.Kind} {c.Target} {c.Severity}")];

    private IReadOnlyList<AlertCondition> EvaluateConditions()
    {
        _at += TimeSpan.FromSeconds(IntervalSeconds);
        return _evaluator.Evaluate(
            _harness.View,
            _settings,
            new(_at, Readings.Start + _at) { IsInWindow = (_, _) => _window is not null }
        )!;
    }

    private void SetValue(string alert, int value)
    {
        switch (alert.Split(' '))
        {
            case ["processor", _]:
                UpdateNode(n => n with { Cpu = value / 100.0 });
                break;
            case ["load", _]:
                UpdateNode(n => n with { Load = [0, value / 100.0 * 8, 0] });
                break;
            case ["memory", "node/pve1"]:
                UpdateNode(n => n with { Memory = value, MaxMemory = 100 });
                break;
            case ["memory", var guest]:
                _harness.Set(int.Parse(guest.Split('/')[1], null), g => g with { Memory = value, MaxMemory = 100 });
                break;
            case ["disk", "node/pve1"]:
                UpdateNode(n => n with { RootUsed = value, RootTotal = 100 });
                break;
            case ["disk", _]:
                _harness.Set(101, g => g with { Disk = value, MaxDisk = 100 });
                break;
            case ["storage-full", _]:
                UpdateStorage(s => s with { Used = value });
                break;
            case ["temperature", _]:
                UpdateNode(n => n with { Temperature = value });
                break;
            default:
                throw new ArgumentException(alert, nameof(alert));
        }
    }

    private void UpdateNode(Func<NodeView, NodeView> change) =>
        _harness.View = _harness.View with
        {
            Nodes = [.. _harness.View.Nodes.Select(n => n.Name == "pve1" ? change(n) : n)],
        };

    private void UpdateStorage(Func<StorageView, StorageView> change) =>
        _harness.View = _harness.View with { Storages = [.. _harness.View.Storages.Select(change)] };
}

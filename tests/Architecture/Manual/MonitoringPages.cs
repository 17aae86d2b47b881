using System.Reflection;
using System.Runtime.CompilerServices;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;

namespace Jarvis.Architecture.Manual;

/// <summary>Generates the lists of alerts, health checks and built-in runbooks.</summary>
internal static class MonitoringPages
{
    private const string AlertsIntroduction = """
        # Alerts
        <!-- examples: how often does Jarvis run each check | list of all alert kinds -->

        Jarvis runs each check at its own interval, from seconds for the state of nodes and guests to hours for disks and certificates.
        A check raises one alert for each kind of fault and each target, such as a guest or a storage. Alerts with one cause are shown as
        one [problem](../guide/problems.md). Runbooks and the API name an alert by its kind.

        Generated from the checks by `make gen`. Do not edit.

        ## Thresholds
        <!-- examples: what are the default alert thresholds -->

        These are the default thresholds, which you can [change](../guide/problems.md#change-a-threshold). An alert ends at its own value,
        so that a measurement near the threshold does not raise it again and again.

        """;

    private const string HealthChecksIntroduction = """
        # Health checks
        <!-- examples: list of all health check findings and their priorities -->

        The health check looks for these risks, and lists what it finds as [recommendations](../guide/problems.md#recommendations).
        Priority 1 is the highest. It uses only the Proxmox API, so it does not see files such as `/etc/vzdump.conf`, pinned kernels, or
        pending changes of containers.

        Generated from the checks by `make gen`. Do not edit.

        """;

    private const string RunbooksIntroduction = """
        # Built-in runbooks
        <!-- examples: what is a runbook | list of the built-in runbooks -->

        A runbook is the procedure that fixes one kind of [alert](alerts.md). Jarvis has the runbooks below, and you can
        [write your own](../guide/automation.md#write-your-own-runbook). An *automatic* runbook runs without approval if you
        [allow automatic fixes](../guide/problems.md#set-up-automatic-fixes), except where its action says that it needs approval. The
        cooldown is the minimum time between two attempts on one target, and doubles with each attempt.

        Generated from the runbooks by `make gen`. Do not edit.

        """;

    /// <summary>When the classes that are not an <see cref="IAlertCheck"/> raise their alerts. The others run continuously.</summary>
    private static readonly Dictionary<string, string> OtherIntervals = new()
    {
        [nameof(ClusterStateTracker)] = ReadMonitorInterval("StatusInterval"),
        [nameof(ThresholdEvaluator)] = ReadMonitorInterval("ThresholdInterval"),
        ["AppConditions"] = "Each discovery",
        ["PbsAlertConditions"] = "Each refresh",
        ["ServiceCheckConditions"] = "Each run",
        ["UpsConditions"] = "Each poll",
    };

    public static string RenderAlerts()
    {
        var thresholds =
            from measure in Measure.All.Values.OrderBy(measure => measure.Name, StringComparer.Ordinal)
            let threshold = measure.DefaultThreshold
            select new[]
            {
                $"`{measure.Name}`",
                $"`{measure.Kind}`",
                measure.Unit,
                FormatThreshold(threshold.Warning, threshold.WarningEnds),
                FormatThreshold(threshold.Critical, threshold.CriticalEnds),
            };
        var alerts =
            from type in Assemblies.Types
            from kind in type.GetCustomAttributes<AlertKindAttribute>(inherit: false)
            orderby kind.Name
            select (
                Features.GetHeading(type),
                new[] { $"`{kind.Name}`", kind.Title, GetInterval(type), ProblemKind.Get(kind.Name).Advice }
            );
        return AlertsIntroduction
            + Markdown.Table("Metric | Alert | Unit | Warning | Critical", thresholds)
            + Markdown.Sections("Kind | The target… | Interval | What to do", alerts);
    }

    public static string RenderHealthChecks() =>
        HealthChecksIntroduction
        + Markdown.Sections(
            "Kind | Priority | Risk | Why it matters",
            from kind in RecommendationKind.All.Values
            orderby kind.Position
            select (kind.Topic, new[] { $"`{kind.Kind}`", $"{kind.Rank}", kind.Title, kind.Impact })
        );

    public static string RenderRunbooks(IEnumerable<Runbook> runbooks) =>
        RunbooksIntroduction
        + Markdown.Table(
            "Runbook | Alert | Action | Tool | Automatic | Cooldown",
            from runbook in runbooks.OrderBy(runbook => runbook.Name, StringComparer.Ordinal)
            select new[]
            {
                $"`{runbook.Name}`",
                $"`{runbook.AlertKind}`",
                runbook.Summary,
                $"`{runbook.Tool}`",
                runbook.RequiredAutonomy >= AutonomyLevel.Act ? "yes" : "no",
                LimitsPage.FormatDuration(runbook.CoolDown) + (runbook.IsSingleAttempt ? ", one attempt" : ""),
            }
        );

    private static string GetInterval(Type type)
    {
        if (!type.IsAssignableTo(typeof(IAlertCheck)))
        {
            return OtherIntervals.GetValueOrDefault(type.Name, "Continuous");
        }

        // The public property of a node's check has the time per node, whereas the interface has that of its pass.
        var interval = type.GetProperty(nameof(IAlertCheck.Interval))!;
        return LimitsPage.FormatDuration((TimeSpan)interval.GetValue(RuntimeHelpers.GetUninitializedObject(type))!);
    }

    private static string ReadMonitorInterval(string name) =>
        LimitsPage.FormatDuration(
            (TimeSpan)
                typeof(ClusterMonitor).GetField(name, BindingFlags.NonPublic | BindingFlags.Static)!.GetValue(null)!
        );

    private static string FormatThreshold(double? start, double? end) =>
        LimitsPage.FormatNumber(start!.Value) + (end is null ? "" : $", ends at {LimitsPage.FormatNumber(end.Value)}");
}

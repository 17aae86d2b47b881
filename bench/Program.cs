using System.Runtime.InteropServices;
using Jarvis.Bench;
using Jarvis.Bench.Backups;
using Jarvis.Bench.Chat;
using Jarvis.Bench.EventStore;
using Jarvis.Bench.Files;
using Jarvis.Bench.Gate;
using Jarvis.Bench.History;
using Jarvis.Bench.Reporting;
using Jarvis.Bench.Scenarios;
using Jarvis.Bench.Ssh;
using Jarvis.Bench.Voice;

if (args is ["event-store", .. var eventStoreArgs])
{
    return await EventStoreBench.RunAsync(eventStoreArgs, CancellationToken.None);
}
if (args is ["drill", "kill"])
{
    return await DrillCrashTest.RunAsync(CancellationToken.None);
}
if (args is ["schedule", "kill"])
{
    return await ScheduleCrashTest.RunAsync(CancellationToken.None);
}
if (args is ["gate", .. var gateArgs])
{
    return await GateBench.RunAsync(gateArgs, CancellationToken.None);
}
if (args is ["history", .. var historyArgs])
{
    return await HistoryBench.RunAsync(historyArgs, CancellationToken.None);
}

var (options, error) = Options.Parse(args);
if (options is null)
{
    Console.Error.WriteLine($"bench: {error}");
    return 2;
}

using var cancellation = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, s =>
{
    s.Cancel = true;
    cancellation.Cancel();
});
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, s =>
{
    s.Cancel = true;
    cancellation.Cancel();
});
var rig = new Rig(options.Quick, options.Built, Console.Error);
if (options.Soak)
{
    return await SoakTest.RunAsync(rig, TimeSpan.FromMinutes(options.Minutes), cancellation.Token);
}

IReadOnlyList<Scenario> scenarios =
[
    .. StartupBench.Scenarios,
    .. ClusterStateBench.Scenarios,
    .. PollCycleBench.Scenarios,
    .. PbsRefreshBench.Scenarios,
    .. MonitorEvaluationBench.Scenarios,
    .. ResponsivenessBench.Scenarios,
    .. HealthAuditBench.Scenarios,
    .. ProcessingTimeBench.Scenarios,
    .. AlertLatencyBench.Scenarios,
    .. CameraEventBench.Scenarios,
    .. ServiceCheckBench.Scenarios,
    .. ExternalBench.Scenarios,
    .. GateBench.Scenarios,
    .. ChatBench.Scenarios,
    .. BackupCoverageBench.Scenarios,
    .. FilesBench.Scenarios,
    .. SshBench.Scenarios,
    .. VoiceBench.Scenarios,
    .. SpokenActionBench.Scenarios,
    .. LoadMatrixBench.Scenarios,
];
var bounds = Bound.Read(Path.Combine(Rig.Root, "bench", "bounds.tsv"));
var selected = scenarios.Where(s => options.Only is not { } filter || s.Matches(filter)).ToList();
if (options.List || selected.Count == 0)
{
    if (!options.List)
    {
        Console.Error.WriteLine($"bench: no scenario or figure matches {options.Only}. Available scenarios:");
    }

    foreach (var scenario in scenarios)
    {
        Console.WriteLine($"{scenario.Name, -16} {string.Join(' ', scenario.Figures)}");
    }

    return options.List ? 0 : 2;
}

List<Figure> figures = [];
List<string> failures = [];

// The scenarios of a group run concurrently. Each matrix cell is two mostly idle processes.
foreach (var scenarioGroup in selected.GroupBy(s => s.Name.Split('.')[0]))
{
    rig.Log($"── {scenarioGroup.Key}");
    await Task.WhenAll(
        scenarioGroup.Select(async scenario =>
        {
            try
            {
                var measured = await scenario.RunAsync(rig, cancellation.Token);
                lock (figures)
                {
                    figures.AddRange(measured);
                }

                Console.Write(new Report(bounds, measured).Table());
            }
            catch (Exception e) when (!cancellation.IsCancellationRequested)
            {
                lock (figures)
                {
                    failures.Add($"{scenario.Name}: {e.Message}");
                }

                rig.Log(e.ToString());
            }
        })
    );
}

var report = new Report(bounds, figures);
var expected = options.Check ? bounds.Select(b => b.Name) : selected.SelectMany(s => s.Figures);
failures.AddRange(report.Failures(expected.ToHashSet()));
if (options.Check)
{
    var date = TimeProvider
        .System.GetUtcNow()
        .ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
    await File.WriteAllTextAsync(
        Path.Combine(Rig.Root, "docs", "performance.md"),
        report.Page(date),
        cancellation.Token
    );
}

Console.WriteLine();
foreach (var failure in failures)
{
    Console.WriteLine($"failed: {failure}");
}
Console.WriteLine($"{figures.Count} figures, {failures.Count} failed");
return failures.Count == 0 ? 0 : 1;

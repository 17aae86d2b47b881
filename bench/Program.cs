using System.Runtime.InteropServices;
using Jarvis.Bench;
using Jarvis.Bench.Reporting;
using Jarvis.Bench.Scenarios;
using Jarvis.Bench.Scenarios.Reads;
using Jarvis.Bench.Scoring;
using Jarvis.Bench.Voice;
using AmbientScope = Jarvis.Safety.AmbientScope;

using var unscoped = AmbientScope.Enter(null);
if (await CrashTests.RunAsync(args, CancellationToken.None) is { } exitCode)
{
    return exitCode;
}

if (args is [ScoreCommand.Name, .. var scoreArguments])
{
    return await ScoreCommand.RunAsync(scoreArguments, Console.Out, Console.Error, CancellationToken.None);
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
var rig = new Rig(options.Quick, options.Built, Console.Error) { Seed = options.Seed };
if (options.Soak)
{
    return await SoakTest.RunAsync(rig, TimeSpan.FromMinutes(options.Minutes), cancellation.Token);
}

IReadOnlyList<Scenario> scenarios =
[
    .. StartupBench.Scenarios,
    .. ClusterStateBench.Scenarios,
    .. ResponsivenessBench.Scenarios,
    .. ReadsBench.Scenarios,
    .. HealthAuditBench.Scenarios,
    .. PowerBench.Scenarios,
    .. HostileInputBench.Scenarios,
    .. AlertLatencyBench.Scenarios,
    .. StormBench.Scenarios,
    .. ServiceCheckBench.Scenarios,
    .. ExternalBench.Scenarios,
    .. BackupCoverageBench.Scenarios,
    .. AppDiscoveryBench.Scenarios,
    .. WatcherBench.Scenarios,
    .. VoiceBench.Scenarios,
    .. SpokenActionBench.Scenarios,
    .. LoadMatrixBench.Scenarios,
];
var bounds = Bound.Read(Path.Combine(Rig.Root, "bench", "bounds.tsv"));
var unmatched = scenarios.SelectMany(s => s.Figures).ToHashSet();
unmatched.SymmetricExceptWith(bounds.Select(b => b.Name));
if (unmatched.Count > 0)
{
    Console.Error.WriteLine($"bench: the scenarios and bench/bounds.tsv differ in {string.Join(", ", unmatched)}.");
    return 2;
}

var boundedFigures = bounds.Where(b => b.Limit is not null).Select(b => b.Name).ToHashSet();
if (scenarios.FirstOrDefault(s => !boundedFigures.Overlaps(s.Figures)) is { } unbounded)
{
    Console.Error.WriteLine($"bench: no figure of the scenario {unbounded.Name} has a bound in bench/bounds.tsv.");
    return 2;
}

var unknownFilter = options.Only?.FirstOrDefault(filter => !scenarios.Any(s => s.Matches(filter)));
if (options.List || unknownFilter is not null)
{
    if (!options.List)
    {
        Console.Error.WriteLine($"bench: no scenario or figure matches {unknownFilter}. Available scenarios:");
    }

    foreach (var scenario in scenarios)
    {
        Console.WriteLine($"{scenario.Name, -16} {string.Join(' ', scenario.Figures)}");
    }

    return options.List ? 0 : 2;
}

var selected = options.Only is { } filters ? [.. scenarios.Where(s => filters.Any(s.Matches))] : scenarios;
List<Figure> figures = [];
List<string> failures = [];

foreach (var group in selected.GroupBy(s => s.Name.Split('.')[0]))
{
    rig.Log($"── {group.Key}");
    var (earlier, _) = options.Baseline is { } program
        ? await ScenarioGroup.RunAsync(
            group,
            new Rig(options.Quick, options.Built, Console.Error, program) { Seed = options.Seed },
            cancellation.Token
        )
        : ([], []);
    var (measured, errors) = await ScenarioGroup.RunAsync(group, rig, cancellation.Token);
    figures.AddRange(measured);
    failures.AddRange(errors);
    Console.Write(new Report(bounds, measured).Table());
    if (options.Baseline is not null)
    {
        Console.Write($"Baseline:\n{new Report(bounds, earlier).Table()}");
    }
}

var expected = selected.SelectMany(s => s.Figures).ToHashSet();
var report = new Report([.. bounds.Where(b => expected.Contains(b.Name))], figures);
failures.AddRange(report.Failures());
if (options.Check)
{
    var date = TimeProvider
        .System.GetUtcNow()
        .ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
    await File.WriteAllTextAsync(
        Path.Combine(Rig.Root, "docs", "development", "performance.md"),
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

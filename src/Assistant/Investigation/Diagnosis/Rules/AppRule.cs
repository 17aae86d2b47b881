using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Explains the problem of an app from its exit status, its start error and its log.</summary>
internal static class AppRule
{
    private const int QuotedLines = 3;
    private const int MaxQuoteLength = 200;

    /// <summary>Finds a known error or an OOM kill.</summary>
    public static RuleMatch? MatchRootCause(FaultCase fault)
    {
        foreach (var app in GetApps(fault))
        {
            var error = fault.Catalog.ExplainTask(LogScopes.App, [.. app.Log, app.Error ?? ""]);
            if (error is { Cause: { } cause, NextStep: { } nextStep })
            {
                return new(
                    Causes.KnownError,
                    cause,
                    nextStep,
                    app.IsLogRestricted ? [] : [new($"app {app.Name}", error.Line)]
                );
            }

            if (app.OutOfMemory)
            {
                return new(
                    Causes.OutOfMemory,
                    $"{app.Name} was killed because it ran out of memory.",
                    "Raise the app's memory limit, or give the guest more memory.",
                    []
                );
            }
        }

        return null;
    }

    public static RuleMatch? Match(FaultCase fault)
    {
        if (GetApps(fault) is not [var app, ..])
        {
            return null;
        }

        var summary = app switch
        {
            { Problem: AlertKinds.AppEngineDown } => "The Docker daemon has ended without a request to stop it.",
            { Error: { } error } => $"It could not be started: “{PlainText.Shown(error, MaxQuoteLength)}”.",
            { IsLogRestricted: true, Log: [_, ..] } =>
                "Its log has no known error. An operator can read it under Apps.",
            _ when AppLogLines.FindLastError(app.Log) is { } line && line != app.Log[^1] =>
                $"Its last error is “{PlainText.Shown(AppLogLines.RemovePrefix(line), MaxQuoteLength)}”.",
            { Log: [.., var line] } => $"Its last log line is “{PlainText.Shown(line, MaxQuoteLength)}”.",
            _ => "Its log is empty or could not be read.",
        };
        return new(Causes.AppError, summary, ProblemKind.Get(app.Problem).Advice, []);
    }

    /// <summary>Returns the state of the first broken app as a sentence, or null if there is none.</summary>
    public static string? Describe(FaultCase fault) =>
        GetApps(fault) is [var app, ..] ? $"{fault.Guest} is running, but {DescribeState(app)}." : null;

    /// <summary>Returns the state and the log lines of each broken app: its last error, and then the newest.</summary>
    public static IEnumerable<DiagnosisEvidence> Quote(FaultCase fault) =>
        GetApps(fault)
            .SelectMany(app =>
                app.Log.Reverse()
                    .Prepend(AppLogLines.FindLastError(app.Log))
                    .OfType<string>()
                    .Distinct()
                    .Take(app.IsLogRestricted ? 0 : QuotedLines)
                    .Select(line => new DiagnosisEvidence($"log of {app.Name}", line))
                    .Prepend(RuleMatch.State(DescribeState(app)))
            );

    private static IReadOnlyList<AppFacts> GetApps(FaultCase fault) =>
        fault.Symptom is Symptom.ServiceDown ? fault.Facts.Apps : [];

    private static string DescribeState(AppFacts app)
    {
        var state = app.Problem switch
        {
            AlertKinds.AppEngineDown => "is down with Docker",
            AlertKinds.AppRestarting => "keeps restarting",
            AlertKinds.AppUnhealthy => "fails its health check",
            _ => "has failed",
        };
        var exit = app.ExitCode is null or 0 ? "" : FormattableString.Invariant($" with exit code {app.ExitCode}");
        return $"the app {app.Name} {state}{exit}{(app.OutOfMemory ? " (out of memory)" : "")}";
    }
}

using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>An app that has a problem. Its name, error and log are untrusted text.</summary>
internal sealed record AppFacts
{
    public required string Name { get; init; }

    /// <summary>The kind of alert, such as <c>app-failed</c>.</summary>
    public required string Problem { get; init; }
    public int? ExitCode { get; init; }
    public bool OutOfMemory { get; init; }

    /// <summary>Why the engine could not start the container.</summary>
    public string? Error { get; init; }

    /// <summary>The last lines, oldest first. Empty if the log was not read.</summary>
    public IReadOnlyList<string> Log { get; init; } = [];

    /// <summary>Whether the log may only be searched for known errors, because a reader of the result must not see it.</summary>
    public bool IsLogRestricted { get; init; }
}

/// <summary>Reads the broken apps of a guest, and their logs.</summary>
internal sealed class AppFactsReader(
    AppReader apps,
    AppDiscoveryStore settings,
    OnDemandAppReader onDemand,
    AppLogReader logs,
    GuestInspector inspector,
    TargetResolver resolver
)
{
    private const string Source = "apps in the guest";

    [Limit("Broken apps whose logs a diagnosis reads")]
    private const int MaxApps = 3;
    private const int LogLines = 30;

    /// <summary>Returns nothing for a guest that discovery does not cover, or a symptom that no app can cause.</summary>
    public async Task<IReadOnlyList<AppFacts>> ReadAsync(
        FactReader reader,
        GuestView? guest,
        DiagnosisRequest request,
        CancellationToken cancellationToken
    )
    {
        if (
            guest?.Status is not GuestStatus.Running
            || !(
                request.IsComplaint
                || request.Symptom is Symptom.ServiceDown or Symptom.Unreachable or Symptom.Unspecified
            )
        )
        {
            return [];
        }

        try
        {
            if (await apps.ReadAsync([reader.Cluster], guest.Vmid, cancellationToken) is not [var known])
            {
                return [];
            }

            var current = await onDemand.RefreshAsync(known, cancellationToken);
            var pending = current.IsPending ? "The guest has not been read yet." : null;
            reader.AddSource(new(Source, current.UnreadReason ?? pending));
            var broken = current
                .Apps.Select(app => (App: app, Kind: AppProblemRules.FindKind(current, app)))
                .Where(entry => entry.Kind is not null)
                .OrderBy(entry => entry.Kind is AlertKinds.AppUnhealthy)
                .ThenByDescending(entry => entry.App.App.Container?.FinishedAt)
                .Take(MaxApps);
            var facts = await Task.WhenAll(
                broken.Select(entry => ReadAsync(reader, entry.App, entry.Kind!, cancellationToken))
            );
            var isLogRestricted = !settings.Get(reader.Cluster.Key).AllowsLogs(request.ReaderRole);
            return [.. facts.Select(app => app with { IsLogRestricted = isLogRestricted })];
        }
        catch (DbException e)
        {
            reader.AddSource(new(Source, e.Message));
            return [];
        }
    }

    private async Task<AppFacts> ReadAsync(
        FactReader reader,
        CurrentApp current,
        string kind,
        CancellationToken cancellationToken
    )
    {
        var app = current.App;
        var facts = new AppFacts { Name = AppText.GetDisplayName(app.Name), Problem = kind };
        // A request for a log would start a socket-activated Docker daemon.
        if (kind is AlertKinds.AppEngineDown)
        {
            return facts;
        }

        var (lines, error) = await reader.TryReadAsync(token => ReadLogAsync(current, token), cancellationToken);
        reader.AddSource(new($"log of {facts.Name}", error));
        return facts with
        {
            ExitCode = app.Container?.ExitCode ?? app.Service?.ExitCode,
            OutOfMemory = app.Container?.OutOfMemory ?? app.Service?.OutOfMemory ?? false,
            Error = app.Container?.Error,
            Log = lines ?? [],
        };
    }

    private async Task<Result<string[], string>> ReadLogAsync(CurrentApp app, CancellationToken cancellationToken)
    {
        var handle = resolver.CreateHandle(app.Cluster, app.Guest);
        try
        {
            return await logs.ReadAsync(handle, app.App, LogLines, cancellationToken);
        }
        catch (Exception e)
            when (!cancellationToken.IsCancellationRequested && inspector.DescribeError(handle, e) is not null)
        {
            return "The command that reads the log failed.";
        }
    }
}

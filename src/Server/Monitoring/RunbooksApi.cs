using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Safety;
using Jarvis.Server.Cluster;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Monitoring;

/// <summary>A runbook in one cluster: what it does, how far it may go there, and what it did, the newest first.</summary>
public sealed record RunbookView
{
    public required string Name { get; init; }
    public required string Summary { get; init; }

    /// <summary>The kind of alert that it cures.</summary>
    public required string Cures { get; init; }
    public required string Tool { get; init; }

    /// <summary>From which level on it acts by itself; 2 says that it always asks.</summary>
    public required int Needs { get; init; }
    public required int Level { get; init; }
    public required bool Enabled { get; init; }
    public required double CoolDownSeconds { get; init; }
    public required IReadOnlyList<RunbookRun> Runs { get; init; }
}

/// <summary>One try; the incident says more.</summary>
public sealed record RunbookRun(
    string Incident,
    string Target,
    string Name,
    DateTimeOffset At,
    string? AuditId,
    string? Outcome,
    bool Resolved
);

/// <summary>Switches a runbook off in a cluster, or on again.</summary>
public sealed record RunbookRequest(bool Enabled, [property: MaxLength(64)] string? Cluster = null);

/// <summary>On what a runbook is started by hand.</summary>
public sealed record RunbookTarget(
    [property: Required, MaxLength(300)] string Target,
    [property: MaxLength(64)] string? Cluster = null
);

/// <summary>What a runbook would do now; <c>Hindered</c> says why it would do nothing.</summary>
/// <param name="Hindered">What stands in the way; null when nothing does.</param>
/// <param name="Call">The call that it would make.</param>
/// <param name="Verdict">How the gate would judge it, called by this person.</param>
/// <param name="Why">The gate's reason.</param>
/// <param name="Plan">What the call would do.</param>
/// <param name="Evidence">What the choice was made from.</param>
public sealed record RunbookPlan(
    string? Hindered,
    ProposedCall? Call,
    string? Verdict,
    string? Why,
    ShownPlan? Plan,
    IReadOnlyList<Evidence> Evidence
);

/// <summary>What became of a runbook that was started by hand: it runs under the audit id, or waits for an approval.</summary>
public sealed record RunbookStarted(string Verdict, string Why, string AuditId, string? ApprovalId);

/// <summary>The runbooks: what they may do, what they did, and starting them by hand.</summary>
internal static class RunbooksApi
{
    private const int MostIncidents = 500;
    private const int MostRuns = 10;

    public static void MapRunbooksApi(this IEndpointRouteBuilder app)
    {
        var runbooks = app.MapGroup("/api/runbooks")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.TroubleAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
        runbooks
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Every runbook, how far it may go in a cluster, and what it did there.");
        runbooks
            .MapPut("/{name}", SetAsync)
            .RequireAuthorization("admin")
            .WithSummary("Switches a runbook off in a cluster, or on again.");
        runbooks
            .MapPost("/{name}/dry-run", DryRunAsync)
            .RequireAuthorization("operator")
            .WithSummary("What it would do to a target now; nothing is done.");
        runbooks
            .MapPost("/{name}/run", RunAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(409)
            .WithSummary("Does it, as the call of whoever asks.");
    }

    private static async Task<Results<Ok<List<RunbookView>>, ProblemHttpResult>> ListAsync(
        Troubles troubles,
        LiveClusters clusters,
        RuleStore rules,
        IncidentBook book,
        [MaxLength(64)] string? cluster,
        CancellationToken cancellationToken
    )
    {
        var found = MonitorApi.Find(clusters, cluster);
        if (found.Value is not { } of)
        {
            return found.Refused!.ToProblem();
        }

        var set = await rules.RulesAsync(of.Key, cancellationToken);
        var recent = await book.Entries.ListAsync(of.Key, null, null, MostIncidents, cancellationToken);
        return TypedResults.Ok(
            troubles
                .Runbooks.Select(r => new RunbookView
                {
                    Name = r.Name,
                    Summary = r.Summary,
                    Cures = r.Cures,
                    Tool = r.Tool,
                    Needs = (int)r.Needs,
                    CoolDownSeconds = r.CoolDown.TotalSeconds,
                    Enabled = !set.Disabled.Contains(r.Name),
                    Level = (int)Autonomy.Of(set, of.Entry.IsDemo, r.Name, []).Level,
                    Runs =
                    [
                        .. recent
                            .SelectMany(i =>
                                i.Attempts.Where(a => a.Runbook == r.Name)
                                    .Select(a => new RunbookRun(
                                        i.Id,
                                        i.Target,
                                        i.Name,
                                        a.At,
                                        a.AuditId,
                                        a.Outcome,
                                        !i.IsOpen
                                    ))
                            )
                            .OrderByDescending(a => a.At)
                            .Take(MostRuns),
                    ],
                })
                .ToList()
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> SetAsync(
        string name,
        RunbookRequest request,
        Troubles troubles,
        LiveClusters clusters,
        RuleStore rules,
        Treatment treatment,
        ClaimsPrincipal user,
        MonitoringPeople people,
        CancellationToken cancellationToken
    )
    {
        var found = MonitorApi.Find(clusters, request.Cluster);
        if (found.Value is not { } of)
        {
            return found.Refused!.ToProblem();
        }

        if (troubles.Runbooks.All(r => r.Name != name))
        {
            return MonitorApi.UnknownRunbook(troubles, name).ToProblem();
        }

        var by = people.Of(user)!.User;
        await rules.ChangeAsync(
            of.Key,
            now =>
                now with
                {
                    Disabled = [.. now.Disabled.Where(d => d != name), .. request.Enabled ? (string[])[] : [name]],
                },
            by,
            $"{by} switched {name} {(request.Enabled ? "on" : "off")}.",
            cancellationToken
        );
        treatment.Wake();
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<RunbookPlan>, ProblemHttpResult>> DryRunAsync(
        string name,
        RunbookTarget request,
        Troubles troubles,
        LiveClusters clusters,
        RunbookCalls calls,
        ClaimsPrincipal user,
        MonitoringPeople people,
        CancellationToken cancellationToken
    )
    {
        var found = await PrepareAsync(name, request, troubles, clusters, cancellationToken);
        if (found.Value is not { } prepared)
        {
            return found.Refused!.ToProblem();
        }

        if (prepared.Cure is Cure.NotNow(var hindered))
        {
            return TypedResults.Ok(new RunbookPlan(hindered, null, null, null, null, prepared.Cure.Evidence));
        }

        var cure = (Cure.Call)prepared.Cure;
        var call = RunbookCalls.CallOf(prepared.Runbook, cure, prepared.Cluster);
        var preview = await calls.PreviewAsync(call, people.Of(user)!, "", cancellationToken);
        return TypedResults.Ok(
            new RunbookPlan(null, call, preview.Verdict.Name, preview.Verdict.Why, preview.Plan, cure.Evidence)
        );
    }

    private static async Task<Results<Ok<RunbookStarted>, ProblemHttpResult>> RunAsync(
        string name,
        RunbookTarget request,
        Troubles troubles,
        LiveClusters clusters,
        RunbookCalls calls,
        ClaimsPrincipal user,
        MonitoringPeople people,
        CancellationToken cancellationToken
    )
    {
        var found = await PrepareAsync(name, request, troubles, clusters, cancellationToken);
        if (found.Value is not { } prepared)
        {
            return found.Refused!.ToProblem();
        }

        if (prepared.Cure is Cure.NotNow(var hindered))
        {
            return Refusal.Conflict("RUNBOOK_NOT_NOW", hindered).ToProblem();
        }

        var outcome = await calls.AskAsync(
            RunbookCalls.CallOf(prepared.Runbook, (Cure.Call)prepared.Cure, prepared.Cluster),
            people.Of(user)!,
            "",
            cancellationToken
        );
        return outcome is ToolOutcome.Refused
            ? new Refusal(StatusCodes.Status409Conflict, outcome.Verdict.Name, outcome.Verdict.Why).ToProblem()
            : TypedResults.Ok(
                new RunbookStarted(
                    outcome.Verdict.Name,
                    outcome.Verdict.Why,
                    outcome.AuditId,
                    (outcome as ToolOutcome.Waiting)?.Approval.Id
                )
            );
    }

    private sealed record Prepared(Runbook Runbook, string Cluster, Cure Cure);

    private static async Task<Outcome<Prepared>> PrepareAsync(
        string name,
        RunbookTarget request,
        Troubles troubles,
        LiveClusters clusters,
        CancellationToken cancellationToken
    )
    {
        var found = MonitorApi.Find(clusters, request.Cluster);
        if (found.Value is not { } of)
        {
            return found.Refused!;
        }

        if (troubles.Runbooks.FirstOrDefault(r => r.Name == name) is not { } runbook)
        {
            return MonitorApi.UnknownRunbook(troubles, name);
        }

        if (Metrics.Exists(of.Current, request.Target) is { } wrong)
        {
            return Refusal.Bad("RUNBOOK_TARGET", wrong);
        }

        var trouble = troubles.Of(of.Key, runbook.Cures, request.Target, null, "", [])!;
        return runbook.Fits(trouble)
            ? new Prepared(runbook, of.Key, await runbook.PrepareAsync(trouble, cancellationToken))
            : Refusal.Bad("RUNBOOK_TARGET", $"{name} is not for {request.Target}.");
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(IncidentPage))]
[JsonSerializable(typeof(IncidentStory))]
[JsonSerializable(typeof(SilenceRequest))]
[JsonSerializable(typeof(PlannedCure))]
[JsonSerializable(typeof(MonitorStatus))]
[JsonSerializable(typeof(AutonomyRequest))]
[JsonSerializable(typeof(WindowRequest))]
[JsonSerializable(typeof(IReadOnlyList<MaintenanceWindow>))]
[JsonSerializable(typeof(List<RunbookView>))]
[JsonSerializable(typeof(RunbookRequest))]
[JsonSerializable(typeof(RunbookTarget))]
[JsonSerializable(typeof(RunbookPlan))]
[JsonSerializable(typeof(RunbookStarted))]
internal sealed partial class CureJson : JsonSerializerContext;

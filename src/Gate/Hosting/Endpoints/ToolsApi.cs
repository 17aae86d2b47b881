using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Gate.Hosting;

/// <summary>The <c>/api/tools</c> endpoints, which run tools through the safety gate.</summary>
internal static class ToolsApi
{
    private const int MaxBodyBytes = 4 * 1024 * 1024;
    private const int MaxOutputChunkLength = 64 * 1024;

    public static void MapToolsApi(this IEndpointRouteBuilder app)
    {
        var tools = app.MapGroup("/api/tools").WithTags("Tools").RequireAuthorization("viewer");
        tools
            .MapGet("", List)
            .AllowScoped()
            .AllowApiKeys()
            .WithSummary("Lists all tools with their parameters and risk tiers.");
        tools
            .MapPost("/execute", ExecuteAsync)
            .AllowScoped()
            .AllowApiKeys()
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            // The gate audits a malformed call, and stores the idempotency key with the run, which outlives a restart.
            .WithOwnWriteRules()
            .Accepts<ExecuteBody>("application/json")
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(429)
            .WithSummary("Evaluates a tool call and runs it if it is allowed.");
        tools
            .MapGet("/runs", ListRunsAsync)
            .AllowScoped()
            .AllowApiKeys()
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .ProducesProblem(503)
            .WithSummary("Lists running calls. Operators see all calls; other callers see their own.");
        tools
            .MapGet("/runs/{auditId}", GetRunAsync)
            .AllowScoped()
            .AllowApiKeys()
            .ProducesProblem(404)
            .WithSummary("Returns the status or outcome of a run.");
        tools
            .MapGet("/output/{handle}", GetOutputAsync)
            .AllowScoped()
            .AllowApiKeys()
            .Produces<string>(contentType: "text/plain")
            .ProducesProblem(404)
            .WithSummary("Returns another part of a truncated result. Results are kept for 15 minutes.");
        tools
            .MapPost("/runs/{auditId}/cancel", CancelAsync)
            .AllowScoped()
            .AllowApiKeys()
            .ProducesProblem(404)
            .WithSummary("Requests cancellation of a run.");
    }

    private static IReadOnlyList<ToolView> List(ToolCatalogue catalog, CapabilityFilter filter) =>
        [
            .. catalog
                .Tools.Where(tool => tool.Scope.Allows(AmbientScope.Current))
                .Select(tool => ToolView.From(tool, filter)),
        ];

    internal static async Task<
        Results<Ok<ToolCallResponse>, Accepted<ToolCallResponse>, ProblemHttpResult>
    > ExecuteAsync(
        HttpContext http,
        SafetyKernel kernel,
        ApiKeyCallerFactory callerFactory,
        KeyTurns turns,
        CancellationToken cancellationToken
    )
    {
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body, cancellationToken);
        var error = ExecuteRequest.Parse(body.ToArray(), out var request);
        var (idempotencyKey, keyError) = IdempotencyMiddleware.ReadKey(http.Request);
        error ??= keyError;
        if (await GetCallerAsync(http, kernel, callerFactory, request.Confirmed, cancellationToken) is not { } caller)
        {
            return KeyOwnerDeleted();
        }

        var turn = new Turn(Turn.RestChannel, caller is Caller.Operator user ? user.Session : caller.Actor)
        {
            IdempotencyKey = idempotencyKey,
            AnswerAtOnce = PrefersAsyncResponse(http.Request),
            Seen = request.PlanDigest,
        };
        var apiKeyName = (caller as Caller.ApiKey)?.Key;
        if (apiKeyName is not null)
        {
            turns.Begin(apiKeyName, turn);
        }

        if (error is not null)
        {
            return VerdictResults.FromOutcome(kernel.Invoker.Malformed(request.Tool, error, caller, turn));
        }

        var schema = kernel.Invoker.Catalogue.Find(request.Tool)?.Schema;
        request = request with
        {
            Arguments = QuotedIntegers.Unquote(request.Arguments, schema, kernel.Invoker.Catalogue),
        };
        if (request.DryRun)
        {
            var preview = await kernel.Invoker.PreviewAsync(
                request.Tool,
                request.Arguments,
                caller,
                turn,
                cancellationToken
            );
            return preview.Plan is null
                ? VerdictResults.Problem(preview.Verdict, null)
                : TypedResults.Ok(
                    new ToolCallResponse
                    {
                        Outcome = CallOutcome.Planned,
                        Verdict = preview.Verdict.Name,
                        AuditId = null,
                        Reason = preview.Verdict.Why,
                        Argument = preview.Verdict.Argument,
                        Cause = preview.Verdict.Cause,
                        Commands = preview.Verdict.FixCommands,
                        Plan = ToolTitles.ReplaceToolName(
                            kernel.FileConsents.WithholdDiffs(preview.Plan, caller, turn)
                        ),
                        PlanDigest = preview.Seen,
                        NeedsSecondApprover = preview.TwoPersons,
                    }
                );
        }

        var taintCountBefore = turn.Taints.Count;
        var outcome = await kernel.Invoker.InvokeAsync(
            request.Tool,
            request.Arguments,
            caller,
            turn,
            cancellationToken
        );
        if (apiKeyName is not null)
        {
            turns.End(apiKeyName, turn, taintCountBefore, kernel.Invoker.Catalogue.Find(request.Tool), outcome);
        }

        if (outcome is ToolOutcome.Waiting { Approval: var approval } waiting)
        {
            var plan = kernel.FileConsents.WithholdDiffs(approval.Plan, caller, turn);
            var nextStep = approval.IsOnlyFileConsent ? " Repeat this call after it is approved." : "";
            outcome = waiting with
            {
                Approval = approval with { Plan = plan },
                Verdict = waiting.Verdict with { Why = waiting.Verdict.Why + nextStep },
            };
        }

        return VerdictResults.FromOutcome(WithoutUntrustedProgress(outcome, caller, kernel));
    }

    private static async Task<IReadOnlyList<RunView>> ListRunsAsync(
        HttpContext http,
        SafetyKernel kernel,
        ActionRecordReader actions,
        ApiKeyCallerFactory callerFactory,
        CancellationToken cancellationToken
    )
    {
        if (await GetCallerAsync(http, kernel, callerFactory, false, cancellationToken) is not { } caller)
        {
            return [];
        }

        var running = kernel.Invoker.Running(caller);
        return
        [
            .. running.Select(r => new RunView(
                r.AuditId,
                r.Tool,
                r.Targets,
                r.Tier,
                r.Actor,
                r.Actor == caller.Actor,
                r.At,
                GetVisibleProgress(r.Progress, r.AuditId, caller, kernel)
            )
            {
                Title = DisplayFormat.Capitalize(FindPhrase(r.AuditId) ?? ToolTitles.Describe(r.Tool)),
            }),
        ];

        // Like progress text, a phrase names things in the cluster, and listing runs does not taint an API key.
        string? FindPhrase(string auditId) => caller is Caller.Operator ? actions.Read(auditId)?.Phrase : null;
    }

    private static async Task<Results<Ok<ToolCallResponse>, ProblemHttpResult>> GetRunAsync(
        string auditId,
        HttpContext http,
        SafetyKernel kernel,
        ApiKeyCallerFactory callerFactory,
        KeyTurns turns,
        RunTasks runTasks,
        ActionRecordReader actions,
        CancellationToken cancellationToken
    )
    {
        if (
            await GetCallerAsync(http, kernel, callerFactory, false, cancellationToken) is not { } caller
            || kernel.Invoker.Find(auditId, caller) is not { } outcome
            || (
                actions.Read(auditId) is { } run
                && !PersonalCalls.IsVisible(run.Tool, run.User, caller.Person, caller.Role)
            )
        )
        {
            return RunNotFound();
        }

        if (outcome.MayContainUntrustedText() && kernel.Invoker.MayHoldOutsideText(auditId))
        {
            TaintApiKey(caller, turns);
        }

        var response = ToolCallResponse.From(WithoutUntrustedProgress(outcome, caller, kernel));
        return TypedResults.Ok(response with { Upid = response.Upid ?? runTasks.Get(auditId).LastOrDefault() });
    }

    private static ToolOutcome WithoutUntrustedProgress(ToolOutcome outcome, Caller caller, SafetyKernel kernel) =>
        outcome is ToolOutcome.Running running
            ? running with
            {
                Progress = GetVisibleProgress(running.Progress, running.AuditId, caller, kernel),
            }
            : outcome;

    // Progress text can name things in the cluster. An API key gets only the fraction, so that polling a run does not taint it.
    private static RunProgress? GetVisibleProgress(
        RunProgress? progress,
        string auditId,
        Caller caller,
        SafetyKernel kernel
    ) =>
        progress is not null && caller is Caller.ApiKey && kernel.Invoker.MayHoldOutsideText(auditId)
            ? new("Running", progress.Share)
            : progress;

    // Output that an API key fetches later taints the key just as if it had waited for the result.
    private static void TaintApiKey(Caller caller, KeyTurns turns)
    {
        if (caller is not Caller.ApiKey { Key: var key })
        {
            return;
        }

        var turn = turns.Begin(key, new Turn("rest", caller.Actor));
        turn.Mark("the result of a run");
        turns.End(key, turn, fresh: true);
    }

    private static async Task<Results<Accepted, ProblemHttpResult>> CancelAsync(
        string auditId,
        HttpContext http,
        SafetyKernel kernel,
        ApiKeyCallerFactory callerFactory,
        CancellationToken cancellationToken
    ) =>
        await GetCallerAsync(http, kernel, callerFactory, false, cancellationToken) is { } caller
        && kernel.Invoker.Cancel(auditId, caller)
            ? TypedResults.Accepted((string?)null)
            : RunNotFound();

    private static async Task<Results<ContentHttpResult, ProblemHttpResult>> GetOutputAsync(
        string handle,
        HttpContext http,
        SafetyKernel kernel,
        ApiKeyCallerFactory callerFactory,
        [Range(0, int.MaxValue)] int? offset,
        CancellationToken cancellationToken
    ) =>
        await GetCallerAsync(http, kernel, callerFactory, false, cancellationToken) is { } caller
        && kernel.Invoker.More(handle, caller, offset ?? 0, MaxOutputChunkLength) is { } chunk
            ? TypedResults.Text(chunk)
            : ApiError.NotFound("OUTPUT_UNKNOWN", "The result has expired or belongs to another caller.").ToProblem();

    /// <summary>Returns the signed-in user or the API key caller. Null if the key's owner no longer exists.</summary>
    private static async ValueTask<Caller?> GetCallerAsync(
        HttpContext http,
        SafetyKernel kernel,
        ApiKeyCallerFactory callerFactory,
        bool confirmed,
        CancellationToken cancellationToken
    ) =>
        ApiKeyAuthenticationHandler.GetApiKey(http.User) is { } key
            ? await callerFactory.CreateRestCallerAsync(key, cancellationToken)
            : CallerFactory.CreateOperator(CurrentUser.From(http.User)!, kernel, confirmed);

    /// <summary>
    /// Whether the caller wants to poll for the outcome instead of waiting (<c>Prefer: respond-async</c>, RFC 7240).
    /// </summary>
    internal static bool PrefersAsyncResponse(HttpRequest request) =>
        request
            .Headers["Prefer"]
            .Any(line =>
                line
                    ?.Split(',', StringSplitOptions.TrimEntries)
                    .Contains("respond-async", StringComparer.OrdinalIgnoreCase)
                    is true
            );

    private static ProblemHttpResult KeyOwnerDeleted() =>
        VerdictResults.Problem(new(VerdictCode.DenyRole, "The account that owns this API key no longer exists."), null);

    private static ProblemHttpResult RunNotFound() =>
        ApiError.NotFound("RUN_UNKNOWN", "The run was not found or belongs to another caller.").ToProblem();
}

/// <summary>
/// Documents the body of <c>POST /api/tools/execute</c>. The real body is parsed manually to preserve the raw
/// arguments.
/// </summary>
public sealed record ExecuteBody(
    string Tool,
    System.Text.Json.JsonElement? Args,
    bool? Confirmed,
    bool? DryRun,
    [property: JsonPropertyName("seen")] string? PlanDigest
);

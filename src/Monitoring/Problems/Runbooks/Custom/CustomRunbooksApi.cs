using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>Endpoints to write, preview and draft custom runbooks.</summary>
internal static class CustomRunbooksApi
{
    /// <summary>JSON escapes take up to six bytes per character.</summary>
    private const int MaxRequestBytes = 8 * RunbookYaml.MaxBytes;

    public static void MapCustomRunbooksApi(this IEndpointRouteBuilder app)
    {
        var runbooks = app.MapGroup("/api/custom-runbooks")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes))
            .ProducesProblem(503);
        runbooks
            .MapGet("", ListAsync)
            .RequireAuthorization("operator")
            .WithSummary("Lists the custom runbooks with their YAML.");
        runbooks
            .MapPost("", CreateAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Creates a custom runbook from YAML.");
        runbooks
            .MapPut("/{name}", UpdateAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Replaces the YAML of a custom runbook.");
        runbooks
            .MapDelete("/{name}", DeleteAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(404)
            .WithSummary("Deletes a custom runbook and its autonomy settings.");
        runbooks
            .MapGet("/schema", GetSchema)
            .RequireAuthorization("viewer")
            .WithSummary("Returns the JSON schema of a custom runbook.");
        runbooks
            .MapPost("/preview", PreviewAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .WithSummary("Validates a runbook and lists the past incidents on which it would have run.");
        runbooks
            .MapGet("/drafts", ListDraftsAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .WithSummary("Drafts runbooks from the incidents that users fixed by hand, or from one incident.");
    }

    private static async Task<List<CustomRunbookView>> ListAsync(
        CustomRunbookRegistry registry,
        CancellationToken cancellationToken
    )
    {
        await registry.RefreshAsync(cancellationToken);
        List<CustomRunbookView> views = [];
        foreach (var loaded in registry.All)
        {
            views.Add(await ToViewAsync(loaded, registry, cancellationToken));
        }

        return views;
    }

    private static async Task<Results<Created<CustomRunbookView>, ProblemHttpResult>> CreateAsync(
        CustomRunbookRequest request,
        CustomRunbookService service,
        CustomRunbookRegistry registry,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var userName = callerResolver.ResolveOperator(user)!.User;
        var result = await service.SaveAsync(null, request.Yaml, version: null, userName, cancellationToken);
        return result.Value is { } saved
            ? TypedResults.Created(
                $"/api/custom-runbooks/{saved.Stored.Name}",
                await ToViewAsync(saved, registry, cancellationToken)
            )
            : result.Error!.ToProblem();
    }

    private static async Task<Results<Ok<CustomRunbookView>, ProblemHttpResult>> UpdateAsync(
        string name,
        CustomRunbookRequest request,
        VersionHeaders versions,
        CustomRunbookService service,
        CustomRunbookRegistry registry,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var userName = callerResolver.ResolveOperator(user)!.User;
        var saved = await service.SaveAsync(name, request.Yaml, versions.IfMatch, userName, cancellationToken);
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        versions.SendETag(saved.Value.Version);
        return TypedResults.Ok(await ToViewAsync(saved.Value, registry, cancellationToken));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string name,
        CustomRunbookService service,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    ) =>
        await service.DeleteAsync(name, callerResolver.ResolveOperator(user)!.User, cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();

    private static JsonElement GetSchema(SafetyKernel kernel) =>
        JsonElement.Parse(RunbookSchema.Create(kernel.Invoker.Catalogue).ToJsonString());

    private static Task<RunbookPreview> PreviewAsync(
        CustomRunbookRequest request,
        RunbookPreviewService previews,
        CancellationToken cancellationToken
    ) => previews.PreviewAsync(request.Yaml, cancellationToken);

    private static Task<List<RunbookDraft>> ListDraftsAsync(
        RunbookDraftService drafts,
        [MaxLength(64)] string? incident,
        CancellationToken cancellationToken
    ) => drafts.ListAsync(incident, cancellationToken);

    private static async Task<CustomRunbookView> ToViewAsync(
        LoadedRunbook loaded,
        CustomRunbookRegistry registry,
        CancellationToken cancellationToken
    )
    {
        // A stored runbook keeps running with what the editor would refuse today.
        var parsed = loaded.Runbook is null ? null : await registry.ParseAsync(loaded.Stored.Yaml, cancellationToken);
        return new(
            loaded.Stored.Name,
            loaded.Stored.Yaml,
            CustomRunbookStep.ListSteps(loaded.Runbook),
            loaded.Errors,
            loaded.Stored.UpdatedBy,
            loaded.Stored.UpdatedAt,
            loaded.Version
        )
        {
            Warnings = parsed is null ? null : [.. parsed.Errors, .. parsed.Warnings],
        };
    }
}

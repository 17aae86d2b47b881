using System.Security.Claims;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Assistant.Chat;

/// <summary>Admin endpoints for model configuration and spending caps.</summary>
internal static class ModelsApi
{
    private const int MaxBodyBytes = 8 * 1024;

    public static void MapModels(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api")
            .WithTags("Assistant")
            .RequireAuthorization("admin")
            .AddEndpointFilter(new StorageErrorFilter("the models"))
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        api.MapGet("/models", ReadAsync)
            .ProducesProblem(503)
            .WithSummary("Lists the models in fallback order with their availability, and the spending caps.");
        api.MapPost("/models", AddAsync)
            .ProducesProblem(400)
            .ProducesProblem(409)
            .ProducesProblem(422)
            .ProducesProblem(503)
            .WithSummary("Adds a model after a test conversation.");
        api.MapPost("/models/available", ListAvailableAsync)
            .WithMetadata(new SharedBody(typeof(ModelRequest)))
            .ProducesProblem(400)
            .ProducesProblem(422)
            .ProducesProblem(503)
            .WithSummary("Lists the models that a provider offers, with context sizes and prices where known.");
        api.MapPut("/models/{name}", UpdateAsync)
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(422)
            .ProducesProblem(503)
            .WithSummary("Updates a model that was added in Settings.");
        api.MapDelete("/models/{name}", RemoveAsync)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(503)
            .WithSummary("Removes a model and deletes its API key.");
        api.MapPut("/models/{name}/file-consent", SetFileConsentAsync)
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(503)
            .WithSummary("Lets a hosted model always read the content of files, or revokes that.");
        api.MapPost("/models/{name}/test", TestAsync)
            .ProducesProblem(404)
            .ProducesProblem(422)
            .WithSummary(
                "Tests a model with the real tool declarations, a question, a follow-up question and a background request."
            );
        api.MapPut("/spend/caps", SetCapsAsync)
            .ProducesProblem(400)
            .ProducesProblem(409)
            .ProducesProblem(503)
            .WithSummary("Sets the daily and monthly spending caps.");
    }

    private static async Task<Ok<ModelsView>> ReadAsync(
        ModelConfigService service,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await service.GetViewAsync(cancellationToken));

    private static async Task<Results<Ok<ModelsView>, ProblemHttpResult>> AddAsync(
        ModelRequest request,
        ModelConfigService service,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToResult(await service.SaveAsync(name: null, request, version: null, GetUserName(user), cancellationToken));

    private static async Task<Results<Ok<ModelsView>, ProblemHttpResult>> SetFileConsentAsync(
        string name,
        FileConsentSetting request,
        ModelConfigService service,
        ICallerResolver callers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        ToResult(
            await service.SetFileConsentAsync(name, request.Always, callers.ResolveOperator(user)!, cancellationToken)
        );

    private static async Task<Results<Ok<ModelsView>, ProblemHttpResult>> UpdateAsync(
        string name,
        ModelRequest request,
        ModelConfigService service,
        ClaimsPrincipal user,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        var saved = await service.SaveAsync(name, request, versions.IfMatch, GetUserName(user), cancellationToken);
        if (
            saved.Value?.Models.FirstOrDefault(m => m.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is
            { } model
        )
        {
            versions.SendETag(model.Version);
        }

        return ToResult(saved);
    }

    private static async Task<Results<Ok<ModelsView>, ProblemHttpResult>> RemoveAsync(
        string name,
        ModelConfigService service,
        ClaimsPrincipal user,
        VersionHeaders versions,
        CancellationToken cancellationToken
    ) => ToResult(await service.RemoveAsync(name, versions.IfMatch, GetUserName(user), cancellationToken));

    private static async Task<Results<Ok<AvailableModels>, ProblemHttpResult>> ListAvailableAsync(
        AvailableModelsRequest request,
        ModelConfigService service,
        CancellationToken cancellationToken
    ) => ToResult(await service.ListAvailableAsync(request, cancellationToken));

    private static async Task<Results<Ok<ModelTestResult>, ProblemHttpResult>> TestAsync(
        string name,
        ModelConfigService service,
        CancellationToken cancellationToken
    ) => ToResult(await service.TestAsync(name, cancellationToken));

    private static async Task<Results<Ok<ModelsView>, ProblemHttpResult>> SetCapsAsync(
        CapsRequest request,
        ModelConfigService service,
        ClaimsPrincipal user,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        var saved = await service.SetCapsAsync(request, versions.IfMatch, GetUserName(user), cancellationToken);
        if (!saved.Failed)
        {
            versions.SendETag(saved.Value.Caps.Version);
        }

        return ToResult(saved);
    }

    private static Results<Ok<T>, ProblemHttpResult> ToResult<T>(Result<T, ApiError> apiResult)
        where T : class => apiResult.Value is { } value ? TypedResults.Ok(value) : apiResult.Error!.ToProblem();

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}

using System.Security.Claims;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Server.Showcase;

/// <summary>The <c>/api/demo/scenes</c> endpoints. They change only the simulator, never through its Proxmox API.</summary>
internal static class ScenesApi
{
    public static void MapScenesApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/demo/scenes")
            .WithTags("Demo")
            .RequireAuthorization("operator")
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .ProducesProblem(503);
        api.MapGet("", ListAsync).WithSummary("Lists the demo's scenes with their progress.");
        api.MapPost("/{id:maxlength(32)}", StartAsync)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Starts a scene, by injecting its fault into the simulator.");
        api.MapDelete("/{id:maxlength(32)}", ResetAsync)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Resets a scene: clears its fault and restores its simulated guest or storage.");
    }

    private static async Task<Ok<SceneList>> ListAsync(
        ClaimsPrincipal user,
        SafetyKernel kernel,
        SceneService scenes,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await scenes.ListAsync(GetCaller(user, kernel), cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> StartAsync(
        string id,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        SceneService scenes,
        CancellationToken cancellationToken
    ) => ToResult(await scenes.StartAsync(id, GetCaller(user, kernel), cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> ResetAsync(
        string id,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        SceneService scenes,
        CancellationToken cancellationToken
    ) => ToResult(await scenes.ResetAsync(id, GetCaller(user, kernel), cancellationToken));

    private static Results<NoContent, ProblemHttpResult> ToResult(ApiError? error) =>
        error is null ? TypedResults.NoContent() : error.ToProblem();

    private static Caller.Operator GetCaller(ClaimsPrincipal user, SafetyKernel kernel) =>
        CallerFactory.CreateOperator(CurrentUser.From(user)!, kernel);
}

using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>The kill switch endpoints.</summary>
internal static class KillSwitchApi
{
    public static void MapKillSwitchApi(this IEndpointRouteBuilder app)
    {
        var monitor = app.MapGroup("/api/monitor").WithTags("Safety");
        monitor
            .MapGet("/killswitch", Get)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Returns the state of the kill switch.");
        monitor
            .MapPut("/killswitch", SetAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary(
                "Turns the kill switch on, which blocks all changes, or off. Only an administrator can turn it off."
            );
    }

    private static KillSwitchView Get(SafetyKernel kernel) => ToView(kernel.KillSwitch.State);

    private static async Task<Results<Ok<KillSwitchView>, ProblemHttpResult>> SetAsync(
        KillSwitchRequest request,
        SafetyKernel kernel,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var verdict = await kernel.KillSwitch.SetAsync(
            request.Active,
            CallerFactory.CreateOperator(user, kernel),
            cancellationToken
        );
        return verdict.Allows
            ? TypedResults.Ok(ToView(kernel.KillSwitch.State))
            : VerdictResults.Problem(verdict, null);
    }

    private static KillSwitchView ToView(KillState state) => new(state.Active, state.By, state.At);
}

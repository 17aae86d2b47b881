using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// The <c>/api/break-glass</c> endpoints. For ten minutes, an administrator's own RED and ORANGE calls need no
/// approval. This is visible to all users.
/// </summary>
internal static class BreakGlassApi
{
    public static void MapBreakGlassApi(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/api/break-glass")
            .WithTags("Safety")
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync);
        group
            .MapGet("", ListAsync)
            .RequireAuthorization(Policies.Viewer)
            .WithSummary("Lists active break-glass sessions with user, reason and expiry.");
        group
            .MapPost("", StartAsync)
            .RequireAuthorization(Policies.Admin)
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(429)
            .WithSummary("Starts break-glass mode for this session. Requires the password and a reason.");
        group
            .MapDelete("", End)
            .RequireAuthorization(Policies.Operator)
            .WithSummary("Ends break-glass mode for all users.");
    }

    private static async Task<IReadOnlyList<BreakGlassView>> ListAsync(
        SafetyKernel kernel,
        SessionService sessionService,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        List<BreakGlassView> views = [];
        foreach (var breakGlass in kernel.BreakGlasses)
        {
            // Break-glass mode has no effect once its session has ended.
            if (await sessionService.FindAsync(Guid.Parse(breakGlass.Session), cancellationToken) is not null)
            {
                views.Add(ToView(breakGlass, user));
            }
        }

        return views;
    }

    private static async Task<Results<Ok<BreakGlassView>, ProblemHttpResult>> StartAsync(
        BreakGlassRequest request,
        SafetyKernel kernel,
        ReauthenticationService reauthentication,
        CurrentUser user,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        if (await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal)
        {
            return refusal;
        }

        var (verdict, breakGlass) = await kernel.BreakGlassAsync(
            CallerFactory.CreateOperator(user, kernel),
            request.Reason,
            cancellationToken
        );
        return breakGlass is null ? VerdictResults.Problem(verdict, null) : TypedResults.Ok(ToView(breakGlass, user));
    }

    private static NoContent End(SafetyKernel kernel, CurrentUser user)
    {
        kernel.EndBreakGlass(CallerFactory.CreateOperator(user, kernel));
        return TypedResults.NoContent();
    }

    private static BreakGlassView ToView(BreakGlass breakGlass, CurrentUser user) =>
        new(breakGlass.User, breakGlass.Reason, breakGlass.Until, breakGlass.Session == user.Session.ToString("N"));
}

/// <summary>An active break-glass session. <c>isOwnSession</c> is true if it is the current session.</summary>
public sealed record BreakGlassView(string User, string Reason, DateTimeOffset Until, bool IsOwnSession);

public sealed record BreakGlassRequest
{
    /// <summary>The current user's password.</summary>
    [Required, StringLength(LoginRequest.MaxPasswordLength, MinimumLength = 1)]
    public required string Password { get; init; }

    /// <summary>The reason, 5 to 500 characters. It is recorded and shown to all users.</summary>
    [Required, StringLength(500, MinimumLength = 5)]
    public required string Reason { get; init; }

    // Records print their members by default, and the password must never be logged.
    public override string ToString() => nameof(BreakGlassRequest);
}

using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// The <c>/api/keyword</c> endpoints for the approval passphrase, which users enter to approve ORANGE calls.
/// </summary>
internal static class PassphraseApi
{
    public static void MapPassphraseApi(this IEndpointRouteBuilder app)
    {
        var keyword = app.MapGroup("/api/keyword")
            .WithTags("Safety")
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync);
        keyword
            .MapGet("", (PassphraseStatusService keywordStatus) => TypedResults.Ok(keywordStatus.State))
            .RequireAuthorization(Policies.Operator)
            .WithSummary("Returns whether an approval passphrase is set.");
        keyword
            .MapPut("", SetAsync)
            .RequireAuthorization(Policies.Admin)
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(429)
            .WithSummary("Sets or clears the approval passphrase. Requires the password.");
    }

    private static async Task<Results<Ok<PassphraseView>, ProblemHttpResult>> SetAsync(
        PassphraseRequest request,
        PassphraseStatusService keywordStatus,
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

        var verdict = await kernel.Keyword.SetAsync(
            request.Keyword,
            CallerFactory.CreateOperator(user, kernel),
            cancellationToken
        );
        return verdict.Allows ? TypedResults.Ok(keywordStatus.State) : VerdictResults.Problem(verdict, null);
    }
}

/// <summary>Provides read-only access to the status of the approval passphrase.</summary>
public sealed class PassphraseStatusService(SafetyKernel kernel)
{
    /// <exception cref="StoreUnavailableException">The safety store cannot be read.</exception>
    public PassphraseView State
    {
        get
        {
            var (set, lockedUntil) = kernel.Keyword.State;
            return new(set, lockedUntil);
        }
    }

    /// <summary>Whether a keyword is set. False if the safety store cannot be read.</summary>
    public bool IsSet
    {
        get
        {
            try
            {
                return State.Set;
            }
            catch (StoreUnavailableException)
            {
                return false;
            }
        }
    }
}

/// <summary>Whether the approval passphrase is set and, after too many failed attempts, when the lockout ends.</summary>
public sealed record PassphraseView(bool Set, DateTimeOffset? LockedUntil);

public sealed record PassphraseRequest
{
    /// <summary>The current user's password.</summary>
    [Required, StringLength(LoginRequest.MaxPasswordLength, MinimumLength = 1)]
    public required string Password { get; init; }

    /// <summary>The new approval passphrase of 6 to 128 characters, or null to clear it.</summary>
    public required string? Keyword { get; init; }

    // Records print their members by default, and these must never be logged.
    public override string ToString() => nameof(PassphraseRequest);
}

using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Auth;

/// <summary>The problem responses for a missing or refused second factor.</summary>
internal static class SecondFactorProblems
{
    public static ProblemHttpResult EnrollmentRequired() =>
        AuthApi.Problem(
            StatusCodes.Status403Forbidden,
            "ENROLLMENT_REQUIRED",
            "A second factor is required",
            "Your role requires a second factor. Sign in to the web UI and add a passkey or an authenticator app."
        );

    public static ProblemHttpResult ForSignIn(HttpContext context, SecondFactorResult result) =>
        result switch
        {
            SecondFactorResult.Missing(var prompt) => Missing(prompt),
            SecondFactorResult.Throttled(var wait) => AuthApi.Throttled(context, wait),
            SecondFactorResult.Refused(var reason) => AuthApi.Problem(
                StatusCodes.Status401Unauthorized,
                "SECOND_FACTOR_WRONG",
                "Incorrect second factor",
                reason
            ),
            SecondFactorResult.Unavailable(var reason) => AuthApi.Problem(
                StatusCodes.Status503ServiceUnavailable,
                "SECOND_FACTOR_UNAVAILABLE",
                "The second factor cannot be checked",
                reason
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(result), result, "The result is not a failure."),
        };

    private static ProblemHttpResult Missing(SecondFactorPrompt prompt)
    {
        var problem = AuthApi.Problem(
            StatusCodes.Status401Unauthorized,
            "SECOND_FACTOR_REQUIRED",
            "A second factor is required",
            "This account has a second factor. Repeat the request with 'code' or 'passkey'."
        );
        problem.ProblemDetails.Extensions["secondFactor"] = prompt;
        return problem;
    }
}

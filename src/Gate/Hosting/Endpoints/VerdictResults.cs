using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>Maps gate verdicts to HTTP results.</summary>
internal static class VerdictResults
{
    public static Results<Ok<ToolCallResponse>, Accepted<ToolCallResponse>, ProblemHttpResult> FromOutcome(
        ToolOutcome outcome
    ) =>
        outcome switch
        {
            ToolOutcome.Refused => Problem(outcome.Verdict, outcome.AuditId),
            ToolOutcome.Waiting => TypedResults.Accepted((string?)null, ToolCallResponse.From(outcome)),
            _ => TypedResults.Ok(ToolCallResponse.From(outcome)),
        };

    public static ProblemHttpResult Problem(Verdict verdict, string? auditId)
    {
        var extensions = new Dictionary<string, object?> { ["code"] = verdict.Name };
        if (auditId is not null)
        {
            extensions["auditId"] = auditId;
        }

        if (verdict.Argument is not null)
        {
            extensions["argument"] = verdict.Argument;
        }

        if (verdict.Cause is { } cause)
        {
            extensions["cause"] = JsonNamingPolicy.CamelCase.ConvertName(cause.ToString());
        }

        if (verdict.FixCommands is { } commands)
        {
            extensions["fixCommands"] = commands.ToArray();
        }

        return TypedResults.Problem(verdict.Why, statusCode: GetStatusCode(verdict.Code), extensions: extensions);
    }

    /// <summary>An endpoint filter that returns 503 while the safety store is unavailable.</summary>
    public static async ValueTask<object?> HandleStoreUnavailableAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(context);
        }
        catch (StoreUnavailableException e)
        {
            return ApiError.Unavailable("SAFETY_UNAVAILABLE", e.Message).ToProblem();
        }
    }

    public static int GetStatusCode(VerdictCode code) =>
        code switch
        {
            VerdictCode.DenyArgs or VerdictCode.DenyPath or VerdictCode.DenySsrf => StatusCodes.Status400BadRequest,
            VerdictCode.DenyBudget => StatusCodes.Status429TooManyRequests,
            VerdictCode.DenyState or VerdictCode.DenyExpired or VerdictCode.DenyReplay => StatusCodes.Status409Conflict,
            _ => StatusCodes.Status403Forbidden,
        };
}

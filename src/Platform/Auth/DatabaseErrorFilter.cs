using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Auth;

/// <summary>An endpoint filter that returns 503 while the database is unavailable.</summary>
internal static partial class DatabaseErrorFilter
{
    public static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(context);
        }
        catch (DbException e)
        {
            LogFailed(context.HttpContext.RequestServices.GetRequiredService<ILogger<AccountStore>>(), e.Message);
            return Problem(StorageFailure.Describe(e));
        }
    }

    public static ProblemHttpResult Problem(string? cause = null) =>
        AuthApi.Problem(
            StatusCodes.Status503ServiceUnavailable,
            "DATABASE_UNAVAILABLE",
            "The database is unavailable",
            $"Nothing was changed. {cause ?? "See the server log for the cause. The server retries automatically."}"
        );

    [LoggerMessage(Level = LogLevel.Error, Message = "A request failed because the database is unavailable: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);
}

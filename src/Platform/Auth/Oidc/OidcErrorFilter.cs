using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>An endpoint filter that turns a failed step of a flow into a problem response.</summary>
internal static partial class OidcErrorFilter
{
    public static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var logger = context.HttpContext.RequestServices.GetRequiredService<ILogger<OidcFlowService>>();
        try
        {
            return await next(context);
        }
        catch (OidcException e)
        {
            LogFailed(logger, e.Message);
            return e.Error.ToProblem();
        }
        catch (SecretUnavailableException e)
        {
            LogFailed(logger, e.Message);
            return ApiError
                .Unavailable(
                    "OIDC_SECRET",
                    "The client secret cannot be read. See the server log, then enter the secret again in Settings."
                )
                .ToProblem();
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A single sign-on request failed: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);
}

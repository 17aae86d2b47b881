using System.Data.Common;

namespace Jarvis.Platform.Core;

/// <summary>Returns 503 with the cause when an endpoint cannot use the database or the secret files.</summary>
/// <param name="subject">What the endpoints read or change, such as "the camera settings".</param>
internal sealed partial class StorageErrorFilter(string subject) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (DbException e)
        {
            var detail = $"Cannot access {subject} because the database is unavailable: {e.Message}";
            return ApiError.Unavailable("DATABASE_UNAVAILABLE", detail).ToProblem();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogWriteFailed(
                context.HttpContext.RequestServices.GetRequiredService<ILogger<StorageErrorFilter>>(),
                e.Message
            );
            var detail = StorageFailure.Describe(e)
                ?? "Cannot write to the data folder. See the server log for details.";
            return ApiError.Unavailable("DATA_FOLDER_UNAVAILABLE", detail).ToProblem();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Cannot write to the data folder: {Reason}")]
    private static partial void LogWriteFailed(ILogger logger, string reason);
}

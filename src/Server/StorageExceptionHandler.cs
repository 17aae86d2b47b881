using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.AspNetCore.Diagnostics;

namespace Jarvis.Server;

/// <summary>Answers 503 with the cause when a storage failure, such as a full disk, escapes from any endpoint.</summary>
internal sealed class StorageExceptionHandler : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(
        HttpContext httpContext,
        Exception exception,
        CancellationToken cancellationToken
    )
    {
        var cause = StorageFailure.Describe(exception);
        if (exception is StoreUnavailableException or EventLogUnavailableException or EventStoreUnavailableException)
        {
            cause ??= exception.Message;
        }

        if (cause is null)
        {
            return false;
        }

        await ProblemResponses.WriteAsync(
            httpContext,
            StatusCodes.Status503ServiceUnavailable,
            "DATABASE_UNAVAILABLE",
            cause
        );
        return true;
    }
}
